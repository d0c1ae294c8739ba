package io.partita.planner.writes.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.lock.RowLocks;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Begins the transactions of one query engine. Safe to share between threads.
 *
 * @param catalog the tables by their names
 * @param tokens makes texts that no other client of the store makes, of at most 36 characters
 * @param outer the transaction whose draft the store is, or null
 */
public record Transactions(
        ItemStore store,
        Function<String, TableDescription> catalog,
        RowLocks locks,
        Supplier<String> tokens,
        Workers.Pause pause,
        @Nullable Transaction outer) {

    public Transaction begin(Isolation isolation) {
        return new Transaction(store, catalog, this::newLocks, isolation).within(outer);
    }

    /** The token of a statement with auto-commit. A token is one more write, and only a request that crosses a network is ever repeated. */
    public @Nullable String statementToken() {
        return store.capabilities().mayLoseAnswers()
                ? RequestToken.near(store.catalogWatch().homeOf(""), tokens.get())
                : null;
    }

    /** An owner of locks, which the caller closes. */
    public TransactionLocks newLocks() {
        return new TransactionLocks(locks, tokens, pause, this::name);
    }

    private String name(Lock lock) {
        if (lock.key() == null) {
            return "the table \"" + lock.table() + '"';
        } else if (lock.key().partition() instanceof AttributeValue.StringValue name
                && lock.table().equals(Lock.NAMES)) {
            return "the name \"" + name.value() + '"';
        }
        return SystemTable.isCompanion(lock.table())
                ? "a unique value that the statement needs"
                : "the row " + new ItemId(lock.table(), lock.key()).text(key(lock.table()));
    }

    KeySchema key(String table) {
        return catalog.apply(table).definition().key();
    }

    /** The store for writes that commit by themselves. They too wait for locks, and hold them, if the session says so. */
    public ItemStore withoutTransaction(ItemStore below, Execution execution) {
        return execution.options().transactions().locksWrites() ? new LockingStore(below, this, execution) : below;
    }

    /** Sends writes under their locks. The victim of a deadlock has done nothing yet, so it begins again. */
    public <T> T whileLocked(List<Lock> rows, Execution execution, Supplier<T> writes) {
        Contention contention = new Contention(pause, execution);
        while (true) {
            try (TransactionLocks own = newLocks()) {
                own.lockForWrites(rows, execution);
                return writes.get();
            } catch (QueryException failure) {
                if (failure.code() != QueryErrorCode.DEADLOCK || !contention.pause()) {
                    throw failure;
                }
            }
        }
    }
}
