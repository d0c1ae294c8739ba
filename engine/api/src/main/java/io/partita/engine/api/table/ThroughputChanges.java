package io.partita.engine.api.table;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When provisioned throughput was changed.
 *
 * @param lastIncrease null if there was none
 * @param lastDecrease null if there was none
 * @param decreases how many there were on the day of the last one, in UTC
 */
public record ThroughputChanges(
        @Nullable Instant lastIncrease, @Nullable Instant lastDecrease, int decreases) {
    public static final ThroughputChanges NONE = new ThroughputChanges(null, null, 0);

    /** The number of decreases on the day of this time, in UTC. */
    public int decreasesOnDayOf(Instant time) {
        return lastDecrease != null
                        && lastDecrease.truncatedTo(ChronoUnit.DAYS).equals(time.truncatedTo(ChronoUnit.DAYS))
                ? decreases
                : 0;
    }

    /** When the service allows the next decrease, or null if it does at this time: four in a day, and then one an hour. */
    public @Nullable Instant nextDecrease(Instant time) {
        if (lastDecrease == null || decreasesOnDayOf(time) < 4) {
            return null;
        }
        Instant next = Collections.min(List.of(
                lastDecrease.plus(1, ChronoUnit.HOURS),
                time.truncatedTo(ChronoUnit.DAYS).plus(1, ChronoUnit.DAYS)));
        return next.isAfter(time) ? next : null;
    }

    ThroughputChanges increased(Instant time) {
        return new ThroughputChanges(time, lastDecrease, decreases);
    }

    ThroughputChanges decreased(Instant time) {
        return new ThroughputChanges(lastIncrease, time, decreasesOnDayOf(time) + 1);
    }
}
