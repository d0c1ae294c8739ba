package io.partita.engine.storage.rocks;

import io.partita.engine.storage.key.KeyOrder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All entries of a range of keys, as they have been since some change. Its entries never change. */
final class CachedRun {
    /** What the arrays and the cache take for an entry and for a run, besides keys and values. */
    static final int ENTRY_OVERHEAD_BYTES = 28;

    static final int OVERHEAD_BYTES = 328;

    static final int PREFETCHED_ENTRIES = 8;

    private static final int CACHE_LINE = 64;
    private static final int PREFETCHED_BYTES = 5 * CACHE_LINE;

    /** Inclusive. */
    final byte[] from;

    /** Exclusive, and never empty. */
    final byte[] to;

    /** No change with a higher number has touched the range. */
    final long since;

    final byte[][] values;

    /** Scans seldom ask for keys, so these lie in one array. */
    private final byte[] keys;

    private final int[] keyStarts;
    private final long bytes;

    /** The run before its last change, while that is recent. */
    volatile @Nullable Former former;

    /** An earlier version of a run, which the database had up to a sequence number of RocksDB. */
    record Former(CachedRun run, long untilSequence) {}

    /** By the clock of the cache. */
    volatile long usedAt;

    /** How many changes were applied since its last use. A lost update only misjudges whether the run is worth keeping. */
    int unreadChanges;

    CachedRun(byte[] from, byte[] to, long since, List<byte[]> keys, List<byte[]> values) {
        this.from = from;
        this.to = to;
        this.since = since;
        this.values = values.toArray(byte[][]::new);
        this.keyStarts = new int[keys.size() + 1];
        long valueBytes = 0;
        for (int i = 0; i < keys.size(); i++) {
            keyStarts[i + 1] = keyStarts[i] + keys.get(i).length;
            valueBytes += this.values[i].length + ENTRY_OVERHEAD_BYTES;
        }
        ByteBuffer all = ByteBuffer.allocate(keyStarts[keys.size()]);
        keys.forEach(all::put);
        this.keys = all.array();
        this.bytes = OVERHEAD_BYTES + from.length + to.length + all.capacity() + valueBytes;
    }

    /** One run of two, of which the second begins where the first ends. */
    CachedRun(CachedRun first, CachedRun second) {
        int count = first.values.length;
        this.from = first.from;
        this.to = second.to;
        this.since = Math.max(first.since, second.since);
        this.values = Arrays.copyOf(first.values, count + second.values.length);
        System.arraycopy(second.values, 0, values, count, second.values.length);
        this.keys = Arrays.copyOf(first.keys, first.keys.length + second.keys.length);
        System.arraycopy(second.keys, 0, keys, first.keys.length, second.keys.length);
        this.keyStarts = Arrays.copyOf(first.keyStarts, values.length + 1);
        for (int i = 1; i < second.keyStarts.length; i++) {
            keyStarts[count + i] = first.keys.length + second.keyStarts[i];
        }
        this.bytes = first.bytes + second.bytes - OVERHEAD_BYTES - 2L * first.to.length;
    }

    /** A run after one change of a key in its range. A null value deletes the key. */
    CachedRun(CachedRun before, byte[] key, byte @Nullable [] value, long change) {
        int at = before.lowerBound(key);
        int count = before.values.length;
        int removed = before.hasKeyAt(at, key) ? 1 : 0;
        int added = value == null ? 0 : 1;
        int growth = added - removed;
        this.from = before.from;
        this.to = before.to;
        this.since = change;
        this.usedAt = before.usedAt;
        this.unreadChanges = before.unreadChanges + 1;
        this.values = Arrays.copyOf(before.values, count + growth);
        System.arraycopy(before.values, at + removed, values, at + added, count - at - removed);
        if (value != null) {
            values[at] = value;
        }
        this.bytes = before.bytes
                + (long) growth * (key.length + ENTRY_OVERHEAD_BYTES)
                + (value == null ? 0 : value.length)
                - (removed == 0 ? 0 : before.values[at].length);
        this.keys = growth == 0 ? before.keys : Arrays.copyOf(before.keys, before.keys.length + growth * key.length);
        this.keyStarts = growth == 0 ? before.keyStarts : Arrays.copyOf(before.keyStarts, count + growth + 1);
        if (growth != 0) {
            int rest = before.keyStarts[at + removed];
            System.arraycopy(key, 0, keys, before.keyStarts[at], added * key.length);
            System.arraycopy(before.keys, rest, keys, rest + growth * key.length, before.keys.length - rest);
            for (int i = at + added; i < keyStarts.length; i++) {
                keyStarts[i] = before.keyStarts[i - growth] + growth * key.length;
            }
        }
    }

    long bytes() {
        return bytes;
    }

    /** Returns the value of a key in its range, or null if there is none. */
    byte @Nullable [] get(byte[] key) {
        int at = lowerBound(key);
        return hasKeyAt(at, key) ? values[at] : null;
    }

    private boolean hasKeyAt(int index, byte[] key) {
        return index < values.length && Arrays.equals(keys, keyStarts[index], keyStarts[index + 1], key, 0, key.length);
    }

    byte[] key(int index) {
        return Arrays.copyOfRange(keys, keyStarts[index], keyStarts[index + 1]);
    }

    /** Reads a byte from the first cache lines of the next values before an end, so that the processor waits for them together. */
    int prefetch(int first, int end) {
        int sum = 0;
        for (int i = first; i < Math.min(end, first + PREFETCHED_ENTRIES); i++) {
            byte[] value = values[i];
            for (int at = 0; at < PREFETCHED_BYTES && at < value.length; at += CACHE_LINE) {
                sum += value[at];
            }
        }
        return sum;
    }

    /** How many of its keys are less than a key. */
    int lowerBound(byte[] key) {
        if (KeyOrder.compare(key, from) <= 0) {
            return 0;
        } else if (!reaches(key)) {
            return values.length;
        }
        int low = 0;
        int high = values.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(keys, keyStarts[middle], keyStarts[middle + 1], key, 0, key.length) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Whether it ends after a key. */
    boolean reaches(byte[] key) {
        return KeyOrder.compare(key, to) < 0;
    }
}
