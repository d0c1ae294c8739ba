package io.partita.planner.queries.read;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.PackedRow;
import io.partita.planner.values.row.Row;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Rows that are in memory already, packed or not. */
public record UnpackedRows(Iterator<Row> rows) implements Cursor<Row> {
    @Override
    public @Nullable Row next() {
        return rows.hasNext() ? PackedRow.unpacked(rows.next()) : null;
    }

    @Override
    public boolean isReady() {
        return rows.hasNext();
    }

    @Override
    public void close() {}
}
