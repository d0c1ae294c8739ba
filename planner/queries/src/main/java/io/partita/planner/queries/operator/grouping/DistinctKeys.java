package io.partita.planner.queries.operator.grouping;

import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Recognizes groups that only ask which values exist, as those of EXISTS do. One item of each group answers that. */
public final class DistinctKeys {
    private DistinctKeys() {}

    /** The attributes whose values make the groups, or null if the groups depend on more. */
    public static @Nullable Set<String> of(RowNode.Aggregate node) {
        Set<String> attributes = new HashSet<>();
        for (Scalar key : node.keys()) {
            if (key instanceof Scalar.Attribute attribute && attribute.path().isTopLevel()) {
                attributes.add(attribute.path().attribute());
            } else if (!(key instanceof Scalar.Constant)) {
                return null;
            }
        }
        return node.calls().stream().allMatch(DistinctKeys::isMarker) ? attributes : null;
    }

    private static boolean isMarker(AggregateCall call) {
        return call.function() == AggregateFunction.ANY_VALUE
                && call.filter() == null
                && call.operands().stream().allMatch(Scalar.Constant.class::isInstance);
    }
}
