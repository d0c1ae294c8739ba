package io.partita.planner.values.expression;

import com.google.errorprone.annotations.Immutable;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.row.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a function gets its value from operands that are not evaluated yet. */
@Immutable
@FunctionalInterface
public interface Evaluation {

    /** The value, or null for MISSING. */
    @Nullable
    AttributeValue of(List<Scalar> operands, Row row, Arguments arguments);

    /**
     * A function of two values: MISSING on one side gives MISSING, otherwise NULL on one side gives NULL. An operand that
     * the function does not take is reported.
     *
     * @param expected the name of the type that it takes
     * @param function returns MISSING for an operand of another type
     */
    static Evaluation strict(String expected, TypeTest takes, OfTwo function) {
        return strict(expected, takes, function, (operands, left, right, arguments) -> null);
    }

    /** The same, with a second function for the operands that the first one does not take. */
    static Evaluation strict(String expected, TypeTest takes, OfTwo function, OfOthers otherwise) {
        return (operands, row, arguments) -> {
            AttributeValue left = operands.get(0).evaluate(row, arguments);
            AttributeValue right = operands.get(1).evaluate(row, arguments);
            if (left == null || right == null) {
                return null;
            }
            AttributeValue result =
                    Truth.isKnown(left) && Truth.isKnown(right) ? function.of(left, right) : Truth.UNKNOWN;
            if (result instanceof AttributeValue.StringValue text) {
                arguments.spend(text.value().length());
            } else if (result == null) {
                result = otherwise.of(operands, left, right, arguments);
            }
            if (result == null && !takes.test(left)) {
                arguments.reportType(row, List.of(function, operands), operands.get(0), left, expected);
            }
            if (result == null && !takes.test(right) && !operands.get(1).equals(operands.get(0))) {
                arguments.reportType(row, List.of(function, operands), operands.get(1), right, expected);
            }
            return result;
        };
    }

    /** A function of two known values that also sees the operands which gave them. */
    @Immutable
    @FunctionalInterface
    interface OfOthers {
        @Nullable
        AttributeValue of(List<Scalar> operands, AttributeValue left, AttributeValue right, Arguments arguments);
    }

    /** Tests whether a function takes a value. */
    @Immutable
    @FunctionalInterface
    interface TypeTest {
        boolean test(AttributeValue value);
    }

    /** A function of two values that are neither NULL nor MISSING. */
    @Immutable
    @FunctionalInterface
    interface OfTwo {
        @Nullable
        AttributeValue of(AttributeValue left, AttributeValue right);
    }
}
