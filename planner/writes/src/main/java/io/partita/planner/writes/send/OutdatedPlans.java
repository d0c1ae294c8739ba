package io.partita.planner.writes.send;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/** The failures of a statement whose table was altered or replaced after it was planned. */
public final class OutdatedPlans {

    private OutdatedPlans() {}

    /** Whether the store has refused the schema version of the plan, and the statement has changed nothing. */
    public static boolean isRefusal(QueryException failure) {
        return failure.getCause() instanceof StoreException refusal && refusal.isSchemaChanged();
    }

    /**
     * Checks the schema of a statement that has found no rows to write, so that no write has carried its version. By the new schema
     * it might find some.
     */
    public static void checkWithoutWrites(SqlTable table) {
        try {
            table.fence().check();
        } catch (StoreException failure) {
            // A description needs all replica sets of a table, and the statement needs only those that it has read.
            if (failure.code() != ErrorCode.UNAVAILABLE) {
                throw QueryException.of(failure);
            }
        }
    }

    /** A failure of a statement that has written items for good. It must not look like one that may be repeated. */
    public static QueryException afterWrites(QueryException failure) {
        return isRefusal(failure)
                ? QueryException.of(new StoreException(
                        ErrorCode.RESOURCE_IN_USE,
                        "the table was altered or replaced while the statement was writing",
                        failure.getCause()))
                : failure;
    }

    /** A refusal as the conflict that the application resolves by running its work again. */
    public static QueryException conflict(String message, QueryException refusal) {
        return QueryException.of(QueryErrorCode.TRANSACTION_CONFLICT, message, refusal);
    }
}
