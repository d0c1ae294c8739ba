package io.partita.engine.partitions.partition.staging;

import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.keyspace.Space;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the partitions of a replica set that hold a range of one table or index. */
public final class ServedRanges {

    private ServedRanges() {}

    /** Whether the set answers for all of the range. */
    public static boolean isServed(Catalog catalog, int replicaSetId, KeyRange range) {
        return catalog.isKeyspaceServedBy(range.from(), replicaSetId) || of(catalog, replicaSetId, range) != null;
    }

    /** The partitions in order, or null unless the set answers for all of the range. */
    public static @Nullable List<Partition> of(Catalog catalog, int replicaSetId, KeyRange range) {
        List<Partition> partitions = new ArrayList<>(1);
        byte[] from = range.from();
        while (Arrays.compareUnsigned(from, range.to()) < 0) {
            PartitionPlace place = catalog.place(from);
            if (place == null || !place.partition().isServedBy(replicaSetId)) {
                return null;
            }
            partitions.add(place.partition());
            KeyPosition end = place.partition().range().end();
            if (end == null) {
                break;
            }
            from = end.in(from);
        }
        return partitions;
    }

    /** Some ranges, and for those of local indexes also the items that their entries can stand for. */
    public static KeyRanges withItems(Catalog catalog, List<KeyRange> ranges) {
        List<KeyRange> all = new ArrayList<>(ranges);
        for (KeyRange range : ranges) {
            PartitionPlace place =
                    range.isEmpty() || range.from()[0] != Space.LOCAL_INDEX.code() ? null : catalog.place(range.from());
            if (place != null) {
                Keyspace items = place.table().items();
                KeyPosition collection = items.collectionOf(range);
                all.add(collection == null ? items.range(HashRange.ALL) : items.under(collection));
            }
        }
        return KeyRanges.of(all);
    }

    /** Fails with MOVED if the table of one of some ranges waits for the verdict of a commit. */
    public static void checkOpen(Catalog catalog, KeyRanges ranges) {
        if (catalog.forks().hasStacks()
                && ranges.list().stream().anyMatch(range -> catalog.forks().isClosed(range.from()))) {
            throw CatalogRefusals.closed();
        }
    }
}
