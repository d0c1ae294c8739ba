package io.partita.planner.model.column;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the result of the expression of a generated column what the column stores. NULL leaves the attribute out. */
public record GeneratedValue(ColumnRule column) implements ScalarFunction {
    @Override
    public String symbol() {
        return "generated";
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (value == null || value.type() == AttributeType.NULL) {
            if (column.isRequired()) {
                throw column.missing();
            }
            return null;
        }
        return column.assign(value, arguments);
    }
}
