package io.partita.engine.storage.heap;

import io.partita.engine.storage.key.KeyOrder;
import java.util.Arrays;

/**
 * The keys of one node in their order, each with its first eight bytes in a number. The numbers lie together in memory
 * and decide nearly every comparison, so that a search need not visit the keys themselves, each of which lies elsewhere. If the
 * keys have eight or more bytes in common, as those of an ordered table do, the numbers hold the bytes after them.
 */
final class SortedKeys {

    private final byte[][] keys;
    private final long[] beginnings;

    /** How many bytes all keys have in common before their beginnings. */
    private int shared;

    /** The first three words of a key, so that a search can compare the shared bytes without visiting one. */
    private long firstWord;

    private long secondWord;
    private long thirdWord;

    SortedKeys(int capacity) {
        keys = new byte[capacity][];
        beginnings = new long[capacity];
    }

    private SortedKeys(SortedKeys source) {
        keys = source.keys.clone();
        beginnings = source.beginnings.clone();
        shared = source.shared;
        firstWord = source.firstWord;
        secondWord = source.secondWord;
        thirdWord = source.thirdWord;
    }

    SortedKeys copy() {
        return new SortedKeys(this);
    }

    byte[] get(int index) {
        return keys[index];
    }

    /** How many of the first keys are less than the key. */
    int lowerBound(int count, byte[] key) {
        return search(count, key, 0);
    }

    /** How many of the first keys are less than the key or equal to it. */
    int upperBound(int count, byte[] key) {
        return search(count, key, 1);
    }

    private int search(int count, byte[] key, int least) {
        if (shared > 0 && count > 0) {
            int order = compareShared(key);
            if (order != 0 || key.length < shared) {
                return order > 0 ? count : 0;
            }
        }
        return searchBeginnings(count, key, least);
    }

    /** Compares a key with the shared bytes. A key that is only their beginning may count as equal. */
    private int compareShared(byte[] key) {
        if (shared > 3 * Long.BYTES) {
            return KeyOrder.compareFirst(Math.min(shared, key.length), key, keys[0]);
        }
        int order = compareWord(key, 0, firstWord);
        order = order == 0 ? compareWord(key, Long.BYTES, secondWord) : order;
        return order == 0 ? compareWord(key, 2 * Long.BYTES, thirdWord) : order;
    }

    private int compareWord(byte[] key, int at, long own) {
        int otherBits = Byte.SIZE * Math.max(0, at + Long.BYTES - shared);
        return at >= shared ? 0 : Long.compareUnsigned(KeyOrder.word(key, at) >>> otherBits, own >>> otherBits);
    }

    /** Assumes that the key has the common bytes too. */
    private int searchBeginnings(int count, byte[] key, int least) {
        long beginning = beginning(key);
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long own = beginnings[middle];
            if (own == beginning
                    ? KeyOrder.compare(keys[middle], key) < least
                    : Long.compareUnsigned(own, beginning) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The index of a key among the first ones, or -1. */
    int indexOf(int count, byte[] key) {
        int at = searchBeginnings(count, key, 0);
        return at < count && isAt(at, key) ? at : -1;
    }

    /** Reads words from the cache lines that a search needs. */
    int prefetch(int count) {
        int last = Math.max(0, count - 1);
        return (int) (beginnings[0] + beginnings[last / 3] + beginnings[2 * last / 3] + beginnings[last]) + keys.length;
    }

    /**
     * Finds what the keys have in common now.
     *
     * @param areStale whether some beginnings were taken at another place
     */
    private void findShared(int count, boolean areStale) {
        int before = shared;
        int common = count < 2 ? 0 : Arrays.mismatch(keys[0], keys[count - 1]);
        shared = common < Long.BYTES ? 0 : common;
        if (shared > 0) {
            firstWord = KeyOrder.word(keys[0], 0);
            secondWord = KeyOrder.word(keys[0], Long.BYTES);
            thirdWord = KeyOrder.word(keys[0], 2 * Long.BYTES);
        }
        for (int i = 0; i < count && (areStale || shared != before); i++) {
            beginnings[i] = beginning(keys[i]);
        }
    }

    /** Whether the key of an index is this one. */
    boolean isAt(int index, byte[] key) {
        return Arrays.equals(keys[index], key);
    }

    /** Puts a key before the one at an index, of so many. */
    void insert(int index, int count, byte[] key) {
        System.arraycopy(keys, index, keys, index + 1, count - index);
        System.arraycopy(beginnings, index, beginnings, index + 1, count - index);
        set(index, key);
        if (index == 0 || index == count) {
            findShared(count + 1, false);
        }
    }

    /** For the first key of a node, or one that {@link #copyFrom} follows. */
    void set(int index, byte[] key) {
        keys[index] = key;
        beginnings[index] = beginning(key);
    }

    /** Takes out the keys from one index to another, of so many. */
    void remove(int from, int to, int count) {
        System.arraycopy(keys, to, keys, from, count - to);
        System.arraycopy(beginnings, to, beginnings, from, count - to);
        Arrays.fill(keys, count - (to - from), count, null);
        if (from == 0 || to == count) {
            findShared(count - (to - from), false);
        }
    }

    /** Copies keys of another node to the index, where they are the last. */
    void copyFrom(SortedKeys source, int from, int count, int to) {
        System.arraycopy(source.keys, from, keys, to, count);
        System.arraycopy(source.beginnings, from, beginnings, to, count);
        findShared(to + count, source.shared != shared);
    }

    /** The eight bytes after the shared ones as an unsigned number; as if zeros followed a shorter key. */
    private long beginning(byte[] key) {
        return KeyOrder.word(key, shared);
    }
}
