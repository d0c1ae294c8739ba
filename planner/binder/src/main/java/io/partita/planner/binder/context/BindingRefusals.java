package io.partita.planner.binder.context;

import io.partita.parser.syntax.Hint;
import io.partita.parser.syntax.Identifier;
import io.partita.parser.syntax.Position;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/** Refusals that several binders have in common. */
public final class BindingRefusals {
    private BindingRefusals() {}

    /** Something that the language has and this version does not execute: {@code joins are not supported yet}. */
    public static QueryException notYet(String what, Position position) {
        return new QueryException(QueryErrorCode.NOT_SUPPORTED_YET, what + " not supported yet", position);
    }

    public static QueryException unsupported(String message, Position position) {
        return new QueryException(QueryErrorCode.NOT_SUPPORTED, message, position);
    }

    public static QueryException invalid(String message, Position position) {
        return new QueryException(QueryErrorCode.INVALID_STATEMENT, message, position);
    }

    /** The same refusal at a position, if it has none. */
    public static QueryException at(QueryException refusal, Position position) {
        return !refusal.position().equals(Position.NONE)
                ? refusal
                : (refusal.isDenial()
                                ? QueryException.of(refusal.code(), refusal.getMessage(), position, refusal.getCause())
                                : new QueryException(refusal.code(), refusal.getMessage(), position))
                        .inPostgresql(refusal.postgresqlState());
    }

    public static QueryException starOfUnknownTable(Identifier table) {
        return new QueryException(
                QueryErrorCode.UNKNOWN_TABLE, table.text() + ".* names no table of this statement", table.position());
    }

    public static QueryException hintOfUnknownTable(Hint hint, String table) {
        return new QueryException(
                QueryErrorCode.UNKNOWN_TABLE,
                "hint " + hint.name() + " names " + table + ", which the statement does not read",
                hint.position());
    }

    /** Refuses a type, with more words after its name. */
    public static QueryException unknownType(String name, String rest, Position position) {
        return new QueryException(QueryErrorCode.UNKNOWN_INDEX, "there is no type " + name + rest, position);
    }
}
