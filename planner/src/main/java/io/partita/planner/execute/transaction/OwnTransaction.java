package io.partita.planner.execute.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.planner.execute.read.Contention;
import io.partita.planner.execute.read.Workers;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import java.util.function.BiFunction;

/** Does work with autocommit as one transaction, and again while its commit loses conflicts. For one execution. */
public final class OwnTransaction {
    private final Transactions transactions;
    private final Workers.Pause pause;
    private final Execution execution;

    public OwnTransaction(Transactions transactions, Workers.Pause pause, Execution execution) {
        this.transactions = transactions;
        this.pause = pause;
        this.execution = execution;
    }

    /**
     * Does the work and commits it.
     *
     * @param work is given the transaction and the store of its statement; may be called several times
     */
    public <T> T execute(BiFunction<Transaction, ItemStore, T> work) {
        Contention contention = new Contention(pause, execution);
        while (true) {
            Transaction transaction = transactions.begin(Isolation.READ_COMMITTED);
            T result = transaction.execute(
                    "", false, execution.options().transactions(), store -> work.apply(transaction, store));
            execution.checkRunning();
            Commit commit = transaction.end(transactions.tokens().get());
            try {
                if (commit != null) {
                    execution.addCapacity(
                            execution.apply(() -> commit.sendCheaply(transactions.store(), contention::pause)));
                }
                return result;
            } catch (QueryException failure) {
                if (!AtomicStatement.isRace(failure) || !contention.pause()) {
                    throw failure;
                }
            }
        }
    }
}
