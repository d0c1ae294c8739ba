package io.partita.planner.execute.transaction;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.execute.read.UndoingStore;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Execution.Warning;
import io.partita.planner.model.session.Isolation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The store of one attempt at an atomic statement. It keeps the writes in a transaction. If they outgrow it, it commits
 * those that it has, and passes the others to the store one by one. Writes come from one thread.
 */
final class AtomicAttempt extends ForwardingStore implements UndoingStore {
    /** An estimate of the heap that a kept write takes beside its item, in the transaction and in its commit. */
    private static final int WRITE_HEAP = 800;

    private final Transactions transactions;
    private final Transaction transaction;
    private final StatementWrites writes;
    private final Execution execution;
    private @Nullable String outgrown;
    private @Nullable QueryException commitFailure;
    private boolean hasCommitted;

    static AtomicAttempt begin(
            Transactions transactions, StatementOrigin origin, boolean isOptimistic, Execution execution) {
        Transaction transaction = transactions.begin(Isolation.READ_COMMITTED);
        StatementStore store =
                transaction.begin(origin, isOptimistic, execution.options().transactions());
        return new AtomicAttempt(transactions, transaction, store, execution);
    }

    private AtomicAttempt(
            Transactions transactions, Transaction transaction, StatementStore store, Execution execution) {
        super(store);
        this.transactions = transactions;
        this.transaction = transaction;
        this.writes = store.writes();
        this.execution = execution;
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return writeEach(List.of(request)).get(0).response();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        List<WriteOutcome> outcomes = new ArrayList<>(requests.size());
        if (!hasCommitted) {
            if (isHeapFull()) {
                outgrown = "its rows take more memory than maxIntermediateBytes allows";
            } else {
                outcomes.addAll(writes.writeUntil(requests, this::outgrows));
            }
            if (outgrown == null) {
                return outcomes;
            }
            if (outcomes.stream().anyMatch(AtomicAttempt::failsStatement)) {
                // The statement fails before it has written anything, so the remaining writes only need an outcome.
                WriteOutcome failed = outcomes.stream()
                        .filter(AtomicAttempt::failsStatement)
                        .findFirst()
                        .orElseThrow();
                outcomes.addAll(Collections.nCopies(requests.size() - outcomes.size(), failed));
                return outcomes;
            }
            commit();
            execution.warn(new Warning(
                    Warning.NOT_ATOMIC,
                    "the statement is written in parts, which others may see one by one, because " + outgrown));
        }
        outcomes.addAll(transactions.store().writeEach(requests.subList(outcomes.size(), requests.size())));
        return outcomes;
    }

    private static boolean failsStatement(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed
                && failed.failure().code() != ErrorCode.CONDITIONAL_CHECK_FAILED;
    }

    private boolean isHeapFull() {
        return heapBytes(transaction) > execution.options().maxIntermediateBytes();
    }

    /** A transaction that Amazon would take counts for nothing. */
    static long heapBytes(Transaction transaction) {
        TrackedItems items = transaction.save().items();
        return items.size() > TransactWriteRequest.MAX_WRITES
                ? items.heapBytes() + (long) WRITE_HEAP * items.size()
                : 0;
    }

    private boolean outgrows(StoreException failure) {
        if (failure.getCause() instanceof QueryException refusal
                && refusal.code() == QueryErrorCode.TRANSACTION_TOO_LARGE) {
            String message = String.valueOf(refusal.getMessage());
            outgrown = message.substring(0, message.lastIndexOf(':'));
        }
        return outgrown != null;
    }

    /** Commits the writes that it keeps, unless it has done so. */
    void commit() {
        if (hasCommitted) {
            return;
        }
        execution.checkRunning();
        try {
            Commit commit = transaction.end(transactions.tokens().get());
            if (commit != null) {
                execution.addCapacity(execution.apply(() -> commit.sendCheaply(transactions.store(), () -> false)));
            }
            hasCommitted = true;
        } catch (QueryException failure) {
            commitFailure = failure;
            throw failure;
        }
    }

    /** Why the commit has failed, or null if it has not. */
    @Nullable
    QueryException commitFailure() {
        return commitFailure;
    }

    @Override
    public boolean undoesFailures() {
        return !hasCommitted;
    }
}
