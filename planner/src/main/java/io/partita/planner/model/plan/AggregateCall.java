package io.partita.planner.model.plan;

import io.partita.planner.model.expression.AggregateFunction;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.plan.RowNode.SortTerm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An aggregate function over the rows of a group.
 *
 * @param operands over a row; none for COUNT(*)
 * @param distinct whether equal values count once
 * @param filter only the rows for which this is true; or null for all
 * @param order of the rows, for LISTAGG and ARRAY_AGG; may be empty
 */
public record AggregateCall(
        AggregateFunction function,
        List<Scalar> operands,
        boolean distinct,
        @Nullable Scalar filter,
        List<SortTerm> order) {
    public AggregateCall {
        operands = List.copyOf(operands);
        order = List.copyOf(order);
    }

    /** The interval that a group shows, whose key is the length of its intervals. */
    public static AggregateCall oneOf(Scalar interval) {
        return new AggregateCall(AggregateFunction.INTERVAL_MIN, List.of(interval), false, null, List.of());
    }
}
