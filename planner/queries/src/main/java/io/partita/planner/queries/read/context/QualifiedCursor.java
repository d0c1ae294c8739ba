package io.partita.planner.queries.read.context;

import io.partita.planner.queries.access.Cursor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The items or rows that a predicate lets through. */
public final class QualifiedCursor<T> implements Cursor<T> {
    private final Cursor<T> input;
    private final Predicate<T> predicate;

    public QualifiedCursor(Cursor<T> input, Predicate<T> predicate) {
        this.input = input;
        this.predicate = predicate;
    }

    @Override
    public @Nullable T next() {
        T next = input.next();
        while (next != null && !predicate.test(next)) {
            next = input.next();
        }
        return next;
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
