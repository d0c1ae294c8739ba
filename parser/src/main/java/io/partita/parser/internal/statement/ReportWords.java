package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.diagnosis.ExpectationNames;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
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
    private static final Set<String> TABLE_FUNCTIONS = Set.of(
            "GENERATE_SERIES",
            "UNNEST",
            "GENERATE_SUBSCRIPTS",
            "_PG_EXPANDARRAY",
            "PG_GET_KEYWORDS",
            "PG_AVAILABLE_EXTENSION_VERSIONS",
            "PG_OPTIONS_TO_TABLE",
            "JSONB_PATH_QUERY",
            "PG_PARTITION_ANCESTORS",
            "REGEXP_MATCHES",
            "REGEXP_SPLIT_TO_TABLE",
            "JSON_ARRAY_ELEMENTS",
            "JSONB_ARRAY_ELEMENTS",
            "JSON_ARRAY_ELEMENTS_TEXT",
            "JSONB_ARRAY_ELEMENTS_TEXT",
            "JSON_EACH",
            "JSONB_EACH",
            "JSON_EACH_TEXT",
            "JSONB_EACH_TEXT",
            "JSON_OBJECT_KEYS",
            "JSONB_OBJECT_KEYS");

    private final TokenList tokens;
    private final BitSet dropped;

    private final Deque<Opening> around = new ArrayDeque<>();

    /** The words that begin no clause whatever they spell: those after a dot, and reserved ones after AS. */
    private final BitSet names = new BitSet();

    /** The tokens that can be the last of a table or a value. */
    private final BitSet operandEnds = new BitSet();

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
            words.read(at);
        }
    }

    private void read(int at) {
        if ((tokens.type(at - 1) == PartitaLexer.DOT && !(dropped.get(at - 1) && TABLE_FUNCTIONS.contains(word(at))))
                || (isKeyword(at - 1, PartitaLexer.AS) && Words.isReserved(tokens.type(at)))) {
            names.set(at);
        } else if (!dropped.get(at)) {
            resolve(at);
        }
        operandEnds.set(at, names.get(at) || endsOperand(at));
    }

    private void resolve(int at) {
        switch (tokens.type(at)) {
            case PartitaLexer.LPAREN -> {
                around.push(new Opening(clause, tokens.type(at - 2) == PartitaLexer.DISTINCT_ON));
                clause = beginsRelation(at) ? Clause.FROM : Clause.OTHER;
            }
            case PartitaLexer.RPAREN -> close(at);
            case PartitaLexer.FROM -> clause = isKeyword(at - 1, PartitaLexer.DISTINCT) ? clause : Clause.FROM;
            case PartitaLexer.USING -> clause = isOfConversion() ? clause : Clause.FROM;
            case PartitaLexer.RETURNING -> clause = followsOperand(at) ? Clause.OTHER : clause;
            case PartitaLexer.WHERE, PartitaLexer.HAVING -> clause = Clause.AFTER_FROM;
            // WITHIN GROUP belongs to a call, which may stand in the condition of a join.
            case PartitaLexer.GROUP -> clause = tokens.type(at + 1) == PartitaLexer.BY ? Clause.AFTER_FROM : clause;
            case PartitaLexer.SELECT -> {
                clause = Clause.OTHER;
                if (tokens.type(at + 1) == PartitaLexer.FROM && tokens.type(at - 2) == PartitaLexer.EXISTS) {
                    tokens.setType(at, PartitaLexer.SELECT_NOTHING);
                }
            }
            case PartitaLexer.VALUES, PartitaLexer.ORDER -> clause = Clause.OTHER;
            case PartitaLexer.SET -> clause = isOfType(at) ? clause : Clause.OTHER;
            case PartitaLexer.AT -> {
                join(at, PartitaLexer.AT_ZONE, PartitaLexer.TIME, PartitaLexer.ZONE);
                setIf(at, PartitaLexer.IDENTIFIER, followsAlias(at + 1));
            }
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

    /** {@code IS [NOT] NUMBER SET} and {@code ::NUMBER SET} begin no clause. */
    private boolean isOfType(int set) {
        return isKeyword(set - 2, PartitaLexer.IS)
                || isKeyword(set - 2, PartitaLexer.NOT)
                || tokens.type(set - 2) == PartitaLexer.DOUBLE_COLON;
    }

    /** In {@code ALTER TABLE t ALTER a TYPE INT USING b}, a value follows USING. */
    private boolean isOfConversion() {
        return tokens.type(0) == PartitaLexer.ALTER;
    }

    private boolean isKeyword(int at, int type) {
        return tokens.type(at) == type && !names.get(at);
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
        if (at == 0 && word(at).equals("COPY")) {
            tokens.setType(at, PartitaLexer.COPY);
        } else if (tokens.type(at + 2) == PartitaLexer.FIRST
                && word(at).equals("SEARCH")
                && (word(at + 1).equals("DEPTH") || word(at + 1).equals("BREADTH"))) {
            tokens.setType(at, PartitaLexer.SEARCH);
        } else if (next == PartitaLexer.LPAREN && TABLE_FUNCTIONS.contains(word(at))) {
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
            // An alias of this name has a list of columns in its parentheses.
            case "PIVOT" ->
                setIf(
                        at,
                        PartitaLexer.PIVOT,
                        opens
                                && tokens.type(at + 3) != PartitaLexer.COMMA
                                && tokens.type(at + 3) != PartitaLexer.RPAREN);
            case "UNPIVOT" ->
                setIf(
                        at,
                        PartitaLexer.UNPIVOT,
                        opens ? tokens.type(at + 3) == PartitaLexer.FOR : tokens.type(at + 2) == PartitaLexer.NULLS);
            // A function of one value makes one row. After FROM or a parenthesis, it may be an operand of EXTRACT or
            // the like.
            case "STRING_TO_ARRAY" -> {
                if (opens && beginsRelation(at) && tokens.type(at - 1) == PartitaLexer.COMMA) {
                    tokens.setType(at, PartitaLexer.TABLE_FUNCTION);
                }
            }
            case "QUALIFY" -> setIf(at, PartitaLexer.QUALIFY, beginsCondition(at + 1));
            default -> {}
        }
    }

    /** Whether a token can follow an alias, and is not the name that the clause AT needs. */
    private boolean followsAlias(int at) {
        return switch (tokens.type(at)) {
            case PartitaLexer.EOF, PartitaLexer.SEMICOLON, PartitaLexer.COMMA, PartitaLexer.RPAREN ->
                tokens.type(0) != PartitaLexer.RESTORE;
            case PartitaLexer.LEFT, PartitaLexer.RIGHT, PartitaLexer.FULL -> beginsRelation(at - 2);
            default -> Words.isReserved(tokens.type(at)) && !ExpectationNames.beginsExpression(tokens.type(at));
        };
    }

    /** A clause follows a table or a value. After anything else, its word is the name of one. */
    private void setIf(int at, int type, boolean fits) {
        if (fits && followsOperand(at)) {
            tokens.setType(at, type);
        }
    }

    private boolean followsOperand(int at) {
        return at > 0 && operandEnds.get(at - 1);
    }

    private boolean endsOperand(int at) {
        return switch (tokens.type(at)) {
            case PartitaLexer.BY,
                    PartitaLexer.ILIKE,
                    PartitaLexer.ESCAPE,
                    PartitaLexer.AT,
                    PartitaLexer.OVER,
                    PartitaLexer.WINDOW,
                    PartitaLexer.RETURNING,
                    PartitaLexer.FOR,
                    PartitaLexer.OF -> isOperandDue(at);
            case PartitaLexer.SYMMETRIC, PartitaLexer.ASYMMETRIC -> !isKeyword(at - 1, PartitaLexer.BETWEEN);
            case PartitaLexer.CONSTRAINT ->
                !isKeyword(at - 2, PartitaLexer.CONFLICT) || !isKeyword(at - 3, PartitaLexer.ON);
            case PartitaLexer.ZONE -> tokens.type(at - 2) != PartitaLexer.AT_ZONE;
            case PartitaLexer.ALL, PartitaLexer.LOCALTIME, PartitaLexer.LOCALTIMESTAMP -> true;
            default -> Nesting.endsOperand(tokens.type(at));
        };
    }

    /** Where an operand is due, a word is a name: the second of {@code GROUP BY by}, and of {@code a NOT ILIKE ilike}. */
    private boolean isOperandDue(int at) {
        return !followsOperand(at)
                && switch (tokens.type(at - 1)) {
                    case PartitaLexer.GROUP, PartitaLexer.ORDER, PartitaLexer.LBRACE -> false;
                    case PartitaLexer.NOT -> !followsOperand(at - 1);
                    default -> true;
                };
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
        return tokens.type(at) == PartitaLexer.LPAREN
                || ContextualWords.beginsQuery(tokens.type(at))
                || ContextualWords.beginsInnerWrite(tokens, at);
    }

    private boolean beginsRelation(int at) {
        boolean hasSchema = tokens.type(at - 1) == PartitaLexer.DOT && dropped.get(at - 1);
        return clause == Clause.FROM
                && switch (tokens.type(at - (hasSchema ? 3 : 1))) {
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
