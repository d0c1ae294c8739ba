package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import java.util.BitSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;

/**
 * Reduces the tokens that PostgreSQL, H2 and MySQL spell otherwise to those of the grammar: other quotes, the brackets of
 * arrays, and the one schema that a database has.
 */
final class ForeignSpellings {
    private static final Set<Integer> DEFINING = Set.of(
            PartitaLexer.CREATE,
            PartitaLexer.ALTER,
            PartitaLexer.DROP,
            PartitaLexer.COMMENT_WORD,
            PartitaLexer.TRUNCATE,
            PartitaLexer.RENAME,
            PartitaLexer.CHECK,
            PartitaLexer.ANALYZE,
            PartitaLexer.DESCRIBE,
            PartitaLexer.SHOW);
    private static final Set<Integer> BEFORE_TABLE = Set.of(
            PartitaLexer.FROM,
            PartitaLexer.JOIN,
            PartitaLexer.INTO,
            PartitaLexer.UPDATE,
            PartitaLexer.USING,
            PartitaLexer.FOR);

    private static final Set<Integer> BEFORE_COLUMN =
            Set.of(PartitaLexer.ADD, PartitaLexer.ALTER, PartitaLexer.COLUMN, PartitaLexer.MODIFY);

    /** The words that are not reserved, and yet stand before a value. */
    private static final Set<Integer> BEFORE_VALUE = Set.of(
            PartitaLexer.BY,
            PartitaLexer.ILIKE,
            PartitaLexer.ESCAPE,
            PartitaLexer.SYMMETRIC,
            PartitaLexer.ASYMMETRIC,
            PartitaLexer.LEADING,
            PartitaLexer.TRAILING,
            PartitaLexer.BOTH,
            PartitaLexer.PLACING,
            PartitaLexer.FOR,
            PartitaLexer.VALUE,
            PartitaLexer.ROWS,
            PartitaLexer.RANGE,
            PartitaLexer.GROUPS);

    /** A longer number is the place of no element. */
    private static final int INDEX_DIGITS = 9;

    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX]\\p{XDigit}+");

    private final TokenList tokens;
    private final BitSet dropped = new BitSet();

    private ForeignSpellings(TokenList tokens) {
        this.tokens = tokens;
    }

    static TokenList reduce(TokenList tokens) {
        return new ForeignSpellings(tokens).reduce();
    }

    /** Drops the name of the database before a schema, as in {@code partita.public.orders}. */
    static TokenList withoutDatabase(TokenList tokens) {
        return new ForeignSpellings(tokens).withoutDatabase();
    }

    private TokenList withoutDatabase() {
        for (int at = 0; at < tokens.size(); at++) {
            boolean beginsThreeNames = tokens.type(at + 1) == PartitaLexer.DOT
                    && tokens.type(at + 3) == PartitaLexer.DOT
                    && tokens.type(at - 1) != PartitaLexer.DOT;
            if (beginsThreeNames
                    && isName(at, "partita")
                    && (isName(at + 2, "public")
                            || isName(at + 2, "pg_catalog")
                            || isName(at + 2, "information_schema"))) {
                dropped.set(at, at + 2);
            }
        }
        return dropped.isEmpty() ? tokens : tokens.without(dropped);
    }

    /** Whether a statement stores its expressions in a schema record. */
    static boolean storesExpressions(TokenList tokens) {
        return DEFINING.contains(tokens.type(0))
                && IntStream.range(0, tokens.size()).noneMatch(at -> tokens.type(at) == PartitaLexer.SELECT);
    }

    /** PostgreSQL has no such value. The test IS MISSING stays. */
    static void readMissingAsName(TokenList tokens) {
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.type(at) == PartitaLexer.MISSING
                    && tokens.type(at - (tokens.type(at - 1) == PartitaLexer.NOT ? 2 : 1)) != PartitaLexer.IS) {
                tokens.setType(at, PartitaLexer.IDENTIFIER);
            }
        }
    }

    /** Without pairs, JSON_OBJECT is PostgreSQL's function of arrays, which may have one argument. */
    static void readJsonObjectAsName(TokenList tokens) {
        boolean mayHavePairs = false;
        for (int at = tokens.size() - 1; at >= 0; at--) {
            mayHavePairs |= tokens.type(at) == PartitaLexer.VALUE || tokens.type(at) == PartitaLexer.COLON;
            if (tokens.type(at) == PartitaLexer.JSON_OBJECT && !mayHavePairs) {
                tokens.setType(at, PartitaLexer.IDENTIFIER);
            }
        }
    }

    private TokenList reduce() {
        boolean namesSchema = false;
        for (int at = 0; at < tokens.size(); at++) {
            switch (tokens.type(at)) {
                case PartitaLexer.NATIONAL_STRING, PartitaLexer.ESCAPED_STRING ->
                    tokens.setType(at, PartitaLexer.STRING);
                case PartitaLexer.NAME_AFTER_NUMBER -> {
                    if (HEXADECIMAL.matcher(tokens.get(at).getText()).matches()) {
                        tokens.setType(at, PartitaLexer.BINARY);
                    }
                }
                case PartitaLexer.BACKQUOTED_NAME -> tokens.setType(at, PartitaLexer.QUOTED_NAME);
                case PartitaLexer.DOT -> namesSchema |= beginsTable(at - 1) && isName(at - 1, "public");
                default -> {}
            }
        }
        ExpressionWords words = new ExpressionWords(tokens, dropped);
        boolean isDefinition = DEFINING.contains(tokens.type(0))
                || (tokens.type(0) == PartitaLexer.SET && tokens.type(1) == PartitaLexer.CONSTRAINTS);
        for (int at = 0; at < tokens.size(); at++) {
            int type = tokens.type(at);
            isDefinition &= type != PartitaLexer.SELECT;
            words.resolve(at, isDefinition);
            if (type == PartitaLexer.DOT) {
                dropSchema(at, isDefinition || namesSchema || followsCast(at - 1));
            } else if (isDefinition && type == PartitaLexer.IDENTIFIER && isArraySuffix(at)) {
                tokens.setType(at, PartitaLexer.ARRAY_BRACKETS);
            } else if (type == PartitaLexer.CHARACTER && !isDefinition) {
                dropCharacterSet(at);
            } else if (type == PartitaLexer.LBRACKET) {
                reduceArray(at, isDefinition);
            }
        }
        ReportWords.resolve(tokens, dropped);
        OperatorSigns.resolve(tokens, dropped);
        return dropped.isEmpty() ? tokens : tokens.without(dropped);
    }

    private boolean beginsTable(int at) {
        return BEFORE_TABLE.contains(tokens.type(at - 1))
                || (at == 1 && isName(0, "copy"))
                || tokens.type(0) == PartitaLexer.BACKUP
                || tokens.type(0) == PartitaLexer.RESTORE;
    }

    /** Calcite ends each cast to text with a character set. All text is Unicode, which includes every such set. */
    private void dropCharacterSet(int at) {
        if (tokens.type(at + 1) == PartitaLexer.SET
                && (tokens.type(at + 2) == PartitaLexer.IDENTIFIER || tokens.type(at + 2) == PartitaLexer.QUOTED_NAME)
                && tokens.type(at + 3) == PartitaLexer.RPAREN) {
            dropped.set(at, at + 3);
        }
    }

    /** Elsewhere {@code public.a} is a path into an attribute. No path ends in a call. */
    private void dropSchema(int dot, boolean isCertain) {
        boolean isCall = tokens.type(dot + 2) == PartitaLexer.LPAREN;
        boolean isOfColumn = tokens.type(dot + 2) == PartitaLexer.DOT || tokens.type(dot + 2) == PartitaLexer.DOT_STAR;
        boolean isSchema = ((isCertain || isCall) && (isName(dot - 1, "public") || isName(dot - 1, "pg_catalog")))
                || ((isCall || isOfColumn || followsCast(dot - 1))
                        && (isName(dot - 1, "pg_catalog") || isName(dot - 1, "information_schema")));
        boolean isTable = !isOfColumn && beginsTableAndColumn(dot - 1);
        if (isSchema && !isTable && tokens.type(dot - 2) != PartitaLexer.DOT) {
            dropped.set(dot - 1, dot + 1);
        }
    }

    /** After COMMENT ON COLUMN and OWNED BY, the first of two names is a table. */
    private boolean beginsTableAndColumn(int at) {
        return (tokens.type(0) == PartitaLexer.COMMENT_WORD && tokens.type(at - 1) == PartitaLexer.COLUMN)
                || (tokens.type(1) == PartitaLexer.SEQUENCE && tokens.type(at - 1) == PartitaLexer.BY);
    }

    /** In a query, {@code array[0]} and {@code array['a']} may be paths. Only the binder knows whether there is such a column. */
    private void reduceArray(int bracket, boolean isDefinition) {
        int before = tokens.type(bracket - 1);
        if (before == PartitaLexer.IDENTIFIER
                && isName(bracket - 1, "array")
                && tokens.type(bracket - 2) != PartitaLexer.DOT) {

            boolean mayBePath = (isIndex(bracket + 1) || tokens.type(bracket + 1) == PartitaLexer.STRING)
                    && tokens.type(bracket + 2) == PartitaLexer.RBRACKET;
            if (isDefinition || !mayBePath) {
                dropped.set(bracket - 1);
            }
        } else if (beginsDimensions(bracket, isDefinition)) {
            int end = afterDimension(bracket);
            while ((isDefinition || tokens.type(end + 1) == PartitaLexer.RBRACKET) && afterDimension(end) > end) {
                end = afterDimension(end);
            }
            tokens.setType(bracket, PartitaLexer.ARRAY_BRACKETS);
            dropped.set(bracket + 1, end);
        }
    }

    /** The place after {@code []} or {@code [3]}, or else the given one. As in PostgreSQL, declared dimensions bind no value. */
    private int afterDimension(int at) {
        int close = isIndex(at + 1) ? at + 2 : at + 1;
        return tokens.type(at) == PartitaLexer.LBRACKET && tokens.type(close) == PartitaLexer.RBRACKET ? close + 1 : at;
    }

    /** A length counts only after the name and the type of a column; elsewhere it is a subscript. */
    private boolean beginsDimensions(int bracket, boolean isDefinition) {
        int before = tokens.type(bracket - 1);
        if (tokens.type(bracket + 1) == PartitaLexer.RBRACKET) {
            return endsType(before) || isUserType(bracket - 1, isDefinition);
        }
        int beforeColumn = tokens.type(bracket - 3);
        return isDefinition
                && afterDimension(bracket) > bracket
                && endsType(before)
                && before != PartitaLexer.RPAREN
                && tokens.type(bracket - 2) == PartitaLexer.IDENTIFIER
                && (beforeColumn == PartitaLexer.COMMA || BEFORE_COLUMN.contains(beforeColumn));
    }

    private boolean followsCast(int at) {
        return tokens.type(at - 1) == PartitaLexer.DOUBLE_COLON || tokens.type(at - 1) == PartitaLexer.AS;
    }

    /** Whether a name before {@code []} is that of a type, although it is quoted or a word of the grammar. */
    private boolean isUserType(int at, boolean isDefinition) {
        int type = tokens.type(at);
        return type == PartitaLexer.QUOTED_NAME
                || (Words.isWord(type)
                        && !Words.isReserved(type)
                        && type != PartitaLexer.DEFAULT
                        && ((isDefinition && !BEFORE_VALUE.contains(type))
                                || followsCast(at)
                                || tokens.type(at - 1) == PartitaLexer.DOT));
    }

    /** {@code tags VARCHAR(9) ARRAY} and {@code tags INT ARRAY}. In {@code tags ARRAY}, the word is the whole type. */
    private boolean isArraySuffix(int at) {
        int column = tokens.type(at - 2);
        boolean followsColumn = column == PartitaLexer.IDENTIFIER
                || column == PartitaLexer.QUOTED_NAME
                || (Words.isWord(column) && !Words.isReserved(column) && !BEFORE_COLUMN.contains(column));
        return isName(at, "array")
                && tokens.type(at + 1) != PartitaLexer.LBRACKET
                && endsType(tokens.type(at - 1))
                && (tokens.type(at - 1) == PartitaLexer.RPAREN
                        || (followsColumn
                                && tokens.type(at - 3) != PartitaLexer.CHANGE
                                && tokens.type(at - 4) != PartitaLexer.CHANGE));
    }

    private boolean isIndex(int at) {
        return tokens.type(at) == PartitaLexer.INTEGER
                && tokens.get(at).getText().length() <= INDEX_DIGITS;
    }

    /** After any other word, {@code []} is an empty list. */
    private static boolean endsType(int type) {
        return switch (type) {
            case PartitaLexer.IDENTIFIER,
                    PartitaLexer.RPAREN,
                    PartitaLexer.TEXT,
                    PartitaLexer.VARYING,
                    PartitaLexer.PRECISION,
                    PartitaLexer.JSON,
                    PartitaLexer.DATE,
                    PartitaLexer.TIMESTAMP,
                    PartitaLexer.ZONE -> true;
            default -> false;
        };
    }

    private boolean isName(int at, String name) {
        int type = tokens.type(at);
        if (type != PartitaLexer.IDENTIFIER && type != PartitaLexer.QUOTED_NAME) {
            return false;
        }
        Token token = tokens.get(at);
        int quotes = type == PartitaLexer.QUOTED_NAME ? 1 : 0;
        return token.getStopIndex() - token.getStartIndex() + 1 == name.length() + 2 * quotes
                && token.getText().regionMatches(true, quotes, name, 0, name.length());
    }
}
