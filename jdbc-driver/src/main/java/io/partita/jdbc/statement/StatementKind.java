package io.partita.jdbc.statement;

import io.partita.jdbc.error.SqlErrors;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import java.sql.SQLException;

/** What a statement will answer, known before it is executed. */
public enum StatementKind {
    /** Rows, and nothing is changed. */
    READING(true, false),
    /** A count. */
    WRITING(false, true),
    /** Rows of what was changed or locked. */
    RETURNING(true, true),
    /** Neither: BEGIN, COMMIT and their like. */
    TRANSACTING(false, false);

    private final boolean returnsRows;
    private final boolean writes;

    StatementKind(boolean returnsRows, boolean writes) {
        this.returnsRows = returnsRows;
        this.writes = writes;
    }

    public static StatementKind of(PreparedQuery query) throws SQLException {
        try {
            return of(query.lastPlan());
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    public static StatementKind of(Plan plan) {
        if (plan instanceof Plan.Reading
                || plan instanceof Plan.AdvisoryLocking
                || plan instanceof Plan.Showing
                || plan instanceof Plan.Describing) {
            return READING;
        } else if (plan instanceof Plan.TakingNumber
                || plan instanceof Plan.CheckingTable
                || plan instanceof Plan.Locking) {
            return RETURNING;
        } else if (plan instanceof Plan.Transacting
                || plan instanceof Plan.ChangingSettings
                || plan instanceof Plan.ChangingTemporaryViews
                || plan instanceof Plan.OfPort
                || plan instanceof Plan.RunningBlock
                || plan instanceof Plan.LockingTables
                || plan instanceof Plan.SettingConstraints) {
            return TRANSACTING;
        } else if (plan instanceof Plan.Explaining explaining) {
            return explaining.analyze() && of(explaining.plan()).writes ? RETURNING : READING;
        } else if (plan instanceof Plan.BulkWriting bulk) {
            return !bulk.isDryRun() ? WRITING : bulk.mayDrawNumbers() ? RETURNING : READING;
        } else if (plan instanceof Plan.Staged staged) {
            return staged.onlyReads() ? of(staged.main()) : of(staged.main()).returnsRows ? RETURNING : WRITING;
        } else if (plan instanceof Plan.Writing writing) {
            return writing.write().returned() == null ? WRITING : RETURNING;
        }
        return WRITING;
    }

    public boolean returnsRows() {
        return returnsRows;
    }

    public boolean writes() {
        return writes;
    }
}
