package io.partita.planner.binder.write;

import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Assignment;
import io.partita.planner.plans.WritePlan.UpdateValue;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;

/** What assignments need of the item before the store is asked to change it. */
final class ComputedValues {
    private final List<Scalar> scalars = new ArrayList<>();

    private ComputedValues() {}

    static List<Scalar> of(List<Assignment> assignments) {
        ComputedValues values = new ComputedValues();
        for (Assignment assignment : assignments) {
            if (assignment instanceof WritePlan.SetTo set) {
                values.visit(set.value());
            }
        }
        return values.scalars;
    }

    static boolean isIn(List<Assignment> assignments) {
        return !of(assignments).isEmpty();
    }

    private void visit(UpdateValue value) {
        if (value instanceof WritePlan.Computed computed) {
            scalars.add(computed.value());
        } else if (value instanceof WritePlan.AtOrElse either) {
            visit(either.otherwise());
        } else if (value instanceof WritePlan.Plus plus) {
            visit(plus.left());
            visit(plus.right());
        } else if (value instanceof WritePlan.Minus minus) {
            visit(minus.left());
            visit(minus.right());
        } else if (value instanceof WritePlan.ListAppend append) {
            visit(append.left());
            visit(append.right());
        }
    }
}
