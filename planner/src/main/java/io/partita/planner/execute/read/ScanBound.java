package io.partita.planner.execute.read;

import io.partita.planner.model.path.ScanRefusal;

/** A quota that a scan takes of, and what refuses the scan where nothing is left. */
record ScanBound(ScanQuota quota, ScanRefusal refusal) {

    /** The message for a statement that has used up the quota. */
    String exceeded() {
        return quota.countsKeys()
                ? refusal.message(refusal.total("more than", quota.taken()))
                : refusal.after(quota.taken());
    }
}
