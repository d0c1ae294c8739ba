package io.partita.jdbc.result;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.RowCursor;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows that the writes of one execution have returned. Too many of them fail their reader, and never the writes. */
public final class GeneratedKeys {
    private final RowBuffer buffer;
    private List<ColumnDescription> columns = List.of();

    public GeneratedKeys(long maxIntermediateBytes) {
        this.buffer = new RowBuffer(maxIntermediateBytes);
    }

    /** Takes the rows of a write, closes them, and returns their number. The first write decides the columns. */
    public long add(RowCursor cursor) {
        long before = buffer.count();
        if (before == 0) {
            columns = cursor.columns();
        }
        boolean isAlike = columns.equals(cursor.columns());
        StreamedRows rows = new StreamedRows(cursor, 0);
        while (rows.next()) {
            buffer.add(isAlike ? rows.values() : byLabel(cursor));
        }
        return buffer.count() - before;
    }

    /** RETURNING * has the attributes of each write. */
    private List<@Nullable AttributeValue> byLabel(RowCursor cursor) {
        List<String> labels =
                cursor.columns().stream().map(ColumnDescription::label).toList();
        return columns.stream()
                .map(column -> labels.indexOf(column.label()))
                .map(index -> index < 0 ? null : cursor.value(index))
                .toList();
    }

    public List<ColumnDescription> columns() {
        return columns;
    }

    /** The rows from their beginning. */
    public ResultRows rows() {
        return new ScrollableRows(buffer);
    }
}
