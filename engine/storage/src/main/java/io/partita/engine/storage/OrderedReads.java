package io.partita.engine.storage;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The reads of an {@link OrderedStore}, or of one of its states. Safe for any number of threads. */
public interface OrderedReads {

    /** The value of a key, or null. */
    byte @Nullable [] get(byte[] key);

    /** The values of some keys, in their order, null where there is none. */
    List<byte @Nullable []> multiGet(List<byte[]> keys);

    /** As an ascending {@link #range}, for a range that may be read again soon. A store may answer from memory. */
    default OrderedStore.Entries cachedRange(byte[] from, byte[] to) {
        return range(from, to, false);
    }

    /** The first items of a range within one keyspace, as columns. The state must not change, and may answer from memory. */
    default ChunkRows chunk(byte[] from, byte[] to, ChunkShape shape) {
        return ChunkRows.read(this, from, to, shape);
    }

    /**
     * As {@link #range}, for a range with an end, of which the caller may read only a few entries. A state may answer from
     * memory, and must stay open during the walk.
     */
    default OrderedStore.Entries lazyRange(byte[] from, byte[] to, boolean descending) {
        return range(from, to, descending);
    }

    /** A {@link #lazyRange} for each of one or more pairs of bounds. A state may seek them together. */
    default OrderedStore.Entries[] lazyRanges(byte[][] from, byte[][] to, boolean descending) {
        OrderedStore.Entries[] walks = new OrderedStore.Entries[from.length];
        int opened = 0;
        try {
            for (; opened < walks.length; opened++) {
                walks[opened] = lazyRange(from[opened], to[opened], descending);
            }
            return walks;
        } catch (RuntimeException failure) {
            Arrays.stream(walks, 0, opened).forEach(OrderedStore.Entries::close);
            throw failure;
        }
    }

    /**
     * The entries from one key (inclusive) to another (exclusive), as they were when this was called.
     * Must be closed.
     *
     * @param to the end; here and wherever a range ends, an empty one means that it ends behind the last key
     * @param descending whether to begin at the end
     */
    OrderedStore.Entries range(byte[] from, byte[] to, boolean descending);
}
