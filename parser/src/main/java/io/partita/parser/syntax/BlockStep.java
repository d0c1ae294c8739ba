package io.partita.parser.syntax;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A statement of the PL/pgSQL in a DO. Names of variables and labels are in lower case, unless they had quotes. */
public sealed interface BlockStep {
    /** The variable that GET DIAGNOSTICS reads. */
    String ROW_COUNT = "row count";

    /** The steps that lie directly within it. */
    default Stream<BlockStep> children() {
        return Stream.empty();
    }

    /** An expression or a statement of SQL, with the line of the DO on which it begins. */
    record Code(String text, int line) {}

    /** {@code [DECLARE …] BEGIN … [EXCEPTION …] END}. */
    record Block(
            Optional<String> label, List<Variable> variables, List<BlockStep> body, List<Handler> handlers, int line)
            implements BlockStep {
        @Override
        public Stream<BlockStep> children() {
            return Stream.concat(body.stream(), handlers.stream().flatMap(handler -> handler.body().stream()));
        }
    }

    /** A declaration, with its type as it is written. A RECORD has none. */
    record Variable(String name, Optional<String> type, boolean isRequired, Optional<Code> value, int line) {}

    /** A handler, with the beginnings of the SQLSTATEs that it takes. A class has two signs, and OTHERS has none. */
    record Handler(List<String> states, List<BlockStep> body) {}

    /** The first branch whose condition is true runs. That of ELSE has no condition. */
    record If(List<Branch> branches) implements BlockStep {
        @Override
        public Stream<BlockStep> children() {
            return branches.stream().flatMap(branch -> branch.body().stream());
        }
    }

    record Branch(Optional<Code> condition, List<BlockStep> body) {}

    record Loop(Optional<String> label, Rounds rounds, List<BlockStep> body, int line) implements BlockStep {
        @Override
        public Stream<BlockStep> children() {
            return rounds instanceof OverRows rows
                    ? Stream.concat(Stream.of(rows.query()), body.stream())
                    : body.stream();
        }
    }

    /** How often a loop runs. */
    sealed interface Rounds {}

    /** WHILE, or a plain LOOP, which has no condition. */
    record While(Optional<Code> condition) implements Rounds {}

    /** {@code FOR name IN [REVERSE] first..last [BY stride]}. */
    record OverNumbers(String name, Code first, Code last, Code stride, boolean descends) implements Rounds {}

    /** {@code FOR targets IN query}. Each row goes into the targets of the query. */
    record OverRows(Sql query) implements Rounds {}

    /** EXIT or CONTINUE. */
    record Exit(boolean continues, Optional<String> label, Optional<Code> condition) implements BlockStep {}

    record Return() implements BlockStep {}

    record Assignment(String variable, Code value) implements BlockStep {}

    /** What the code of a {@link Sql} is. */
    enum Source {
        STATEMENT,
        /** A query of PERFORM, whose rows are dropped. */
        PERFORMED,
        /** An expression of EXECUTE, whose value is the statement. */
        COMPUTED
    }

    /**
     * A statement of SQL.
     *
     * @param code has blanks in the place of its INTO
     * @param arguments those after the USING of EXECUTE
     */
    record Sql(Source source, Code code, List<Code> arguments, List<String> targets, boolean isStrict)
            implements BlockStep {}

    /** The levels of RAISE. */
    enum Level {
        DEBUG,
        LOG,
        INFO,
        NOTICE,
        WARNING,
        EXCEPTION
    }

    /** The options after the USING of RAISE. */
    enum RaiseOption {
        MESSAGE,
        DETAIL,
        HINT,
        ERRCODE
    }

    /** RAISE. The format has the parts of its text between the placeholders, and is empty without a text. */
    record Raise(Level level, List<String> format, List<Code> arguments, Map<RaiseOption, Code> options, int line)
            implements BlockStep {}

    /** RAISE by itself, in a handler. */
    record RaiseAgain(int line) implements BlockStep {}
}
