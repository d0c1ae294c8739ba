package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.type.ColumnDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rows that are there already. */
public final class ListedRows implements RowCursor {
    private final List<ColumnDescription> columns;
    private final int count;
    private final BiFunction<Integer, Integer, @Nullable AttributeValue> cells;
    private int row = -1;

    public ListedRows(List<ColumnDescription> columns, List<? extends List<? extends @Nullable AttributeValue>> rows) {
        this(columns, rows.size(), (row, column) -> rows.get(row).get(column));
    }

    /** @param cells gives the value of a row and a column when it is read */
    public ListedRows(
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

    /** Reads a cursor to its end, and closes it. */
    public static ListedRows of(RowCursor cursor, Execution execution) {
        MemoryBound memory =
                new MemoryBound(execution, "of a query that writes or moves sequences", "select fewer rows");
        try (cursor) {
            List<List<@Nullable AttributeValue>> rows = new ArrayList<>();
            while (cursor.next()) {
                rows.add(IntStream.range(0, cursor.columns().size())
                        .mapToObj(cursor::value)
                        .toList());
                rows.get(rows.size() - 1).stream()
                        .filter(Objects::nonNull)
                        .forEach(value -> memory.add(HeapSize.of(value)));
            }
            return new ListedRows(cursor.columns(), rows);
        } finally {
            memory.release();
        }
    }
}
