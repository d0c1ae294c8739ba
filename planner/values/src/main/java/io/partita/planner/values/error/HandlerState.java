package io.partita.planner.values.error;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's SQLSTATEs for refusals of the binder that have {@link QueryErrorCode#INVALID_STATEMENT}. Only the handlers of a block get them,
 * because released programs rely on the state of that code. They do not travel in sessions, whose clients bind their statements first.
 */
public enum HandlerState {
    DUPLICATE_COLUMN("42701"),
    DUPLICATE_OBJECT("42710"),
    DUPLICATE_INDEX("42P07"),
    SECOND_PRIMARY_KEY("42P16"),

    /** Also for the codes that the dialect {@code sql} has for what Partita leaves out. */
    UNSUPPORTED("0A000");

    /** PostgreSQL's state for a value beyond its own limits, which are higher. */
    private static final String PROGRAM_LIMIT = "54000";

    /**
     * The refusals of values that PostgreSQL has in that type: NaN, infinities, the end of a day, further years and digits, and arrays with bounds. They
     * arise while a statement runs, and only their words come back from a session.
     */
    private static final Pattern BEYOND_LIMITS = Pattern.compile(String.join(
            "|",
            "(?i)(?<!INT\\w{0,4} and cannot take '.{3,9}': )'(nan|[-+]?inf(inity)?)' is no (NUMBER|DOUBLE)",
            "'([-+]?infinity|\\d{5,}-\\d[^']*|\\d[^']* bc)' is no (DATE|TIMESTAMP)",
            "'24:00[:0.]*' is no TIME\\b",
            "'\\[-?\\d+:[^']*]=[^']*' is no ",
            "is beyond 0000 to 9999|more than 38 significant digits|Number (over|under)flow"));

    private final String sqlState;

    HandlerState(String sqlState) {
        this.sqlState = sqlState;
    }

    /** The SQLSTATE that a failure or one of its causes has for handlers, or null. */
    public static @Nullable String of(@Nullable Throwable failure) {
        if (failure instanceof QueryException query && query.handlerState() != null) {
            return query.handlerState().sqlState;
        } else if (failure instanceof QueryException query
                && (query.code() == QueryErrorCode.VALUE_TOO_LARGE
                        || BEYOND_LIMITS
                                .matcher(String.valueOf(query.getMessage()))
                                .find())) {
            return PROGRAM_LIMIT;
        }
        return failure == null ? null : of(failure.getCause());
    }
}
