package io.partita.planner.execute.query.read;

import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.path.ScanRefusal;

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
