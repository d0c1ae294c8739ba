package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hides the last column of rows, which holds the attributes that {@code *} leaves out, and warns if there are any. */
final class StarRows implements RowCursor {
    private final RowCursor rows;
    private final List<ColumnDescription> columns;
    private final HiddenAttributes hidden;

    StarRows(RowCursor rows, List<ColumnDescription> columns, Execution execution) {
        this.rows = rows;
        this.columns = columns;
        this.hidden = new HiddenAttributes(columns, execution);
    }

    @Override
    public List<ColumnDescription> columns() {
        return columns;
    }

    @Override
    public boolean next() {
        boolean hasRow = rows.next();
        if (hasRow && rows.value(columns.size()) instanceof MapValue others) {
            hidden.check(Item.of(others.entries()));
        }
        return hasRow;
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return rows.value(column);
    }

    @Override
    public void close() {
        rows.close();
    }
}
