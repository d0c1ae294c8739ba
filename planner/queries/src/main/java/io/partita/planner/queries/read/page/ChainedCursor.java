package io.partita.planner.queries.read.page;

import io.partita.planner.queries.access.Cursor;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The items or rows of one input after another; an input is opened when the one before has ended. */
public final class ChainedCursor<T> implements Cursor<T> {
    private final Iterator<Supplier<Cursor<T>>> waiting;
    private Cursor<T> current;

    /** Opens the first of them, if there is one. */
    public ChainedCursor(List<Supplier<Cursor<T>>> inputs) {
        this.waiting = inputs.iterator();
        this.current = waiting.hasNext() ? waiting.next().get() : Cursor.empty();
    }

    @Override
    public @Nullable T next() {
        T next = current.next();
        while (next == null && waiting.hasNext()) {
            current.close();
            current = Cursor.empty();
            current = waiting.next().get();
            next = current.next();
        }
        return next;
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
