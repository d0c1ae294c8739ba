package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Three-valued logic over attribute values: a boolean is true or false, and everything else (NULL, MISSING, a value
 * that is no boolean) is unknown.
 */
public final class Truth {
    static final AttributeValue TRUE = AttributeValue.of(true);
    static final AttributeValue FALSE = AttributeValue.of(false);
    public static final AttributeValue UNKNOWN = AttributeValue.nullValue();

    private Truth() {}

    static AttributeValue of(boolean value) {
        return value ? TRUE : FALSE;
    }

    public static boolean isTrue(@Nullable AttributeValue value) {
        return value instanceof BooleanValue bool && bool.value();
    }

    static boolean isFalse(@Nullable AttributeValue value) {
        return value instanceof BooleanValue bool && !bool.value();
    }

    /** Whether it is neither NULL nor MISSING. */
    public static boolean isKnown(@Nullable AttributeValue value) {
        return value != null && value != UNKNOWN;
    }

    static Evaluation and() {
        return (operands, row, arguments) -> {
            boolean unknown = false;
            for (Scalar operand : operands) {
                AttributeValue value = operand.evaluate(row, arguments);
                if (isFalse(value)) {
                    return FALSE;
                }
                unknown |= !isTrue(value);
            }
            return unknown ? UNKNOWN : TRUE;
        };
    }

    static Evaluation or() {
        return (operands, row, arguments) -> {
            AttributeValue lookedUp = arguments.candidates().anyOf(operands, row, arguments);
            if (lookedUp != null) {
                return lookedUp;
            }
            arguments.spend(operands.size());
            boolean unknown = false;
            for (Scalar operand : operands) {
                AttributeValue value = operand.evaluate(row, arguments);
                if (isTrue(value)) {
                    return TRUE;
                }
                unknown |= !isFalse(value);
            }
            return unknown ? UNKNOWN : FALSE;
        };
    }

    static Evaluation not() {
        return (operands, row, arguments) -> {
            AttributeValue value = operands.get(0).evaluate(row, arguments);
            return value instanceof BooleanValue bool ? of(!bool.value()) : UNKNOWN;
        };
    }

    static Evaluation isTrue() {
        return (operands, row, arguments) -> of(isTrue(operands.get(0).evaluate(row, arguments)));
    }

    static Evaluation isNull() {
        return (operands, row, arguments) -> of(!isKnown(operands.get(0).evaluate(row, arguments)));
    }

    static Evaluation isNullExact() {
        return (operands, row, arguments) -> of(operands.get(0).evaluate(row, arguments) == UNKNOWN);
    }

    static Evaluation isMissing() {
        return (operands, row, arguments) -> of(operands.get(0).evaluate(row, arguments) == null);
    }

    /** The value of a CASE: pairs of condition and result, and the last alone is ELSE. */
    static Evaluation firstTrue() {
        return (operands, row, arguments) -> {
            int pairs = operands.size() / 2;
            for (int i = 0; i < pairs; i++) {
                if (isTrue(operands.get(2 * i).evaluate(row, arguments))) {
                    return operands.get(2 * i + 1).evaluate(row, arguments);
                }
            }
            return operands.size() % 2 == 0 ? UNKNOWN : last(operands).evaluate(row, arguments);
        };
    }

    static Evaluation firstKnown() {
        return (operands, row, arguments) -> {
            for (Scalar operand : operands) {
                AttributeValue value = operand.evaluate(row, arguments);
                if (isKnown(value)) {
                    return value;
                }
            }
            return UNKNOWN;
        };
    }

    static Evaluation nullIfEqual() {
        return (operands, row, arguments) -> {
            AttributeValue value = operands.get(0).evaluate(row, arguments);
            AttributeValue other = isKnown(value) ? operands.get(1).evaluate(row, arguments) : null;
            return value != null
                            && other != null
                            && Boolean.TRUE.equals(
                                    Comparisons.areEqual(operands.get(0), value, operands.get(1), other, arguments))
                    ? UNKNOWN
                    : value;
        };
    }

    private static Scalar last(List<Scalar> operands) {
        return operands.get(operands.size() - 1);
    }
}
