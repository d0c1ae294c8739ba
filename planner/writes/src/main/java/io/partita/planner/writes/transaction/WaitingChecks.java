package io.partita.planner.writes.transaction;

import io.partita.engine.api.error.StoreException;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.Plan;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.util.Set;

/** The checks of foreign keys that a transaction has put off, until its commit or the last part of a statement. Safe to share between threads. */
public final class WaitingChecks {
    private final Transaction transaction;
    private volatile DeferredChecks deferred = DeferredChecks.NONE;

    WaitingChecks(Transaction transaction) {
        this.transaction = transaction;
    }

    DeferredChecks deferred() {
        return deferred;
    }

    void restore(Savepoint savepoint) {
        deferred = savepoint.deferred();
    }

    /** Runs the checks that have waited for the commit. */
    public void checkDeferred() {
        try {
            if (!deferred.waiting().isEmpty()) {
                check(deferred.setting(Set.of(), false), transaction::relieve);
            }
        } catch (QueryException failure) {
            throw failure.code() != QueryErrorCode.FOREIGN_KEY_VIOLATION
                    ? failure
                    : QueryException.of(
                            failure.code(), failure.getMessage() + "; the transaction has written nothing", failure);
        }
    }

    /**
     * Says which deferrable foreign keys wait for the commit from now on, and runs the checks that no longer wait.
     *
     * @param names none for all
     * @throws QueryException FOREIGN_KEY_VIOLATION
     */
    public void setConstraints(Set<String> names, boolean defers) {
        check(deferred.setting(names, defers), () -> {});
    }

    /** Lets the checks that it has put off follow a definition that its draft has just executed. */
    public synchronized void follow(Plan.Defining definition, SqlCatalog catalog) {
        deferred = deferred.after(new KeySuccession(definition, catalog));
    }

    /** Ends a statement that was written in parts, with the checks that a part could not pass alone. */
    public void checkParts() {
        check(deferred, transaction::relieve);
    }

    private void check(DeferredChecks checks, Runnable between) {
        try {
            deferred = checks.afterDue(() -> {
                between.run();
                return transaction.current();
            });
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    synchronized void putOff(DeferredChecks.Check check) {
        deferred = deferred.with(check);
    }
}
