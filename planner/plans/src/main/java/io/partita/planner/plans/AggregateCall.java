package io.partita.planner.plans;

import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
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

    /** The value that a group shows, whose key is the length of its intervals, or its text in small letters. */
    public static AggregateCall oneOf(Scalar value, boolean isInterval) {
        return new AggregateCall(
                isInterval ? AggregateFunction.INTERVAL_MIN : AggregateFunction.MIN,
                List.of(value),
                false,
                null,
                List.of());
    }
}
