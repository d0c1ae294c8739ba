package io.partita.planner.queries.operator.tuples;

import io.partita.planner.queries.access.Cursor;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tuples that are there already. */
public final class ListedTuples implements Cursor<Row> {
    private final Iterator<? extends Tuple> tuples;

    public ListedTuples(Iterable<? extends Tuple> tuples) {
        this.tuples = tuples.iterator();
    }

    /** Rows of constant scalars, each computed when it is read. */
    public static ListedTuples of(List<List<Scalar>> rows, Arguments arguments) {
        return new ListedTuples((Iterable<Tuple>) () -> rows.stream()
                .map(row -> new Columns(row, arguments).of(Row.EMPTY))
                .iterator());
    }

    @Override
    public @Nullable Row next() {
        return tuples.hasNext() ? tuples.next() : null;
    }

    @Override
    public boolean isReady() {
        return tuples.hasNext();
    }

    @Override
    public void close() {}
}
