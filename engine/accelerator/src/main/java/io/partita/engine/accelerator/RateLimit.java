package io.partita.engine.accelerator;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.pace.TokenBucket;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Refuses the requests above a rate. Those of one second may come at once. Safe for any number of threads. */
final class RateLimit {
    private final long perSecond;
    private final @Nullable TokenBucket bucket;
    private final LongAdder refused = new LongAdder();

    /** @param perSecond 0 for no limit */
    RateLimit(long perSecond, LongSupplier nanoTime) {
        this.perSecond = perSecond;
        this.bucket = perSecond > 0 ? new TokenBucket((double) perSecond, (double) perSecond, nanoTime) : null;
    }

    /**
     * Admits a request. One of many items may overdraw the bucket, so that no size is refused for ever.
     *
     * @throws StoreException THROTTLED
     */
    void admit(int items) {
        if (bucket != null && !bucket.tryTake(items)) {
            refused.increment();
            throw new StoreException(
                    ErrorCode.THROTTLED,
                    "This cache node takes " + perSecond
                            + " requests a second; slow down, add nodes, or raise --max-rate");
        }
    }

    long refused() {
        return refused.sum();
    }
}
