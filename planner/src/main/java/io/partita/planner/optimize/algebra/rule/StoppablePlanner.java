package io.partita.planner.optimize.algebra.rule;

import io.partita.engine.api.CallLimit;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.limit.PlanningWork;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;

/** Calcite's rule planner, which stops when the statement of the calling thread is cancelled or times out. */
public final class StoppablePlanner extends HepPlanner {
    StoppablePlanner(HepProgram program) {
        super(program);
    }

    /** Calcite calls this before it applies a rule. */
    @Override
    public void checkCancel() {
        checkRunning();
    }

    /**
     * The same check for the steps of planning that are not rules.
     *
     * @throws QueryException if the {@link CallLimit} of this thread says to stop
     */
    public static void checkRunning() {
        PlanningWork.checkRunning();
    }
}
