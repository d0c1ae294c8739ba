package io.partita.engine.cluster.node;

import io.partita.engine.cluster.environment.NodeClock;
import java.time.Duration;

/**
 * The physical part of a node's hybrid logical clock. It follows the date, but a jump forward moves it by at most {@link #BOUND} at once. It
 * then catches up at twice the speed of the monotonic clock. Safe for any number of threads.
 */
final class BoundedClock {

    static final Duration BOUND = Duration.ofSeconds(10);

    private final NodeClock clock;
    private long nanos;
    private long micros;

    /** By how many microseconds the next reading may run ahead of the monotonic clock. */
    private long allowance = BOUND.toMillis() * 1_000;

    /** A clock that begins at the date. */
    BoundedClock(NodeClock clock) {
        this.clock = clock;
        this.nanos = clock.nanoTime().getAsLong();
        this.micros = clock.date().millis() * 1_000;
    }

    /** Microseconds since 1970. It goes back with the date; the time of a replica set does not. */
    synchronized long micros() {
        long elapsed = (clock.nanoTime().getAsLong() - nanos) / 1_000;
        nanos += elapsed * 1_000;
        allowance = Math.min(BOUND.toMillis() * 1_000, allowance + elapsed);
        long lead = Math.min(clock.date().millis() * 1_000 - (micros + elapsed), allowance);
        // The date has only milliseconds, so its lead is below 0 half of the time.
        allowance -= lead > 1_000 ? lead : 0;
        micros += elapsed + lead;
        return micros;
    }
}
