package io.partita.engine.partitions.load.sort;

import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeySort;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Entries in large blocks, which cost the garbage collector little. */
final class EntryBuffer {
    private static final int MAX_BLOCK = 1 << 18;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final List<ByteBuffer> blocks = new ArrayList<>();
    private ByteBuffer last = ByteBuffer.allocate(0);

    /** The block and the offset of each entry. */
    private long[] places = new long[16];

    private long[] order = new long[0];
    private int count;
    private long bytes;

    boolean isFull(long memory) {
        return count == KeySort.MAX_KEYS || bytes > memory;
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
            order = KeySort.order(count, this::digit);
        }
        return new CopiedEntries() {
            private int next;

            @Override
            public boolean next() {
                if (next == order.length) {
                    close();
                    return false;
                }
                long place = places[KeySort.position(order[next++])];
                read(block(place), (int) place);
                return true;
            }
        };
    }

    @SuppressWarnings("ByteBufferBackingArray") // Each buffer has an array of its own.
    private long digit(int position, int offset) {
        long place = places[position];
        ByteBuffer block = block(place);
        int length = Math.min(KeySort.DIGIT_BYTES, block.getInt((int) place) - offset);
        // The word ends with the digit, because the header precedes it, and nothing need follow.
        long word = (long) LONGS.get(block.array(), (int) place + CopiedEntries.HEADER + offset + length - Long.BYTES);
        return KeySort.digit(word, length);
    }

    private ByteBuffer block(long place) {
        return blocks.get((int) (place >>> Integer.SIZE));
    }
}
