package io.partita.engine.vectors;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.VectorDistance;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a vector index: for each item its key, its vector, and its place in a graph. An entry that is replaced stays in the graph as a
 * way to others. One thread changes the entries, and any thread searches.
 */
final class GraphEntries {

    private static final int LEAST_FOR_HELPERS = 2_048;

    final VectorFile vectors;
    final NeighborGraph graph;

    /** The directory of its files, or null in memory. */
    final @Nullable Path directory;

    private final Map<ByteBuffer, Entry> byKey = new HashMap<>();
    private final Map<AttributeValue, Set<Entry>> byPartition = new ConcurrentHashMap<>();
    private volatile Entry[] entries = new Entry[16];
    private volatile int size;
    private volatile int live;
    private int linked;
    private int unsaved;
    private int comparison;

    /** What is known of the item of a vector. */
    static final class Entry {

        final int number;
        final byte[] key;

        /** The stamp of its item. */
        volatile long stamp;

        /** What a condition can test; null once the entry is replaced, and after a restart until it is compared. */
        volatile @Nullable Item searchable;

        private @Nullable AttributeValue partition;
        private int comparison = -1;

        private Entry(int number, byte[] key, long stamp) {
            this.number = number;
            this.key = key;
            this.stamp = stamp;
        }
    }

    GraphEntries(@Nullable Path directory, VectorFile vectors, VectorDistance distance) {
        this.directory = directory;
        this.vectors = vectors;
        this.graph = new NeighborGraph(vectors, distance);
    }

    /** Makes the entry of a key that of its item, or removes it if there is none. A new vector is found after {@link #link}. */
    void update(IndexedItems items, byte[] key, byte @Nullable [] stored) throws IOException {
        Entry entry = byKey.get(ByteBuffer.wrap(key));
        Item item = stored == null ? Item.EMPTY : items.reading().apply(stored);
        long stamp = stored == null ? 0 : items.stamp(stored);
        if (entry == null || stored == null || entry.stamp != stamp) {
            float[] vector = items.index().vectorOf(item);
            if (entry != null
                    && (vector == null
                            || !Arrays.equals(vector, vectors.read(entry.number, new float[vector.length])))) {
                remove(entry);
                entry = null;
            }
            if (vector == null) {
                return;
            } else if (entry == null) {
                vectors.append(vector);
                entry = append(key, stamp);
            }
            unsaved++;
        }
        Item searchable = items.index().searchable(item);
        KeySchema.KeyAttribute partitionKey = items.index().partitionKey();
        move(entry, partitionKey == null ? null : searchable.get(partitionKey.name()));
        entry.searchable = searchable;
        entry.stamp = stamp;
        entry.comparison = comparison;
    }

    /** @param key empty for an entry that has been replaced */
    Entry append(byte[] key, long stamp) {
        Entry entry = new Entry(size, key, stamp);
        if (entry.number == entries.length) {
            entries = Arrays.copyOf(entries, 2 * entry.number);
        }
        entries[entry.number] = entry;
        size = entry.number + 1;
        if (key.length > 0) {
            byKey.put(ByteBuffer.wrap(key), entry);
            live = byKey.size();
        }
        return entry;
    }

    private void remove(Entry entry) {
        entry.searchable = null;
        move(entry, null);
        byKey.remove(ByteBuffer.wrap(entry.key));
        live = byKey.size();
        unsaved++;
    }

    private void move(Entry entry, @Nullable AttributeValue partition) {
        if (Objects.equals(entry.partition, partition)) {
            return;
        } else if (entry.partition != null) {
            byPartition.computeIfPresent(
                    entry.partition, (former, others) -> others.remove(entry) && others.isEmpty() ? null : others);
        }
        if (partition != null) {
            byPartition
                    .computeIfAbsent(partition, first -> ConcurrentHashMap.newKeySet())
                    .add(entry);
        }
        entry.partition = partition;
    }

    /** Adds the new vectors to the graph. A thread sees no vector that another adds meanwhile, and in a small graph those may be all its neighbors. */
    void link(SharedWork work) {
        (linked < LEAST_FOR_HELPERS ? new SharedWork(work.threads(), 0) : work).forEach(linked, size, graph::add);
        linked = size;
    }

    /** From here on, an entry counts as seen when it is updated. */
    void beginComparison() {
        comparison++;
    }

    void removeUnseen() {
        byKey.values().stream()
                .filter(entry -> entry.comparison != comparison)
                .toList()
                .forEach(this::remove);
    }

    /** Notes that its files have all entries, with their edges. */
    void markSaved() {
        linked = size;
        unsaved = 0;
    }

    /** How many entries have changed since then. */
    int unsaved() {
        return unsaved;
    }

    Entry entry(int number) {
        return entries[number];
    }

    boolean isCurrent(Entry entry) {
        return entry.equals(byKey.get(ByteBuffer.wrap(entry.key)));
    }

    /** The entries with a value of the partition key, or with null all of them. */
    Collection<Entry> of(@Nullable AttributeValue partition) {
        int count = size;
        return partition == null
                ? Arrays.asList(entries).subList(0, count)
                : byPartition.getOrDefault(partition, Set.of());
    }

    /** The number of vectors, also of those that are replaced. */
    int size() {
        return size;
    }

    int live() {
        return live;
    }
}
