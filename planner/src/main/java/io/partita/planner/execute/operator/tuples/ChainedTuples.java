package io.partita.planner.execute.operator.tuples;

import io.partita.planner.execute.read.Cursor;
import io.partita.planner.model.expression.Row;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rows of one input after another; an input is opened when the one before has ended. */
public final class ChainedTuples implements Cursor<Row> {
    private final Iterator<Supplier<Cursor<Row>>> waiting;
    private Cursor<Row> current;

    /** Opens the first of them, if there is one. */
    public ChainedTuples(List<Supplier<Cursor<Row>>> inputs) {
        this.waiting = inputs.iterator();
        this.current = waiting.hasNext() ? waiting.next().get() : Cursor.empty();
    }

    @Override
    public @Nullable Row next() {
        Row row = current.next();
        while (row == null && waiting.hasNext()) {
            current.close();
            current = Cursor.empty();
            current = waiting.next().get();
            row = current.next();
        }
        return row;
    }

    @Override
    public boolean isReady() {
        return current.isReady();
    }

    @Override
    public void close() {
        current.close();
    }
}
