package io.partita.engine.partitions.load.sort;

import io.partita.engine.storage.OrderedStore;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Entries in large blocks, which cost the garbage collector little. It sorts numbers that hold five bytes of a key and the number
 * of its entry, and then each group of ties by the next five bytes. So a comparison follows no reference.
 */
final class EntryBuffer {
    private static final int MAX_BLOCK = 1 << 18;
    private static final int NUMBER_BITS = 20;
    private static final int MAX_ENTRIES = 1 << NUMBER_BITS;
    private static final int DIGIT_BYTES = 5;
    private static final int LENGTH_BITS = 3;

    /** Fewer numbers are sorted faster by comparing them. */
    private static final int LEAST_COUNTED = 128;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final List<ByteBuffer> blocks = new ArrayList<>();
    private ByteBuffer last = ByteBuffer.allocate(0);

    /** The block and the offset of each entry. */
    private long[] places = new long[16];

    private long[] order = new long[0];
    private int count;
    private long bytes;

    private record Ties(int from, int to, int depth) {}

    boolean isFull(long memory) {
        return count == MAX_ENTRIES || bytes > memory;
    }

    void add(byte[] key, byte[] value) {
        int size = CopiedEntries.HEADER + key.length + value.length;
        if (last.remaining() < size) {
            bytes += last.remaining();
            last = ByteBuffer.allocate(Math.max(size, Math.min(MAX_BLOCK, 2 * last.capacity())));
            blocks.add(last);
        }
        if (count == places.length) {
            places = Arrays.copyOf(places, 2 * count);
        }
        places[count++] = ((blocks.size() - 1L) << Integer.SIZE) | last.position();
        CopiedEntries.write(last, key, value);
        bytes += size + 2L * Long.BYTES;
    }

    OrderedStore.Entries sorted() {
        if (order.length != count) {
            sort();
        }
        return new CopiedEntries() {
            private int next;

            @Override
            public boolean next() {
                if (next == order.length) {
                    close();
                    return false;
                }
                long place = places[number(order[next++])];
                read(block(place), (int) place);
                return true;
            }
        };
    }

    private void sort() {
        order = new long[count];
        Arrays.setAll(order, number -> number);
        Deque<Ties> unsorted = new ArrayDeque<>(List.of(new Ties(0, count, 0)));
        while (!unsorted.isEmpty()) {
            sort(unsorted.pop(), unsorted);
        }
    }

    private void sort(Ties ties, Deque<Ties> unsorted) {
        for (int i = ties.from(); i < ties.to(); i++) {
            int number = number(order[i]);
            order[i] = (digit(places[number], ties.depth()) << NUMBER_BITS) | number;
        }
        if (ties.to() - ties.from() < LEAST_COUNTED) {
            Arrays.sort(order, ties.from(), ties.to());
        } else {
            sortByCounting(ties.from(), ties.to());
        }
        int from = ties.from();
        while (from < ties.to()) {
            long digit = order[from] >>> NUMBER_BITS;
            int to = from + 1;
            while (to < ties.to() && order[to] >>> NUMBER_BITS == digit) {
                to++;
            }
            if (to - from > 1 && digit % (1 << LENGTH_BITS) == DIGIT_BYTES) {
                unsorted.push(new Ties(from, to, ties.depth() + DIGIT_BYTES));
            }
            from = to;
        }
    }

    /** A stable radix sort, which passes over the bits in which all digits agree. */
    private void sortByCounting(int from, int to) {
        long differing = 0;
        for (int i = from; i < to; i++) {
            differing |= order[i] ^ order[from];
        }
        differing &= -MAX_ENTRIES;
        long[] sorted = new long[differing == 0 ? 0 : to - from];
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

    /** The next bytes of a key, filled up with zeros, and how many the key has of them. */
    @SuppressWarnings("ByteBufferBackingArray") // Each buffer has an array of its own.
    private long digit(long place, int depth) {
        ByteBuffer block = block(place);
        int length = Math.min(DIGIT_BYTES, block.getInt((int) place) - depth);
        // The word ends with the digit, because the header precedes it, and nothing need follow.
        long word = (long) LONGS.get(block.array(), (int) place + CopiedEntries.HEADER + depth + length - Long.BYTES);
        long digit = word & ((1L << (length * Byte.SIZE)) - 1);
        return (digit << ((DIGIT_BYTES - length) * Byte.SIZE + LENGTH_BITS)) | length;
    }

    private ByteBuffer block(long place) {
        return blocks.get((int) (place >>> Integer.SIZE));
    }

    private static int number(long sorted) {
        return (int) sorted & (MAX_ENTRIES - 1);
    }
}
