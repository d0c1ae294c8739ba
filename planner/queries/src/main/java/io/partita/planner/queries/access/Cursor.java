package io.partita.planner.queries.access;

import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Items or rows, one after another, for one thread; must be closed. */
public interface Cursor<T> extends AutoCloseable {
    /** A cursor without any. */
    static <T> Cursor<T> empty() {
        return of(List.of());
    }

    /** A cursor over elements that are at hand. */
    static <T> Cursor<T> of(List<T> elements) {
        Iterator<T> rest = elements.iterator();
        return new Cursor<>() {
            @Override
            public @Nullable T next() {
                return rest.hasNext() ? rest.next() : null;
            }

            @Override
            public void close() {}
        };
    }

    /**
     * The next one, or null after the last. Once it has been null it must not be called again.
     *
     * @throws io.partita.planner.values.error.QueryException if the statement fails or is cancelled meanwhile
     */
    @Nullable
    T next();

    /** Whether {@link #next} probably has an answer without a request to the store. */
    default boolean isReady() {
        return false;
    }

    /** Stops what is still read. A second call does nothing. */
    @Override
    void close();

    /** What a function makes of each. Closing that cursor closes this one. */
    default <U> Cursor<U> map(Function<T, U> function) {
        Cursor<T> input = this;
        return new Cursor<>() {
            @Override
            public @Nullable U next() {
                T next = input.next();
                return next == null ? null : function.apply(next);
            }

            @Override
            public boolean isReady() {
                return input.isReady();
            }

            @Override
            public void close() {
                input.close();
            }
        };
    }

    /** The elements before the first one that fails a test. */
    default Cursor<T> takeWhile(Predicate<T> test) {
        Cursor<T> all = this;
        return new Cursor<>() {
            private boolean hasEnded;

            @Override
            public @Nullable T next() {
                T next = hasEnded ? null : all.next();
                hasEnded = next == null || !test.test(next);
                return hasEnded ? null : next;
            }

            @Override
            public void close() {
                all.close();
            }
        };
    }
}
