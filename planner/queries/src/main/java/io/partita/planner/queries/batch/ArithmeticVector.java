package io.partita.planner.queries.batch;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.Arrays;

/** The exact sums, differences or products of two vectors. */
final class ArithmeticVector extends ComputedVector {
    private final ScalarFunctions operator;
    private final NumberVector left;
    private final NumberVector right;

    ArithmeticVector(ScalarFunctions operator, NumberVector left, NumberVector right) {
        this.operator = operator;
        this.left = left;
        this.right = right;
    }

    @Override
    void evaluate(int size) {
        if (operator == ScalarFunctions.TIMES) {
            multiply(size);
        } else {
            add(size, operator == ScalarFunctions.MINUS ? -1 : 1);
        }
        if (scale > EncodedColumns.MOST_DIGITS) {
            // The general evaluation knows the least magnitude of a number.
            Arrays.fill(values, OTHER);
        }
    }

    private void multiply(int size) {
        scale = Math.min(left.scale + right.scale, EncodedColumns.MOST_DIGITS + 1);
        for (int row = 0; row < size; row++) {
            values[row] = product(left.values[row], right.values[row]);
        }
    }

    private void add(int size, long sign) {
        scale = Math.max(left.scale, right.scale);
        long leftUnit = EncodedColumns.fixedPoint(1, 0, scale - left.scale);
        long rightUnit = EncodedColumns.fixedPoint(sign, 0, scale - right.scale);
        for (int row = 0; row < size; row++) {
            long one = product(left.values[row], leftUnit);
            long other = product(right.values[row], rightUnit);
            values[row] = isNumber(one) && isNumber(other) ? bounded(one + other) : Math.min(one, other);
        }
    }

    /** The lesser of two operands is {@link #OTHER} if one is, and otherwise {@link #NULL} if one is. */
    private static long product(long one, long other) {
        if (!isNumber(one) || !isNumber(other)) {
            return Math.min(one, other);
        }
        long low = one * other;
        return Math.multiplyHigh(one, other) == low >> (Long.SIZE - 1) ? bounded(low) : OTHER;
    }

    private static long bounded(long number) {
        return number > -EncodedColumns.BOUND && number < EncodedColumns.BOUND ? number : OTHER;
    }
}
