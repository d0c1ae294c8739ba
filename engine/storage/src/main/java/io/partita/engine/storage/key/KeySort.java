package io.partita.engine.storage.key;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/**
 * A stable radix sort of storage keys. It sorts numbers that hold five bytes of a key and its position, and then each group of ties by
 * the next five bytes. So a comparison follows no reference.
 */
public final class KeySort {
    private static final int POSITION_BITS = 20;

    /** The most keys that {@link #order} takes. */
    public static final int MAX_KEYS = 1 << POSITION_BITS;

    /** The bytes of a key that one pass sorts by. */
    public static final int DIGIT_BYTES = 5;

    private static final int LENGTH_BITS = 3;

    /** Fewer numbers are sorted faster by comparing them. */
    private static final int LEAST_COUNTED = 128;

    private final Keys keys;
    private final long[] order;
    private final Deque<Ties> unsorted = new ArrayDeque<>();

    /** Keys by their positions. */
    public interface Keys {
        /** Returns the {@link KeySort#digit} of a key from an offset on, which is at most its length. */
        long digit(int position, int offset);
    }

    private record Ties(int from, int to, int offset) {}

    private KeySort(int count, Keys keys) {
        this.keys = keys;
        this.order = new long[count];
    }

    /** Returns the elements in the order of their keys. Those with equal keys keep their order. */
    public static <T> List<T> sorted(List<T> elements, Function<T, byte[]> keyOf) {
        List<T> sorted = new ArrayList<>(elements);
        if (sorted.size() > MAX_KEYS) {
            sorted.sort(Comparator.comparing(keyOf, KeyOrder::compare));
            return sorted;
        }
        byte[][] keys = new byte[sorted.size()][];
        Arrays.setAll(keys, position -> keyOf.apply(elements.get(position)));
        long[] order = order(keys.length, (position, offset) -> digit(keys[position], offset));
        for (int i = 0; i < order.length; i++) {
            sorted.set(i, elements.get(position(order[i])));
        }
        return sorted;
    }

    /** Returns a number for each key, in the order of the keys. {@link #position} tells which key it stands for. */
    public static long[] order(int count, Keys keys) {
        KeySort sort = new KeySort(count, keys);
        Arrays.setAll(sort.order, position -> position);
        sort.unsorted.push(new Ties(0, count, 0));
        while (!sort.unsorted.isEmpty()) {
            sort.sort(sort.unsorted.pop());
        }
        return sort.order;
    }

    public static int position(long number) {
        return (int) number & (MAX_KEYS - 1);
    }

    /** Returns the digit for at most {@link #DIGIT_BYTES} bytes of a key, which are the lowest ones of a word. */
    public static long digit(long word, int length) {
        long bytes = word & ((1L << (length * Byte.SIZE)) - 1);
        return (bytes << ((DIGIT_BYTES - length) * Byte.SIZE + LENGTH_BITS)) | length;
    }

    private static long digit(byte[] key, int offset) {
        int length = Math.min(DIGIT_BYTES, key.length - offset);
        return digit(KeyOrder.word(key, offset) >>> (Long.SIZE - length * Byte.SIZE), length);
    }

    private void sort(Ties ties) {
        boolean ascends = true;
        for (int i = ties.from(); i < ties.to(); i++) {
            int position = position(order[i]);
            order[i] = (keys.digit(position, ties.offset()) << POSITION_BITS) | position;
            ascends &= i == ties.from() || order[i - 1] < order[i];
        }
        if (!ascends) {
            sortNumbers(ties.from(), ties.to());
        }
        int from = ties.from();
        while (from < ties.to()) {
            long digit = order[from] >>> POSITION_BITS;
            int to = from + 1;
            while (to < ties.to() && order[to] >>> POSITION_BITS == digit) {
                to++;
            }
            if (to - from > 1 && digit % (1 << LENGTH_BITS) == DIGIT_BYTES) {
                unsorted.push(new Ties(from, to, ties.offset() + DIGIT_BYTES));
            }
            from = to;
        }
    }

    /** Passes over the bits in which all digits agree. */
    private void sortNumbers(int from, int to) {
        if (to - from < LEAST_COUNTED) {
            Arrays.sort(order, from, to);
            return;
        }
        long differing = 0;
        for (int i = from; i < to; i++) {
            differing |= order[i] ^ order[from];
        }
        differing &= -MAX_KEYS;
        long[] sorted = new long[to - from];
        while (differing != 0) {
            int shift = Long.numberOfTrailingZeros(differing);
            distribute(from, shift, sorted);
            System.arraycopy(sorted, 0, order, from, sorted.length);
            differing &= ~(0xffL << shift);
        }
    }

    private void distribute(int from, int shift, long[] sorted) {
        int[] starts = new int[(1 << Byte.SIZE) + 1];
        for (int i = from; i < from + sorted.length; i++) {
            starts[((int) (order[i] >>> shift) & 0xff) + 1]++;
        }
        for (int i = 1; i < starts.length; i++) {
            starts[i] += starts[i - 1];
        }
        for (int i = from; i < from + sorted.length; i++) {
            sorted[starts[(int) (order[i] >>> shift) & 0xff]++] = order[i];
        }
    }
}
