package io.partita.engine.storage.heap;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Entries in the order of their keys. */
final class TreeLeaf extends TreeNode {
    /** One more than the most, so that a leaf can be split after it has become too large. */
    private static final int CAPACITY = MAX_SIZE + 1;

    private static final int CACHE_LINE = 64;
    private static final int PREFETCHED_BYTES = 3 * CACHE_LINE;

    final SortedKeys keys;
    final byte[][] values;

    TreeLeaf(Object edit) {
        super(edit);
        keys = new SortedKeys(CAPACITY);
        values = new byte[CAPACITY][];
    }

    private TreeLeaf(Object edit, TreeLeaf source) {
        super(edit);
        keys = source.keys.copy();
        values = source.values.clone();
        size = source.size;
        bytes = source.bytes;
    }

    @Override
    byte @Nullable [] get(byte[] key) {
        int at = keys.indexOf(size, key);
        return at < 0 ? null : values[at];
    }

    private boolean has(int at, byte[] key) {
        return at < size && keys.isAt(at, key);
    }

    @Override
    TreeLeaf editable(Object by) {
        return edit == by ? this : new TreeLeaf(by, this);
    }

    @Override
    void put(byte[] key, byte[] value) {
        int at = keys.lowerBound(size, key);
        if (has(at, key)) {
            bytes += value.length - values[at].length;
            values[at] = value;
            return;
        }
        keys.insert(at, size, key);
        System.arraycopy(values, at, values, at + 1, size - at);
        values[at] = value;
        size++;
        bytes += key.length + value.length;
    }

    @Override
    void remove(byte[] key) {
        int at = keys.lowerBound(size, key);
        removeEntries(at, at + 1);
    }

    @Override
    void removeRange(byte[] from, byte @Nullable [] to) {
        removeEntries(keys.lowerBound(size, from), to == null ? size : keys.lowerBound(size, to));
    }

    private void removeEntries(int from, int to) {
        bytes -= bytesOf(from, to);
        keys.remove(from, to, size);
        System.arraycopy(values, to, values, from, size - to);
        int newSize = size - (to - from);
        Arrays.fill(values, newSize, size, null);
        size = newSize;
    }

    @Override
    TreeLeaf splitAt(int index) {
        TreeLeaf next = new TreeLeaf(edit);
        next.size = size - index;
        next.keys.copyFrom(keys, index, next.size, 0);
        System.arraycopy(values, index, next.values, 0, next.size);
        next.bytes = bytesOf(index, size);
        removeEntries(index, size);
        return next;
    }

    @Override
    void append(TreeNode node, byte[] separator) {
        TreeLeaf next = (TreeLeaf) node;
        keys.copyFrom(next.keys, 0, next.size, size);
        System.arraycopy(next.values, 0, values, size, next.size);
        size += next.size;
        bytes += next.bytes;
    }

    @Override
    byte[] firstKey() {
        return keys.get(0);
    }

    @Override
    int prefetchKeys() {
        return keys.prefetch(size) + values.length;
    }

    @Override
    long bytesIn(byte[] from, byte @Nullable [] to) {
        return bytesOf(keys.lowerBound(size, from), to == null ? size : keys.lowerBound(size, to));
    }

    /**
     * Reads a byte from the first cache lines of the first values. They lie all over the heap, and the processor waits
     * for these reads together, where a scan would wait for one after the other.
     */
    int prefetch(int count) {
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += values[i].length;
        }
        for (int at = CACHE_LINE; at <= PREFETCHED_BYTES; at += CACHE_LINE) {
            for (int i = 0; i < count; i++) {
                byte[] value = values[i];
                sum += value.length == 0 ? 0 : value[Math.min(at, value.length - 1)];
            }
        }
        return sum;
    }

    /** The same for the key and the value of one entry. */
    int prefetchEntry(int index) {
        byte[] value = values[index];
        return keys.get(index).length
                + byteAt(value, CACHE_LINE)
                + byteAt(value, 2 * CACHE_LINE)
                + byteAt(value, 3 * CACHE_LINE)
                + byteAt(value, 4 * CACHE_LINE);
    }

    private static int byteAt(byte[] value, int at) {
        return at < value.length ? value[at] : 0;
    }

    private long bytesOf(int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            sum += keys.get(i).length + values[i].length;
        }
        return sum;
    }
}
