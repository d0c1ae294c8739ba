package io.partita.engine.api.column;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * The arrays that a thread needs for one batch, which serve the next one again. Writing to fresh memory takes several times as long as all else that
 * most loops do. An array from here must not be kept beyond its batch. A thread that is not within a page gets new ones.
 */
public final class BatchArrays implements AutoCloseable {

    private static final int SHORTEST = 64;
    private static final long MOST_BYTES =
            Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 256);

    private static final ThreadLocal<@Nullable BatchArrays> IN_USE = new ThreadLocal<>();

    /** So many are kept between pages. */
    private static final Queue<BatchArrays> IDLE = new ArrayBlockingQueue<>(4);

    /** For each length the arrays of longs, and then those of ints. */
    private final @Nullable Shelf[] shelves = new Shelf[2 * (RowBatch.ROWS + 1)];

    private long batch;
    private long bytes;

    /** Arrays of one type and length, of which a batch has taken the first ones. */
    private static final class Shelf {
        final List<Object> arrays = new ArrayList<>();
        long batch;
        int taken;
    }

    private BatchArrays() {}

    /** Serves this thread until it is closed. */
    public static BatchArrays open() {
        BatchArrays arrays = Objects.requireNonNullElseGet(IDLE.poll(), BatchArrays::new);
        IN_USE.set(arrays);
        return arrays;
    }

    /** Takes back all arrays. */
    public void nextBatch() {
        batch++;
    }

    /** An array of zeros. */
    public static long[] longs(int length) {
        if (take(length, 0) instanceof long[] used) {
            Arrays.fill(used, 0);
            return used;
        }
        return new long[length];
    }

    public static int[] ints(int length) {
        if (take(length, 1) instanceof int[] used) {
            Arrays.fill(used, 0);
            return used;
        }
        return new int[length];
    }

    /** An array with any content, for a caller that sets each element that it reads. */
    public static long[] unsetLongs(int length) {
        return take(length, 0) instanceof long[] used ? used : new long[length];
    }

    public static int[] unsetInts(int length) {
        return take(length, 1) instanceof int[] used ? used : new int[length];
    }

    public static long[] copy(long[] codes) {
        long[] copy = unsetLongs(codes.length);
        System.arraycopy(codes, 0, copy, 0, codes.length);
        return copy;
    }

    /** The first elements of an array, or the array itself if it has no others. */
    public static int[] first(int[] all, int length) {
        if (length == all.length) {
            return all;
        }
        int[] first = unsetInts(length);
        System.arraycopy(all, 0, first, 0, length);
        return first;
    }

    private static @Nullable Object take(int length, int kind) {
        BatchArrays own = length < SHORTEST || length > RowBatch.ROWS ? null : IN_USE.get();
        return own == null ? null : own.fromShelf(length, kind);
    }

    private @Nullable Object fromShelf(int length, int kind) {
        Shelf shelf = shelves[2 * length + kind];
        if (shelf == null) {
            shelf = new Shelf();
            shelves[2 * length + kind] = shelf;
        }
        shelf.taken = shelf.batch == batch ? shelf.taken : 0;
        shelf.batch = batch;
        if (shelf.taken == shelf.arrays.size()) {
            if (bytes >= MOST_BYTES) {
                return null;
            }
            shelf.arrays.add(kind == 0 ? new long[length] : new int[length]);
            bytes += (long) length * (kind == 0 ? Long.BYTES : Integer.BYTES);
        }
        return shelf.arrays.get(shelf.taken++);
    }

    /** A full one is dropped, because the next report needs other lengths. */
    @Override
    public void close() {
        IN_USE.remove();
        nextBatch();
        if (bytes < MOST_BYTES) {
            IDLE.offer(this);
        }
    }
}
