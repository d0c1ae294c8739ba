package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The entries of several buckets in the order of their keys. It looks at one entry of each bucket beyond those that it
 * has returned. For one thread.
 */
public final class BucketMerge implements OrderedStore.Entries {
    private final List<OrderedStore.Entries> buckets = new ArrayList<>(KeySchema.BUCKETS);
    private final int direction;

    /** The buckets that have not ended, sorted so that the one with the next entry is last. */
    private final BucketHead[] heads = new BucketHead[KeySchema.BUCKETS];

    private int count;
    private boolean hasBegun;

    /** A bucket, and the key of the entry at which it stands. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record BucketHead(OrderedStore.Entries bucket, byte[] key) {}

    private BucketMerge(boolean descending) {
        this.direction = descending ? -1 : 1;
    }

    /**
     * Evaluates a page of a table or global index.
     *
     * @param open begins a walk over one range of the request, in its direction
     */
    public static PartialPage page(PageRequest request, Function<KeyRange, OrderedStore.Entries> open) {
        PartialPage page;
        try (BucketMerge merge = new BucketMerge(request.descending())) {
            for (KeyRange range : request.ranges()) {
                merge.buckets.add(open.apply(range));
            }
            page = new PageEvaluation(request, merge, storageKey -> null).page();
        }
        return page == null ? page(request.unreduced(), open) : page;
    }

    @Override
    public boolean next() {
        if (!hasBegun) {
            hasBegun = true;
            buckets.forEach(this::advance);
        } else if (count > 0) {
            advance(heads[--count].bucket());
        }
        return count > 0;
    }

    private void advance(OrderedStore.Entries bucket) {
        if (bucket.next()) {
            byte[] key = bucket.key();
            int at = 0;
            for (int high = count; at < high; ) {
                int middle = (at + high) >>> 1;
                if (comesBefore(heads[middle].key(), key)) {
                    high = middle;
                } else {
                    at = middle + 1;
                }
            }
            System.arraycopy(heads, at, heads, at + 1, count++ - at);
            heads[at] = new BucketHead(bucket, key);
        }
    }

    private boolean comesBefore(byte[] key, byte[] other) {
        return direction
                        * Arrays.compareUnsigned(key, Keyspace.KEY_AT, key.length, other, Keyspace.KEY_AT, other.length)
                < 0;
    }

    @Override
    public byte[] key() {
        return current().key();
    }

    @Override
    public byte[] value() {
        return current().bucket().value();
    }

    private BucketHead current() {
        if (count == 0) {
            throw new IllegalStateException("there is no entry here: next() was not called, or has said so");
        }
        return heads[count - 1];
    }

    @Override
    public void close() {
        buckets.forEach(OrderedStore.Entries::close);
    }
}
