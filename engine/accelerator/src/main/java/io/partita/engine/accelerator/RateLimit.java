package io.partita.engine.accelerator;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.util.function.LongSupplier;

/** A token bucket that holds the requests of one second. Safe for any number of threads. */
final class RateLimit {
    private final long perSecond;
    private final LongSupplier nanoTime;
    private double tokens;
    private long filledAt;
    private long refused;

    /** @param perSecond 0 for no limit */
    RateLimit(long perSecond, LongSupplier nanoTime) {
        this.perSecond = perSecond;
        this.nanoTime = nanoTime;
        this.tokens = (double) perSecond;
        this.filledAt = nanoTime.getAsLong();
    }

    /**
     * Admits a request. One of many items may overdraw the bucket, so that no size is refused for ever.
     *
     * @throws StoreException THROTTLED
     */
    void admit(int items) {
        if (perSecond > 0 && !take(items)) {
            throw new StoreException(
                    ErrorCode.THROTTLED,
                    "This cache node takes " + perSecond
                            + " requests a second; slow down, add nodes, or raise --max-rate");
        }
    }

    private synchronized boolean take(int items) {
        long now = nanoTime.getAsLong();
        tokens = Math.min((double) perSecond, tokens + (now - filledAt) / 1e9 * perSecond);
        filledAt = now;
        if (tokens < 1) {
            refused++;
            return false;
        }
        tokens -= items;
        return true;
    }

    synchronized long refused() {
        return refused;
    }
}
