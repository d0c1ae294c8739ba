package io.partita.planner.queries.operator.tuples;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.row.Row;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Applies an operator to each run of sorted rows that are equal in some values. It reads one row beyond the runs that were asked for. */
public final class RunByRun implements Cursor<Row> {
    private final Cursor<Row> input;
    private final Columns values;
    private final UnaryOperator<Cursor<Row>> operator;
    private final TupleKey key;
    private Cursor<Row> results = Cursor.empty();
    private @Nullable Row following;
    private boolean hasBegun;

    /** @param operator has read its run to the end when its own rows end */
    public RunByRun(Cursor<Row> input, Columns values, UnaryOperator<Cursor<Row>> operator) {
        this.input = input;
        this.values = values;
        this.operator = operator;
        this.key = new TupleKey(values.width());
    }

    @Override
    public @Nullable Row next() {
        if (!hasBegun) {
            hasBegun = true;
            following = input.next();
        }
        Row row = results.next();
        while (row == null && following != null) {
            results.close();
            results = Cursor.empty();
            results = operator.apply(run(key.fill(values, following).copy()));
            row = results.next();
        }
        return row;
    }

    private Cursor<Row> run(TupleKey ofRun) {
        return new Cursor<>() {
            @Override
            public @Nullable Row next() {
                Row row = following;
                if (row == null || !key.fill(values, row).equals(ofRun)) {
                    return null;
                }
                following = input.next();
                return row;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public boolean isReady() {
        return input.isReady();
    }

    @Override
    public void close() {
        results.close();
        input.close();
    }
}
