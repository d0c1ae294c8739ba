package io.partita.engine.storage;

import io.partita.engine.api.column.PackedCodes;
import io.partita.engine.api.column.PackedColumn;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.encoding.EncodedValues;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ItemSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** All items of a range in one state: their keys, their sizes, and some columns. Immutable. */
final class ColumnChunk {

    /** Of the stored items. */
    private static final int MOST_BYTES = 1 << 20;

    private static final int SHORT_BYTES = 32;
    private static final int MOST_FURTHER = 24;
    private static final int OVERHEAD_BYTES = 512;

    final byte[] from;
    final byte[] to;
    final ChunkKeys keys;
    final PackedCodes sizes;
    final long itemBytes;
    final int generation;
    final Map<Path, PackedColumn> columns;

    private ColumnChunk(
            byte[] from, byte[] to, List<byte[]> keys, long[] sizes, int generation, Map<Path, PackedColumn> columns) {
        this.from = from;
        this.to = to;
        this.keys = new ChunkKeys(keys);
        this.sizes = new PackedCodes(sizes);
        this.itemBytes = LongStream.of(sizes).sum();
        this.generation = generation;
        this.columns = columns;
    }

    private static Stream<Path> shortAttributes(Item item) {
        return item.attributes().entrySet().stream()
                .filter(attribute -> ItemSize.of(attribute.getValue()) <= SHORT_BYTES)
                .map(attribute -> Path.of(attribute.getKey()))
                .limit(MOST_FURTHER);
    }

    /**
     * The first chunk of a range that has an end.
     *
     * @param further chooses more columns among the short attributes of its first item
     */
    static ColumnChunk read(OrderedReads state, byte[] from, byte[] to, ChunkShape shape, Predicate<Path> further) {
        List<byte[]> keys = new ArrayList<>();
        long[] sizes = new long[RowBatch.ROWS];
        try (OrderedStore.Entries entries = state.range(from, to, false)) {
            boolean hasMore = entries.next();
            List<Path> paths = Stream.concat(
                            shape.paths().stream(),
                            hasMore
                                    ? shortAttributes(shape.item(entries.value()))
                                            .filter(further)
                                    : Stream.empty())
                    .distinct()
                    .limit(ItemShape.MAX_NAMES)
                    .toList();
            EncodedValues.OfPaths values = new EncodedValues.OfPaths(paths, RowBatch.ROWS);
            for (long bytes = 0;
                    hasMore && keys.size() < RowBatch.ROWS && bytes < MOST_BYTES;
                    hasMore = entries.next()) {
                byte[] stored = entries.value();
                Item item = shape.item(stored);
                bytes += stored.length;
                sizes[keys.size()] = item.sizeBytes();
                keys.add(entries.key());
                values.add(item);
            }
            Map<Path, PackedColumn> columns = new HashMap<>();
            Iterator<EncodedValues> built = values.build().iterator();
            paths.forEach(path -> columns.put(path, PackedColumn.of(built.next())));
            return new ColumnChunk(
                    from,
                    hasMore ? entries.key() : to,
                    keys,
                    Arrays.copyOf(sizes, keys.size()),
                    shape.generation(),
                    columns);
        }
    }

    /** Takes the other columns of a chunk of the same items, before any other thread sees this one. */
    void adopt(ColumnChunk other) {
        other.columns.forEach(columns::putIfAbsent);
    }

    boolean has(ChunkShape shape) {
        return generation == shape.generation() && columns.keySet().containsAll(shape.paths());
    }

    long heapBytes() {
        long bytes = OVERHEAD_BYTES + keys.heapBytes() + sizes.heapBytes();
        for (PackedColumn column : columns.values()) {
            bytes += column.heapBytes();
        }
        return bytes;
    }
}
