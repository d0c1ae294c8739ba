package io.partita.planner.values.session;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a transaction wait for a held table in the queue of the table's locks, where the search for deadlocks sees it. A statement meets the hold
 * wherever it asks the catalog, often while it is being prepared, so the queue belongs to the calling thread.
 */
public final class TableQueue {
    /** A thread's cell is empty between statements, so that a pooled thread keeps no class loader alive. */
    private static final ThreadLocal<AtomicReference<@Nullable Waiter>> CURRENT =
            ThreadLocal.withInitial(AtomicReference::new);

    private TableQueue() {}

    /** A transaction that may have locks. */
    public interface Waiter {
        /** Waits until no draft has locked a table, and keeps no lock of it. It fails as the wait for any lock does. */
        void queueFor(String table, Execution execution);
    }

    /** Works for a transaction, or with null for none. */
    public static <T> T as(@Nullable Waiter waiter, Supplier<T> work) {
        AtomicReference<@Nullable Waiter> cell = CURRENT.get();
        Waiter outer = cell.getPlain();
        cell.setPlain(waiter);
        try {
            return work.get();
        } finally {
            cell.setPlain(outer);
        }
    }

    /** Lets the transaction of this thread wait, if there is one. */
    public static void await(String table, Execution execution) {
        Waiter waiter = CURRENT.get().getPlain();
        if (waiter != null) {
            as(null, () -> {
                waiter.queueFor(table, execution);
                return table;
            });
        }
    }
}
