package io.partita.engine.partitions.partition.layers;

import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeyBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A walk over one range in several layers, under the keys of the range. The newest layer wins. For one thread. */
final class LayerMerge implements OrderedStore.Entries {
    /** No item, entry or size is empty. */
    static final byte[] TOMBSTONE = {};

    private static final int AFTER_ID = 1 + Integer.BYTES;

    private final int keyspace;
    private final int direction;
    private final boolean showsTombstones;
    private final OrderedStore.@Nullable Entries[] walks;

    /** The present key of each walk, or null at its end. */
    private final byte[] @Nullable [] keys;

    private Runnable onClose = () -> {};
    private boolean hasBegun;
    private int current = -1;
    private byte[] value = TOMBSTONE;

    LayerMerge(OrderedReads stored, List<Integer> layers, KeyRange range, boolean descending, boolean showsTombstones) {
        this.keyspace = Keyspace.idOf(range.from());
        this.direction = descending ? -1 : 1;
        this.showsTombstones = showsTombstones;
        this.walks = new OrderedStore.Entries[layers.size()];
        this.keys = new byte[walks.length][];
        try {
            for (int i = 0; i < walks.length; i++) {
                KeyRange within = in(layers.get(i), range);
                walks[i] = stored.range(within.from(), within.to(), descending);
            }
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /** The same range in a layer. It may end after the last key of its keyspace. */
    static KeyRange in(int layer, KeyRange range) {
        byte[] from = Keyspace.withId(range.from(), layer);
        boolean endsWithin =
                range.to().length >= AFTER_ID && Arrays.equals(range.from(), 0, AFTER_ID, range.to(), 0, AFTER_ID);
        return new KeyRange(
                from,
                endsWithin
                        ? Keyspace.withId(range.to(), layer)
                        : KeyBuffer.behindPrefix(Arrays.copyOf(from, AFTER_ID)));
    }

    LayerMerge closing(OrderedStore.State state) {
        onClose = state::close;
        return this;
    }

    @Override
    public boolean next() {
        do {
            byte[] last = current < 0 ? null : keys[current];
            int winner = current;
            current = -1;
            for (int i = 0; i < walks.length; i++) {
                if (!hasBegun
                        || i == winner
                        || (i > winner && last != null && keys[i] != null && compare(keys[i], last) == 0)) {
                    keys[i] = walks[i].next() ? walks[i].key() : null;
                }
                if (keys[i] != null && (current < 0 || direction * compare(keys[i], keys[current]) < 0)) {
                    current = i;
                }
            }
            hasBegun = true;
            if (current < 0) {
                return false;
            }
            value = walks[current].value();
        } while (value.length == 0 && !showsTombstones);
        return true;
    }

    private static int compare(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, AFTER_ID, one.length, other, AFTER_ID, other.length);
    }

    @Override
    public byte[] key() {
        requireEntry();
        return Keyspace.withId(keys[current], keyspace);
    }

    @Override
    public byte[] value() {
        requireEntry();
        return value;
    }

    private void requireEntry() {
        if (current < 0) {
            throw new IllegalStateException("there is no entry here: next() was not called, or has said so");
        }
    }

    @Override
    public void close() {
        Arrays.stream(walks).filter(Objects::nonNull).forEach(OrderedStore.Entries::close);
        onClose.run();
    }
}
