package io.partita.jdbc;

import io.partita.engine.api.CallLimit;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What ends every wait of a connection: its network time-out, and its abort. Safe to share between threads. */
final class NetworkLimit extends CallLimit {
    private volatile int timeoutMillis;
    private volatile boolean expired;
    private volatile boolean aborted;

    /** @param milliseconds that one request may wait; 0 for no limit */
    void setTimeout(int milliseconds) {
        timeoutMillis = milliseconds;
    }

    int timeout() {
        return timeoutMillis;
    }

    void abort() {
        aborted = true;
    }

    /** Whether a request has waited too long. The connection sends no further one then. */
    boolean hasExpired() {
        return expired;
    }

    @Override
    public @Nullable RuntimeException reasonToStop(long waitedNanos) {
        int millis = timeoutMillis;
        if (expired || (millis > 0 && waitedNanos >= TimeUnit.MILLISECONDS.toNanos(millis))) {
            expired = true;
            return new CancellationException(
                    "no answer within the network time-out of " + millis + " ms; the connection is closed");
        } else if (aborted || Thread.currentThread().isInterrupted()) {
            return new QueryException(
                    QueryErrorCode.CANCELLED, aborted ? "the connection was aborted" : "the call was interrupted");
        }
        return null;
    }
}
