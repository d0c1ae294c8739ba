package io.partita.parser.internal.statement;

import io.partita.parser.internal.PartitaLexer;
import io.partita.parser.internal.token.TokenList;
import io.partita.parser.internal.token.Words;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;

/**
 * Tells apart the words that mean two things by the token before or after them, so that the grammar need not look
 * ahead: DATE is a name unless a text follows, CAST unless a parenthesis does; every word after a dot is a name; VALUE
 * after SELECT begins SELECT VALUE only if it cannot be a column.
 */
final class ContextualWords {
    private ContextualWords() {}

    /** Gives the token at an index the type that it has in its context. */
    static void resolve(TokenList tokens, int at) {
        int type = tokens.type(at);
        if (type == PartitaLexer.LPAREN) {
            if (beginsQuery(tokens.type(at + 1))
                    || (beginsInnerWrite(tokens, at + 1) && opensCommonTable(tokens, at))) {
                tokens.setType(at, PartitaLexer.QUERY_OPEN);
            }
        } else if (type == PartitaLexer.LBRACE && tokens.type(at + 1) == PartitaLexer.LIMIT) {
            if (tokens.type(at + 2) == PartitaLexer.INTEGER || tokens.type(at + 2) == PartitaLexer.PARAMETER) {
                tokens.setType(at, PartitaLexer.LIMIT_OPEN);
            }
        } else if (type == PartitaLexer.IDENTIFIER
                && tokens.type(at + 1) == PartitaLexer.LPAREN
                && beginsChanges(tokens, at)) {
            resolveChanges(tokens, at);
        } else if (type == PartitaLexer.IDENTIFIER && resetsOptions(tokens, at)) {
            tokens.setType(at, PartitaLexer.RESET_OPTIONS);
        } else if (Words.isWord(type)) {
            resolveWord(tokens, at, type);
        }
    }

    /** An index or a parent may have the name {@code reset}, so the first option decides. */
    private static boolean resetsOptions(TokenList tokens, int at) {
        return tokens.type(0) == PartitaLexer.ALTER
                && tokens.type(at + 1) == PartitaLexer.LPAREN
                && tokens.get(at).getText().equalsIgnoreCase("RESET")
                && AlterationBuilder.isStorageOption(tokens.get(at + 2).getText());
    }

    private static void resolveWord(TokenList tokens, int at, int type) {
        if (tokens.type(at - 1) == PartitaLexer.DOT) {
            tokens.setType(at, PartitaLexer.IDENTIFIER);
            return;
        }
        switch (type) {
            case PartitaLexer.DATE, PartitaLexer.TIME, PartitaLexer.TIMESTAMP -> {
                if (tokens.type(at + 1) != PartitaLexer.STRING && !isTimeZone(tokens, at)) {
                    boolean isOfRestore = type == PartitaLexer.TIMESTAMP
                            && tokens.type(at - 1) == PartitaLexer.AT
                            && followsRestoredTables(tokens, at - 1);
                    tokens.setType(at, isOfRestore ? PartitaLexer.RESTORE_TIME : PartitaLexer.IDENTIFIER);
                }
            }
            case PartitaLexer.INTERVAL -> tokens.setType(at, interval(tokens, at));
            case PartitaLexer.GROUPING -> {
                if (tokens.type(at + 1) != PartitaLexer.SETS || tokens.type(at + 2) != PartitaLexer.LPAREN) {
                    tokens.setType(at, PartitaLexer.IDENTIFIER);
                }
            }
            case PartitaLexer.SYMMETRIC, PartitaLexer.ASYMMETRIC -> {
                if (tokens.type(at - 1) != PartitaLexer.BETWEEN || mayFollowBound(tokens.type(at + 1))) {
                    tokens.setType(at, PartitaLexer.IDENTIFIER);
                }
            }
            case PartitaLexer.CAST,
                    PartitaLexer.CUBE,
                    PartitaLexer.EXTRACT,
                    PartitaLexer.JSON_OBJECT,
                    PartitaLexer.OVERLAY,
                    PartitaLexer.POSITION,
                    PartitaLexer.ROLLUP,
                    PartitaLexer.SUBSTRING,
                    PartitaLexer.TRIM,
                    PartitaLexer.TRY_CAST,
                    PartitaLexer.UNNEST -> {
                if (tokens.type(at + 1) != PartitaLexer.LPAREN) {
                    tokens.setType(at, PartitaLexer.IDENTIFIER);
                }
            }
            case PartitaLexer.VALUE -> {
                if (isSelectValue(tokens, at)) {
                    tokens.setType(at, PartitaLexer.SELECT_VALUE);
                }
            }
            case PartitaLexer.FOR -> {
                // SEARCH and CYCLE end with a name, which an UPDATE may follow.
                if (tokens.type(at - 1) == PartitaLexer.USING
                        || (tokens.type(at - 1) == PartitaLexer.SET
                                && (tokens.type(at - 3) == PartitaLexer.BY
                                        || tokens.type(at - 3) == PartitaLexer.COMMA))) {
                    return;
                }
                if (beginsLock(tokens.type(at + 1), tokens.type(at + 2))
                        || (tokens.type(at + 1) == PartitaLexer.SHARE && endsSubquery(tokens, at + 2))) {
                    tokens.setType(at, PartitaLexer.LOCK_FOR);
                }
            }
            case PartitaLexer.SET -> {
                if (at == 0 && tokens.type(1) == PartitaLexer.TRANSACTION) {
                    tokens.setType(at, PartitaLexer.SET_TRANSACTION);
                } else if (at == 0 && tokens.type(1) == PartitaLexer.CONSTRAINTS) {
                    tokens.setType(at, PartitaLexer.SET_CONSTRAINTS);
                }
            }
            case PartitaLexer.VALUES -> {
                // MySQL's VALUES(column) after ON DUPLICATE KEY UPDATE is a call.
                if (tokens.type(at + 3) == PartitaLexer.RPAREN
                        && !Words.isWord(tokens.type(at - 1))
                        && followsDuplicateKey(tokens, at)) {
                    tokens.setType(at, PartitaLexer.IDENTIFIER);
                }
            }
            case PartitaLexer.WITH -> {
                if (beginsWrite(tokens, at)) {
                    tokens.setType(at, PartitaLexer.WRITE_WITH);
                }
            }
            case PartitaLexer.KEY -> {
                if (tokens.type(at + 1) == PartitaLexer.LPAREN && followsMergeTarget(tokens, at)) {
                    tokens.setType(at, PartitaLexer.MERGE_KEY);
                }
            }
            case PartitaLexer.NEXT -> {
                if (tokens.type(at + 1) == PartitaLexer.VALUE
                        && tokens.type(at + 2) == PartitaLexer.FOR
                        && !beginsLock(tokens.type(at + 3), tokens.type(at + 4))) {
                    tokens.setType(at, PartitaLexer.NEXT_VALUE);
                }
            }
            case PartitaLexer.FROM -> {
                if (at == 0 && hasUpdateClause(tokens)) {
                    tokens.setType(at, PartitaLexer.UPDATE_FROM);
                }
            }
            default -> {}
        }
    }

    /** Whether a write follows the common tables that begin a statement. */
    private static boolean beginsWrite(TokenList tokens, int with) {
        boolean isExplained = tokens.type(0) == PartitaLexer.EXPLAIN
                && IntStream.range(0, with)
                        .map(tokens::type)
                        .noneMatch(type -> beginsQuery(type) || type == PartitaLexer.WRITE_WITH);
        if (with > 0 && !isExplained) {
            return false;
        }
        for (int at = with, depth = 0; at < tokens.size(); at++) {
            depth += tokens.type(at) == PartitaLexer.LPAREN ? 1 : tokens.type(at) == PartitaLexer.RPAREN ? -1 : 0;
            int next = tokens.type(at + 1);
            // SEARCH and CYCLE end with a name after SET and USING.
            boolean endsTable = tokens.type(at) == PartitaLexer.RPAREN
                    || tokens.type(at - 1) == PartitaLexer.USING
                    || (tokens.type(at - 1) == PartitaLexer.SET
                            && next != PartitaLexer.TO
                            && next != PartitaLexer.USING);
            if (depth == 0
                    && endsTable
                    && next != PartitaLexer.SEARCH
                    && next != PartitaLexer.CYCLE
                    && next != PartitaLexer.AS
                    && next != PartitaLexer.COMMA) {
                return next == PartitaLexer.INSERT
                        || next == PartitaLexer.UPDATE
                        || next == PartitaLexer.DELETE
                        || next == PartitaLexer.MERGE;
            }
        }
        return false;
    }

    private static boolean followsDuplicateKey(TokenList tokens, int at) {
        return IntStream.range(0, at)
                .anyMatch(before ->
                        tokens.type(before) == PartitaLexer.DUPLICATE && tokens.type(before + 1) == PartitaLexer.KEY);
    }

    private static boolean hasUpdateClause(TokenList tokens) {
        return IntStream.range(1, tokens.size())
                .map(tokens::type)
                .anyMatch(type -> type == PartitaLexer.SET || type == PartitaLexer.REMOVE);
    }

    /** {@code WITH a AS (..), changes (c) AS (..)} names a common table instead. */
    private static boolean beginsChanges(TokenList tokens, int at) {
        int start = at;
        // Joins may stand in parentheses, and in JDBC's escape {oj ...}.
        while (tokens.type(start - 1) == PartitaLexer.LPAREN
                || tokens.type(start - 1) == PartitaLexer.LBRACE
                || tokens.type(start - 2) == PartitaLexer.LBRACE) {
            start--;
        }
        int before = tokens.type(start - 1);
        return (before == PartitaLexer.FROM
                        || before == PartitaLexer.JOIN
                        || before == PartitaLexer.USING
                        || before == PartitaLexer.COMMA)
                && tokens.type(at + 3) == PartitaLexer.RPAREN
                && !(tokens.type(at + 4) == PartitaLexer.AS && tokens.type(at + 5) == PartitaLexer.LPAREN)
                && tokens.isName(at, "CHANGES");
    }

    /** The time after SINCE is constant, so no name in it can be FOLLOW. It ends with its clause. */
    private static void resolveChanges(TokenList tokens, int at) {
        tokens.setType(at, PartitaLexer.CHANGES);
        int next = at + 4;
        if (tokens.isName(next, "SINCE")) {
            tokens.setType(next++, PartitaLexer.SINCE);
            for (int depth = 0; !tokens.isName(next, "FOLLOW") && !endsTime(tokens.type(next), depth); next++) {
                depth += tokens.type(next) == PartitaLexer.LPAREN
                        ? 1
                        : tokens.type(next) == PartitaLexer.RPAREN ? -1 : 0;
            }
        }
        if (tokens.isName(next, "FOLLOW")) {
            tokens.setType(next, PartitaLexer.FOLLOW);
        }
    }

    private static boolean endsTime(int type, int depth) {
        return switch (type) {
            case Token.EOF, PartitaLexer.SELECT, PartitaLexer.JOIN -> true;
            case PartitaLexer.RPAREN,
                    PartitaLexer.COMMA,
                    PartitaLexer.AS,
                    PartitaLexer.ON,
                    PartitaLexer.WHERE,
                    PartitaLexer.GROUP,
                    PartitaLexer.ORDER -> depth == 0;
            default -> false;
        };
    }

    /** Whether FOR begins a locking clause. In {@code SUBSTRING(a FOR share - 1)} a column follows it. */
    private static boolean beginsLock(int next, int after) {
        return switch (next) {
            case PartitaLexer.UPDATE -> true;
            case PartitaLexer.NO -> after == PartitaLexer.KEY;
            case PartitaLexer.KEY -> after == PartitaLexer.SHARE;
            case PartitaLexer.SHARE ->
                after == Token.EOF
                        || after == PartitaLexer.SEMICOLON
                        || (Words.isWord(after) && after != PartitaLexer.FROM);
            default -> false;
        };
    }

    /** {@code WITH TIME ZONE}, {@code WITHOUT TIME ZONE}. */
    private static boolean isTimeZone(TokenList tokens, int at) {
        int before = tokens.type(at - 1);
        return tokens.type(at + 1) == PartitaLexer.ZONE
                && (before == PartitaLexer.WITH || before == PartitaLexer.WITHOUT);
    }

    /** {@code INTERVAL '1' DAY}, {@code INTERVAL '1 day'}, or a name. */
    private static int interval(TokenList tokens, int at) {
        boolean text = tokens.type(at + 1) == PartitaLexer.STRING;
        if ((text || tokens.type(at + 1) == PartitaLexer.INTEGER) && isField(tokens.type(at + 2))) {
            return PartitaLexer.INTERVAL;
        }
        return text ? PartitaLexer.INTERVAL_TEXT : PartitaLexer.IDENTIFIER;
    }

    static boolean isField(int type) {
        return switch (type) {
            case PartitaLexer.YEAR,
                    PartitaLexer.QUARTER,
                    PartitaLexer.MONTH,
                    PartitaLexer.WEEK,
                    PartitaLexer.DAY,
                    PartitaLexer.HOUR,
                    PartitaLexer.MINUTE,
                    PartitaLexer.SECOND -> true;
            default -> false;
        };
    }

    /** Whether what stands before, behind BETWEEN, is a value: {@code BETWEEN symmetric AND 5}. */
    private static boolean mayFollowBound(int type) {
        return switch (type) {
            case PartitaLexer.AND,
                    PartitaLexer.DOT,
                    PartitaLexer.STAR,
                    PartitaLexer.SLASH,
                    PartitaLexer.PERCENT,
                    PartitaLexer.CONCATENATE,
                    PartitaLexer.DOUBLE_COLON -> true;
            default -> false;
        };
    }

    /** Whether INSERT, UPDATE or DELETE stands at an index, and is no name in an expression. */
    static boolean beginsInnerWrite(TokenList tokens, int at) {
        int next = tokens.type(at + 1);
        return switch (tokens.type(at)) {
            case PartitaLexer.INSERT -> next == PartitaLexer.INTO || next == PartitaLexer.HINT_OPEN;
            case PartitaLexer.DELETE -> next == PartitaLexer.FROM || next == PartitaLexer.HINT_OPEN;
            case PartitaLexer.UPDATE ->
                next == PartitaLexer.HINT_OPEN
                        || IntStream.rangeClosed(at + 2, at + 6)
                                .map(tokens::type)
                                .anyMatch(type -> type == PartitaLexer.SET || type == PartitaLexer.REMOVE);
            default -> false;
        };
    }

    /** A window and a generated column stand in parentheses after AS too, and may begin with a name such as {@code update}. */
    private static boolean opensCommonTable(TokenList tokens, int at) {
        int before = tokens.type(at - 1);
        if (before != PartitaLexer.AS) {
            return before == PartitaLexer.MATERIALIZED || before == PartitaLexer.NOT_MATERIALIZED;
        }
        int name = tokens.type(at - 2) == PartitaLexer.RPAREN ? lastOpener(tokens, at - 2) - 1 : at - 2;
        return switch (tokens.type(name - 1)) {
            case PartitaLexer.WITH, PartitaLexer.WRITE_WITH, PartitaLexer.HINT_CLOSE, PartitaLexer.RECURSIVE -> true;
            case PartitaLexer.COMMA -> tokens.type(lastOpener(tokens, name - 1)) == PartitaLexer.QUERY_OPEN;
            default -> false;
        };
    }

    /** Where the last pair of parentheses that ends at or before an index begins, or -1. */
    private static int lastOpener(TokenList tokens, int end) {
        for (int at = end, depth = 0; at >= 0 && depth >= 0; at--) {
            int type = tokens.type(at);
            if (type == PartitaLexer.RPAREN) {
                depth++;
            } else if ((type == PartitaLexer.LPAREN || type == PartitaLexer.QUERY_OPEN) && --depth == 0) {
                return at;
            }
        }
        return -1;
    }

    static boolean beginsQuery(int type) {
        return type == PartitaLexer.SELECT
                || type == PartitaLexer.PIVOT_QUERY
                || type == PartitaLexer.SELECT_NOTHING
                || type == PartitaLexer.WITH
                || type == PartitaLexer.VALUES;
    }

    /**
     * Whether a parenthesis holds a query because all that it begins with is one: {@code ((SELECT 1) UNION ..)}, as
     * opposed to {@code ((SELECT 1) + 1)}.
     *
     * @param after the type of the token after the inner query's closing parenthesis
     */
    static boolean continuesQuery(int after) {
        return switch (after) {
            case PartitaLexer.UNION,
                    PartitaLexer.INTERSECT,
                    PartitaLexer.EXCEPT,
                    PartitaLexer.ORDER,
                    PartitaLexer.LIMIT,
                    PartitaLexer.LIMIT_OPEN,
                    PartitaLexer.OFFSET,
                    PartitaLexer.FETCH,
                    PartitaLexer.RPAREN -> true;
            default -> false;
        };
    }

    static boolean isSelectValue(TokenList tokens, int at) {
        return followsSelect(tokens, at) && beginsValue(tokens, at + 1);
    }

    private static boolean followsSelect(TokenList tokens, int at) {
        int before = at - 1;
        if (tokens.type(before) == PartitaLexer.DISTINCT || tokens.type(before) == PartitaLexer.ALL) {
            before--;
        }
        if (tokens.type(before) == PartitaLexer.HINT_CLOSE) {
            while (before >= 0 && tokens.type(before) != PartitaLexer.HINT_OPEN) {
                before--;
            }
            before--;
        }
        return tokens.type(before) == PartitaLexer.SELECT;
    }

    /** Whether an expression begins here; {@code value + 1}, {@code value[0]} and {@code value NOT IN} are columns. */
    private static boolean beginsValue(TokenList tokens, int at) {
        int type = tokens.type(at);
        return switch (type) {
            case PartitaLexer.LPAREN,
                    PartitaLexer.LBRACE,
                    PartitaLexer.SET_OPEN,
                    PartitaLexer.PARAMETER,
                    PartitaLexer.STRING,
                    PartitaLexer.BINARY,
                    PartitaLexer.INTEGER,
                    PartitaLexer.DECIMAL,
                    PartitaLexer.IDENTIFIER,
                    PartitaLexer.QUOTED_NAME,
                    PartitaLexer.CASE,
                    PartitaLexer.EXISTS,
                    PartitaLexer.NULL,
                    PartitaLexer.MISSING,
                    PartitaLexer.TRUE,
                    PartitaLexer.FALSE,
                    PartitaLexer.CURRENT_DATE,
                    PartitaLexer.CURRENT_TIME,
                    PartitaLexer.CURRENT_TIMESTAMP,
                    PartitaLexer.LOCALTIME,
                    PartitaLexer.LOCALTIMESTAMP -> true;
            case PartitaLexer.LBRACKET -> !isIndex(tokens, at);
            case PartitaLexer.NOT -> !isTest(tokens.type(at + 1));
            default -> Words.isWord(type) && !Words.isReserved(type) && !mayFollowColumn(type);
        };
    }

    private static boolean isIndex(TokenList tokens, int at) {
        return tokens.type(at + 2) == PartitaLexer.RBRACKET
                && (tokens.type(at + 1) == PartitaLexer.INTEGER || tokens.type(at + 1) == PartitaLexer.STRING);
    }

    private static boolean isTest(int type) {
        return type == PartitaLexer.IN || type == PartitaLexer.BETWEEN || isLike(type);
    }

    private static boolean isLike(int type) {
        return type == PartitaLexer.LIKE || type == PartitaLexer.ILIKE;
    }

    private static boolean mayFollowColumn(int type) {
        return type == PartitaLexer.ILIKE
                || type == PartitaLexer.OFFSET
                || type == PartitaLexer.FETCH
                || type == PartitaLexer.WINDOW
                || type == PartitaLexer.RETURNING;
    }

    /** Whether {@code MERGE INTO table}, with or without columns, ends before a token. */
    private static boolean followsMergeTarget(TokenList tokens, int at) {
        int table = at - 1;
        if (tokens.type(table) == PartitaLexer.RPAREN) {
            while (table > 0 && tokens.type(table) != PartitaLexer.LPAREN) {
                table--;
            }
            table--;
        }
        return tokens.type(table - 1) == PartitaLexer.INTO && tokens.type(table - 2) == PartitaLexer.MERGE;
    }

    /** Whether {@code RESTORE TABLE a AS b, c AS d} stands before a token. */
    private static boolean followsRestoredTables(TokenList tokens, int at) {
        int before = at - 4;
        while (tokens.type(before) == PartitaLexer.COMMA) {
            before -= 4;
        }
        return tokens.type(before - 1) == PartitaLexer.RESTORE;
    }

    /** Whether a token is the parenthesis after a SELECT, and not that of {@code SUBSTRING(s FROM 1 FOR share)}. */
    private static boolean endsSubquery(TokenList tokens, int end) {
        int depth = tokens.type(end) == PartitaLexer.RPAREN ? 1 : 0;
        for (int at = end - 1; at >= 0 && depth > 0; at--) {
            int type = tokens.type(at);
            if (type == PartitaLexer.SELECT && depth == 1) {
                return true;
            }
            depth += type == PartitaLexer.RPAREN
                    ? 1
                    : type == PartitaLexer.LPAREN || type == PartitaLexer.QUERY_OPEN ? -1 : 0;
        }
        return false;
    }
}
