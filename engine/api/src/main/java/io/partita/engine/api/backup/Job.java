package io.partita.engine.api.backup;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Work on a whole table that outlives its request. The store keeps it, and another process takes it over if its own one stops.
 *
 * @param id unique among the jobs of its kind
 * @param request what its {@link JobWork} needs to know
 * @param target the table that it fills, or null. The table appears when the job succeeds
 * @param counts by name, what it has done so far
 * @param end null while it runs
 */
public record Job(
        Kind kind,
        String id,
        Instant started,
        Map<String, String> request,
        @Nullable TableDefinition target,
        Map<String, Long> counts,
        @Nullable End end) {
    /** The count of the items that a job has read or written. */
    public static final String ITEMS = "items";

    /** In the request of a restore: the name of the source table. */
    public static final String SOURCE = "source";

    /** In the request of a restore: the label of the backup, if there is one. */
    public static final String LABEL = "label";

    /** In the request of a restore: the time that is restored. */
    public static final String TIME = "time";

    public Job {
        request = Map.copyOf(request);
        counts = Map.copyOf(counts);
    }

    /** A job that has not begun. */
    public Job(Kind kind, String id, Instant started, Map<String, String> request, @Nullable TableDefinition target) {
        this(kind, id, started, request, target, Map.of(), null);
    }

    /** What a job does. */
    public enum Kind {
        BACKUP,
        RESTORE,
        VERIFY,
        EXPORT,
        IMPORT
    }

    /**
     * How a job has ended.
     *
     * @param failure null after a success
     */
    public record End(Instant time, @Nullable ErrorCode failure, String message) {}

    /** A part of the request that is always there. */
    public String text(String name) {
        return Objects.requireNonNull(request.get(name), name);
    }

    public long count(String name) {
        return counts.getOrDefault(name, 0L);
    }

    public Job with(Map<String, Long> newCounts, @Nullable End newEnd) {
        return new Job(kind, id, started, request, target, newCounts, newEnd);
    }

    /**
     * Returns this job, unless it has failed.
     *
     * @throws StoreException its failure
     */
    public Job unlessFailed() {
        if (end != null && end.failure() != null) {
            throw new StoreException(end.failure(), end.message());
        }
        return this;
    }
}
