package io.partita.engine.partitions.partition.items;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether an item has been written between two reads. Items share a number of places by their keys, so a change may be of another
 * item; no change goes unnoticed. Kept from the first question on. For the thread that stages.
 */
public final class ItemVersions {
    private static final int PLACES = 1 << 14;

    private long @Nullable [] last;

    /** The number of the last command that can have changed an item. */
    public long of(byte[] storageKey, long current) {
        long[] numbers = last;
        if (numbers == null) {
            numbers = new long[PLACES];
            Arrays.fill(numbers, current);
            last = numbers;
        }
        return numbers[place(storageKey)];
    }

    public void written(byte[] storageKey, long number) {
        long[] numbers = last;
        if (numbers != null) {
            numbers[place(storageKey)] = number;
        }
    }

    /** Any item may have changed. */
    public void writtenAll() {
        last = null;
    }

    private static int place(byte[] storageKey) {
        int hash = Arrays.hashCode(storageKey);
        return (hash ^ hash >>> 16) & PLACES - 1;
    }
}
