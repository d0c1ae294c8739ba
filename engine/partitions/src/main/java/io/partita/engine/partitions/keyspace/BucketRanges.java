package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.storage.key.KeyBuffer;
import io.partita.engine.storage.key.KeyEncoding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The storage keys of a range of an ordered keyspace: the same stretch of every bucket that can have a part of it. */
public final class BucketRanges {
    private BucketRanges() {}

    /**
     * The stretches, in the order of the buckets; none if the range is empty.
     *
     * @param range whose values fit the keyspace
     * @param startKey the storage key after which to read, or null
     */
    public static List<KeyRange> of(Keyspace keyspace, OrderedRange range, byte @Nullable [] startKey) {
        KeyRange keys = new KeyRange(encode(range.from()), encode(range.to()));
        if (startKey != null) {
            keys = keys.behind(Arrays.copyOfRange(startKey, Keyspace.KEY_AT, startKey.length), !range.ascending());
        }
        if (keys.isEmpty()) {
            return List.of();
        }
        KeyCondition collection = range.collection(keyspace.key());
        if (collection != null) {
            byte[] begin = keyspace.begin(Objects.requireNonNull(keyspace.partitionOf(collection)))
                    .toByteArray();
            return List.of(stretch(begin, Keyspace.hashOf(begin), keys));
        }
        byte[] prefix = keyspace.space().prefix(keyspace.id());
        List<KeyRange> stretches = new ArrayList<>(KeySchema.BUCKETS);
        for (int bucket = 0; bucket < KeySchema.BUCKETS; bucket++) {
            stretches.add(stretch(prefix, Keyspace.hashOfBucket(bucket), keys));
        }
        return stretches;
    }

    private static KeyRange stretch(byte[] keyspace, long hash, KeyRange keys) {
        return new KeyRange(
                new KeyPosition(hash, keys.from()).in(keyspace), new KeyPosition(hash, keys.to()).in(keyspace));
    }

    /** A bound as the bytes that follow the hash. */
    private static byte[] encode(OrderedRange.Bound bound) {
        KeyBuffer buffer = new KeyBuffer();
        List<AttributeValue> values = bound.values();
        for (int i = 0; i < values.size(); i++) {
            if (bound.side() == OrderedRange.Side.AFTER_PREFIX && i == values.size() - 1) {
                KeyEncoding.appendPrefix(buffer, values.get(i));
                return KeyBuffer.behindPrefix(buffer.toByteArray());
            }
            KeyEncoding.appendNullable(buffer, values.get(i));
        }
        // No value begins with 0xff.
        return (bound.side() == OrderedRange.Side.AFTER ? buffer.writeByte(0xff) : buffer).toByteArray();
    }
}
