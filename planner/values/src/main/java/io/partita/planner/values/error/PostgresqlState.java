package io.partita.planner.values.error;

import org.jspecify.annotations.Nullable;

/** The SQLSTATEs by which PostgreSQL tells mistakes apart that share one {@link QueryErrorCode}. */
public enum PostgresqlState {
    INVALID_TEXT("22P02"),
    INVALID_TIME("22007"),
    TIME_OUT_OF_RANGE("22008"),
    INTERVAL_OUT_OF_RANGE("22015"),
    NEGATIVE_LENGTH("22011"),
    INVALID_ESCAPE("22025"),
    INVALID_PATTERN("2201B"),
    INVALID_LOGARITHM("2201E"),
    INVALID_POWER("2201F"),
    ARRAY_DIMENSIONS("2202E"),
    NO_SUCH_CAST("42846"),
    NO_CONFLICT_TARGET("42P10"),
    GENERATED_ALWAYS("428C9");

    private final String sqlState;

    PostgresqlState(String sqlState) {
        this.sqlState = sqlState;
    }

    public String sqlState() {
        return sqlState;
    }

    /** The refusal of a value, which is INVALID_VALUE in the other dialects. */
    public QueryException invalid(String message) {
        return new QueryException(QueryErrorCode.INVALID_VALUE, message).inPostgresql(this);
    }

    /** The state that a failure or one of its causes names, or null. */
    public static @Nullable PostgresqlState of(@Nullable Throwable failure) {
        return failure instanceof QueryException query
                ? query.postgresqlState()
                : failure == null ? null : of(failure.getCause());
    }
}
