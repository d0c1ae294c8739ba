package io.partita.planner.catalog.column;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the result of the expression of a generated column what the column stores. NULL leaves the attribute out.
 *
 * @param inputs in a document table, the attributes that the expression reads. An item without any of them is of another kind, and keeps its own value
 */
public record GeneratedValue(ColumnRule column, Set<String> inputs) implements RowRules.Generating {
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
            return !inputs.isEmpty() && inputs.stream().allMatch(input -> attribute(input, row, arguments) == null)
                    ? attribute(column.name(), row, arguments)
                    : null;
        }
        return column.assign(value, arguments);
    }

    private static @Nullable AttributeValue attribute(String name, Row row, Arguments arguments) {
        return new Scalar.Attribute(Path.of(name)).evaluate(row, arguments);
    }
}
