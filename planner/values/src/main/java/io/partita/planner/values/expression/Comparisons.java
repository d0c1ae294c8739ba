package io.partita.planner.values.expression;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.type.OperandTypes;
import org.jspecify.annotations.Nullable;

/**
 * Comparisons. Unless {@link UntypedText} converts one, values of different types are different, and neither is less than the
 * other: {@code =} between them is false, {@code <} is unknown.
 */
public final class Comparisons {
    private Comparisons() {}

    static Evaluation equal(boolean whenEqual) {
        return (operands, row, arguments) -> {
            AttributeValue left = operands.get(0).evaluate(row, arguments);
            AttributeValue right = operands.get(1).evaluate(row, arguments);
            if (!Truth.isKnown(left) || !Truth.isKnown(right)) {
                return Truth.UNKNOWN;
            }
            Boolean areEqual = areEqual(operands.get(0), left, operands.get(1), right, arguments);
            return areEqual == null ? Truth.UNKNOWN : Truth.of(areEqual == whenEqual);
        };
    }

    /** Compares the known values of two operands, either of which may be {@link UntypedText}. Returns null if the answer is unknown. */
    static @Nullable Boolean areEqual(
            Scalar left, AttributeValue leftValue, Scalar right, AttributeValue rightValue, Arguments arguments) {
        AttributeValue first = compared(left, leftValue, right, rightValue, arguments);
        AttributeValue second = compared(right, rightValue, left, leftValue, arguments);
        return (first == null || second == null) ? null : first.equals(second);
    }

    /** The value of an operand as it is compared with that of another one; null if it cannot be converted. */
    private static @Nullable AttributeValue compared(
            Scalar operand,
            @Nullable AttributeValue value,
            Scalar other,
            @Nullable AttributeValue otherValue,
            Arguments arguments) {
        return value != null && otherValue != null && UntypedText.converts(other, otherValue)
                ? StoredValue.read(value, otherValue.type())
                : UntypedText.beside(otherValue, operand, value, arguments);
    }

    static Evaluation equalExact(boolean whenEqual) {
        return (operands, row, arguments) -> {
            AttributeValue left = operands.get(0).evaluate(row, arguments);
            AttributeValue right = operands.get(1).evaluate(row, arguments);
            return Truth.of((left != null && left.equals(right)) == whenEqual);
        };
    }

    static Evaluation ordered(Comparator comparator) {
        return (operands, row, arguments) -> {
            Scalar left = operands.get(0);
            Scalar right = operands.get(1);
            AttributeValue leftValue = left.evaluate(row, arguments);
            AttributeValue rightValue = right.evaluate(row, arguments);
            Integer order = order(left, leftValue, right, rightValue, arguments);
            if (order != null) {
                return Truth.of(comparator.holds(order));
            }
            refuseUnordered(comparator.symbol(), left, leftValue);
            refuseUnordered(comparator.symbol(), right, rightValue);
            return Truth.UNKNOWN;
        };
    }

    /** {@code low <= value AND value <= high}, three-valued. */
    static Evaluation between() {
        return (operands, row, arguments) -> {
            AttributeValue value = operands.get(0).evaluate(row, arguments);
            AttributeValue low = bound(operands.get(1), row, arguments);
            AttributeValue high = bound(operands.get(2), row, arguments);
            Integer toLow = order(operands.get(0), value, operands.get(1), low, arguments);
            Integer toHigh = order(operands.get(0), value, operands.get(2), high, arguments);
            if ((toLow != null && toLow < 0) || (toHigh != null && toHigh > 0)) {
                return Truth.FALSE;
            }
            return toLow != null && toHigh != null ? Truth.TRUE : Truth.UNKNOWN;
        };
    }

    /** Refuses a constant of a type that has no order; what is compared with NULL is unknown. */
    static void refuseUnordered(String operator, Scalar operand, @Nullable AttributeValue value) {
        if (value != null && operand.isConstant()) {
            OperandTypes.requireOrdered(operator, value);
        }
    }

    private static @Nullable AttributeValue bound(Scalar operand, Row row, Arguments arguments) {
        AttributeValue value = operand.evaluate(row, arguments);
        refuseUnordered("BETWEEN", operand, value);
        return value;
    }

    /** Returns the sign of the comparison, or null if it is unknown. */
    private static @Nullable Integer order(
            Scalar left,
            @Nullable AttributeValue leftValue,
            Scalar right,
            @Nullable AttributeValue rightValue,
            Arguments arguments) {
        AttributeValue first = compared(left, leftValue, right, rightValue, arguments);
        AttributeValue second = compared(right, rightValue, left, leftValue, arguments);
        return areComparable(first, second) ? Integer.signum(ValueOrder.ASCENDING.compare(first, second)) : null;
    }

    private static boolean areComparable(@Nullable AttributeValue left, @Nullable AttributeValue right) {
        return left != null && right != null && left.type() == right.type() && OperandTypes.isOrdered(left.type());
    }
}
