package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.values.limit.PlanningWork;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;

/** Calcite's rule planner, which stops when the statement of the calling thread is cancelled or times out. */
final class StoppablePlanner extends HepPlanner {
    StoppablePlanner(HepProgram program) {
        super(program);
    }

    /** Calcite calls this before it applies a rule. */
    @Override
    public void checkCancel() {

        PlanningWork.checkRunning();
    }
}
