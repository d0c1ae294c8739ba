package io.partita.planner.execute.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.model.session.Isolation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of several statements. Each statement is executed on a store of its own ({@link StatementStore}), which shows the items
 * as the transaction has left them and keeps what the statement writes; {@link #end} makes one request of everything. Until then
 * nothing is sent to the store but reads, and no lock is held there.
 *
 * <p>Safe to share between threads; one statement at a time is executed.
 */
public final class Transaction {
    private final ItemStore store;
    private final Function<String, TableDefinition> definitions;
    private final Isolation isolation;
    private final ReentrantLock statement = new ReentrantLock();
    private final TransactionLimits limits;
    /** Never changed, only replaced, so that a statement keeps what it began with. */
    private volatile Map<ItemId, TrackedItem> items = Map.of();

    private int statements;
    private volatile boolean ended;

    /**
     * A transaction without writes.
     *
     * @param definitions the definitions of tables by their names
     */
    public Transaction(ItemStore store, Function<String, TableDefinition> definitions, Isolation isolation) {
        this.store = store;
        this.definitions = definitions;
        this.isolation = isolation;
        this.limits = new TransactionLimits(store.capabilities(), definitions);
    }

    /**
     * Executes a statement. One that fails leaves nothing behind.
     *
     * @param text of the statement, for the messages of a failed commit
     * @param isInsert whether an item that is there already is a duplicate to it
     * @param execution is given the store on which to execute it
     */
    public <T> T execute(String text, boolean isInsert, Function<ItemStore, T> execution) {
        statement.lock();
        try {
            Savepoint before = save();
            statements++;
            StatementOrigin origin = new StatementOrigin(statements, text, isInsert);
            try {
                return execution.apply(new StatementStore(store, this, before.items(), origin));
            } catch (RuntimeException | Error failure) {
                restore(before);
                throw failure;
            }
        } finally {
            statement.unlock();
        }
    }

    /** The state to which {@link #restore} returns. */
    public Savepoint save() {
        return new Savepoint(items);
    }

    /** Takes back what was written since. What a serializable transaction has read stays read. */
    public synchronized void restore(Savepoint savepoint) {
        if (!checksReads() || items.equals(savepoint.items())) {
            items = savepoint.items();
            return;
        }
        Map<ItemId, TrackedItem> restored = new LinkedHashMap<>(savepoint.items());
        items.forEach((id, now) -> {
            TrackedItem then = savepoint.items().get(id);
            if (then != null && !then.equals(now)) {
                restored.put(id, then.showing(now.seen()));
            } else if (then == null && now.isRead()) {
                restored.put(id, now.unwritten());
            }
        });
        items = restored;
    }

    /**
     * Ends the transaction.
     *
     * @param token names the request, so that it can be sent again; from 1 to 36 characters that no other request has
     * @return what is to be sent, or null if there is nothing to write or check
     */
    public @Nullable Commit end(String token) {
        statement.lock();
        try {
            discard();
            List<TrackedItem> all = List.copyOf(items.values());
            return all.isEmpty() ? null : Commit.of(all, definitions, token, store.capabilities());
        } finally {
            statement.unlock();
        }
    }

    /** Ends the transaction without writing anything; may be called while a statement is executed. */
    public void discard() {
        ended = true;
    }

    /** Whether anything would be sent if it ended now. */
    public boolean hasWork() {
        return !items.isEmpty();
    }

    // ---- for the stores of its statements ----

    boolean hasEnded() {
        return ended;
    }

    boolean checksReads() {
        return isolation == Isolation.SERIALIZABLE;
    }

    TableDefinition definition(String table) {
        return definitions.apply(table);
    }

    @Nullable
    TrackedItem tracked(ItemId id) {
        return items.get(id);
    }

    /** Keeps an item that was read, unless another thread has done so before; returns the one that is kept. */
    synchronized TrackedItem trackRead(TrackedItem read) {
        TrackedItem known = items.get(read.id());
        if (known != null) {
            return known;
        }
        track(read);
        return read;
    }

    /**
     * Keeps the new state of an item.
     *
     * @throws StoreException if the transaction would become too large
     */
    synchronized void track(TrackedItem item) {
        Map<ItemId, TrackedItem> next = new LinkedHashMap<>(items);
        next.put(item.id(), item);
        limits.check(next.values(), item);
        items = next;
    }

    /** Notes that the program was shown attributes of an item; a cursor may do so when the transaction is over. */
    @SuppressWarnings("ReferenceEquality") // the same object where all of them were known
    synchronized void show(ItemId id, SeenAttributes attributes) {
        TrackedItem item = items.get(id);
        if (item != null && !ended) {
            TrackedItem shown = item.showing(attributes);
            if (shown != item) {
                track(shown);
            }
        }
    }
}
