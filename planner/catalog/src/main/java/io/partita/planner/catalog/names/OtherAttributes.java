package io.partita.planner.catalog.names;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the attributes that the columns of {@code *} leave out. The operands are maps; the result is a map of their
 * other entries, or NULL if there are none.
 *
 * @param shown the attributes that are columns
 */
public record OtherAttributes(Set<String> shown) implements ScalarFunction {
    public OtherAttributes {
        shown = Set.copyOf(shown);
    }

    @Override
    public String toString() {
        return symbol();
    }

    @Override
    public String symbol() {
        return "other_attributes";
    }

    @Override
    public AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
        Map<String, AttributeValue> others = new HashMap<>();
        for (Scalar operand : operands) {
            entries(operand, row, arguments).forEach((name, value) -> {
                if (!shown.contains(name) && !Hidden.isName(name)) {
                    others.putIfAbsent(name, value);
                }
            });
        }
        return others.isEmpty() ? AttributeValue.nullValue() : AttributeValue.of(others);
    }

    private static Map<String, AttributeValue> entries(Scalar operand, Row row, Arguments arguments) {
        if (operand instanceof Scalar.WholeItem) {
            return ((ItemRow) row).item().attributes();
        }
        return operand.evaluate(row, arguments) instanceof MapValue map ? map.entries() : Map.of();
    }
}
