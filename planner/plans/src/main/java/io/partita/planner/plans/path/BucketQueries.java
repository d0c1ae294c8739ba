package io.partita.planner.plans.path;

import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.OrderedRange.Bound;
import io.partita.engine.api.expression.OrderedRange.Side;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.packed.UnpackedKey;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.IndexBuckets;
import io.partita.planner.values.row.PackedSqlValues;
import io.partita.planner.values.row.Row;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The queries that together read exactly one range of an index of {@link IndexBuckets}. */
public final class BucketQueries {
    private static final byte HIGHEST = (byte) 0xFF;

    private BucketQueries() {}

    /** One condition for each bucket that can have entries of the range. */
    public static List<KeyCondition> of(AccessTarget index, OrderedRange range) {
        byte[] low = leastAbove(range.from());
        byte[] high = greatestBelow(range.to());
        if (Arrays.compareUnsigned(low, high) > 0) {
            return List.of();
        }
        KeyCondition.Between sorts = new KeyCondition.Between(AttributeValue.of(low), AttributeValue.of(high));
        int differing = Arrays.mismatch(low, high);
        // A key that is cut off ends in a digest, which is no part of a value.
        int common = Math.min(differing < 0 ? low.length : differing, PackedBytes.KEPT_BYTES);
        return buckets(index, UnpackedKey.first(Arrays.copyOf(low, common))).stream()
                .map(bucket -> new KeyCondition(bucket, sorts))
                .toList();
    }

    /**
     * The buckets of the rows that have a value in the first column, or all for null. A key holds times and text without case otherwise
     * than the column does, so such a value does not settle its bucket.
     */
    private static List<AttributeValue> buckets(AccessTarget index, @Nullable AttributeValue first) {
        if (!Truth.isKnown(first)) {
            return IndexBuckets.ALL;
        }
        KeyPart bucket = firstPart(index, index.key().partition());
        Scalar filled = replaced(
                bucket.value(),
                firstPart(index, IndexBuckets.leading(index.key())).value(),
                first);
        return filled.isConstant()
                ? List.of(
                        PackedSqlValues.of(Collections.singletonList(filled.evaluate(Row.EMPTY, KeyPart.arguments()))))
                : IndexBuckets.ALL;
    }

    private static KeyPart firstPart(AccessTarget index, KeyAttribute attribute) {
        return index.table().rowRules().packed().get(attribute.name()).parts().get(0);
    }

    private static Scalar replaced(Scalar scalar, Scalar part, AttributeValue value) {
        if (scalar.equals(part)) {
            return new Scalar.Constant(value);
        }
        return scalar instanceof Scalar.Call call
                ? new Scalar.Call(
                        call.function(),
                        call.operands().stream()
                                .map(operand -> replaced(operand, part, value))
                                .toList())
                : scalar;
    }

    /** BETWEEN includes its ends. Keys have a limited length, so each bound has a next key on either side. */
    private static byte[] leastAbove(Bound bound) {
        byte[] key = bytes(bound);
        if (bound.values().isEmpty() || bound.side() == Side.BEFORE) {
            return key;
        } else if (bound.side() == Side.AFTER && key.length < PackedBytes.LIMIT) {
            return Arrays.copyOf(key, key.length + 1);
        }
        int last = key.length - 1;
        while (key[last] == HIGHEST) {
            last--;
        }
        key[last]++;
        return Arrays.copyOf(key, last + 1);
    }

    private static byte[] greatestBelow(Bound bound) {
        byte[] key = bytes(bound);
        int last = key.length - 1;
        if (bound.values().isEmpty() || bound.side() == Side.AFTER) {
            return key;
        } else if (bound.side() == Side.BEFORE && key[last] == 0) {
            return Arrays.copyOf(key, last);
        } else if (bound.side() == Side.BEFORE) {
            key[last]--;
        }
        byte[] padded = Arrays.copyOf(key, PackedBytes.LIMIT);
        Arrays.fill(padded, key.length, padded.length, HIGHEST);
        return padded;
    }

    /** No packed key begins with the lowest or the highest byte, so these stand for the ends of the index. */
    private static byte[] bytes(Bound bound) {
        return bound.values().isEmpty()
                ? new byte[] {bound.side() == Side.BEFORE ? 0 : HIGHEST}
                : ((AttributeValue.BinaryValue) bound.values().get(0)).bytes().clone();
    }
}
