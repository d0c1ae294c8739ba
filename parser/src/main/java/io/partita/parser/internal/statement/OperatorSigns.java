package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.diagnosis.ExpectationNames;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Map;
import java.util.Set;

/** Finds PostgreSQL's operators. Their signs mean something else, or nothing, unless they follow an operand. */
final class OperatorSigns {
    /** The function that each operator calls. JDBC programs double the question mark. */
    static final Map<String, String> FUNCTIONS = Map.ofEntries(
            Map.entry("@>", "JSONB_CONTAINS"),
            Map.entry("<@", "JSONB_CONTAINED"),
            Map.entry("?", "JSONB_EXISTS"),
            Map.entry("??", "JSONB_EXISTS"),
            Map.entry("?|", "JSONB_EXISTS_ANY"),
            Map.entry("??|", "JSONB_EXISTS_ANY"),
            Map.entry("?&", "JSONB_EXISTS_ALL"),
            Map.entry("??&", "JSONB_EXISTS_ALL"),
            Map.entry("#-", "JSONB_DELETE_PATH"),
            Map.entry("->", "JSONB_GET"),
            Map.entry("->>", "JSONB_GET_TEXT"),
            Map.entry("#>", "JSONB_GET_PATH"),
            Map.entry("#>>", "JSONB_GET_PATH_TEXT"),
            Map.entry("&&", "ARRAY_OVERLAPS"),
            Map.entry("<->", "L2_DISTANCE"),
            Map.entry("<=>", "COSINE_DISTANCE"),
            Map.entry("<#>", "VECTOR_NEGATIVE_INNER_PRODUCT"),
            Map.entry("&", "BITAND"),
            Map.entry("|", "BITOR"),
            Map.entry("#", "BITXOR"),
            Map.entry("<<", "SHIFT_LEFT"),
            Map.entry(">>", "SHIFT_RIGHT"),
            Map.entry("^", "POWER"));

    private static final int LONGEST = 3;

    /** Words that are not reserved, and that a value may follow. */
    private static final Set<String> BEFORE_VALUE = Set.of(
            "ASYMMETRIC",
            "AT",
            "BOTH",
            "BY",
            "DEFAULT",
            "FIRST",
            "FOR",
            "GROUPS",
            "ILIKE",
            "KEY",
            "LEADING",
            "NEW",
            "NEXT",
            "OFFSET",
            "OLD",
            "PLACING",
            "RANGE",
            "RETURNING",
            "ROWS",
            "SET",
            "SINCE",
            "SYMMETRIC",
            "TIME",
            "TIMESTAMP",
            "TO",
            "TOP",
            "TRAILING",
            "UPDATE",
            "VALUE",
            "ZONE");

    private final TokenList tokens;
    private final BitSet dropped;
    private final Deque<Integer> parentheses = new ArrayDeque<>();
    private int endOfDistinctOn = -1;
    private int openSets;

    private OperatorSigns(TokenList tokens, BitSet dropped) {
        this.tokens = tokens;
        this.dropped = dropped;
    }

    /** Makes one token of each operator, and marks the tokens that are not needed any more. */
    static void resolve(TokenList tokens, BitSet dropped) {
        OperatorSigns signs = new OperatorSigns(tokens, dropped);
        for (int at = 0; at < tokens.size(); at = dropped.nextClearBit(at + 1)) {
            signs.read(at);
        }
    }

    private void read(int at) {
        switch (tokens.type(at)) {
            case PartitaLexer.LPAREN -> parentheses.push(at);
            case PartitaLexer.RPAREN -> {
                if (!parentheses.isEmpty() && tokens.type(parentheses.pop() - 2) == PartitaLexer.DISTINCT_ON) {
                    endOfDistinctOn = at;
                }
            }
            case PartitaLexer.UNKNOWN_SIGN, PartitaLexer.LESS, PartitaLexer.LESS_OR_EQUAL, PartitaLexer.PARAMETER ->
                operator(at);
            case PartitaLexer.SET_OPEN -> {
                if (surelyFollowsOperand(at) && tokens.type(at + 1) != PartitaLexer.STRING) {
                    operator(at);
                } else {
                    openSets++;
                }
            }
            case PartitaLexer.SET_CLOSE -> {
                if (openSets == 0) {
                    operator(at);
                } else {
                    openSets--;
                }
            }

            case PartitaLexer.LBRACKET -> subscript(at);
            case PartitaLexer.MATCHES -> tilde(at);

            default -> {}
        }
    }

    private void operator(int at) {
        if (!followsOperand(at)) {
            return;
        }
        String signs = "";
        int last = -1;
        for (int end = at; end < at + LONGEST && (end == at || touchesLast(end)); end++) {
            signs += word(end);
            last = FUNCTIONS.containsKey(signs) ? end : last;
        }
        if (last < 0
                || !(ExpectationNames.beginsExpression(tokens.type(dropped.nextClearBit(last + 1)))
                        || word(last + 1).equals("~"))
                || (last == at && !isOperatorAlone(at))) {
            return;
        }
        if (signs.startsWith("&&") && tokens.type(at - 1) == PartitaLexer.INTEGER) {
            // A number is no array, so the advice to write AND applies.
            return;
        }
        tokens.get(at).setStopIndex(tokens.get(last).getStopIndex());
        tokens.setType(at, signs.startsWith("#>") ? PartitaLexer.PATH_ARROW : PartitaLexer.OPERATOR);
        dropped.set(at + 1, last + 1);
    }

    /** In {@code OFFSET ? ROWS}, the sign is a parameter. {@code #name} is a placeholder of DynamoDB, which gets advice. */
    private boolean isOperatorAlone(int at) {
        return tokens.type(at) == PartitaLexer.PARAMETER
                ? tokens.type(at + 1) == PartitaLexer.STRING || surelyFollowsOperand(at)
                : !word(at).equals("#") || touchesLast(at) || !touchesLast(at + 1);
    }

    /** A literal in brackets is a step of a path. */
    private void subscript(int at) {
        int first = tokens.type(at + 1);
        boolean isStep = (first == PartitaLexer.INTEGER || first == PartitaLexer.STRING)
                && tokens.type(at + 2) == PartitaLexer.RBRACKET;

        if (!isStep
                && (touchesLast(at) || tokens.type(at - 1) == PartitaLexer.IDENTIFIER)
                && !dropped.get(at - 1)
                && surelyFollowsOperand(at)
                && (first == PartitaLexer.COLON || ExpectationNames.beginsExpression(first))) {
            tokens.setType(at, PartitaLexer.SUBSCRIPT_OPEN);
        }
    }

    /** Dumps write LIKE as {@code ~~}, and NOT ILIKE as {@code !~~*}. */
    private void tilde(int at) {
        if (touchesLast(at + 1) && word(at).endsWith("~") && word(at + 1).startsWith("~")) {
            tokens.setType(at + 1, word(at + 1).endsWith("*") ? PartitaLexer.ILIKE : PartitaLexer.LIKE);
            tokens.setType(at, PartitaLexer.NOT);
            dropped.set(at, word(at).equals("~"));
        } else if (word(at).equals("~") && !followsOperand(at)) {
            tokens.setType(at, PartitaLexer.BIT_NOT);
        }
    }

    private boolean followsOperand(int at) {
        int before = dropped.previousClearBit(at - 1);
        return before != endOfDistinctOn
                && (Nesting.endsOperand(tokens.type(before))
                        || tokens.type(before) == PartitaLexer.ARRAY_BRACKETS
                        || tokens.type(before - 1) == PartitaLexer.DOT);
    }

    private boolean surelyFollowsOperand(int at) {
        return followsOperand(at)
                && (tokens.type(at - 2) == PartitaLexer.DOT
                        || (tokens.type(at - 2) != PartitaLexer.LBRACE && !BEFORE_VALUE.contains(word(at - 1))));
    }

    private boolean touchesLast(int at) {
        return at > 0
                && tokens.type(at) != PartitaLexer.EOF
                && tokens.get(at).getStartIndex() == tokens.get(at - 1).getStopIndex() + 1;
    }

    private String word(int at) {
        return at < 0 ? "" : Words.upperCase(tokens.get(at).getText());
    }
}
