package io.partita.parser.internal.block;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.statement.LiteralBuilder;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.BlockStep;
import io.partita.parser.syntax.BlockStep.Code;
import io.partita.parser.syntax.BlockStep.Level;
import io.partita.parser.syntax.BlockStep.RaiseOption;
import io.partita.parser.syntax.ErrorConditions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.antlr.v4.runtime.Token;

/** Builds RAISE. A condition in the place of the text becomes the option ERRCODE. */
record RaiseBuilder(Source source, BlockSqlBuilder sql) {
    BlockStep raise(PartitaParser.RaiseStepContext raise) {
        Deque<Token> words = new ArrayDeque<>();
        raise.IDENTIFIER().forEach(word -> words.add(word.getSymbol()));
        Optional<Level> level = raise.EXCEPTION() != null || words.isEmpty()
                ? Optional.empty()
                : named(Level.values(), words.element());
        if (level.isPresent()) {
            words.remove();
        }
        Optional<String> text = Optional.ofNullable(raise.STRING())
                .map(literal -> LiteralBuilder.unquote(source.text(literal.getSymbol())));
        Map<RaiseOption, Code> options = new EnumMap<>(RaiseOption.class);
        if (!words.isEmpty()) {
            options.put(RaiseOption.ERRCODE, condition(words, text));
        }
        List<String> format = words.isEmpty() ? text.map(RaiseBuilder::parts).orElse(List.of()) : List.of();
        List<Code> arguments = raise.blockArgument().stream().map(sql::code).toList();
        if (arguments.size() != Math.max(0, format.size() - 1)) {
            throw source.failure(
                    raise.start, "RAISE needs one value for each % of its text; write %% for the sign itself");
        }
        for (PartitaParser.RaiseOptionContext option : raise.raiseOption()) {
            RaiseOption name = named(RaiseOption.values(), option.start)
                    .orElseThrow(() -> source.unsupported(
                            option.start, "RAISE takes the options MESSAGE, DETAIL, HINT and ERRCODE"));
            if (options.put(name, sql.code(option.blockArgument())) != null
                    || (name == RaiseOption.MESSAGE && !format.isEmpty())) {
                throw source.failure(option.start, "this RAISE has its " + name + " already");
            }
        }
        return new BlockStep.Raise(
                level.orElse(Level.EXCEPTION), format, arguments, Map.copyOf(options), raise.start.getLine());
    }

    private <T extends Enum<T>> Optional<T> named(T[] all, Token word) {
        return Arrays.stream(all)
                .filter(each -> each.name().equalsIgnoreCase(source.text(word)))
                .findFirst();
    }

    private Code condition(Deque<Token> words, Optional<String> text) {
        Token word = words.element();
        String name = text.orElse(source.text(word));
        if (words.size() > 1
                || text.isPresent() != source.text(word).equalsIgnoreCase("SQLSTATE")
                || ErrorConditions.stateOf(name).isEmpty()) {
            throw source.failure(
                    word,
                    "RAISE takes a level such as NOTICE, and a text, a condition such as unique_violation, or SQLSTATE '23505'");
        }
        return new Code("'" + name + "'", word.getLine());
    }

    private static List<String> parts(String format) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        int at = 0;
        while (at < format.length()) {
            boolean isEscape = format.startsWith("%%", at);
            if (format.charAt(at) == '%' && !isEscape) {
                parts.add(part.toString());
                part.setLength(0);
            } else {
                part.append(format.charAt(at));
            }
            at += isEscape ? 2 : 1;
        }
        parts.add(part.toString());
        return List.copyOf(parts);
    }
}
