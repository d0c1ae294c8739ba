package io.partita.session.client;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import org.jspecify.annotations.Nullable;

/** A session has ended before a request had its reply. */
final class SessionLost extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean mayHaveRun;

    /** @param stop why the caller waits no longer, or null */
    SessionLost(String reason, boolean mayHaveRun, @Nullable RuntimeException stop) {
        super("the session in the server has ended (" + reason + ")", stop);
        this.mayHaveRun = mayHaveRun;
    }

    boolean mayHaveRun() {
        return mayHaveRun;
    }

    boolean isStopped() {
        return getCause() != null;
    }

    QueryException ofRead() {
        return QueryException.of(
                getCause() instanceof RuntimeException stop
                        ? CallLimit.stopped(stop)
                        : new StoreException(ErrorCode.UNAVAILABLE, getMessage() + "; the answer is incomplete"));
    }

    QueryException ofWrite() {
        String message = getMessage() + "; the write may or may not have been done";
        return QueryException.of(
                QueryErrorCode.OUTCOME_UNKNOWN, message, new StoreException(ErrorCode.UNKNOWN_OUTCOME, message));
    }

    QueryException ofTransaction() {
        return isStopped()
                ? ofRead()
                : new QueryException(
                        QueryErrorCode.TRANSACTION_CONFLICT,
                        getMessage() + "; nothing was committed. Roll back, and run the whole transaction again");
    }
}
