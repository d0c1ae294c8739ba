package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaParser;
import io.partita.parser.internal.token.Source;
import io.partita.parser.syntax.Expression;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;

/** Puts the arguments of {@code MAKE_INTERVAL(days => 2)} in their places. No other function has arguments that can be skipped. */
final class NamedArguments {
    private static final List<String> NAMES = List.of("years", "months", "weeks", "days", "hours", "mins", "secs");

    private NamedArguments() {}

    static List<Expression> inOrder(
            Source source, Token function, PartitaParser.@Nullable ArgumentListContext list, List<Expression> written) {
        List<TerminalNode> names = list == null ? List.of() : list.ARGUMENT_NAME();
        if (names.isEmpty()) {
            return written;
        }
        int unnamed = written.size() - names.size();
        if (!source.text(function).equalsIgnoreCase("MAKE_INTERVAL")) {
            throw source.failure(
                    names.get(0).getSymbol(), "only MAKE_INTERVAL takes arguments by name; give these in their order");
        }
        Map<Integer, Expression> named = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            Token name = names.get(i).getSymbol();
            int place = NAMES.indexOf(name.getText().toLowerCase(Locale.ROOT));
            boolean isInTurn = list.expression(unnamed + i).start.getTokenIndex() == name.getTokenIndex() + 1;
            if (!isInTurn || place < unnamed || named.put(place, written.get(unnamed + i)) != null) {
                throw source.failure(
                        name, "named arguments come last, and each of these once: " + String.join(", ", NAMES));
            }
        }
        Expression zero = new Expression.NumberLiteral(BigDecimal.ZERO, source.position(function));
        return IntStream.range(0, NAMES.size())
                .mapToObj(place -> place < unnamed ? written.get(place) : named.getOrDefault(place, zero))
                .toList();
    }
}
