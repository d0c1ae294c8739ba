package io.partita.planner.execute.transaction;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.execute.read.Contention;
import io.partita.planner.execute.read.Workers;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Isolation;
import java.util.List;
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

    /**
     * Commits writes that carry all their conditions, if the store takes them as they are.
     *
     * @return false if nothing was written, and the work is to be {@linkplain #execute executed}
     * @throws QueryException OUTCOME_UNKNOWN, or a failure of the store itself
     */
    public boolean tryCommit(List<WriteRequest> writes) {
        ItemStore store = transactions.store();
        Capabilities capabilities = store.capabilities();
        TransactionLimit limit = execution.options().transactions().limit(capabilities);
        if (!capabilities.transactions()
                || writes.size() > limit.items()
                || writes.stream().mapToLong(WriteRequest::writtenBytes).sum() > limit.bytes()) {
            return false;
        }
        execution.checkRunning();
        // A token is one more write, and only a request that crosses a network is ever repeated.
        RequestToken token = capabilities.isEmbedded()
                ? null
                : new RequestToken(transactions.tokens().get());
        try {
            execution.addCapacity(execution.apply(() -> writes.size() == 1
                    ? store.write(writes.get(0)).consumed()
                    : store.commit(new TransactWriteRequest(writes, token))));
            return true;
        } catch (StoreException failure) {
            if (CommitFailures.isUnknown(failure)) {
                throw CommitFailures.unknown(failure);
            } else if (failure.code().fault() == ErrorCode.Fault.STORE) {
                throw QueryException.of(failure);
            }
            return false;
        }
    }
}
