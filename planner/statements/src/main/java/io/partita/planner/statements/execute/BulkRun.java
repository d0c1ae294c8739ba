package io.partita.planner.statements.execute;

import io.partita.planner.plans.Plan;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.writes.bulk.BulkTarget;
import io.partita.planner.writes.bulk.DryRun;
import io.partita.planner.writes.bulk.JobTable;
import io.partita.planner.writes.bulk.JobWriter;

/** Chooses how a bulk change runs. */
record BulkRun(BulkTarget target) {
    Outcome execute(Plan.Bulk plan) {
        if (plan instanceof Plan.UndoingJob undo) {
            return new Outcome.Count(new JobWriter(undo.job(), target).undo(undo.rate()));
        } else if (plan instanceof Plan.DroppingJob drop) {
            new JobTable(drop.job(), target.context().store()).drop(drop.ifExists());
            return new Outcome.Done();
        }
        Plan.BulkWriting bulk = (Plan.BulkWriting) plan;
        if (bulk.isDryRun()) {
            return new Outcome.Rows(DryRun.of(bulk, target));
        } else if (bulk.job() != null) {
            return new Outcome.Count(new JobWriter(bulk.job(), target).run(bulk));
        }
        WritePlan write = bulk.writing().write();
        target.pace(bulk.rate());
        long items = target.write(write, target.rowByRow().apply(write));
        target.catalog().wrote(write.table().name(), items);
        return new Outcome.Count(items);
    }
}
