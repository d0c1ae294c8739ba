package io.partita.engine.consensus;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Says when a snapshot is due, which cuts the log. A log lets a member catch up without a copy of the store, so a small store needs only a short one.
 * Only the applying thread uses it.
 */
final class SnapshotPace {
    /** A small store has a snapshot at most so often, because each one flushes it. */
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** To replay a command takes at least so many times as long as to copy its bytes. */
    private static final int COST_OF_REPLAY = 8;

    private static final long LEAST_BYTES = 64 << 10;

    private final long mostBytes;
    private final LongSupplier nanoTime;
    private long bytes;
    private long lookedAt;

    SnapshotPace(long mostBytes, LongSupplier nanoTime) {
        this.mostBytes = mostBytes;
        this.nanoTime = nanoTime;
        this.lookedAt = nanoTime.getAsLong();
    }

    /** Counts applied commands, and returns whether the log is long enough for a snapshot. */
    boolean isDueAfter(long applied, LongSupplier storeBytes) {
        bytes += applied;
        long now = nanoTime.getAsLong();
        if (bytes >= mostBytes || now - lookedAt < PERIOD_NANOS) {
            return bytes >= mostBytes;
        }
        lookedAt = now;
        return bytes >= Math.max(LEAST_BYTES, storeBytes.getAsLong() / COST_OF_REPLAY);
    }

    void snapshotBegins() {
        bytes = 0;
    }
}
