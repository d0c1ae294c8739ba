package io.partita.planner.model.expression;

import io.partita.engine.api.expression.Condition.Comparator;
import io.partita.engine.api.item.AttributeValue;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Comparisons. Values of different types are different, and neither is less than the other: {@code =} between them
 * is false, {@code <} is unknown.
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
            return Truth.of(areEqual(operands.get(0), left, operands.get(1), right, arguments) == whenEqual);
        };
    }

    /** Compares the known values of two operands, either of which may be {@link UntypedText}. */
    static boolean areEqual(
            Scalar left, AttributeValue leftValue, Scalar right, AttributeValue rightValue, Arguments arguments) {
        return Objects.equals(
                UntypedText.beside(rightValue, left, leftValue, arguments),
                UntypedText.beside(leftValue, right, rightValue, arguments));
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
        AttributeValue first = UntypedText.beside(rightValue, left, leftValue, arguments);
        AttributeValue second = UntypedText.beside(leftValue, right, rightValue, arguments);
        return areComparable(first, second) ? Integer.signum(ValueOrder.ASCENDING.compare(first, second)) : null;
    }

    private static boolean areComparable(@Nullable AttributeValue left, @Nullable AttributeValue right) {
        return left != null && right != null && left.type() == right.type() && OperandTypes.isOrdered(left.type());
    }
}
