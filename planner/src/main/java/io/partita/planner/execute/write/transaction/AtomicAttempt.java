package io.partita.planner.execute.write.transaction;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.execute.access.Contention;
import io.partita.planner.execute.access.UndoingStore;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.WritePlan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Execution.Warning;
import io.partita.planner.model.session.Isolation;
import io.partita.planner.model.session.SessionOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The store of one attempt at an atomic statement. It keeps the writes in a transaction. If they outgrow it and may be divided, it commits
 * those that it has, and passes the others to the store one by one. Writes come from one thread.
 */
final class AtomicAttempt extends ForwardingStore implements UndoingStore {
    /** Lets one statement of the process at a time use more than its share of the heap. */
    private static final Semaphore LARGE_WRITE = new Semaphore(1);

    private final Transactions transactions;
    private final Transaction transaction;
    private final StatementWrites writes;
    private final Work work;
    private final StatementRules.@Nullable Step step;
    private final Contention contention;
    private final Execution execution;
    private @Nullable QueryException outgrown;
    private @Nullable QueryException failure;
    private boolean hasTriedCommit;
    private boolean isLarge;

    /** Takes the writes after the first rows were committed; null until then. */
    private @Nullable ItemStore parts;

    /** What the writes are, and so what happens if they outgrow the transaction. */
    enum Extent {
        /** A statement that goes on in parts. */
        DIVISIBLE,
        /** A statement whose attempt fails. */
        WHOLE,
        /** A few rows with their cascades. The attempt fails, but only at the limits of the store. */
        PART
    }

    /** @param isOptimistic whether writes leave their conditions to the commit */
    record Work(WritePlan plan, @Nullable StatementRules rules, Extent extent, boolean isOptimistic) {}

    static AtomicAttempt begin(Transactions transactions, Work work, Contention contention, Execution execution) {
        Transaction transaction = transactions.begin(Isolation.READ_COMMITTED);
        transaction.beginWrite(execution);
        SessionOptions options = execution.options();
        StatementStore store = transaction.begin(
                new StatementOrigin(1, "", work.plan().failsOnDuplicates()),
                work.isOptimistic(),
                options.transactions());
        if (work.extent() != Extent.PART) {
            transaction.limitTo(options.transactions().limit(store.capabilities()), options.maxIntermediateBytes());
        }
        if (work.extent() == Extent.WHOLE && options.allowsDrafts(store.capabilities())) {
            transaction.limitHeap(options);
        }
        return new AtomicAttempt(transactions, transaction, store, work, contention, execution);
    }

    private AtomicAttempt(
            Transactions transactions,
            Transaction transaction,
            StatementStore store,
            Work work,
            Contention contention,
            Execution execution) {
        super(store);
        this.transactions = transactions;
        this.transaction = transaction;
        this.writes = store.writes();
        this.work = work;
        this.step = work.rules() == null ? null : work.rules().begin(transaction);
        this.contention = contention;
        this.execution = execution;
    }

    /** Warns that a statement is not atomic, and returns the store for its remaining rows. */
    static ItemStore storeOfParts(
            Transactions transactions, @Nullable StatementRules rules, Execution execution, String reason) {
        execution.warn(new Warning(
                Warning.NOT_ATOMIC,
                "the statement is written in parts, which others may see one by one, because " + reason));
        ItemStore store = transactions.withoutTransaction(transactions.store(), execution);
        return rules == null ? store : rules.forEachRow(null, store);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return writeEach(List.of(request)).get(0).response();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        if (parts != null) {
            return parts.writeEach(requests);
        } else if (failure != null) {
            throw failure;
        }
        makeRoom();
        try {
            List<WriteOutcome> kept =
                    step == null ? writes.writeUntil(requests, this::outgrows) : enforce(step, requests);
            return outgrown == null ? kept : divide(requests, kept, outgrown);
        } catch (QueryException ofAll) {
            failure = ofAll;
            throw ofAll;
        }
    }

    private void makeRoom() {
        SessionOptions options = execution.options();
        if (!isLarge
                && work.extent() != Extent.PART
                && options.work().maxWriteBytes() > options.maxIntermediateBytes()
                && transaction.heapBytes() > options.maxIntermediateBytes() / 4
                && LARGE_WRITE.tryAcquire()) {
            isLarge = true;
            transaction.limitTo(
                    options.transactions().limit(capabilities()), options.work().maxWriteBytes());
        }
    }

    private boolean outgrows(StoreException refused) {
        if (refused.getCause() instanceof QueryException refusal
                && refusal.code() == QueryErrorCode.TRANSACTION_TOO_LARGE) {
            outgrown = refusal;
        }
        return outgrown != null;
    }

    /** Keeps all of the writes, or none if they do not fit. Rows that may be committed without later ones are checked at once. */
    private List<WriteOutcome> enforce(StatementRules.Step rules, List<WriteRequest> requests) {
        Savepoint before = transaction.save();
        try {
            List<WriteOutcome> outcomes = rules.writeEach(requests);
            // The statement itself reports a duplicate key, with its row.
            boolean hasDuplicate = work.plan().failsOnDuplicates()
                    && outcomes.stream().anyMatch(WriteOutcome.Failed.class::isInstance);
            if (work.extent() == Extent.DIVISIBLE && !hasDuplicate) {
                rules.finish();
            }
            return outcomes;
        } catch (QueryException refusal) {
            if (!AtomicStatement.isTooLarge(refusal)) {
                throw refusal;
            }
            transaction.restore(before);
            outgrown = refusal;
            return List.of();
        }
    }

    /** @param kept the outcomes of the first writes, which have fitted */
    private List<WriteOutcome> divide(List<WriteRequest> requests, List<WriteOutcome> kept, QueryException tooLarge) {
        List<WriteOutcome> outcomes = new ArrayList<>(kept);
        List<WriteRequest> rest = requests.subList(kept.size(), requests.size());
        Optional<WriteOutcome> failed =
                kept.stream().filter(AtomicAttempt::failsStatement).findFirst();
        if (failed.isPresent()) {
            // The statement fails before it has written anything, so the remaining writes only need an outcome.
            outcomes.addAll(Collections.nCopies(rest.size(), failed.get()));
            return outcomes;
        } else if (work.extent() != Extent.DIVISIBLE) {
            throw tooLarge;
        }
        commit();
        parts = storeOfParts(transactions, work.rules(), execution, TransactionRefusals.excess(tooLarge));
        outcomes.addAll(parts.writeEach(rest));
        return outcomes;
    }

    private static boolean failsStatement(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed
                && failed.failure().code() != ErrorCode.CONDITIONAL_CHECK_FAILED;
    }

    /** Checks and commits the writes that it keeps, when the statement has ended. */
    void finish() {
        if (parts == null) {
            if (step != null) {
                step.finish();
            }
            commit();
        }
    }

    private void commit() {
        execution.checkRunning();
        Commit commit = end();
        if (commit != null) {
            hasTriedCommit = true;
            execution.addCapacity(execution.apply(() -> commit.sendCheaply(transactions.store(), contention::pause)));
        }
    }

    /** The only conflict before a commit is sent is a table that was altered. That takes a new plan, not another attempt. */
    private @Nullable Commit end() {
        try {
            return transaction.end(transactions.statementToken());
        } catch (QueryException refusal) {
            throw refusal.code() == QueryErrorCode.TRANSACTION_CONFLICT
                    ? QueryException.of(
                            StoreException.schemaChanged(work.plan().table().name()))
                    : refusal;
        }
    }

    /** The failure of several writes together, which the statement may have blamed on its rows; or null. */
    @Nullable
    QueryException failure() {
        return failure;
    }

    Transaction transaction() {
        return transaction;
    }

    /** Ends the locks that no commit has ended. */
    void discard() {
        if (isLarge) {
            isLarge = false;
            LARGE_WRITE.release();
        }
        transaction.discard();
    }

    boolean hasTriedCommit() {
        return hasTriedCommit;
    }

    @Override
    public boolean undoesFailures() {
        return parts == null;
    }
}
