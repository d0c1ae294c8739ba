package io.partita.planner.execute.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.execute.lock.RowLocks;
import io.partita.planner.model.session.Isolation;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Begins the transactions of one query engine. Safe to share between threads.
 *
 * @param catalog the tables by their names
 * @param tokens makes texts that no other client of the store makes, of at most 36 characters
 */
public record Transactions(
        ItemStore store, Function<String, TableDescription> catalog, RowLocks locks, Supplier<String> tokens) {

    public Transaction begin(Isolation isolation) {
        return new Transaction(store, catalog, () -> locks.owner(tokens.get()), isolation);
    }
}
