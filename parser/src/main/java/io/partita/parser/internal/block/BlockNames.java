package io.partita.parser.internal.block;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.statement.NameBuilder;
import io.partita.parser.internal.token.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.antlr.v4.runtime.Token;
import org.jspecify.annotations.Nullable;

/** The variables and labels around the step that is being built. It refuses their mistakes before the block runs. */
final class BlockNames {
    private final Source source;
    private final NameBuilder names;
    private final Deque<Level> levels = new ArrayDeque<>();

    private record Level(Optional<String> label, boolean isLoop, Map<String, Declared> variables) {}

    private record Declared(boolean isRecord, boolean isConstant) {}

    BlockNames(Source source) {
        this.source = source;
        this.names = new NameBuilder(source, true);
    }

    private String name(Token token) {
        return names.name(token).text();
    }

    /** Begins a block or a loop, and returns its label. */
    Optional<String> open(
            PartitaParser.@Nullable BlockLabelContext opening,
            PartitaParser.@Nullable BlockNameContext closing,
            boolean isLoop) {
        Optional<String> label = Optional.ofNullable(opening).map(each -> name(each.blockName().start));
        if (closing != null && !label.equals(Optional.of(name(closing.start)))) {
            throw source.failure(
                    closing.start, "END may only repeat the label of its block or loop; a semicolon may be missing");
        }
        levels.push(new Level(label, isLoop, new HashMap<>()));
        return label;
    }

    void close() {
        levels.pop();
    }

    String declare(Token token, boolean isRecord, boolean isConstant) {
        if (levels.element().variables().put(name(token), new Declared(isRecord, isConstant)) != null) {
            throw source.failure(token, "the block declares " + name(token) + " twice");
        }
        return name(token);
    }

    /** The name of a variable that takes one value. */
    String scalar(Token token) {
        if (assigned(token).isRecord()) {
            throw source.failure(
                    token, name(token) + " is a record, which takes a whole row; write SELECT … INTO " + name(token));
        }
        return name(token);
    }

    /** The variables that take a row: one record, or a variable for each column. */
    List<String> targets(List<Token> tokens) {
        return tokens.size() == 1 && assigned(tokens.get(0)).isRecord()
                ? List.of(name(tokens.get(0)))
                : tokens.stream().map(this::scalar).toList();
    }

    private Declared assigned(Token token) {
        Declared declared = levels.stream()
                .map(level -> level.variables().get(name(token)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(
                        () -> source.failure(token, "there is no variable " + name(token) + "; add it to DECLARE"));
        if (declared.isConstant()) {
            throw source.failure(token, name(token) + " is CONSTANT, so nothing can be assigned to it");
        }
        return declared;
    }

    /** The label of an EXIT or CONTINUE. */
    Optional<String> leftBy(Token word, PartitaParser.@Nullable BlockNameContext written, boolean continues) {
        Optional<String> label = Optional.ofNullable(written).map(each -> name(each.start));
        Optional<Level> left = levels.stream()
                .filter(level ->
                        label.isEmpty() ? level.isLoop() : level.label().equals(label))
                .findFirst();
        if (left.isEmpty() || (continues && !left.get().isLoop())) {
            throw source.failure(
                    word, "there is no loop " + label.map(name -> name + " ").orElse("") + "around this statement");
        }
        return label;
    }
}
