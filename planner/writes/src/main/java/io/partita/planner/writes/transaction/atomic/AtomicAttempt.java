package io.partita.planner.writes.transaction.atomic;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.queries.access.UndoingStore;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.transaction.StatementStore;
import io.partita.planner.writes.transaction.StatementWrites;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.Transactions;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The store of one attempt at an atomic statement. It keeps the writes in a transaction, and fails if they outgrow it.
 * Writes come from one thread.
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
    private boolean hasWrites;
    private boolean hasTriedCommit;
    private boolean isLarge;

    /** What the writes are. */
    enum Extent {
        /** A statement of several rows. */
        WHOLE,
        /** A few rows with their cascades, which only the limits of the store bound. */
        PART
    }

    /** @param isOptimistic whether writes leave their conditions to the commit */
    record Work(WritePlan plan, @Nullable StatementRules rules, Extent extent, boolean isOptimistic) {}

    static AtomicAttempt begin(Transactions transactions, Work work, Contention contention, Execution execution) {
        Transaction transaction = transactions.begin(Isolation.READ_COMMITTED);
        transaction.locking().beginWrite(execution);
        SessionOptions options = execution.options();
        StatementStore store = transaction.begin(
                new StatementOrigin(1, "", work.plan().failsOnDuplicates()),
                work.isOptimistic(),
                options.transactions());
        if (work.extent() != Extent.PART) {
            transaction
                    .items()
                    .limitTo(options.transactions().limit(store.capabilities()), options.maxIntermediateBytes());
        }
        if (work.extent() == Extent.WHOLE && options.allowsDrafts(store.capabilities())) {
            transaction.items().limitHeap(options);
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

    @Override
    public WriteResponse write(WriteRequest request) {
        return writeEach(List.of(request)).get(0).response();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        if (failure != null) {
            throw failure;
        }
        hasWrites = true;
        makeRoom();
        try {
            List<WriteOutcome> kept =
                    step == null ? writes.writeUntil(requests, this::outgrows) : step.writeEach(requests);
            return outgrown == null ? kept : failRest(requests, kept, outgrown);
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
                && transaction.items().heapBytes() > options.maxIntermediateBytes() / 4
                && LARGE_WRITE.tryAcquire()) {
            isLarge = true;
            transaction
                    .items()
                    .limitTo(
                            options.transactions().limit(capabilities()),
                            options.work().maxWriteBytes());
        }
    }

    private boolean outgrows(StoreException refused) {
        if (refused.getCause() instanceof QueryException refusal
                && refusal.code() == QueryErrorCode.TRANSACTION_TOO_LARGE) {
            outgrown = refusal;
        }
        return outgrown != null;
    }

    /**
     * Fails the writes that have not fitted. The failure of an earlier row goes first, because no hint would cure it.
     *
     * @param kept the outcomes of the first writes, which have fitted
     */
    private static List<WriteOutcome> failRest(
            List<WriteRequest> requests, List<WriteOutcome> kept, QueryException tooLarge) {
        WriteOutcome failed =
                kept.stream().filter(AtomicAttempt::failsStatement).findFirst().orElseThrow(() -> tooLarge);
        List<WriteOutcome> outcomes = new ArrayList<>(kept);
        outcomes.addAll(Collections.nCopies(requests.size() - kept.size(), failed));
        return outcomes;
    }

    private static boolean failsStatement(WriteOutcome outcome) {
        return outcome instanceof WriteOutcome.Failed failed
                && failed.failure().code() != ErrorCode.CONDITIONAL_CHECK_FAILED;
    }

    /** Checks and commits the writes that it keeps, when the statement has ended. */
    void finish() {
        if (step != null) {
            step.finish();
        }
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

    /** Whether the statement has come to its first write. */
    boolean hasWrites() {
        return hasWrites;
    }

    boolean hasTriedCommit() {
        return hasTriedCommit;
    }

    @Override
    public boolean undoesFailures() {
        return true;
    }
}
