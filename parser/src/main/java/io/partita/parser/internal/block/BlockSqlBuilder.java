package io.partita.parser.internal.block;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.Code;
import io.partita.parser.syntax.BlockStep.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;

/** Cuts the SQL out of a block's body: statements with their INTO, and the heads of FOR. */
record BlockSqlBuilder(Source source, TokenList tokens, BlockNames names) {
    /** After these words and their hints, INTO names a table. */
    private static final Set<String> WRITES = Set.of("INSERT", "IGNORE", "MERGE", "UPSERT", "REPLACE", "*/");

    Code code(ParserRuleContext context) {
        return new Code(text(context.start.getStartIndex(), end(context.stop)), context.start.getLine());
    }

    private String text(int from, int to) {
        return source.text().substring(from, to);
    }

    private static int end(Token token) {
        return token.getStopIndex() + 1;
    }

    /** Builds PERFORM, EXECUTE or a plain statement. */
    Sql step(PartitaParser.StepContext step) {
        PartitaParser.ExecuteStepContext execute = step.executeStep();
        if (execute != null) {
            List<Code> codes = execute.blockArgument().stream().map(this::code).toList();
            return new Sql(
                    BlockStep.Source.COMPUTED,
                    codes.get(0),
                    codes.subList(1, codes.size()),
                    execute.blockTargets() == null ? List.of() : targets(execute.blockTargets()),
                    execute.STRICT() != null);
        }
        return step.PERFORM() == null
                ? statement(step)
                : new Sql(BlockStep.Source.PERFORMED, code(step.code()), List.of(), List.of(), false);
    }

    private List<String> targets(PartitaParser.BlockTargetsContext targets) {
        return names.targets(
                targets.blockName().stream().map(name -> name.start).toList());
    }

    private Sql statement(ParserRuleContext statement) {
        if (tokens.isName(statement.start.getTokenIndex(), "ASSERT")) {
            throw source.unsupported(
                    statement.start, "ASSERT is not supported; write IF NOT condition THEN RAISE 'text'; END IF");
        }
        int into = find(
                statement,
                at -> tokens.type(at) == PartitaLexer.INTO
                        && !WRITES.contains(Words.upperCase(source.text(tokens.get(at - 1)))));
        if (into < 0) {
            return new Sql(BlockStep.Source.STATEMENT, code(statement), List.of(), List.of(), false);
        }
        boolean isStrict = tokens.type(into + 1) == PartitaLexer.STRICT;
        List<Token> targets = new ArrayList<>();
        int last = isStrict ? into : into - 1;
        do {
            last += 2;
            targets.add(tokens.get(last));
        } while (tokens.type(last + 1) == PartitaLexer.COMMA);
        List<String> variables = names.targets(targets);
        if (tokens.type(last + 1) == PartitaLexer.DOT || tokens.type(last + 1) == PartitaLexer.LBRACKET) {
            throw source.unsupported(tokens.get(last), "INTO sets whole variables; declare one for this value");
        }
        int from = tokens.get(into).getStartIndex();
        int to = end(tokens.get(last));
        String rest = text(statement.start.getStartIndex(), from)
                + text(from, to).replaceAll("[^\n]", " ")
                + text(to, end(statement.stop));
        return new Sql(
                BlockStep.Source.STATEMENT, new Code(rest, statement.start.getLine()), List.of(), variables, isStrict);
    }

    /** The index of the first token outside of parentheses that passes a test, or -1. */
    private int find(ParserRuleContext context, IntPredicate test) {
        return find(context.start.getTokenIndex(), context.stop, test);
    }

    private int find(int first, Token last, IntPredicate test) {
        int depth = 0;
        for (int at = first; at <= last.getTokenIndex(); at++) {
            depth += switch (tokens.type(at)) {
                case PartitaLexer.LPAREN, PartitaLexer.LBRACKET -> 1;
                case PartitaLexer.RPAREN, PartitaLexer.RBRACKET -> -1;
                default -> 0;
            };
            if (depth == 0 && test.test(at)) {
                return at;
            }
        }
        return -1;
    }

    BlockStep.Rounds rounds(PartitaParser.BlockTargetsContext targets, PartitaParser.GuardContext head) {
        int dots =
                find(head, at -> source.text().startsWith("..", tokens.get(at).getStopIndex()));
        if (dots >= 0 && targets.blockName().size() == 1) {
            return numbers(names.declare(targets.start, false, false), head, tokens.get(dots));
        }
        if (head.start.getType() != PartitaLexer.EXECUTE) {
            return new BlockStep.OverRows(
                    new Sql(BlockStep.Source.STATEMENT, code(head), List.of(), targets(targets), false));
        }
        List<Code> codes = new ArrayList<>();
        for (int before = head.start.getTokenIndex(); before >= 0; ) {
            int from = before;
            int separator = codes.isEmpty() ? PartitaLexer.USING : PartitaLexer.COMMA;
            before = find(from + 1, head.stop, at -> tokens.type(at) == separator);
            codes.add(new Code(
                    text(
                            end(tokens.get(from)),
                            before < 0 ? end(head.stop) : tokens.get(before).getStartIndex()),
                    tokens.get(from).getLine()));
        }
        return new BlockStep.OverRows(new Sql(
                BlockStep.Source.COMPUTED, codes.get(0), codes.subList(1, codes.size()), targets(targets), false));
    }

    private BlockStep.Rounds numbers(String name, PartitaParser.GuardContext head, Token firstDot) {
        int next = head.start.getTokenIndex() + 1;
        boolean descends = tokens.isName(next - 1, "REVERSE") && next <= firstDot.getTokenIndex();
        int by = find(head, at -> at > firstDot.getTokenIndex() && tokens.isName(at, "BY"));
        int dots = firstDot.getStopIndex();
        return new BlockStep.OverNumbers(
                name,
                new Code(text(descends ? end(head.start) : head.start.getStartIndex(), dots), head.start.getLine()),
                new Code(
                        text(
                                dots + "..".length(),
                                by < 0 ? end(head.stop) : tokens.get(by).getStartIndex()),
                        firstDot.getLine()),
                new Code(by < 0 ? "1" : text(end(tokens.get(by)), end(head.stop)), head.stop.getLine()),
                descends);
    }
}
