package io.partita.engine.storage;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.PackedColumn;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueSource;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.storage.key.KeyOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Where some changes put their items among the rows of a chunk. A changed row keeps its place, and a new one gets a place behind the chunk. Immutable. */
final class ChunkMask {

    /** What its arrays take at most, for a full chunk. */
    static final int HEAP_BYTES = 2 * RowBatch.ROWS * Integer.BYTES;

    final ColumnChunk chunk;
    final byte[] from;
    final byte[] to;

    /** In their order, and also of keys outside the range. */
    final List<WriteBatch.Change> changes;

    /** The place of each row, or null if it has just the rows of the chunk. */
    final int @Nullable [] rows;

    final long bytes;

    private final List<byte[]> newKeys = new ArrayList<>(0);
    private final List<Item> items = new ArrayList<>(0);

    /** The place of each of those items. */
    private final int[] places;

    /** For each place the number of its item, from 1. */
    private final int[] numbers;

    /** @param limit at which the range ends, unless the chunk ends earlier */
    ChunkMask(ColumnChunk chunk, ChunkShape shape, byte[] from, byte[] limit, List<WriteBatch.Change> changes) {
        this.chunk = chunk;
        this.from = from;
        this.to = KeyOrder.compare(limit, chunk.to) < 0 ? limit : chunk.to;
        this.changes = changes;
        this.places = new int[changes.size()];
        this.numbers = new int[changes.isEmpty() ? 0 : chunk.keys.size() + changes.size()];
        boolean isWhole = changes.isEmpty() && covers(chunk, from, limit);
        int[] merged = isWhole ? null : merged(shape);
        this.rows = merged == null || (newKeys.isEmpty() && merged.length == chunk.keys.size()) ? null : merged;
        this.bytes = isWhole ? chunk.itemBytes : LongStream.of(sizes()).sum();
    }

    /** Whether a range begins with a chunk, and has all of it. */
    static boolean covers(ColumnChunk chunk, byte[] from, byte[] limit) {
        return Arrays.equals(from, chunk.from) && KeyOrder.compare(chunk.to, limit) <= 0;
    }

    private int[] merged(ChunkShape shape) {
        NavigableMap<byte[], WriteBatch.Change> latest = new TreeMap<>(KeyOrder::compare);
        changes.forEach(change -> latest.put(change.key(), change));
        int next = chunk.keys.rank(from);
        int end = chunk.keys.rank(to);
        int[] merged = new int[end - next + latest.size()];
        int count = 0;
        for (WriteBatch.Change change : latest.subMap(from, to).values()) {
            for (int rank = chunk.keys.rank(change.key()); next < rank; next++) {
                merged[count++] = next;
            }
            boolean isNew = next == end || !Arrays.equals(chunk.keys.key(next), change.key());
            int place = isNew ? size() : next++;
            if (change.operand() != null) {
                merged[count++] = place;
                places[items.size()] = place;
                items.add(shape.item(change.operand()));
                numbers[place] = items.size();
                if (isNew) {
                    newKeys.add(change.key());
                }
            }
        }
        while (next < end) {
            merged[count++] = next++;
        }
        return Arrays.copyOf(merged, count);
    }

    /** The number of places. */
    int size() {
        return chunk.keys.size() + newKeys.size();
    }

    byte[] key(int place) {
        return place < chunk.keys.size() ? chunk.keys.key(place) : newKeys.get(place - chunk.keys.size());
    }

    /** The size of the item of each row. The array outlasts a batch. */
    long[] sizes() {
        long[] sizes = chunk.sizes.unpack(ofChunk(rows)).clone();
        forEachChanged(rows, (item, row) -> sizes[row] = item.sizeBytes());
        return sizes;
    }

    /** A column for all places. */
    ValueSource column(Path path) {
        PackedColumn column = Objects.requireNonNull(chunk.columns.get(path));
        return items.isEmpty()
                ? column
                : some -> {
                    ValueVector vector = column.vector(ofChunk(some));
                    forEachChanged(some, (item, row) -> vector.set(row, path.in(item)));
                    return vector;
                };
    }

    /** @param some places, or null for those of the chunk */
    private void forEachChanged(int @Nullable [] some, ObjIntConsumer<Item> action) {
        if (some == null) {
            for (int i = 0; i < items.size(); i++) {
                action.accept(items.get(i), places[i]);
            }
        } else if (!items.isEmpty()) {
            for (int row = 0; row < some.length; row++) {
                if (numbers[some[row]] != 0) {
                    action.accept(items.get(numbers[some[row]] - 1), row);
                }
            }
        }
    }

    /** The first row of the chunk stands in for each new one. An empty chunk gives some code for it. */
    private int @Nullable [] ofChunk(int @Nullable [] some) {
        if (some == null || newKeys.isEmpty()) {
            return some;
        }
        int[] own = BatchArrays.ints(some.length);
        Arrays.setAll(own, i -> some[i] < chunk.keys.size() ? some[i] : 0);
        return own;
    }
}
