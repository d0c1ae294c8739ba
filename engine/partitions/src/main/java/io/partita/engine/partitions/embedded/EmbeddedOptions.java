package io.partita.engine.partitions.embedded;

import io.partita.engine.partitions.backup.ArchiveOptions;
import io.partita.engine.partitions.capacity.CapacityOptions;
import io.partita.engine.partitions.index.maintenance.IndexMaintenance;
import io.partita.engine.storage.StoreBudget;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How an embedded store behaves. Start from {@link #DEFAULT}.
 *
 * @param partitionsPerTable into how many partitions a new table, and each of its global indexes, is cut: 1 to 64
 * @param indexWait how long a read of a global index waits for the writes that were acknowledged before it began;
 *     0 reads what is there, which is all that the service promises
 * @param maxIndexBacklog the most changes of a partition that may wait for global indexes before writes to it are
 *     held back
 * @param backlogWait how long a write is held back before it is refused with THROTTLED
 * @param budget the memory that a store on disk may take
 * @param archive without an object store, that of a directory is its folder {@code archive}
 * @param defersIndexes whether all changes reach global indexes after their commit, as in a cluster. It is for tests of stores
 *     that are never opened without it, because it also stores all guards
 * @param graphs the directory for the graphs of vector indexes, or null to keep them on the heap
 */
public record EmbeddedOptions(
        int partitionsPerTable,
        Duration indexWait,
        int maxIndexBacklog,
        Duration backlogWait,
        StoreBudget budget,
        ArchiveOptions archive,
        CapacityOptions capacity,
        boolean defersIndexes,
        @Nullable Path graphs) {
    private static final int MAX_PARTITIONS = 64;

    /** 4 partitions, 1 s for reads of global indexes, 10,000 changes of backlog, 1 s for writes held back. */
    public static final EmbeddedOptions DEFAULT = new EmbeddedOptions(
            4,
            Duration.ofSeconds(1),
            10_000,
            Duration.ofSeconds(1),
            StoreBudget.DEFAULT,
            ArchiveOptions.DEFAULT,
            CapacityOptions.OFF,
            false,
            null);

    public EmbeddedOptions {
        if (partitionsPerTable < 1 || partitionsPerTable > MAX_PARTITIONS) {
            throw new IllegalArgumentException("a table has 1 to 64 partitions, not " + partitionsPerTable);
        } else if (maxIndexBacklog < 1 || indexWait.isNegative() || backlogWait.isNegative()) {
            throw new IllegalArgumentException("a backlog of at least 1 change, and waits of 0 or more: "
                    + maxIndexBacklog + ", " + indexWait + ", " + backlogWait);
        }
    }

    IndexMaintenance.Bounds maintenanceBounds() {
        return new IndexMaintenance.Bounds(indexWait, maxIndexBacklog, backlogWait);
    }

    public EmbeddedOptions withPartitionsPerTable(int count) {
        return new EmbeddedOptions(
                count, indexWait, maxIndexBacklog, backlogWait, budget, archive, capacity, defersIndexes, graphs);
    }

    public EmbeddedOptions withIndexWait(Duration wait) {
        return new EmbeddedOptions(
                partitionsPerTable,
                wait,
                maxIndexBacklog,
                backlogWait,
                budget,
                archive,
                capacity,
                defersIndexes,
                graphs);
    }

    public EmbeddedOptions withBacklog(int maxChanges, Duration wait) {
        return new EmbeddedOptions(
                partitionsPerTable, indexWait, maxChanges, wait, budget, archive, capacity, defersIndexes, graphs);
    }

    public EmbeddedOptions withDeferredIndexes() {
        return new EmbeddedOptions(
                partitionsPerTable, indexWait, maxIndexBacklog, backlogWait, budget, archive, capacity, true, graphs);
    }

    public EmbeddedOptions withBudget(StoreBudget newBudget) {
        return new EmbeddedOptions(
                partitionsPerTable,
                indexWait,
                maxIndexBacklog,
                backlogWait,
                newBudget,
                archive,
                capacity,
                defersIndexes,
                graphs);
    }

    public EmbeddedOptions withArchive(ArchiveOptions newArchive) {
        return new EmbeddedOptions(
                partitionsPerTable,
                indexWait,
                maxIndexBacklog,
                backlogWait,
                budget,
                newArchive,
                capacity,
                defersIndexes,
                graphs);
    }

    public EmbeddedOptions withCapacity(CapacityOptions newCapacity) {
        return new EmbeddedOptions(
                partitionsPerTable,
                indexWait,
                maxIndexBacklog,
                backlogWait,
                budget,
                archive,
                newCapacity,
                defersIndexes,
                graphs);
    }

    EmbeddedOptions withGraphs(Path directory) {
        return new EmbeddedOptions(
                partitionsPerTable,
                indexWait,
                maxIndexBacklog,
                backlogWait,
                budget,
                archive,
                capacity,
                defersIndexes,
                directory);
    }
}
