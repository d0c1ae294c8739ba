package io.partita.planner.values.aggregate;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.TimeValues;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.type.SqlType;
import java.util.List;

/** GREATEST or LEAST of dates, times or intervals. An instant stays an instant. */
public record TimeExtreme(boolean greatest, SqlType resultType) implements ScalarFunction {
    @Override
    public String symbol() {
        return greatest ? "GREATEST" : "LEAST";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue extreme = Truth.UNKNOWN;
        AttributeValue extremeKey = null;
        for (Scalar operand : operands) {
            AttributeValue value = operand.evaluate(row, arguments);
            if (!Truth.isKnown(value)) {
                continue;
            }
            AttributeValue key = operand.isConstant()
                    ? TimeValues.constant(value, resultType.general(), arguments)
                    : TimeValues.comparable(value, resultType.general(), arguments);
            if (key == null) {
                arguments.reportType(row, operands, operand, value, resultType.sqlName());
            } else if (extremeKey == null || ValueOrder.ASCENDING.compare(key, extremeKey) * (greatest ? 1 : -1) > 0) {
                extreme = value;
                extremeKey = key;
            }
        }
        return extreme;
    }
}
