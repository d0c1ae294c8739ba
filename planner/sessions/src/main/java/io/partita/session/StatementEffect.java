package io.partita.session;

import io.partita.planner.plans.Plan;

/** What a statement does, as far as a session has to know. */
public enum StatementEffect {
    /** It changes no row, so it may be repeated. */
    READS,
    /** It waits for changes without end. */
    FOLLOWS,
    WRITES,
    /** It changes tables, outside of any transaction. */
    DEFINES;

    public static StatementEffect of(Plan plan) {
        if (plan instanceof Plan.Reading reading) {
            return reading.accesses().followsChanges() ? FOLLOWS : READS;
        } else if (plan instanceof Plan.Staged staged && staged.onlyReads()) {
            return of(staged.main());
        } else if (plan instanceof Plan.Explaining explaining) {
            return explaining.analyze() ? of(explaining.plan()) : READS;
        } else if (plan instanceof Plan.Showing || plan instanceof Plan.Describing) {
            return READS;
        }
        return plan instanceof Plan.Defining ? DEFINES : WRITES;
    }
}
