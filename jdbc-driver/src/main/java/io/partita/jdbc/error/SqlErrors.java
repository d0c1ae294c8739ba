package io.partita.jdbc.error;

import io.partita.engine.api.error.ControlCharacters;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.values.error.HandlerState;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.session.SessionOptions;
import java.sql.BatchUpdateException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Failures as JDBC tells them: the subclass of SQLException says what a caller may do about it, the SQLSTATE what
 * happened, the message what to change.
 *
 * <p>Connection pools throw a connection away at SQLSTATE 08xxx, 0A000, 57P01 to 57P03 and at any
 * SQLTimeoutException, so a connection reports these only if it is lost, or for a time-out that the caller set.
 */
public final class SqlErrors {
    /** PostgreSQL's codes, where Partita's driver has its own in every dialect. */
    private static final Map<String, String> AT_POSTGRESQL = Map.of(
            "57P05", "57014", "0AP02", "0A000", "42P99", "0A000", "22018", "22P02", "07001", "42P02", "28000", "42501");

    private SqlErrors() {}

    /** A refusal by the driver itself. */
    public static SQLException of(SqlState state, String message) {
        return of(state, message, null);
    }

    /** A refusal by the driver itself, because of something that was thrown below. */
    public static SQLException of(SqlState state, String message, @Nullable Throwable cause) {
        return make(state.code(), message, cause);
    }

    /** A refusal of a part of a value, with the name of the part. */
    public static SQLException within(String part, SQLException refusal) {
        return make(refusal.getSQLState(), part + ": " + refusal.getMessage(), refusal);
    }

    /** The same failure with another message. One of the connection stays as it is, because its class may carry more. */
    public static SQLException reworded(SQLException failure, String message) {
        if (failure instanceof SQLTimeoutException) {
            return new SQLTimeoutException(message, failure.getSQLState(), failure);
        }
        return failure.getSQLState().startsWith("08") ? failure : make(failure.getSQLState(), message, failure);
    }

    /** The error of a RAISE. */
    public static SQLException raised(String state, String message) {
        return make(state, message, null);
    }

    /** The SQLSTATE of a failure as PostgreSQL's clients know it. */
    public static String stateAtPostgresql(SQLException failure) {
        String state = in(SessionOptions.Dialect.POSTGRESQL, failure).getSQLState();
        return AT_POSTGRESQL.getOrDefault(state, state);
    }

    /** The same for the handlers of a block. */
    public static String stateInHandlers(SQLException failure) {
        String state = HandlerState.of(failure);
        return state == null ? stateAtPostgresql(failure) : state;
    }

    /** A failure with the SQLSTATE that a dialect has for it. */
    public static SQLException in(SessionOptions.Dialect dialect, SQLException failure) {
        PostgresqlState state = dialect.has(Meaning.POSTGRESQL_STATES) ? PostgresqlState.of(failure) : null;
        if (state == null || !failure.getSQLState().regionMatches(0, state.sqlState(), 0, 2)) {
            return failure;
        }
        SQLException restated = failure instanceof BatchUpdateException batch
                ? new BatchUpdateException(
                        batch.getMessage(),
                        state.sqlState(),
                        batch.getErrorCode(),
                        batch.getLargeUpdateCounts(),
                        batch.getCause())
                : make(state.sqlState(), failure.getMessage(), failure.getCause());
        Stream.of(failure.getSuppressed()).forEach(restated::addSuppressed);
        SQLException last = restated;
        for (SQLException next = failure.getNextException(); next != null; next = next.getNextException()) {
            PostgresqlState own = PostgresqlState.of(next);
            last.setNextException(
                    make(own == null ? next.getSQLState() : own.sqlState(), next.getMessage(), next.getCause()));
            last = last.getNextException();
        }
        return restated;
    }

    /** A database that has not opened in time. */
    public static SQLException loginTimeout(int seconds, Throwable cause) {
        return new SQLTimeoutException(
                "the database did not open within the login time-out of " + seconds
                        + " s; check that it can be reached, or raise the time-out",
                SqlState.CANNOT_CONNECT.code(),
                cause);
    }

    /** A JDBC method, or a use of it, that the driver does not have. */
    public static SQLFeatureNotSupportedException unsupported(String what) {
        return new SQLFeatureNotSupportedException(what + " is not supported", SqlState.METHOD_NOT_SUPPORTED.code());
    }

    /** The answer to {@code getParentLogger}. */
    public static SQLFeatureNotSupportedException noLogger() {
        return new SQLFeatureNotSupportedException(
                "the driver does not use java.util.logging", SqlState.NO_LOGGER.code());
    }

    /** Whatever the query layer or a store threw. */
    public static SQLException of(RuntimeException failure) {
        if (failure instanceof QueryException query) {
            return of(query);
        } else if (failure instanceof StoreException store) {
            return store.getCause() instanceof QueryException stopped ? of(stopped) : StoreErrors.of(store, store);
        }
        return make(
                SqlState.DRIVER_DEFECT.code(),
                "a defect of Partita, please report it with this statement and stack trace: " + failure,
                failure);
    }

    /** Text or values that lie in each other so deeply that the stack ended. */
    public static SQLException of(StackOverflowError failure) {
        return make(SqlState.STATEMENT_TOO_COMPLEX.code(), "the statement is nested too deeply", failure);
    }

    private static SQLException of(QueryException failure) {
        if (failure.code() == QueryErrorCode.STORE && failure.getCause() instanceof StoreException store) {
            return StoreErrors.of(store, failure);
        } else if (failure.code() == QueryErrorCode.TIMED_OUT) {
            return new SQLTimeoutException(failure.getMessage(), failure.code().sqlState(), failure);
        }
        return make(failure.code().sqlState(), String.valueOf(failure.getMessage()), failure);
    }

    private static SQLException make(String state, String text, @Nullable Throwable cause) {
        String message = ControlCharacters.escapedLines(text);
        return switch (state.substring(0, 2)) {
            case "08" -> new SQLNonTransientConnectionException(message, state, cause);
            case "22" -> new SQLDataException(message, state, cause);
            case "23" -> new SQLIntegrityConstraintViolationException(message, state, cause);
            case "40" -> new SQLTransactionRollbackException(message, state, cause);
            case "42" -> new SQLSyntaxErrorException(message, state, cause);
            default -> new SQLNonTransientException(message, state, cause);
        };
    }
}
