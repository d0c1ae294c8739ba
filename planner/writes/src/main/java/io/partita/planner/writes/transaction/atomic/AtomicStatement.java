package io.partita.planner.writes.transaction.atomic;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.access.CapacityWait;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.Workers;
import io.partita.planner.writes.send.OutdatedPlans;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.Transactions;
import io.partita.planner.writes.transaction.atomic.AtomicAttempt.Extent;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.commit.CommitFailures;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes a write with autocommit as one transaction, and again if it loses a conflict. A statement that cannot be one
 * transaction fails before its first write. For one execution.
 */
public final class AtomicStatement {
    private final Transactions transactions;
    private final InstantSource clock;
    private final Execution execution;
    private final Workers.Pause pause;

    public AtomicStatement(Transactions transactions, InstantSource clock, Workers.Pause pause, Execution execution) {
        this.transactions = transactions;
        this.clock = clock;
        this.execution = execution;
        this.pause = pause;
    }

    /**
     * Executes a statement of several rows.
     *
     * @param rules null if the writes entail nothing
     * @param statement executes the plan on a store; may be called several times
     */
    public <T> T execute(WritePlan plan, @Nullable StatementRules rules, Function<ItemStore, T> statement) {
        return attempts(plan, rules, Extent.WHOLE, statement);
    }

    /** Executes the writes of one row, or of one part of a statement. */
    public <T> T executeWhole(WritePlan plan, StatementRules rules, Function<ItemStore, T> work) {
        return attempts(plan, rules, Extent.PART, work);
    }

    /** Executes a statement that writes several tables. */
    public <T> T executeInTransaction(BiFunction<Transaction, ItemStore, T> statement) {
        Contention contention = new Contention(pause, execution);
        while (true) {
            Instant begin = clock.instant();
            Transaction own = transactions.begin(Isolation.READ_COMMITTED);
            try {
                T result = own.execute(
                        "", false, execution.options().transactions(), store -> statement.apply(own, store));
                execution.checkRunning();
                contention.spend(Duration.between(begin, clock.instant()));
                if (commit(own, contention)) {
                    return result;
                }
            } finally {
                own.discard();
            }
        }
    }

    /** Works in a transaction that commits nothing. */
    public <T> T withoutCommit(Function<Transaction, T> work) {
        Transaction own = transactions.begin(Isolation.READ_COMMITTED);
        try {
            return own.execute("", false, execution.options().transactions(), store -> work.apply(own));
        } finally {
            own.discard();
        }
    }

    /** Whether the statement goes straight into a draft that owns a table, and is undone there if one row fails. */
    public boolean isUndoneInDraft(String table) {
        Transaction outer = transactions.outer();
        Transaction.Parts parts = outer == null ? null : outer.parts();
        return parts != null
                && execution.isInDraft()
                && outer.owns(table)
                && (!parts.isBatch() || execution.loadRows() > 0);
    }

    /** New items for some rows of such a statement. */
    public OwnedItems ownedItems() {
        return new OwnedItems(
                transactions.begin(Isolation.READ_COMMITTED), Objects.requireNonNull(transactions.outer()));
    }

    /** Reads items in a transaction that commits nothing. */
    public void read(Consumer<CurrentItems> reading) {
        Transaction own = transactions.begin(Isolation.READ_COMMITTED);
        try {
            reading.accept(own.current());
        } finally {
            own.discard();
        }
    }

    /** Returns false if the commit has lost a race, and there is time for another attempt. */
    private boolean commit(Transaction own, Contention contention) {
        try {
            Commit commit = own.end(transactions.statementToken());
            if (commit != null) {
                execution.addCapacity(execution.apply(() -> commit.send(transactions.store(), contention::pause)));
            }
            return true;
        } catch (QueryException failure) {
            if (OutdatedPlans.isRefusal(failure) || !isRace(failure) || !contention.pause()) {
                throw failure;
            }
            return false;
        }
    }

    private <T> T attempts(
            WritePlan plan, @Nullable StatementRules rules, Extent extent, Function<ItemStore, T> statement) {
        Contention contention = new Contention(pause, execution);
        boolean isOptimistic = rules == null && expectsItsConditions(plan);
        QueryException cause;
        boolean hasWrites;
        while (true) {
            Instant begin = clock.instant();
            AtomicAttempt attempt = AtomicAttempt.begin(
                    transactions, new AtomicAttempt.Work(plan, rules, extent, isOptimistic), contention, execution);
            try {
                T result = statement.apply(attempt);
                attempt.finish();
                return result;
            } catch (QueryException failure) {

                cause = Objects.requireNonNullElse(attempt.failure(), failure);
            } finally {
                attempt.discard();
            }
            hasWrites = attempt.hasWrites();
            boolean isLost = cause.code() == QueryErrorCode.DEADLOCK
                    || (cause.getCause() instanceof StoreException refusal
                            && refusal.code() == ErrorCode.TRANSACTION_CONFLICT)
                    || (attempt.hasTriedCommit() && isRace(cause));
            contention.spend(Duration.between(begin, clock.instant()));
            if (isOptimistic && attempt.hasTriedCommit() && isRefusal(cause)) {
                isOptimistic = false;
            } else if (!isLost || !contention.pause()) {
                break;
            }
        }
        if (rules != null && cause.getCause() instanceof StoreException refusal && rules.waive(refusal)) {
            ItemStore store = transactions.withoutTransaction(transactions.store(), execution);
            return extent == Extent.WHOLE ? execute(plan, null, statement) : statement.apply(store);
        }
        throw new StatementRefusal(plan, rules, execution, transactions.store().capabilities())
                .of(cause, extent, hasWrites);
    }

    /** The transaction behind the store that a statement was given, or null if it is written in parts. */
    public static @Nullable Transaction transactionOf(ItemStore store) {
        return store instanceof AtomicAttempt attempt ? attempt.transaction() : null;
    }

    /**
     * Whether the conditions of the writes are mostly true, and their answers are not needed. The first attempt then reads
     * no items for them.
     */
    private static boolean expectsItsConditions(WritePlan plan) {
        boolean isPut = plan instanceof WritePlan.Put || plan instanceof WritePlan.PutEach;
        return isPut ? plan.failsOnDuplicates() : plan.returned() == null;
    }

    /** Whether the store has refused a commit for its items, which a statement that reads them can handle or explain. */
    private static boolean isRefusal(QueryException failure) {
        return failure.getCause() instanceof StoreException refusal
                && (refusal.code() == ErrorCode.CONDITIONAL_CHECK_FAILED || refusal.code() == ErrorCode.VALIDATION);
    }

    /** Whether a commit has failed for what others did since the statement read, or are doing now. */
    private static boolean isRace(QueryException failure) {
        return failure.code() == QueryErrorCode.TRANSACTION_CONFLICT
                || failure.code() == QueryErrorCode.DUPLICATE_KEY
                || failure.code() == QueryErrorCode.FOREIGN_KEY_VIOLATION
                || (failure.getCause() instanceof StoreException refusal
                        && (refusal.code() == ErrorCode.TRANSACTION_CONFLICT
                                || (refusal.code() == ErrorCode.THROTTLED && !CapacityWait.isBeyondCapacity(refusal))));
    }

    /** Whether fewer rows in a transaction may cure a failure. */
    public static boolean isTooLarge(QueryException failure) {
        return failure.code() == QueryErrorCode.TRANSACTION_TOO_LARGE
                || failure.code() == QueryErrorCode.TRANSACTION_REFUSED
                || (failure.getCause() instanceof StoreException refusal && CapacityWait.isBeyondCapacity(refusal));
    }

    /**
     * Commits writes that carry all their conditions, if the store takes them as they are.
     *
     * @return false if nothing was written, and the work is to be {@linkplain #executeWhole executed}
     * @throws QueryException OUTCOME_UNKNOWN, or a failure of the store itself
     */
    public boolean tryCommit(List<WriteRequest> writes, Supplier<List<Lock>> locks) {
        return execution.options().transactions().locksWrites()
                ? transactions.whileLocked(locks.get(), execution, () -> tryCommit(writes))
                : tryCommit(writes);
    }

    private boolean tryCommit(List<WriteRequest> writes) {
        ItemStore store = transactions.store();
        Capabilities capabilities = store.capabilities();
        TransactionLimit limit = execution.options().transactions().limit(capabilities);
        if (!capabilities.transactions()
                || writes.size() > limit.items()
                || writes.stream().mapToLong(WriteRequest::writtenBytes).sum() > limit.bytes()) {
            return false;
        }
        execution.checkRunning();
        String token = transactions.statementToken();
        try {
            execution.addCapacity(execution.apply(() -> writes.size() == 1
                    ? store.write(writes.get(0)).consumed()
                    : store.commit(new TransactWriteRequest(writes, token == null ? null : new RequestToken(token)))));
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
