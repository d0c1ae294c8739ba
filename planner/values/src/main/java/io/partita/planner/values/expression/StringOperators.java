package io.partita.planner.values.expression;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BooleanValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.text.TextLength;
import io.partita.planner.values.type.OperandTypes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What operators and the store's own functions do with strings. */
final class StringOperators {
    private StringOperators() {}

    /** {@code begins_with}; a constant prefix that is neither string nor binary is an error. */
    static Evaluation beginsWith() {
        return (operands, row, arguments) -> {
            AttributeValue value = operands.get(0).evaluate(row, arguments);
            AttributeValue prefix = operands.get(1).evaluate(row, arguments);
            if (Truth.isKnown(prefix) && operands.get(1).isConstant()) {
                requirePrefix(prefix);
            }
            return Truth.isKnown(value) && Truth.isKnown(prefix)
                    ? Truth.of(Values.beginsWith(value, prefix))
                    : Truth.UNKNOWN;
        };
    }

    private static void requirePrefix(AttributeValue prefix) {
        if (!(prefix instanceof StringValue) && !(prefix instanceof AttributeValue.BinaryValue)) {
            throw OperandTypes.refused("begins_with", prefix);
        }
    }

    /** {@code contains}: unknown if the container is; a list may contain NULL. */
    static Evaluation contains() {
        return (operands, row, arguments) -> {
            AttributeValue container = operands.get(0).evaluate(row, arguments);
            AttributeValue element = operands.get(1).evaluate(row, arguments);
            return Truth.isKnown(container) && element != null
                    ? Truth.of(Values.contains(container, element))
                    : Truth.UNKNOWN;
        };
    }

    /** Operand, pattern, and an optional escape character; false for a value that is no string, or a pattern of the item that is none. */
    static @Nullable AttributeValue like(List<Scalar> operands, Row row, Arguments arguments) {
        return like(operands, row, arguments, false);
    }

    static @Nullable AttributeValue likeIgnoringCase(List<Scalar> operands, Row row, Arguments arguments) {
        return like(operands, row, arguments, true);
    }

    private static @Nullable AttributeValue like(
            List<Scalar> operands, Row row, Arguments arguments, boolean ignoringCase) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        AttributeValue pattern = operands.get(1).evaluate(row, arguments);
        AttributeValue escape = operands.size() > 2 ? operands.get(2).evaluate(row, arguments) : LikePattern.NO_ESCAPE;
        if (!Truth.isKnown(value) || !Truth.isKnown(pattern) || !Truth.isKnown(escape)) {
            return Truth.UNKNOWN;
        }
        if (!(pattern instanceof StringValue) && !operands.get(1).isConstant()) {
            return Truth.FALSE;
        }
        LikePattern like = LikePattern.of(pattern, escape);
        arguments.spend(((StringValue) pattern).value().length());
        if (!(value instanceof StringValue string)) {
            return Truth.FALSE;
        }
        return Truth.of(
                ignoringCase
                        ? like.matchesIgnoringCase(string.value(), arguments.stopCheck())
                        : like.matches(string.value(), arguments.stopCheck()));
    }

    /** Strings, numbers and booleans, one behind the other. */
    static @Nullable AttributeValue concatenate(AttributeValue left, AttributeValue right) {
        String head = printed(left);
        String tail = printed(right);
        if (head == null || tail == null) {
            return null;
        }
        TextLength.require((long) head.length() + tail.length());
        return AttributeValue.of(head.concat(tail));
    }

    static @Nullable String printed(AttributeValue value) {
        if (value instanceof StringValue string) {
            return string.value();
        }
        if (value instanceof BooleanValue bool) {
            return String.valueOf(bool.value());
        }
        return value instanceof NumberValue number ? number.text() : null;
    }
}
