package io.partita.jdbc.result;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.RowCursor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rows as a cursor delivers them, forward only. */
public final class StreamedRows implements ResultRows {
    private final RowCursor cursor;
    private final long maxRows;
    private long row;
    private boolean onRow;
    private boolean exhausted;

    /** Whether the cursor stands on the first row already, because the caller asked whether there is one. */
    private boolean lookedAhead;

    private @Nullable List<@Nullable AttributeValue> updated;

    /** The rows of the cursor up to {@code maxRows}, or all for 0. */
    public StreamedRows(RowCursor cursor, long maxRows) {
        this.cursor = cursor;
        this.maxRows = maxRows;
    }

    @Override
    public boolean next() {
        updated = null;
        onRow = false;
        if (lookedAhead || advance()) {
            lookedAhead = false;
            onRow = true;
            row++;
        }
        return onRow;
    }

    private boolean advance() {
        if (exhausted) {
            return false;
        }
        // A cursor that fails is closed, so that its memory and its files are free at once.
        exhausted = true;
        try {
            exhausted = (maxRows > 0 && row >= maxRows) || !cursor.next();
        } finally {
            if (exhausted) {
                cursor.close();
            }
        }
        return !exhausted;
    }

    @Override
    public long row() {
        return onRow ? row : 0;
    }

    @Override
    public boolean isBeforeFirst() {
        if (row == 0 && !lookedAhead) {
            lookedAhead = advance();
        }
        return lookedAhead;
    }

    @Override
    public boolean isAfterLast() {
        return exhausted && row > 0;
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return updated == null ? cursor.value(column) : updated.get(column);
    }

    /** All values of the current row. */
    List<@Nullable AttributeValue> values() {
        List<@Nullable AttributeValue> values = new ArrayList<>();
        for (int column = 0; column < cursor.columns().size(); column++) {
            values.add(value(column));
        }
        return values;
    }

    @Override
    public void updated(List<@Nullable AttributeValue> values) {
        updated = values;
    }

    @Override
    public void deleted() {
        onRow = false;
    }

    @Override
    public void inserted(List<@Nullable AttributeValue> values) {
        // The cursor delivers the item if it has yet to read its place.
    }

    @Override
    public void close() {
        onRow = false;
        cursor.close();
    }
}
