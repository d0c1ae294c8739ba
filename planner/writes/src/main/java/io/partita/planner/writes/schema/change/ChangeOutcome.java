package io.partita.planner.writes.schema.change;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.send.OutdatedPlans;
import java.util.Objects;

/** Runs a change for its owner, and reports what became of it, also if another client has taken it over. */
record ChangeOutcome(Settling settling) {

    /**
     * Does the work of a lease, and closes the lease. It returns only if the change is complete.
     *
     * @param name that of the table after the change
     * @throws StoreException with {@code isSchemaChanged} only if the change has not happened and never will, so that it may be planned again
     */
    void run(ChangeLease lease, String name, Runnable work) {
        try (lease) {
            work.run();
        } catch (QueryException | StoreException failure) {
            if (settling.context().execution().isInDraft()
                    && !OutdatedPlans.isRefusal(QueryException.ofEither(failure))) {
                // The draft takes the whole statement back.
                throw failure;
            }
            switch (lease.stage()) {
                case PREPARING -> throw lease.isLost() ? StoreException.schemaChanged(name) : failure;
                case COMMIT_UNKNOWN -> throw unknown(failure, name);
                case COMMITTED -> finish(lease, name, failure);
            }
        }
    }

    static QueryException unknown(RuntimeException failure, String table) {
        return report(
                failure,
                "the change of table \"" + table
                        + "\" may or may not be committed; look at the table before you repeat the statement");
    }

    private void finish(ChangeLease lease, String name, RuntimeException failure) {
        if (!lease.isStored()) {
            throw report(
                    failure,
                    "table \"" + name
                            + "\" has its new columns, but some rows may lack their new values; set them with UPDATE");
        }
        try {
            settling.awaitEnd(name);
        } catch (QueryException | StoreException again) {
            throw report(
                    again,
                    "the change of table \"" + name
                            + "\" is committed, and the next statement on the table finishes it; do not repeat this statement");
        }
    }

    /**
     * Does what a statement has left to do after its change. No failure of that may read as if the change had not happened.
     *
     * @param doubt what a failure leaves open
     */
    static void afterwards(String name, String doubt, Runnable rest) {
        try {
            rest.run();
        } catch (QueryException | StoreException failure) {
            QueryException cause = QueryException.ofEither(failure);
            String outcome = "the change of table \"" + name + "\" is committed, but " + doubt
                    + "; do not repeat this statement";
            boolean keepsCode = isRefusedForGood(cause)
                    || cause.code() == QueryErrorCode.DUPLICATE_TABLE
                    || cause.code() == QueryErrorCode.INVALID_DEFINITION;
            throw keepsCode
                    ? QueryException.of(
                            cause.code(),
                            cause.getMessage() + "; " + outcome,
                            Objects.requireNonNullElse(cause.getCause(), cause))
                    : report(cause, outcome);
        }
    }

    /** Whether the store has refused a request for a reason that waiting does not cure. */
    static boolean isRefusedForGood(RuntimeException failure) {
        return QueryException.ofEither(failure).getCause() instanceof StoreException cause
                && !cause.isSchemaChanged()
                && (cause.code() == ErrorCode.ACCESS_DENIED || cause.code() == ErrorCode.VALIDATION);
    }

    /** A failure that neither the driver nor an application takes for a reason to repeat the statement. */
    static QueryException report(RuntimeException failure, String outcome) {
        QueryException cause = QueryException.ofEither(failure);
        boolean isStopped = cause.code() == QueryErrorCode.CANCELLED || cause.code() == QueryErrorCode.TIMED_OUT;
        return QueryException.of(
                isStopped ? cause.code() : QueryErrorCode.OUTCOME_UNKNOWN, cause.getMessage() + "; " + outcome, cause);
    }
}
