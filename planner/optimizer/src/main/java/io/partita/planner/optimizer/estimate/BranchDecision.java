package io.partita.planner.optimizer.estimate;

import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import org.jspecify.annotations.Nullable;

/**
 * What a constant condition was when a plan was made. The plan serves only the executions in which it is the same.
 *
 * @param holds null if the condition has failed. The plan then has it in its place, where it may never be evaluated
 */
public record BranchDecision(Scalar condition, @Nullable Boolean holds) {
    static BranchDecision of(Scalar condition, Arguments arguments) {
        try {
            return new BranchDecision(condition, Truth.isTrue(condition.evaluate(Row.EMPTY, arguments)));
        } catch (QueryException leftToExecution) {
            return new BranchDecision(condition, null);
        }
    }

    public boolean suits(Arguments arguments) {
        return equals(of(condition, arguments));
    }
}
