package io.partita.engine.partitions.routing.units;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Consumed.IndexUnits;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.index.IndexEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The arithmetic of consumed capacity.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/read-write-operations.html">DynamoDB
 * read and write operations</a>, and for indexes <a
 * href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/GSI.html#GSI.ThroughputConsiderations">throughput
 * considerations</a>.
 */
public final class CapacityUnits {
    private static final int READ_UNIT_BYTES = 4 * 1024;
    private static final int WRITE_UNIT_BYTES = 1024;

    private CapacityUnits() {}

    /** Of one read of so many bytes; reading nothing costs as much as reading little. */
    public static double read(long bytes, boolean consistent) {
        long units = Math.max(1, roundedUp(bytes, READ_UNIT_BYTES));
        return consistent ? units : units / 2.0;
    }

    /** Of a write in a transaction: the table's part is doubled, the indexes' is not. */
    public static Consumed doubled(Consumed written) {
        double ofIndexes = 0;
        for (IndexUnits index : written.indexes()) {
            ofIndexes += index.writeUnits();
        }
        return new Consumed(0, 2 * written.writeUnits() - ofIndexes, written.indexes());
    }

    /** Of a write that made one item of another, the indexes included. */
    public static Consumed written(Table table, @Nullable Item before, @Nullable Item after) {
        List<VectorIndex> vectors = table.definition().vectorIndexes();
        double units = vectors.isEmpty()
                ? written(before, after)
                : ofBytes(Math.max(VectorBytes.ofItem(vectors, before), VectorBytes.ofItem(vectors, after)));
        if (table.indexes().isEmpty() && vectors.isEmpty()) {
            return Consumed.written(units);
        }
        List<IndexUnits> indexes = new ArrayList<>();
        for (Index index : table.indexes()) {
            double ofIndex = (before == null) != (after == null)
                    ? ofEntry(index, before == null ? after : before)
                    : ofChange(index, before, after);
            if (ofIndex > 0) {
                indexes.add(new IndexUnits(index.name(), 0, ofIndex));
                units += ofIndex;
            }
        }
        for (VectorIndex index : vectors) {
            long bytes = VectorBytes.written(index, table.key(), before, after);
            if (bytes > 0) {
                indexes.add(new IndexUnits(index.name(), 0, 0, (double) bytes));
            }
        }
        return new Consumed(0, units, indexes);
    }

    /** The entry of a new or deleted item is compared with none, so its key need not be encoded. */
    private static double ofEntry(Index index, Item item) {
        return index.keyspace().hasPlaceFor(item) ? written(null, IndexEntry.project(index, item)) : 0;
    }

    /** An entry that keeps its place needs no encoded key either. */
    private static double ofChange(Index index, @Nullable Item before, @Nullable Item after) {
        if (before == null || after == null || !index.keyspace().hasOnePlaceFor(before, after)) {
            return written(IndexDifference.of(index, current(before, index), current(after, index)));
        }
        Item former = IndexEntry.project(index, before);
        Item next = IndexEntry.project(index, after);
        return former.equals(next) ? 0 : written(former, next);
    }

    /** An entry that moves in its index is removed and put: two writes. */
    private static double written(IndexDifference difference) {
        IndexEntry removed = difference.removed();
        IndexEntry put = difference.put();
        double units = removed == null ? 0 : written(removed.item(), null);
        if (put != null) {
            IndexEntry before = difference.before();
            units += written(removed != null || before == null ? null : before.item(), put.item());
        }
        return units;
    }

    /** Of the item alone. */
    public static double written(@Nullable Item before, @Nullable Item after) {
        return ofBytes(Math.max(before == null ? 0 : before.sizeBytes(), after == null ? 0 : after.sizeBytes()));
    }

    private static double ofBytes(int bytes) {
        return Math.max(1, roundedUp(bytes, WRITE_UNIT_BYTES));
    }

    private static long roundedUp(long bytes, int unit) {
        return (bytes + unit - 1) / unit;
    }

    /** A request's item has no generation, and must not be taken for an old one. */
    private static @Nullable Item current(@Nullable Item item, Index index) {
        return item == null
                ? null
                : ItemEncoding.inGeneration(item, index.conversions().generation());
    }
}
