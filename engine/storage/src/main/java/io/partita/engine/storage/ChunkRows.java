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
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The items of a range in the state of a reader: those of a chunk, with later changes in the places of the rows that they mask. For one thread. */
public final class ChunkRows {

    private final ColumnChunk chunk;
    private final ChunkShape shape;
    private final byte[] from;
    private final byte[] to;

    /** In their order, and also of keys outside the range. */
    private final List<WriteBatch.Change> changes;

    /** The keys and items of the changes. They count as rows behind those of the chunk. */
    private final List<byte[]> addedKeys = new ArrayList<>(0);

    private final List<Item> added = new ArrayList<>(0);

    /** Null for all rows of the chunk. */
    private final int @Nullable [] rows;

    private final long bytes;
    private long @Nullable [] sizes;

    /** @param limit at which the range ends, unless the chunk ends earlier */
    ChunkRows(ColumnChunk chunk, ChunkShape shape, byte[] from, byte[] limit, List<WriteBatch.Change> changes) {
        this.chunk = chunk;
        this.shape = shape;
        this.from = from;
        this.to = KeyOrder.compare(limit, chunk.to) < 0 ? limit : chunk.to;
        this.changes = changes;
        boolean isWhole = changes.isEmpty() && Arrays.equals(from, chunk.from) && Arrays.equals(to, chunk.to);
        this.rows = isWhole ? null : merged();
        this.bytes = isWhole ? chunk.itemBytes : LongStream.of(sizes()).sum();
    }

    /** The first items of a range that has an end, without a cache. */
    public static ChunkRows read(OrderedReads state, byte[] from, byte[] to, ChunkShape shape) {
        return new ChunkRows(ColumnChunk.read(state, from, to, shape, path -> false), shape, from, to, List.of());
    }

    /** The same range after further puts and deletes. */
    public ChunkRows after(Collection<WriteBatch.Change> later) {
        return later.isEmpty()
                ? this
                : new ChunkRows(
                        chunk,
                        shape,
                        from,
                        to,
                        Stream.concat(changes.stream(), later.stream()).toList());
    }

    private int[] merged() {
        NavigableMap<byte[], WriteBatch.Change> latest = new TreeMap<>(KeyOrder::compare);
        changes.forEach(change -> latest.put(change.key(), change));
        int next = chunk.keys.rank(from);
        int end = chunk.keys.rank(to);
        int[] merged = new int[end - next + latest.size()];
        int count = 0;
        for (WriteBatch.Change change : latest.subMap(from, to).values()) {
            for (int place = chunk.keys.rank(change.key()); next < place; next++) {
                merged[count++] = next;
            }
            if (next < end && Arrays.equals(chunk.keys.key(next), change.key())) {
                next++;
            }
            if (change.operand() != null) {
                merged[count++] = chunk.keys.size() + added.size();
                addedKeys.add(change.key());
                added.add(shape.item(change.operand()));
            }
        }
        while (next < end) {
            merged[count++] = next++;
        }
        return Arrays.copyOf(merged, count);
    }

    /** Where the range ends, and the next one begins. */
    public byte[] end() {
        return to;
    }

    public int size() {
        return rows == null ? chunk.keys.size() : rows.length;
    }

    /** The size of all items. */
    public long bytes() {
        return bytes;
    }

    /** The size of each item. */
    public long[] sizes() {
        if (sizes == null) {
            // They outlast a batch.
            sizes = chunk.sizes.unpack(ofChunk(rows)).clone();
            for (int i = 0; !added.isEmpty() && i < sizes.length; i++) {
                int change = Objects.requireNonNull(rows)[i] - chunk.keys.size();
                sizes[i] = change < 0 ? sizes[i] : added.get(change).sizeBytes();
            }
        }
        return sizes;
    }

    public byte[] key(int row) {
        int place = rows == null ? row : rows[row];
        return place < chunk.keys.size() ? chunk.keys.key(place) : addedKeys.get(place - chunk.keys.size());
    }

    public RowBatch batch() {
        List<ValueSource> sources = new ArrayList<>();
        for (Path path : shape.paths()) {
            PackedColumn column = Objects.requireNonNull(chunk.columns.get(path));
            sources.add(added.isEmpty() ? column : some -> changed(column, path, Objects.requireNonNull(some)));
        }
        RowBatch all = RowBatch.of(chunk.keys.size() + added.size(), sources);
        return rows == null ? all : all.select(rows);
    }

    private ValueVector changed(PackedColumn column, Path path, int[] some) {
        ValueVector vector = column.vector(ofChunk(some));
        for (int i = 0; i < some.length; i++) {
            if (some[i] >= chunk.keys.size()) {
                vector.set(i, path.in(added.get(some[i] - chunk.keys.size())));
            }
        }
        return vector;
    }

    /** The first row of the chunk stands in for each changed one. An empty chunk gives some code for it. */
    private int @Nullable [] ofChunk(int @Nullable [] some) {
        if (some == null || added.isEmpty()) {
            return some;
        }
        int[] own = BatchArrays.ints(some.length);
        Arrays.setAll(own, i -> some[i] < chunk.keys.size() ? some[i] : 0);
        return own;
    }
}
