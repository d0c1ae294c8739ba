package io.partita.engine.partitions.partition;

import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyPosition;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeyBuffer;
import java.util.Arrays;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Where a partition is split so that both halves take about as many bytes, by what the store says of ranges without reading them. */
public final class SplitPoint {
    /** A half has at least one of so many parts. */
    private static final int FAIR_PARTS = 8;

    private final OrderedStore store;
    private final Keyspace keyspace;
    private final HashRange range;
    private final KeyRange keys;
    private final long whole;

    private SplitPoint(Replica replica, PartitionPlace place) {
        this.store = replica.store();
        this.keyspace = place.keyspace();
        this.range = place.partition().range();
        this.keys = keyspace.range(range);
        this.whole = bytes(keys);
    }

    /** Where the right half begins; null if there is no position that gives both halves a fair part. */
    public static @Nullable KeyPosition of(Replica replica, PartitionPlace place) {
        return new SplitPoint(replica, place).find();
    }

    /** A split between buckets comes first, because only that also divides the writes of rising keys. */
    private @Nullable KeyPosition find() {
        if (whole == 0) {
            return null;
        }
        KeyPosition hash = middle(range.first(), range.last(), KeyPosition::of);
        KeyPosition split = beside(hash);
        return split == null && keyspace.key().ordered() ? beside(narrowed(hash)) : split;
    }

    /** Of some ascending positions, the one with which the key in the middle of the partition begins. */
    private KeyPosition middle(long first, long last, LongFunction<KeyPosition> positions) {
        long low = first;
        long high = last;
        while (low != high) {
            long middle = low + ((high - low) >>> 1);
            if (bytes(new KeyRange(
                                    keys.from(),
                                    keyspace.under(positions.apply(middle)).to()))
                            * 2
                    >= whole) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return positions.apply(low);
    }

    /** Lengthens the beginning of the middle key, until few keys or only one collection share it. Common prefixes cost no steps. */
    private KeyPosition narrowed(KeyPosition bucket) {
        KeyPosition prefix = bucket;
        while (bytes(keyspace.under(prefix)) * FAIR_PARTS > whole) {
            KeyPosition first = outermost(prefix, false);
            KeyPosition last = outermost(prefix, true);
            if (first == null || last == null || first.compareTo(last) >= 0) {
                break;
            }
            int common = Arrays.mismatch(first.key(), last.key());
            prefix = middle(first.key()[common] & 0xff, last.key()[common] & 0xff, next -> {
                byte[] longer = Arrays.copyOf(first.key(), common + 1);
                longer[common] = (byte) next;
                return new KeyPosition(bucket.hash(), longer);
            });
        }
        return prefix;
    }

    /** The first or last collection that begins with a prefix, or null. */
    private @Nullable KeyPosition outermost(KeyPosition prefix, boolean isLast) {
        KeyRange under = keyspace.under(prefix).intersection(keys);
        try (OrderedStore.Entries entries = store.range(under.from(), under.to(), isLast)) {
            return entries.next() ? keyspace.positionOf(entries.key()) : null;
        }
    }

    /** One collection of items may be larger than all others: it goes where that leaves more for the smaller half. */
    private @Nullable KeyPosition beside(KeyPosition middle) {
        KeyPosition after = middle.hasKey()
                ? new KeyPosition(middle.hash(), KeyBuffer.behindPrefix(middle.key()))
                : KeyPosition.after(middle.hash());
        long before = fairness(middle);
        long behind = fairness(after);
        return Math.max(before, behind) * FAIR_PARTS < whole ? null : before >= behind ? middle : after;
    }

    /** How many bytes the smaller half has. */
    private long fairness(@Nullable KeyPosition split) {
        if (split == null || !range.isDividedBy(split)) {
            return 0;
        }
        long left = bytes(keyspace.range(new HashRange(range.start(), split)));
        return Math.min(left, whole - left);
    }

    private long bytes(KeyRange some) {
        KeyRange own = some.intersection(keys);
        return store.approximateBytes(own.from(), own.to());
    }
}
