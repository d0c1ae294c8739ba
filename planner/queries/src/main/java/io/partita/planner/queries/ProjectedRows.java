package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One column for each output, evaluated when it is asked for. */
public final class ProjectedRows implements RowCursor {
    private final Cursor<Row> items;
    private final List<Scalar> outputs;
    private final Arguments arguments;
    private final List<ColumnDescription> columns;
    private Row item = Row.EMPTY;

    /** The values of the current row if it is an item with a shape, or null. */
    private @Nullable AttributeValue @Nullable [] values;

    /** For each output its place in the latest shape, or -1. The items of a read share one shape. */
    private int[] places = {};

    private @Nullable ItemShape shape;

    public ProjectedRows(
            Cursor<Row> items, List<Scalar> outputs, Arguments arguments, List<ColumnDescription> columns) {
        this.items = items;
        this.outputs = outputs;
        this.arguments = arguments;
        this.columns = columns;
    }

    @Override
    public List<ColumnDescription> columns() {
        return columns;
    }

    @Override
    public boolean next() {
        Row next = items.next();
        if (next == null) {
            return false;
        }
        item = next;
        values = next instanceof ItemRow row && row.item() instanceof ShapedItem shaped ? valuesOf(shaped) : null;
        return true;
    }

    private @Nullable AttributeValue[] valuesOf(ShapedItem shaped) {
        if (shaped.shape() != shape) {
            shape = shaped.shape();
            places = new int[outputs.size()];
            for (int i = 0; i < places.length; i++) {
                places[i] = outputs.get(i) instanceof Scalar.Attribute output
                                && output.path().isTopLevel()
                        ? shape.placeOf(output.path().attribute())
                        : -1;
            }
        }
        return shaped.values();
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return values != null && places[column] >= 0
                ? values[places[column]]
                : outputs.get(column).evaluate(item, arguments);
    }

    @Override
    public void close() {
        items.close();
    }
}
