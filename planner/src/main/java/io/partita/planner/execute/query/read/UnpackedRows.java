package io.partita.planner.execute.query.read;

import io.partita.planner.execute.access.Cursor;
import io.partita.planner.execute.query.memory.PackedRow;
import io.partita.planner.model.expression.Row;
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
