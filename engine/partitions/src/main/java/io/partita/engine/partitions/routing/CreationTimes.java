package io.partita.engine.partitions.routing;

import java.time.Instant;
import java.time.InstantSource;

/** Gives each new table of a node a millisecond of its own, because a snapshot tells the columns of tables apart by the time of their creation. */
final class CreationTimes {
    /** A clock that is further behind has been set back. */
    private static final long MOST_MILLIS_AHEAD = 1_000;

    private final InstantSource clock;
    private long lastMillis = Long.MIN_VALUE;

    CreationTimes(InstantSource clock) {
        this.clock = clock;
    }

    synchronized Instant next() {
        Instant now = clock.instant();
        long millis = now.toEpochMilli();
        boolean isTaken = lastMillis >= millis && lastMillis - millis < MOST_MILLIS_AHEAD;
        lastMillis = isTaken ? lastMillis + 1 : millis;
        return isTaken ? Instant.ofEpochMilli(lastMillis) : now;
    }
}
