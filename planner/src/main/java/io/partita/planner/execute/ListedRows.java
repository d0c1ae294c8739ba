package io.partita.planner.execute;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.model.type.ColumnDescription;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Rows that are there already. */
final class ListedRows implements RowCursor {
    private final List<ColumnDescription> columns;
    private final int count;
    private final BiFunction<Integer, Integer, @Nullable AttributeValue> cells;
    private int row = -1;

    ListedRows(List<ColumnDescription> columns, List<? extends List<? extends @Nullable AttributeValue>> rows) {
        this(columns, rows.size(), (row, column) -> rows.get(row).get(column));
    }

    /** @param cells gives the value of a row and a column when it is read */
    ListedRows(
            List<ColumnDescription> columns, int count, BiFunction<Integer, Integer, @Nullable AttributeValue> cells) {
        this.columns = columns;
        this.count = count;
        this.cells = cells;
    }

    @Override
    public List<ColumnDescription> columns() {
        return columns;
    }

    @Override
    public boolean next() {
        if (row + 1 >= count) {
            return false;
        }
        row++;
        return true;
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return cells.apply(row, column);
    }

    @Override
    public void close() {}
}
