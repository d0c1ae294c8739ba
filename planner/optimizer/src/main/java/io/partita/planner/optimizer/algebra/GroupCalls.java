package io.partita.planner.optimizer.algebra;

import io.partita.planner.binder.bound.BoundRelation.Grouping;
import io.partita.planner.optimizer.algebra.node.AggregateOperator;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Grouping sets and aggregates as Calcite has them. */
final class GroupCalls {
    private final BlockExpressions values;

    /**
     * Calls of one SELECT.
     *
     * @param values over the rows that are grouped
     */
    GroupCalls(BlockExpressions values) {
        this.values = values;
    }

    /** The grouping sets; those that are there several times once in each list, because Calcite wants them distinct. */
    static List<List<ImmutableBitSet>> sets(Grouping grouping) {
        if (grouping.sets().isEmpty()) {
            return List.of(List.of(ImmutableBitSet.range(grouping.keys().size())));
        }
        List<ImmutableBitSet> left = new ArrayList<>(
                grouping.sets().stream().map(ImmutableBitSet::of).toList());
        List<List<ImmutableBitSet>> lists = new ArrayList<>();
        while (!left.isEmpty()) {
            List<ImmutableBitSet> distinct =
                    left.stream().distinct().sorted(ImmutableBitSet.COMPARATOR).toList();
            distinct.forEach(left::remove);
            lists.add(distinct);
        }
        return lists;
    }

    /**
     * An aggregate.
     *
     * @param columns to which its operands are added
     */
    org.apache.calcite.rel.core.AggregateCall call(AggregateCall call, List<RexNode> columns) {
        List<Integer> operands = new ArrayList<>();
        for (Scalar operand : call.operands()) {
            operands.add(BlockTree.add(values.filtered(operand, call.filter()), columns));
        }
        int filter = call.filter() == null ? -1 : BlockTree.add(values.truth(call.filter()), columns);
        List<AggregateOperator.Direction> order = new ArrayList<>();
        for (SortTerm term : call.order()) {
            order.add(new AggregateOperator.Direction(term.ascending(), term.nullsFirst()));
            if (call.function() != AggregateFunction.COUNT) {
                operands.add(BlockTree.add(values.toRex(term.value()), columns));
            }
        }
        var operator = AggregateOperator.of(call.function(), order);
        return org.apache.calcite.rel.core.AggregateCall.create(
                operator,
                call.distinct(),
                false,
                false,
                List.of(),
                operands,
                filter,
                null,
                RelCollations.EMPTY,
                operator instanceof AggregateOperator ? Types.ANY : Types.COUNT,
                null);
    }
}
