package io.partita.planner.statements;

import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.send.OutdatedPlans;
import java.util.ArrayList;
import java.util.List;

/** Recognizes the failures after which a statement has to be planned again. */
final class StalePlans {
    private StalePlans() {}

    /**
     * The positions of the executions that the store has refused for their schema version. Later ones that have found no
     * rows are among them, because the refused ones might have given them some.
     */
    static List<Integer> refused(List<BatchResult> results) {
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            BatchResult result = results.get(i);
            if ((result instanceof BatchResult.Failed failed && OutdatedPlans.isRefusal(failed.failure()))
                    || (!positions.isEmpty() && result instanceof BatchResult.Done done && done.items() == 0)) {
                positions.add(i);
            }
        }
        return positions;
    }

    static boolean isOutdated(BatchResult result) {
        return result instanceof BatchResult.Failed failed
                && (isOutdated(failed.failure()) || failed.failure().code() == QueryErrorCode.INVALID_LABEL);
    }

    /** Whether the store does not know what the catalog knew: another client has changed a definition. */
    static boolean isOutdated(QueryException failure) {
        return failure.getCause() instanceof StoreException refusal
                && (failure.code() == QueryErrorCode.UNKNOWN_TABLE
                        || failure.code() == QueryErrorCode.UNKNOWN_INDEX
                        || refusal.refusalReason() == RefusalReason.KEY_MISMATCH
                        || refusal.refusalReason() == RefusalReason.KEY_CONDITION_MISMATCH);
    }
}
