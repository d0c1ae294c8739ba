package io.partita.planner.queries;

import io.partita.planner.plans.RowNode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Row;

/** Whether rows that depend on conditions on parameters alone can be there. */
public final class ParameterConditions {
    private ParameterConditions() {}

    public static boolean of(RowNode.OnlyIf node, Arguments arguments) {
        return node.conditions().stream().allMatch(condition -> isPossible(condition, arguments));
    }

    private static boolean isPossible(Scalar condition, Arguments arguments) {
        try {
            // The scan policy asks before there is any outer row.
            return (LookedUp.isIn(condition) && !arguments.hasOuterValues()) || condition.isTrue(Row.EMPTY, arguments);
        } catch (QueryException refused) {
            // The input will refuse it too, if it comes to that.
            return true;
        }
    }
}
