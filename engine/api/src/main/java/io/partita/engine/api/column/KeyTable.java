package io.partita.engine.api.column;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/** Gives each key a number, in the order of their first appearance. A key is a fixed number of longs. One thread adds; afterwards any number may find. */
public final class KeyTable {

    private static final int FIRST_KEYS = 16;
    private static final int SLOTS_A_KEY = 4;

    /** An array takes the place of hashing if it has no more than so many places, or so many for each key. */
    private static final int DENSE_PLACES = 4_096;

    private static final int DENSE_PLACES_A_KEY = 8;

    private final int width;

    /** It keeps a client from choosing keys that collide. The numbers of keys do not depend on it. */
    private final long seed = ThreadLocalRandom.current().nextLong();

    /** A hash table with linear probing. A slot holds the number of a key plus 1, or 0. */
    private int[] slots = new int[SLOTS_A_KEY * FIRST_KEYS];

    /** The same for all keys of one long from a least one on, while most keys lie close together. */
    private int[] dense = {};

    private long denseFrom;
    private long least = Long.MAX_VALUE;
    private long greatest = Long.MIN_VALUE;

    private long[] words;
    private int size;

    public KeyTable(int width) {
        this.width = width;
        this.words = new long[FIRST_KEYS * width];
    }

    public int size() {
        return size;
    }

    public long heapBytes() {
        return (long) Integer.BYTES * (slots.length + dense.length) + (long) Long.BYTES * words.length;
    }

    /**
     * The numbers of the keys of some rows, or -1 for those that it lacks.
     *
     * @param keys an array for each of their longs
     */
    public int[] find(long[][] keys, int rows) {
        if (dense.length > 0) {
            return findDense(keys, rows);
        }
        // No step of these loops waits for the one before, so the processor fetches many slots at once.
        int[] hashes = hashes(keys, rows);
        int[] numbers = BatchArrays.ints(rows);
        int mask = slots.length - 1;
        for (int row = 0; row < rows; row++) {
            numbers[row] = slots[hashes[row] & mask] - 1;
        }
        for (int row = 0; row < rows; row++) {
            if (numbers[row] >= 0 && !has(numbers[row], keys, row)) {
                numbers[row] = slots[slot(hashes[row] + 1, keys, row)] - 1;
            }
        }
        return numbers;
    }

    private int[] findDense(long[][] keys, int rows) {
        int[] numbers = BatchArrays.ints(rows);
        for (int row = 0; row < rows; row++) {
            long key = keys[0][row];
            if (isDense(key)) {
                numbers[row] = dense[(int) (key - denseFrom)] - 1;
            } else {
                numbers[row] = slots[slot(mixed(0, key), keys, row)] - 1;
            }
        }
        return numbers;
    }

    private boolean isDense(long key) {
        return Long.compareUnsigned(key - denseFrom, dense.length) < 0;
    }

    /** The same, after it has added the keys that it lacks. */
    public int[] add(long[][] keys, int rows) {
        int[] numbers = find(keys, rows);
        for (int row = 0; row < rows; row++) {
            if (numbers[row] < 0) {
                numbers[row] = addOne(keys, row);
            }
        }
        if (least <= greatest && !(isDense(least) && isDense(greatest))) {
            makeDense();
        }
        return numbers;
    }

    /** It leaves room on both sides, so that ascending keys make it anew only now and then. */
    private void makeDense() {
        long span = greatest - least;
        boolean suits = span >= 0 && span < Math.max(DENSE_PLACES, (long) DENSE_PLACES_A_KEY * size);
        dense = new int[suits ? (int) (2 * span + FIRST_KEYS) : 0];
        denseFrom = least - span / 2;
        for (int number = 0; suits && number < size; number++) {
            if (isDense(words[number])) {
                dense[(int) (words[number] - denseFrom)] = number + 1;
            }
        }
    }

    private int addOne(long[][] keys, int row) {
        if (width == 1 && isDense(keys[0][row]) && dense[(int) (keys[0][row] - denseFrom)] > 0) {
            return dense[(int) (keys[0][row] - denseFrom)] - 1;
        }
        if (size * SLOTS_A_KEY == slots.length) {
            grow();
        }
        for (int i = 0; i < width; i++) {
            words[size * width + i] = keys[i][row];
        }
        int slot = slot(hash(size), keys, row);
        if (slots[slot] == 0) {
            slots[slot] = ++size;
            if (width == 1) {
                noteDense(keys[0][row]);
            }
        }
        return slots[slot] - 1;
    }

    private void noteDense(long key) {
        if (isDense(key)) {
            dense[(int) (key - denseFrom)] = size;
        }
        if (ValueVector.isCode(key)) {
            least = Math.min(least, key);
            greatest = Math.max(greatest, key);
        }
    }

    private void grow() {
        words = Arrays.copyOf(words, 2 * words.length);
        slots = new int[2 * slots.length];
        int mask = slots.length - 1;
        for (int number = 0; number < size; number++) {
            int slot = hash(number) & mask;
            while (slots[slot] != 0) {
                slot = (slot + 1) & mask;
            }
            slots[slot] = number + 1;
        }
    }

    private int[] hashes(long[][] keys, int rows) {
        int[] hashes = BatchArrays.ints(rows);
        for (long[] part : keys) {
            for (int row = 0; row < rows; row++) {
                hashes[row] = mixed(hashes[row], part[row]);
            }
        }
        return hashes;
    }

    private int hash(int number) {
        int hash = 0;
        for (int i = 0; i < width; i++) {
            hash = mixed(hash, words[number * width + i]);
        }
        return hash;
    }

    private int mixed(int hash, long word) {
        long product = ((word ^ seed) + hash) * 0x9E3779B97F4A7C15L;
        return (int) (((product ^ (product >>> Integer.SIZE)) * 0x9E3779B97F4A7C15L) >>> Integer.SIZE);
    }

    /** The slot that has a key, or the free one that would get it. */
    private int slot(int hash, long[][] keys, int row) {
        int mask = slots.length - 1;
        int slot = hash & mask;
        while (slots[slot] != 0 && !has(slots[slot] - 1, keys, row)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private boolean has(int number, long[][] keys, int row) {
        if (width == 1) {
            return words[number] == keys[0][row];
        }
        long difference = 0;
        for (int i = 0; i < width; i++) {
            difference |= words[number * width + i] ^ keys[i][row];
        }
        return difference == 0;
    }
}
