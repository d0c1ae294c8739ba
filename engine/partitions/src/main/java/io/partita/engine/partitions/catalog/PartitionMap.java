package io.partita.engine.partitions.catalog;

import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.Space;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * Which partition owns which hashes. The ranges are disjoint and together are all hashes.
 *
 * @param partitions in the order of their ranges
 */
public record PartitionMap(List<Partition> partitions) {

    private static final byte[] ANY_KEYSPACE = Space.ITEMS.prefix(0);

    public PartitionMap {
        partitions = List.copyOf(partitions);
        KeyPosition next = KeyPosition.of(0);
        for (Partition partition : partitions) {
            if (!partition.range().start().equals(next)) {
                throw new IllegalArgumentException("the partitions do not lie one behind another: " + partitions);
            }
            next = partition.range().end();
        }
        if (next != null) {
            throw new IllegalArgumentException("the partitions do not own all hashes: " + partitions);
        }
    }

    /**
     * Ranges of equal size, with ids counted up from the first. An ordered key gets at most one for each bucket.
     *
     * @param set gives the set that hosts one partition after the other
     */
    static PartitionMap equalParts(int firstId, KeySchema key, int wanted, IntSupplier set) {
        int count = key.ordered() ? Math.min(wanted, KeySchema.BUCKETS) : wanted;
        List<Partition> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            parts.add(new Partition(firstId + i, HashRange.part(i, count), set.getAsInt()));
        }
        return new PartitionMap(parts);
    }

    /** The same ranges in the same sets, with ids counted up from the first. */
    PartitionMap withIdsFrom(int firstId) {
        List<Partition> renumbered = new ArrayList<>();
        for (Partition partition : partitions) {
            renumbered.add(new Partition(firstId + renumbered.size(), partition.range(), partition.replicaSetId()));
        }
        return new PartitionMap(renumbered);
    }

    /** The replica sets that host them. */
    Set<Integer> sets() {
        return partitions.stream().map(Partition::replicaSetId).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The replica sets that host them or are copying some of them. */
    Set<Integer> keepers() {
        Set<Integer> keepers = sets();
        for (Partition partition : partitions) {
            Relocation relocation = partition.relocation();
            if (relocation != null) {
                keepers.add(relocation.to());
            }
        }
        return keepers;
    }

    /** With another in the place of a partition. */
    PartitionMap replacing(int partition, Partition other) {
        return new PartitionMap(partitions.stream()
                .map(each -> each.id() == partition ? other : each)
                .toList());
    }

    /** With a partition in two: from a position on its range belongs to a new one in the same set. */
    PartitionMap withSplit(int partition, KeyPosition at, int rightId) {
        List<Partition> parts = new ArrayList<>();
        for (Partition each : partitions) {
            if (each.id() == partition) {
                parts.add(each.until(at));
                parts.add(each.from(at, rightId));
            } else {
                parts.add(each);
            }
        }
        return new PartitionMap(parts);
    }

    /**
     * Whether a partition was one of these and is gone, because it has moved. What has come in its place has a higher id; those of which
     * only a later map knows have ids that are higher than all here.
     */
    public boolean isPast(int partition) {
        boolean past = false;
        for (Partition each : partitions) {
            Relocation relocation = each.relocation();
            if (each.id() == partition || (relocation != null && relocation.id() == partition)) {
                return false;
            }
            past |= each.id() > partition;
        }
        return past;
    }

    /** The partition that owns a position. */
    public Partition owner(KeyPosition position) {
        return partitions.get(position(position));
    }

    /** The partition that owns a storage key. */
    public Partition owner(byte[] storageKey) {
        return partitions.get(position(storageKey));
    }

    /** Where in the list the partition stands that owns a position. */
    public int position(KeyPosition position) {
        return position(position.in(ANY_KEYSPACE));
    }

    /** Where in the list the partition stands that owns a storage key. */
    public int position(byte[] storageKey) {
        int low = 0;
        int high = partitions.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (!partitions.get(middle).range().start().isAfter(storageKey)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
