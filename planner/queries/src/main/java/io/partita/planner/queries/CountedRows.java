package io.partita.planner.queries;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.read.context.StepRows;
import io.partita.planner.values.row.Row;
import org.jspecify.annotations.Nullable;

/** The rows of a step, counted for EXPLAIN ANALYZE. */
final class CountedRows implements Cursor<Row> {
    private final Cursor<Row> input;
    private final StepRows.Counter counter;

    CountedRows(Cursor<Row> input, StepRows.Counter counter) {
        this.input = input;
        this.counter = counter;
    }

    @Override
    public @Nullable Row next() {
        Row row = input.next();
        if (row != null) {
            counter.add(1);
        }
        return row;
    }

    @Override
    public boolean isReady() {
        return input.isReady();
    }

    @Override
    public void close() {
        input.close();
    }
}
