package io.partita.planner.queries.read.context;

import io.partita.planner.plans.path.ScanRefusal;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/** A quota that a scan takes of, and what refuses the scan where nothing is left. */
record ScanBound(ScanQuota quota, ScanRefusal refusal) {

    /**
     * Called before each request.
     *
     * @throws QueryException SCAN_REFUSED if the quota is used up
     */
    void checkLeft() {
        if (quota.left() <= 0) {
            throw new QueryException(
                    QueryErrorCode.SCAN_REFUSED,
                    quota.countsKeys()
                            ? refusal.message(refusal.total("more than", quota.taken()))
                            : refusal.after(quota.taken()));
        }
    }
}
