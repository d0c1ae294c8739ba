package io.partita.planner.values.nested;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The value before a star as a map. It warns of a member that the sample has not shown, and that therefore has no column. */
public record StarredMap(String written, Set<String> columns) implements ScalarFunction {
    @Override
    public String symbol() {
        return "STARRED";
    }

    @Override
    public boolean isImplicit() {
        return true;
    }

    @Override
    public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        AttributeValue value = operands.get(0).evaluate(row, arguments);
        if (!Truth.isKnown(value)) {
            return null;
        }
        AttributeValue.MapValue map = value instanceof AttributeValue.MapValue itself
                ? itself
                : new AttributeValue.MapValue(RangedValue.members(value));
        if (arguments.execution() != null && !columns.containsAll(map.entries().keySet())) {
            arguments
                    .execution()
                    .warn(new Execution.Warning(
                            Execution.Warning.HIDDEN_ATTRIBUTE,
                            written + ".* leaves out members that the sample does not have; name them, or select "
                                    + written + " whole"));
        }
        return map;
    }
}
