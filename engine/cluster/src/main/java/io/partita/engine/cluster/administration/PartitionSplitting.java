package io.partita.engine.cluster.administration;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Locality;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.command.CatalogCommand.SplitPartition;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.replicaset.PartitionLoad;
import io.partita.engine.partitions.replicaset.ReplicaSets;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Splits partitions that are too large or too busy by the policy. Each round looks at some partitions, and the next
 * round continues after them, so rounds stay short. It remembers only where to continue. For one thread.
 */
public final class PartitionSplitting {
    private static final int PARTITIONS_A_ROUND = 32;

    private final ReplicaSets sets;
    private final SplitPolicy policy;
    private final Consumer<SplitPartition> split;
    private final BiConsumer<PartitionPlace, PartitionLoad> found;
    private int last;

    /**
     * Nothing has been looked at yet.
     *
     * @param split changes the catalog; the set that hosts the partition may get the change later
     * @param found gets each partition that is looked at
     */
    public PartitionSplitting(
            ReplicaSets sets,
            SplitPolicy policy,
            Consumer<SplitPartition> split,
            BiConsumer<PartitionPlace, PartitionLoad> found) {
        this.sets = sets;
        this.policy = policy;
        this.split = split;
        this.found = found;
    }

    /**
     * Looks at the next partitions of a catalog, until one has been split; returns whether one was.
     *
     * @throws StoreException if a set does not answer; the next round goes on behind it
     */
    public boolean round(Catalog catalog) {
        for (int i = 0; i < PARTITIONS_A_ROUND; i++) {
            Map.Entry<Integer, PartitionPlace> next = catalog.partitions().higherEntry(last);
            if (next == null) {
                last = 0;
                return false;
            }
            last = next.getKey();
            if (!catalog.forks().isPinned(next.getValue().table()) && splitIfTooMuch(next.getValue())) {
                return true;
            }
        }
        return false;
    }

    private boolean splitIfTooMuch(PartitionPlace place) {
        Partition partition = place.partition();
        if (partition.relocation() != null) {
            return false;
        }
        PartitionLoad load = load(partition);
        if (load == null) {
            return false;
        }
        found.accept(place, load);
        KeyPosition at = isTooWide(place) ? middle(partition.range()) : policy.split(place.partitions(), load);
        if (at == null) {
            return false;
        }
        split.accept(new SplitPartition(
                place.table().id(), partition.id(), at, place.table().version()));
        return true;
    }

    /** Statements can saturate a machine with few units. So a table that has left for its load gets a partition for each bucket at once. */
    private static boolean isTooWide(PartitionPlace place) {
        HashRange range = place.partition().range();
        return place.table().locality().cause() == Locality.Cause.LOAD
                && Long.compareUnsigned(
                                range.last() - range.first(),
                                HashRange.part(1, KeySchema.BUCKETS).last())
                        >= 0;
    }

    private static KeyPosition middle(HashRange range) {
        return KeyPosition.of(range.first() + ((range.last() - range.first()) >>> 1) + 1);
    }

    /** Null if the set that the catalog names does not host the partition, or not yet. */
    private @Nullable PartitionLoad load(Partition partition) {
        try {
            return sets.set(partition.replicaSetId()).load(partition.id());
        } catch (StoreException e) {
            if (e.code() == ErrorCode.MOVED) {
                return null;
            }
            throw e;
        }
    }
}
