package io.partita.parser.internal;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the words of clauses that only the SQL dialect has, such as QUALIFY and LATERAL. Each remains a name wherever a
 * name can stand. Several words that belong together become one token.
 */
final class ReportWords {
    private static final Set<String> TABLE_FUNCTIONS = Set.of("GENERATE_SERIES", "UNNEST");

    private final TokenList tokens;
    private final BitSet dropped;

    private final Deque<Opening> around = new ArrayDeque<>();

    private Clause clause = Clause.OTHER;

    private enum Clause {
        FROM,
        AFTER_FROM,
        OTHER
    }

    /** An open parenthesis, and the clause that the text around it is in. */
    private record Opening(Clause clause, boolean isOfDistinctOn) {}

    private ReportWords(TokenList tokens, BitSet dropped) {
        this.tokens = tokens;
        this.dropped = dropped;
    }

    /** Gives the words their types, and marks the tokens that are not needed any more. */
    static void resolve(TokenList tokens, BitSet dropped) {
        ReportWords words = new ReportWords(tokens, dropped);
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.type(at - 1) != PartitaLexer.DOT && !dropped.get(at)) {
                words.resolve(at);
            }
        }
    }

    private void resolve(int at) {
        switch (tokens.type(at)) {
            case PartitaLexer.LPAREN -> {
                around.push(new Opening(clause, tokens.type(at - 2) == PartitaLexer.DISTINCT_ON));
                clause = beginsRelation(at) ? Clause.FROM : Clause.OTHER;
            }
            case PartitaLexer.RPAREN -> close(at);
            case PartitaLexer.FROM -> clause = isOfComparison(at) ? clause : Clause.FROM;
            case PartitaLexer.USING -> clause = Clause.FROM;
            case PartitaLexer.WHERE, PartitaLexer.GROUP, PartitaLexer.HAVING -> clause = Clause.AFTER_FROM;
            case PartitaLexer.SELECT, PartitaLexer.VALUES, PartitaLexer.ORDER -> clause = Clause.OTHER;
            case PartitaLexer.SET -> clause = isAliasOrType(at) ? clause : Clause.OTHER;
            case PartitaLexer.AT -> join(at, PartitaLexer.AT_ZONE, PartitaLexer.TIME, PartitaLexer.ZONE);
            case PartitaLexer.DISTINCT -> join(at, PartitaLexer.DISTINCT_ON, PartitaLexer.ON);
            case PartitaLexer.WITH -> with(at);
            case PartitaLexer.TIMESTAMP -> timestamp(at);
            case PartitaLexer.IGNORE -> nullTreatment(at);
            case PartitaLexer.UNNEST, PartitaLexer.IDENTIFIER -> name(at);
            default -> {}
        }
    }

    private void close(int at) {
        Opening opening = around.isEmpty() ? new Opening(Clause.OTHER, false) : around.pop();
        clause = opening.clause();
        if (opening.isOfDistinctOn() && tokens.type(at + 1) == PartitaLexer.ARRAY_BRACKETS) {
            // The first item is an empty list, and the parenthesis has not ended a type.
            tokens.setType(at + 1, PartitaLexer.LBRACKET);
            dropped.clear(at + 2);
        }
    }

    /** {@code AS set}, {@code IS [NOT] NUMBER SET} and {@code ::NUMBER SET} begin no clause. */
    private boolean isAliasOrType(int set) {
        int earlier = tokens.type(set - 2);
        return tokens.type(set - 1) == PartitaLexer.AS
                || earlier == PartitaLexer.IS
                || earlier == PartitaLexer.NOT
                || earlier == PartitaLexer.DOUBLE_COLON;
    }

    /** {@code IS [NOT] DISTINCT FROM}; in {@code AS distinct FROM} the first word is a name. */
    private boolean isOfComparison(int from) {
        return tokens.type(from - 1) == PartitaLexer.DISTINCT
                && tokens.type(from - 2) != PartitaLexer.AS
                && tokens.type(from - 2) != PartitaLexer.DOT;
    }

    /** Makes one token of a word and those after it, if they are the given ones. */
    private void join(int at, int type, int... following) {
        if (IntStream.range(0, following.length).allMatch(i -> tokens.type(at + 1 + i) == following[i])) {
            tokens.setType(at, type);
            dropped.set(at + 1, at + 1 + following.length);
        }
    }

    private void with(int at) {
        if (tokens.type(at - 1) == PartitaLexer.LPAREN) {
            clause = Clause.OTHER;
        } else if (tokens.type(at - 1) == PartitaLexer.ROW || tokens.type(at - 1) == PartitaLexer.ROWS) {
            join(at, PartitaLexer.WITH_TIES, PartitaLexer.TIES);
        } else if (clause == Clause.FROM
                && tokens.type(at - 1) == PartitaLexer.RPAREN
                && word(at + 1).equals("ORDINALITY")) {
            join(at, PartitaLexer.ORDINALITY, PartitaLexer.IDENTIFIER);
        }
    }

    private void timestamp(int at) {
        if (tokens.type(at + 4) == PartitaLexer.STRING) {
            join(at, PartitaLexer.ZONED_TIMESTAMP, PartitaLexer.WITH, PartitaLexer.TIME, PartitaLexer.ZONE);
            join(at, PartitaLexer.TIMESTAMP, PartitaLexer.WITHOUT, PartitaLexer.TIME, PartitaLexer.ZONE);
        }
    }

    /** In {@code (a ORDER BY ignore NULLS LAST)} the first word is a column. */
    private void nullTreatment(int at) {
        if (tokens.type(at + 2) == PartitaLexer.OVER) {
            join(at, PartitaLexer.NULL_TREATMENT, PartitaLexer.NULLS);
        } else if (tokens.type(at + 2) == PartitaLexer.RPAREN && tokens.type(at + 3) == PartitaLexer.OVER) {
            join(at, PartitaLexer.INNER_NULL_TREATMENT, PartitaLexer.NULLS);
        }
    }

    private void name(int at) {
        int next = tokens.type(at + 1);
        if (next == PartitaLexer.LPAREN && TABLE_FUNCTIONS.contains(word(at))) {
            tokens.setType(at, beginsRelation(at) ? PartitaLexer.TABLE_FUNCTION : PartitaLexer.IDENTIFIER);
        } else if (next == PartitaLexer.NULLS && word(at).equals("RESPECT")) {
            nullTreatment(at);
        } else if (next == PartitaLexer.STRING && word(at).equals("TIMESTAMPTZ")) {
            tokens.setType(at, PartitaLexer.ZONED_TIMESTAMP);
        } else if (next == PartitaLexer.LPAREN
                && word(at).equals("MATERIALIZED")
                && tokens.type(tokens.type(at - 1) == PartitaLexer.NOT ? at - 2 : at - 1) == PartitaLexer.AS
                && beginsQuery(at + 2)) {
            boolean isNegated = tokens.type(at - 1) == PartitaLexer.NOT;
            tokens.setType(at, isNegated ? PartitaLexer.NOT_MATERIALIZED : PartitaLexer.MATERIALIZED);
            dropped.set(at - 1, isNegated);
        } else if (clause != Clause.OTHER) {
            nameAfterFrom(at);
        }
    }

    private void nameAfterFrom(int at) {
        boolean opens = tokens.type(at + 1) == PartitaLexer.LPAREN;
        switch (word(at)) {
            case "LATERAL" -> {
                if (beginsRelation(at) && opens) {
                    tokens.setType(at, PartitaLexer.LATERAL);
                } else if (beginsRelation(at)
                        && tokens.type(at + 2) == PartitaLexer.LPAREN
                        && TABLE_FUNCTIONS.contains(word(at + 1))) {
                    // A function sees the tables before it anyway.
                    tokens.setType(at + 1, PartitaLexer.TABLE_FUNCTION);
                    dropped.set(at);
                }
            }
            case "PIVOT" -> setIf(at, PartitaLexer.PIVOT, opens && tokens.type(at + 3) == PartitaLexer.LPAREN);
            case "UNPIVOT" ->
                setIf(
                        at,
                        PartitaLexer.UNPIVOT,
                        opens ? tokens.type(at + 3) == PartitaLexer.FOR : tokens.type(at + 2) == PartitaLexer.NULLS);
            case "QUALIFY" -> setIf(at, PartitaLexer.QUALIFY, beginsCondition(at + 1));
            default -> {}
        }
    }

    /** A clause follows a table or a value. After anything else, its word is the name of one. */
    private void setIf(int at, int type, boolean fits) {
        int before = tokens.type(at - 1);
        boolean followsOperand = switch (before) {
            case PartitaLexer.BY,
                    PartitaLexer.ILIKE,
                    PartitaLexer.ESCAPE,
                    PartitaLexer.AT,
                    PartitaLexer.OVER,
                    PartitaLexer.WINDOW,
                    PartitaLexer.RETURNING,
                    PartitaLexer.FOR,
                    PartitaLexer.OF -> false;
            case PartitaLexer.ORDINALITY,
                    PartitaLexer.ALL,
                    PartitaLexer.LOCALTIME,
                    PartitaLexer.LOCALTIMESTAMP,
                    PartitaLexer.ARRAY_BRACKETS -> true;
            default -> Nesting.endsOperand(before);
        };
        int earlier = tokens.type(at - 2);
        boolean followsName = earlier == PartitaLexer.DOT
                || earlier == PartitaLexer.AS
                || (beginsRelation(at - 1) && before != PartitaLexer.LPAREN && !beginsRelation(at));
        if (fits && (followsOperand || (followsName && type != PartitaLexer.QUALIFY))) {
            tokens.setType(at, type);
        }
    }

    /** {@code (a, b)} and {@code (a)} are the columns of an alias. */
    private boolean beginsCondition(int at) {
        int type = tokens.type(at);
        return switch (type) {
            case PartitaLexer.LPAREN ->
                tokens.type(at + 2) != PartitaLexer.COMMA && tokens.type(at + 2) != PartitaLexer.RPAREN;
            case PartitaLexer.LEFT, PartitaLexer.RIGHT -> tokens.type(at + 1) == PartitaLexer.LPAREN;
            case PartitaLexer.FULL,
                    PartitaLexer.OFFSET,
                    PartitaLexer.FETCH,
                    PartitaLexer.WINDOW,
                    PartitaLexer.RETURNING,
                    PartitaLexer.FOR,
                    PartitaLexer.AT -> false;
            default -> ExpectationNames.beginsExpression(type);
        };
    }

    private boolean beginsQuery(int at) {
        return tokens.type(at) == PartitaLexer.LPAREN || ContextualWords.beginsQuery(tokens.type(at));
    }

    private boolean beginsRelation(int at) {
        return clause == Clause.FROM
                && switch (tokens.type(at - 1)) {
                    case PartitaLexer.FROM,
                            PartitaLexer.JOIN,
                            PartitaLexer.USING,
                            PartitaLexer.COMMA,
                            PartitaLexer.LPAREN -> true;
                    default -> false;
                };
    }

    private String word(int at) {
        int type = tokens.type(at);
        return type == PartitaLexer.IDENTIFIER || type == PartitaLexer.UNNEST
                ? Words.upperCase(tokens.get(at).getText())
                : "";
    }
}
