package io.partita.session.service;

import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.session.wire.Failure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stops the statement of the current request, also if the wish comes before the statement has begun. Safe to share between threads. */
final class Stopper {
    enum Cause {
        CANCEL,
        /** The client keeps the time. */
        TIME_OUT,
        /** The client has left. That does not stop a change of tables. */
        DEPARTURE
    }

    private @Nullable Cause cause;
    private @Nullable QueryException failure;
    private @Nullable ServedStatement statement;

    synchronized void reset() {
        cause = null;
        statement = null;
    }

    synchronized void watch(@Nullable ServedStatement running) {
        statement = running;
        apply();
    }

    synchronized @Nullable ServedStatement statement() {
        return statement;
    }

    synchronized void stop(Cause why) {
        if (cause == null || cause == Cause.DEPARTURE) {
            cause = why;
        }
        apply();
    }

    /** Stops the statement for a reason of the server. */
    synchronized void fail(QueryException reason) {
        failure = reason;
        stop(Cause.CANCEL);
    }

    private void apply() {
        if (statement != null && cause != null) {
            statement.stop(cause);
        }
    }

    /** Throws the server's reason, if there is one. */
    synchronized void check() {
        if (failure != null) {
            throw failure;
        }
    }

    /** What the client learns of a failure. A cancellation keeps its words, which may say how much was written. */
    synchronized Failure explained(QueryException thrown) {
        if (failure == null || thrown.code() != QueryErrorCode.CANCELLED) {
            return Failure.of(thrown);
        }
        return Failure.of(QueryException.of(
                failure.code(),
                thrown.getMessage() + ": " + failure.getMessage(),
                Objects.requireNonNullElse(failure.getCause(), thrown)));
    }
}
