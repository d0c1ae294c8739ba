package io.partita.planner.values.function;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.type.OperandTypes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One of several values. What is not chosen is not evaluated. */
final class Choices {
    private Choices() {}

    static @Nullable AttributeValue ifKnown(List<Scalar> operands, Row row, Arguments arguments) {
        boolean known = !isNull(operands.get(0).evaluate(row, arguments));
        return operands.get(known ? 1 : 2).evaluate(row, arguments);
    }

    static @Nullable AttributeValue ifTrue(List<Scalar> operands, Row row, Arguments arguments) {
        boolean condition = operands.get(0).isTrue(row, arguments);
        return operands.get(condition ? 1 : 2).evaluate(row, arguments);
    }

    /** Value, candidate, result, candidate, result, …, and the last alone is for when none is equal. */
    static @Nullable AttributeValue decode(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        for (int i = 1; i + 1 < operands.size(); i += 2) {
            AttributeValue candidate = operands.get(i).evaluate(row, arguments);
            if (isNull(candidate) ? isNull(value) : candidate.equals(value)) {
                return operands.get(i + 1).evaluate(row, arguments);
            }
        }
        return operands.size() % 2 == 0
                ? operands.get(operands.size() - 1).evaluate(row, arguments)
                : AttributeValue.nullValue();
    }

    /** Of those that are not NULL; MISSING for a document. Values of several types fail a statement, and are MISSING in a stored rule. */
    static @Nullable AttributeValue extreme(List<Scalar> operands, Row row, Arguments arguments, int sign) {
        AttributeValue extreme = null;
        Scalar source = operands.get(0);
        for (Scalar operand : operands) {
            AttributeValue value = operand.evaluate(row, arguments);
            if (value == null || value.type() == AttributeType.NULL) {
                continue;
            } else if (!OperandTypes.isOrdered(value.type()) || (extreme != null && extreme.type() != value.type())) {
                if (extreme != null && OperandTypes.isOrdered(value.type()) && arguments.execution() != null) {
                    throw StoredValue.unordered(operand.isConstant() ? source : operand, extreme, value);
                }
                arguments.reportType(row, List.of(sign, operands), operand, value, "STRING|NUMBER|BINARY|BOOLEAN");
                return null;
            }
            source = operand.isConstant() ? source : operand;
            boolean isBeyond = extreme == null || ValueOrder.ASCENDING.compare(value, extreme) * sign > 0;
            extreme = isBeyond ? value : extreme;
        }
        return extreme == null ? AttributeValue.nullValue() : extreme;
    }

    static boolean isNull(@Nullable AttributeValue value) {
        return value == null || value.type() == AttributeType.NULL;
    }
}
