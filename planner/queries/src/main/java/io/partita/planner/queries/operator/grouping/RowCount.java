package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.expression.Path;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath.SegmentedScan;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import org.jspecify.annotations.Nullable;

/** Whether groups are only asked how many rows there are, which needs no row. */
public final class RowCount {
    private RowCount() {}

    /** The access of which a node wants nothing but the number of items, or null. */
    public static @Nullable TableAccess accessOf(RowNode node) {
        if (node instanceof RowNode.Count count) {
            return count.access();
        }
        return node instanceof RowNode.Aggregate aggregate
                        && aggregate.input() instanceof RowNode.Access access
                        && isAll(aggregate)
                ? access.access()
                : null;
    }

    /** Whether nothing is wanted of a node but the number of its rows. */
    public static boolean isAll(RowNode.Aggregate node) {
        return node.keys().isEmpty()
                && node.sets().isEmpty()
                && !node.calls().isEmpty()
                && node.calls().stream().allMatch(call -> isOne(call, node.input()));
    }

    private static boolean isOne(AggregateCall call, RowNode input) {
        return call.function() == AggregateFunction.COUNT
                && call.filter() == null
                && !call.distinct()
                && call.operands().stream().allMatch(operand -> isAlwaysThere(operand, input));
    }

    /** As a key attribute is in the items of its table. */
    private static boolean isAlwaysThere(Scalar operand, RowNode input) {
        return operand instanceof Scalar.Attribute attribute
                && input instanceof RowNode.Access access
                && access.access().path() instanceof SegmentedScan scan
                && isKey(attribute.path(), scan.table());
    }

    private static boolean isKey(Path path, SqlTable table) {
        return table.description().definition().key().attributes().stream()
                .anyMatch(key -> path.equals(Path.of(key.name())));
    }
}
