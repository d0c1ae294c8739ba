package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The row of an INSERT in a batch. Its items share one shape, and so need no hash tables. */
record RowExpression(ItemShape shape, List<Scalar> values) {
    /** Returns null unless the row is a map with distinct, constant and visible names. */
    static @Nullable RowExpression of(Scalar row) {
        if (!(row instanceof Scalar.Call map)
                || !map.function().equals(ScalarFunctions.MAP)
                || map.operands().size() > 2 * ItemShape.MAX_NAMES) {
            return null;
        }
        Map<String, Scalar> columns = new LinkedHashMap<>();
        for (int i = 0; i < map.operands().size(); i += 2) {
            if (!(map.operands().get(i) instanceof Scalar.Constant constant
                            && constant.value() instanceof AttributeValue.StringValue name)
                    || Hidden.isName(name.value())
                    || columns.put(name.value(), map.operands().get(i + 1)) != null) {
                return null;
            }
        }
        return new RowExpression(new ItemShape(List.copyOf(columns.keySet())), List.copyOf(columns.values()));
    }

    Item evaluate(Arguments arguments) {
        return new ShapedItem(
                shape, new Columns(values, arguments).of(Row.EMPTY).values());
    }
}
