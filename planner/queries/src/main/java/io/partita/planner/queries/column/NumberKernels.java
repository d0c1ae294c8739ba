package io.partita.planner.queries.column;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.WordCoding;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.type.IntegerRange;
import org.jspecify.annotations.Nullable;

/** Exact arithmetic and comparisons of two vectors. A result that does not fit a code is left open. */
final class NumberKernels {

    private NumberKernels() {}

    /** @param operator PLUS, MINUS or TIMES */
    static @Nullable ValueVector of(ScalarFunctions operator, ValueVector left, ValueVector right) {
        if (!(left.coding() instanceof NumberCoding one) || !(right.coding() instanceof NumberCoding other)) {
            return null;
        } else if (operator == ScalarFunctions.TIMES) {
            int scale = one.scale() + other.scale();
            return scale > NumberCoding.MOST_DIGITS
                    ? null
                    : new ValueVector(products(left.codes(), right.codes()), new NumberCoding(scale));
        }
        NumberCoding coding = one.finer(other);
        return new ValueVector(
                sums(coding.codesOf(left), coding.codesOf(right), operator == ScalarFunctions.MINUS ? -1 : 1), coding);
    }

    /** The lesser of two operands is OTHER if one is, otherwise MISSING if one is, and otherwise NULL if one is. */
    private static long[] sums(long[] left, long[] right, long sign) {
        long[] sums = BatchArrays.longs(left.length);
        for (int row = 0; row < sums.length; row++) {
            long least = Math.min(left[row], right[row]);
            sums[row] = ValueVector.isCode(least) ? bounded(left[row] + sign * right[row]) : least;
        }
        return sums;
    }

    private static long[] products(long[] left, long[] right) {
        long[] products = BatchArrays.longs(left.length);
        for (int row = 0; row < products.length; row++) {
            long least = Math.min(left[row], right[row]);
            long low = left[row] * right[row];
            boolean fits = Math.multiplyHigh(left[row], right[row]) == low >> (Long.SIZE - 1);
            products[row] = !ValueVector.isCode(least) ? least : fits ? bounded(low) : ValueVector.OTHER;
        }
        return products;
    }

    private static long bounded(long number) {
        return number > -NumberCoding.BOUND && number < NumberCoding.BOUND ? number : ValueVector.OTHER;
    }

    /** The numbers that are in the range of an integer type. */
    static @Nullable ValueVector within(ValueVector vector, IntegerRange range) {
        // The code of a fraction lies further from zero than the fraction does, so no number outside the range passes.
        long least = range.min().longValueExact();
        long greatest = range.max().longValueExact();
        return vector.coding() instanceof NumberCoding
                ? ScalarKernels.keeping(vector, code -> code >= least && code <= greatest)
                : null;
    }

    /** Compares numbers, or times of one spelling. */
    static @Nullable ValueVector compare(ValueVector left, ValueVector right, long[] truths) {
        long[] first = left.codes();
        long[] second = right.codes();
        if (left.coding() instanceof NumberCoding one && right.coding() instanceof NumberCoding other) {
            first = one.finer(other).codesOf(left);
            second = one.finer(other).codesOf(right);
        } else if (!left.coding().isOrdered() || !left.coding().equals(right.coding())) {
            return null;
        }
        long[] results = BatchArrays.longs(first.length);
        for (int row = 0; row < results.length; row++) {
            long least = Math.min(first[row], second[row]);
            results[row] = ValueVector.isCode(least)
                    ? truths[1 + Long.signum(first[row] - second[row])]
                    : least == ValueVector.OTHER ? least : ValueVector.NULL;
        }
        return new ValueVector(results, WordCoding.TRUTH);
    }
}
