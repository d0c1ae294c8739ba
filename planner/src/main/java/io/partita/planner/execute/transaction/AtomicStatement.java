package io.partita.planner.execute.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.execute.read.CapacityWait;
import io.partita.planner.execute.read.Contention;
import io.partita.planner.execute.read.Workers;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.plan.WritePlan;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.Execution.Warning;
import io.partita.planner.model.session.TransactionOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Executes a write with autocommit as one transaction, and again if it loses a conflict. For one execution. */
public final class AtomicStatement {
    private final Transactions transactions;
    private final InstantSource clock;
    private final Execution execution;
    private final Contention contention;

    public AtomicStatement(Transactions transactions, InstantSource clock, Workers.Pause pause, Execution execution) {
        this.transactions = transactions;
        this.clock = clock;
        this.execution = execution;
        this.contention = new Contention(pause, execution);
    }

    /**
     * Executes the statement.
     *
     * @param statement executes the plan on a store; may be called several times
     */
    public <T> T execute(WritePlan plan, Function<ItemStore, T> statement) {
        StatementOrigin origin = new StatementOrigin(1, "", plan.failsOnDuplicates());
        boolean isOptimistic = expectsItsConditions(plan);
        while (true) {
            Instant begin = clock.instant();
            AtomicAttempt attempt = AtomicAttempt.begin(transactions, origin, isOptimistic, execution);
            try {
                T result = statement.apply(attempt);
                attempt.commit();
                return result;
            } catch (QueryException failure) {
                if (!attempt.undoesFailures()) {
                    throw failure;
                }
                QueryException cause = Objects.requireNonNullElse(attempt.commitFailure(), failure);
                boolean isLost = attempt.commitFailure() != null && isRace(cause);
                contention.spend(Duration.between(begin, clock.instant()));
                if (isOptimistic && attempt.commitFailure() != null && isRefusal(cause)) {
                    isOptimistic = false;
                } else if (!isLost || !contention.pause()) {
                    return withoutTransaction(statement, cause, isLost);
                }
            }
        }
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
    static boolean isRace(QueryException failure) {
        return failure.code() == QueryErrorCode.TRANSACTION_CONFLICT
                || failure.code() == QueryErrorCode.DUPLICATE_KEY
                || failure.code() == QueryErrorCode.FOREIGN_KEY_VIOLATION
                || (failure.getCause() instanceof StoreException refusal
                        && (refusal.code() == ErrorCode.TRANSACTION_CONFLICT
                                || (refusal.code() == ErrorCode.THROTTLED && !CapacityWait.isBeyondCapacity(refusal))));
    }

    /** By default, a statement that can only succeed row by row is written so. Nothing has been written before. */
    private <T> T withoutTransaction(Function<ItemStore, T> statement, QueryException cause, boolean isLost) {
        String reason =
                isLost ? "it has lost conflicts with other writers for longer than lockTimeout" : obstacle(cause);
        if (reason == null
                || execution.options().transactions().atomicStatements() != TransactionOptions.AtomicStatements.AUTO) {
            throw cause;
        }
        execution.warn(new Warning(Warning.NOT_ATOMIC, "the statement is written row by row, because " + reason));
        return statement.apply(transactions.store());
    }

    /** What keeps the store from committing a transaction, but perhaps not from writing its rows; null if nothing does. */
    private static @Nullable String obstacle(QueryException failure) {
        if (!(failure.getCause() instanceof StoreException refusal)) {
            return null;
        } else if (refusal.code() == ErrorCode.ACCESS_DENIED) {
            return "the user may not read its rows by key, or write them in a transaction";
        } else if (CapacityWait.isBeyondCapacity(refusal)) {
            return "the table has too few write units at hand for one transaction";
        }
        boolean isOlderNode = refusal.code() == ErrorCode.NOT_SUPPORTED
                || refusal.refusalReason() == RefusalReason.NO_TRANSACTIONS_YET;
        return isOlderNode ? "a node of an older release cannot commit it" : null;
    }
}
