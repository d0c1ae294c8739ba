package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Finds PartiQL's forms for nested data. Their words remain names wherever a name can stand. */
final class NestedWords {
    private final TokenList tokens;
    private final BitSet dropped = new BitSet();
    private final Map<Integer, Integer> marks = new HashMap<>();
    private final Deque<Brackets> around = new ArrayDeque<>();
    private Brackets open = new Brackets(Part.OTHER);

    private enum Part {
        ITEMS,
        VALUE,
        FROM,
        GROUP_BY,
        MAP,
        OTHER
    }

    /** What is known of the text within one pair of brackets. */
    private static final class Brackets {
        Part part;
        /** The index of a PIVOT that begins a query if AT and FROM follow it, or -1. */
        int pivot = -1;

        boolean hasAt;
        /** The index at which an entry of a map begins, until its colon; otherwise -1. */
        int entry = -1;

        Brackets(Part part) {
            this.part = part;
        }
    }

    private NestedWords(TokenList tokens) {
        this.tokens = tokens;
    }

    static TokenList resolve(TokenList tokens) {
        NestedWords words = new NestedWords(tokens);
        for (int at = 0; at < tokens.size(); at = words.dropped.nextClearBit(at + 1)) {
            int before = tokens.type(at - 1);
            boolean isName = before == PartitaLexer.DOT
                    || (before == PartitaLexer.AS && words.open.part == Part.ITEMS && Words.isWord(tokens.type(at)));
            if (!isName) {
                words.read(at);
            }
        }
        return words.marks.isEmpty() && words.dropped.isEmpty() ? tokens : tokens.withMarks(words.marks, words.dropped);
    }

    private void read(int at) {
        switch (tokens.type(at)) {
            case PartitaLexer.LBRACKET -> bracket(at);
            case PartitaLexer.LPAREN, PartitaLexer.SUBSCRIPT_OPEN, PartitaLexer.SET_OPEN -> enter(Part.OTHER);
            case PartitaLexer.LBRACE -> {
                enter(Part.MAP);
                open.entry = at + 1;
            }
            case PartitaLexer.RPAREN, PartitaLexer.RBRACKET, PartitaLexer.RBRACE, PartitaLexer.SET_CLOSE ->
                open = around.isEmpty() ? open : around.pop();
            case PartitaLexer.SELECT, PartitaLexer.RETURNING -> open.part = Part.ITEMS;
            case PartitaLexer.VALUE -> {
                if (ContextualWords.isSelectValue(tokens, at)) {
                    open.part = Part.VALUE;
                }
            }
            case PartitaLexer.FROM -> from(at);
            case PartitaLexer.JOIN -> relation(at + 1);
            case PartitaLexer.COMMA -> comma(at);
            case PartitaLexer.COLON -> colon(at);
            case PartitaLexer.GROUP -> group(at);
            case PartitaLexer.AS -> {
                if (open.part == Part.GROUP_BY
                        && tokens.type(at - 1) != PartitaLexer.GROUP_AS
                        && tokens.type(at + 1) != PartitaLexer.LPAREN) {
                    tokens.setType(at, PartitaLexer.KEY_AS);
                }
            }
            case PartitaLexer.WHERE, PartitaLexer.HAVING, PartitaLexer.ORDER, PartitaLexer.VALUES ->
                open.part = Part.OTHER;
            case PartitaLexer.DOT_STAR -> {
                if (!endsItem(at)) {
                    tokens.setType(at, PartitaLexer.WILDCARD);
                }
            }
            case PartitaLexer.IDENTIFIER -> {
                if (open.part == Part.OTHER && open.pivot < 0 && mayBeginQuery(at) && tokens.isName(at, "PIVOT")) {
                    open.pivot = at;
                }
            }
            case PartitaLexer.AT ->
                open.hasAt |= open.pivot >= 0 && at > open.pivot + 1 && Nesting.endsOperand(tokens.type(at - 1));
            default -> {}
        }
    }

    private void enter(Part part) {
        around.push(open);
        open = new Brackets(part);
    }

    private void bracket(int at) {
        if (tokens.type(at + 1) == PartitaLexer.STAR && tokens.type(at + 2) == PartitaLexer.RBRACKET) {
            tokens.get(at).setStopIndex(tokens.get(at + 2).getStopIndex());
            tokens.setType(at, PartitaLexer.WILDCARD);
            dropped.set(at + 1, at + 3);
        } else {
            enter(Part.OTHER);
        }
    }

    /** At the end of an item of SELECT, a star stands for columns. Anywhere else it is a step. */
    private boolean endsItem(int star) {
        return open.part == Part.ITEMS
                && switch (tokens.type(star + 1)) {
                    case PartitaLexer.DOT, PartitaLexer.DOT_STAR, PartitaLexer.LBRACKET, PartitaLexer.AS -> false;
                    default -> true;
                };
    }

    private boolean mayBeginQuery(int at) {
        return at == 0
                || switch (tokens.type(at - 1)) {
                    case PartitaLexer.LPAREN,
                            PartitaLexer.RPAREN,
                            PartitaLexer.AS,
                            PartitaLexer.EXPLAIN,
                            PartitaLexer.ANALYZE -> true;
                    default -> false;
                };
    }

    /** FROM is also a word of IS DISTINCT FROM, and of EXTRACT and its like. */
    private void from(int at) {
        if (tokens.type(at - 1) == PartitaLexer.DISTINCT) {
            return;
        }
        if (open.hasAt && open.part == Part.OTHER) {
            tokens.setType(open.pivot, PartitaLexer.PIVOT_QUERY);
        } else if (open.part != Part.ITEMS && open.part != Part.VALUE && !around.isEmpty()) {
            return;
        }
        open.part = Part.FROM;
        relation(at + 1);
    }

    private void comma(int at) {
        if (open.part == Part.FROM) {
            relation(at + 1);
        } else if (open.part == Part.MAP) {
            open.entry = at + 1;
        }
    }

    /** A name of one word is more often a text without its quotes than a column, so it stays a mistake. */
    private void colon(int at) {
        if (open.entry >= 0 && (at > open.entry + 1 || tokens.type(open.entry) == PartitaLexer.PARAMETER)) {
            marks.put(open.entry, PartitaLexer.COMPUTED_NAME);
        }
        open.entry = -1;
    }

    private void group(int at) {
        if (tokens.type(at + 1) == PartitaLexer.BY) {
            open.part = Part.GROUP_BY;
        } else if (open.part == Part.GROUP_BY && tokens.type(at + 1) == PartitaLexer.AS) {
            tokens.setType(at, PartitaLexer.GROUP_AS);
        }
    }

    private void relation(int at) {
        if (tokens.isName(at, "UNPIVOT") && beginsUnpivoted(at + 1)) {
            tokens.setType(at, PartitaLexer.UNPIVOT_VALUE);
        } else if (beginsLiteral(at)) {
            marks.put(at, PartitaLexer.RANGED_VALUE);
        }
    }

    /** SQL Server's {@code [order lines]} and JDBC's {@code {oj ..}} are no literals. */
    private boolean beginsLiteral(int at) {
        int next = tokens.type(at + 1);
        return switch (tokens.type(at)) {
            case PartitaLexer.LBRACKET ->
                !isName(at + 1) || (tokens.type(at + 2) != PartitaLexer.RBRACKET && !isName(at + 2));
            case PartitaLexer.LBRACE -> next == PartitaLexer.STRING || next == PartitaLexer.RBRACE;
            case PartitaLexer.SET_OPEN -> true;
            case PartitaLexer.NULL, PartitaLexer.MISSING -> next == PartitaLexer.AS;
            default -> false;
        };
    }

    /** After a table called unpivot, a single name is its alias. */
    private boolean beginsUnpivoted(int at) {
        return switch (tokens.type(at)) {
            case PartitaLexer.LPAREN, PartitaLexer.PARAMETER -> true;
            case PartitaLexer.LBRACE -> beginsLiteral(at);
            case PartitaLexer.RETURNING, PartitaLexer.WINDOW, PartitaLexer.REMOVE -> false;
            default ->
                isName(at)
                        && switch (tokens.type(at + 1)) {
                            case PartitaLexer.DOT,
                                    PartitaLexer.LBRACKET,
                                    PartitaLexer.SUBSCRIPT_OPEN,
                                    PartitaLexer.LPAREN,
                                    PartitaLexer.AS,
                                    PartitaLexer.AT,
                                    PartitaLexer.IDENTIFIER -> true;
                            default -> false;
                        };
        };
    }

    private boolean isName(int at) {
        int type = tokens.type(at);
        return type == PartitaLexer.IDENTIFIER
                || type == PartitaLexer.QUOTED_NAME
                || (Words.isWord(type) && !Words.isReserved(type));
    }
}
