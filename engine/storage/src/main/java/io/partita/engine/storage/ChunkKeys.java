package io.partita.engine.storage;

import java.util.Arrays;
import java.util.List;

/** Ascending keys in one array, without the bytes that all of them begin with. Immutable. */
final class ChunkKeys {

    private final byte[] prefix;
    private final byte[] rests;
    private final int[] starts;

    ChunkKeys(List<byte[]> keys) {
        byte[] first = keys.isEmpty() ? new byte[0] : keys.get(0);
        prefix = Arrays.copyOf(first, keys.size() < 2 ? 0 : Arrays.mismatch(first, keys.get(keys.size() - 1)));
        starts = new int[keys.size() + 1];
        for (int row = 0; row < keys.size(); row++) {
            starts[row + 1] = starts[row] + keys.get(row).length - prefix.length;
        }
        rests = new byte[starts[keys.size()]];
        for (int row = 0; row < keys.size(); row++) {
            System.arraycopy(keys.get(row), prefix.length, rests, starts[row], starts[row + 1] - starts[row]);
        }
    }

    int size() {
        return starts.length - 1;
    }

    long heapBytes() {
        return prefix.length + rests.length + (long) Integer.BYTES * starts.length;
    }

    byte[] key(int row) {
        int length = starts[row + 1] - starts[row];
        byte[] key = Arrays.copyOf(prefix, prefix.length + length);
        System.arraycopy(rests, starts[row], key, prefix.length, length);
        return key;
    }

    /** How many of them are less than a key. */
    int rank(byte[] key) {
        int order = Arrays.compareUnsigned(prefix, 0, prefix.length, key, 0, Math.min(key.length, prefix.length));
        int low = order < 0 ? size() : 0;
        int high = order > 0 ? 0 : size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(rests, starts[middle], starts[middle + 1], key, prefix.length, key.length) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
