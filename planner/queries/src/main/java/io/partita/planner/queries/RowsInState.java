package io.partita.planner.queries;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.values.type.ColumnDescription;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Rows that keep the state which they are read from until their end. */
public record RowsInState(RowCursor rows, ReadState state) implements RowCursor {

    /** Opens rows, and closes the state if that fails. */
    public static RowCursor open(ReadState state, Supplier<RowCursor> opening) {
        if (state.equals(ReadState.CURRENT)) {
            return opening.get();
        }
        try {
            return new RowsInState(opening.get(), state);
        } catch (RuntimeException | Error failure) {
            state.close();
            throw failure;
        }
    }

    @Override
    public List<ColumnDescription> columns() {
        return rows.columns();
    }

    @Override
    public boolean next() {
        boolean hasRow = false;
        try {
            hasRow = rows.next();
            return hasRow;
        } finally {
            if (!hasRow) {
                state.close();
            }
        }
    }

    @Override
    public @Nullable AttributeValue value(int column) {
        return rows.value(column);
    }

    @Override
    public void close() {
        try (state) {
            rows.close();
        }
    }
}
