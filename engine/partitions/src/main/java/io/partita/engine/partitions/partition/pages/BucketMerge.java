package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeyOrder;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The entries of several buckets in the order of their keys. It looks at one entry of each bucket beyond those that it
 * has returned. For one thread.
 */
public final class BucketMerge implements OrderedStore.Entries {
    private static final int PLACE_BITS = 4;
    private static final int PLACE_MASK = (1 << PLACE_BITS) - 1;

    private final OrderedStore.Entries[] buckets;
    private final byte[][] keys;
    private final boolean descending;

    /** The first two words after the hash in the current key of each bucket. They decide most comparisons. */
    private final long[] firstWords;

    private final long[] secondWords;

    /** The numbers of the buckets that have not ended, sorted by key. The one with the current entry is in the lowest bits. */
    private long queue;

    private int count;
    private boolean hasBegun;

    private BucketMerge(OrderedStore.Entries[] buckets, boolean descending) {
        this.buckets = buckets;
        this.keys = new byte[buckets.length][];
        this.descending = descending;
        this.firstWords = new long[buckets.length];
        this.secondWords = new long[buckets.length];
    }

    /**
     * Evaluates a page of a table or global index.
     *
     * @param conversion of the stored entries, or null
     * @param open begins a walk over each range of the request, in its direction
     */
    public static PartialPage page(
            PageRequest request, @Nullable UnaryOperator<Item> conversion, Supplier<OrderedStore.Entries[]> open) {
        PartialPage page;
        try (BucketMerge merge = new BucketMerge(open.get(), request.descending())) {
            page = new PageEvaluation(request, merge, conversion, storageKey -> null).page();
        }
        return page == null ? page(request.unreduced(), conversion, open) : page;
    }

    @Override
    public boolean next() {
        if (!hasBegun) {
            hasBegun = true;
            for (int bucket = 0; bucket < buckets.length; bucket++) {
                advance(bucket);
            }
        } else if (count > 0) {
            int bucket = bucketAt(0);
            queue >>>= PLACE_BITS;
            count--;
            advance(bucket);
        }
        return count > 0;
    }

    private int bucketAt(int place) {
        return (int) (queue >>> (PLACE_BITS * place)) & PLACE_MASK;
    }

    private void advance(int bucket) {
        if (!buckets[bucket].next()) {
            return;
        }
        byte[] key = buckets[bucket].key();
        keys[bucket] = key;
        // With these bits flipped, a lower signed number comes earlier.
        long flipped = descending ? Long.MAX_VALUE : Long.MIN_VALUE;
        firstWords[bucket] = KeyOrder.word(key, Keyspace.KEY_AT) ^ flipped;
        secondWords[bucket] = KeyOrder.word(key, Keyspace.KEY_AT + Long.BYTES) ^ flipped;
        int place = 0;
        for (int high = count; place < high; ) {
            int middle = (place + high) >>> 1;
            if (comesBefore(bucket, key, bucketAt(middle))) {
                high = middle;
            } else {
                place = middle + 1;
            }
        }
        long later = queue & (-1L << (PLACE_BITS * place));
        queue = (later << PLACE_BITS) | ((long) bucket << (PLACE_BITS * place)) | (queue ^ later);
        count++;
    }

    private boolean comesBefore(int bucket, byte[] key, int other) {
        if (firstWords[bucket] != firstWords[other]) {
            return firstWords[bucket] < firstWords[other];
        } else if (secondWords[bucket] != secondWords[other]) {
            return secondWords[bucket] < secondWords[other];
        }
        byte[] otherKey = keys[other];
        int order =
                Arrays.compareUnsigned(key, Keyspace.KEY_AT, key.length, otherKey, Keyspace.KEY_AT, otherKey.length);
        return descending ? order > 0 : order < 0;
    }

    @Override
    public byte[] key() {
        return current().key();
    }

    @Override
    public byte[] value() {
        return current().value();
    }

    private OrderedStore.Entries current() {
        if (count == 0) {
            throw new IllegalStateException("there is no entry here: next() was not called, or has said so");
        }
        return buckets[bucketAt(0)];
    }

    @Override
    public void close() {
        for (OrderedStore.Entries bucket : buckets) {
            bucket.close();
        }
    }
}
