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
import java.util.HashMap;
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
            byte[] from, byte[] to, List<byte[]> keys, List<Item> items, ChunkShape shape, Predicate<Path> further) {
        long[] each = items.stream().mapToLong(Item::sizeBytes).toArray();
        this.from = from;
        this.to = to;
        this.keys = new ChunkKeys(keys);
        this.sizes = new PackedCodes(each);
        this.itemBytes = LongStream.of(each).sum();
        this.generation = shape.generation();
        this.columns = new HashMap<>();
        List<Path> paths = Stream.concat(
                        shape.paths().stream(), shortAttributes(items).filter(further))
                .distinct()
                .limit(ItemShape.MAX_NAMES)
                .toList();
        List<EncodedValues> values = EncodedValues.of(items, paths);
        for (int i = 0; i < values.size(); i++) {
            columns.put(paths.get(i), PackedColumn.of(values.get(i)));
        }
    }

    private static Stream<Path> shortAttributes(List<Item> items) {
        return items.stream()
                .limit(1)
                .flatMap(item -> item.attributes().entrySet().stream())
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
        List<Item> items = new ArrayList<>();
        long bytes = 0;
        try (OrderedStore.Entries entries = state.range(from, to, false)) {
            while (entries.next()) {
                if (items.size() == RowBatch.ROWS || bytes >= MOST_BYTES) {
                    return new ColumnChunk(from, entries.key(), keys, items, shape, further);
                }
                byte[] stored = entries.value();
                bytes += stored.length;
                keys.add(entries.key());
                items.add(shape.item(stored));
            }
        }
        return new ColumnChunk(from, to, keys, items, shape, further);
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
