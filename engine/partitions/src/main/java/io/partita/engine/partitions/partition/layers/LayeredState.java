package io.partita.engine.partitions.partition.layers;

import io.partita.engine.partitions.catalog.Forks;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.staging.CatalogRefusals;
import io.partita.engine.storage.ChunkRows;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One state of a store, read through the layers that its catalog had. */
record LayeredState(OrderedStore.State stored, Forks forks) implements OrderedStore.State {

    /** The layers of a key, or null if it has none. It fails with MOVED for a closed table. */
    static @Nullable List<Integer> layersOf(Forks forks, byte[] key) {
        Forks.Stack stack = forks.stackOf(key);
        if (stack != null && stack.isClosed()) {
            throw CatalogRefusals.closed();
        }
        return stack == null ? null : stack.layers();
    }

    /** The value or tombstone of the newest layer that has a key, or null. */
    static byte @Nullable [] newest(OrderedReads stored, List<Integer> layers, byte[] key) {
        byte[] value = null;
        for (int i = 0; i < layers.size() && value == null; i++) {
            value = stored.get(Keyspace.withId(key, layers.get(i)));
        }
        return value;
    }

    static byte @Nullable [] alive(byte @Nullable [] value) {
        return value == null || value.length == 0 ? null : value;
    }

    static byte @Nullable [] get(OrderedReads stored, Forks forks, byte[] key) {
        List<Integer> layers = layersOf(forks, key);
        return layers == null ? stored.get(key) : alive(newest(stored, layers, key));
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return get(stored, forks, key);
    }

    /** Each round asks the next layers for the keys that are still missing. */
    @Override
    public List<byte @Nullable []> multiGet(List<byte[]> keys) {
        List<@Nullable List<Integer>> layers = new ArrayList<>(keys.size());
        keys.forEach(key -> layers.add(layersOf(forks, key)));
        byte[][] values = new byte[keys.size()][];
        int[] missing = IntStream.range(0, values.length).toArray();
        for (int depth = 0, count = missing.length; count > 0; depth++) {
            List<byte[]> asked = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                List<Integer> own = layers.get(missing[i]);
                asked.add(own == null ? keys.get(missing[i]) : Keyspace.withId(keys.get(missing[i]), own.get(depth)));
            }
            List<byte @Nullable []> found = stored.multiGet(asked);
            count = 0;
            for (int i = 0; i < asked.size(); i++) {
                List<Integer> own = layers.get(missing[i]);
                values[missing[i]] = own == null ? found.get(i) : alive(found.get(i));
                if (found.get(i) == null && own != null && depth + 1 < own.size()) {
                    missing[count++] = missing[i];
                }
            }
        }
        return Arrays.asList(values);
    }

    @Override
    public OrderedStore.Entries range(byte[] from, byte[] to, boolean descending) {
        List<Integer> layers = layersOf(forks, from);
        return layers == null
                ? stored.range(from, to, descending)
                : new LayerMerge(stored, layers, new KeyRange(from, to), descending, false);
    }

    @Override
    public OrderedStore.Entries cachedRange(byte[] from, byte[] to) {
        return forks.stackOf(from) == null ? stored.cachedRange(from, to) : range(from, to, false);
    }

    @Override
    public ChunkRows chunk(byte[] from, byte[] to, ChunkShape shape) {
        return forks.stackOf(from) == null ? stored.chunk(from, to, shape) : ChunkRows.read(this, from, to, shape);
    }

    @Override
    public OrderedStore.Entries lazyRange(byte[] from, byte[] to, boolean descending) {
        return forks.stackOf(from) == null ? stored.lazyRange(from, to, descending) : range(from, to, descending);
    }

    @Override
    public OrderedStore.Entries[] lazyRanges(byte[][] from, byte[][] to, boolean descending) {
        return Arrays.stream(from).allMatch(key -> forks.stackOf(key) == null)
                ? stored.lazyRanges(from, to, descending)
                : OrderedStore.State.super.lazyRanges(from, to, descending);
    }

    @Override
    public void close() {
        stored.close();
    }
}
