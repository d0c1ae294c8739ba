package io.partita.planner.queries.operator.tuples;

import io.partita.planner.values.session.Execution;

/** Looks now and then whether a statement is to go on, in a loop that may run long without a request to the store. */
public final class CancellationCheck {
    /** Few enough that a cancelled statement stops at once, and enough that looking at the clock costs nothing. */
    private static final int STEPS = 1024;

    private final Execution execution;
    private int steps;

    public CancellationCheck(Execution execution) {
        this.execution = execution;
    }

    /**
     * One step of the loop.
     *
     * @throws io.partita.planner.values.error.QueryException CANCELLED or TIMED_OUT if it is time to stop
     */
    public void step() {
        if (++steps % STEPS == 0) {
            execution.checkRunning();
        }
    }
}
