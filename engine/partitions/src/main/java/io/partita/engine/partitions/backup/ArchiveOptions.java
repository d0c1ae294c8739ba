package io.partita.engine.partitions.backup;

import io.partita.engine.api.objects.ObjectStore;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Where a database keeps its archive, and how it feeds it.
 *
 * @param objects closed with the database; null for a hidden table of the database itself
 * @param every the pause between two rounds of archiving
 * @param maxBacklogBytes of changes that may wait for the archive. Above it they are given up, and the histories have a gap
 */
public record ArchiveOptions(@Nullable ObjectStore objects, Duration every, long maxBacklogBytes) {
    /** In the database, every 10 seconds, and 10 GB. */
    public static final ArchiveOptions DEFAULT = new ArchiveOptions(null, Duration.ofSeconds(10), 10_000_000_000L);

    public ArchiveOptions {
        if (every.isNegative() || every.isZero() || maxBacklogBytes < 1) {
            throw new IllegalArgumentException(
                    "a pause and a backlog above 0, not " + every + " and " + maxBacklogBytes);
        }
    }

    public ArchiveOptions in(@Nullable ObjectStore store) {
        return new ArchiveOptions(store, every, maxBacklogBytes);
    }
}
