package io.partita.planner.values.session;

import io.partita.engine.api.pace.TokenBucket;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Spreads writes so that they consume a number of write units in a second. It saves up at most one second's units. Safe to share between threads. */
public final class WritePace {
    private static final int BURSTS_PER_SECOND = 4;

    private final double unitsPerSecond;
    private final TokenBucket bucket;
    private volatile int burst = 1;

    public WritePace(double unitsPerSecond, LongSupplier nanoTime) {
        this.unitsPerSecond = unitsPerSecond;
        this.bucket = new TokenBucket(unitsPerSecond, unitsPerSecond, nanoTime);
        bucket.take(unitsPerSecond);
    }

    /** How long the next write has to wait. */
    public Duration debt() {
        return bucket.debt();
    }

    /** How many writes to send together, judged by the cost of the last ones. */
    public int burst() {
        return burst;
    }

    /** A write that fails reports no units, but costs at least one. */
    public void paid(int writes, double reportedUnits) {
        double units = Math.max(writes, reportedUnits);
        bucket.take(units);
        burst = (int) Math.max(1, unitsPerSecond / BURSTS_PER_SECOND * writes / units);
    }
}
