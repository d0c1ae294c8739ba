package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.operator.subqueries.ExecutedSubqueries;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a plan whose subqueries are executed for each of them, and closed with them. */
final class RowsWithSubqueries implements RowCursor {
    private final ExecutedSubqueries subqueries;
    private final RowCursor rows;

    RowsWithSubqueries(ExecutedSubqueries subqueries, RowCursor rows) {
        this.subqueries = subqueries;
        this.rows = rows;
    }

    @Override
    public List<ColumnDescription> columns() {
        return rows.columns();
    }

    @Override
    public boolean next() {
        return rows.next();
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return rows.value(column);
    }

    @Override
    public void close() {
        subqueries.close();
        rows.close();
    }
}
