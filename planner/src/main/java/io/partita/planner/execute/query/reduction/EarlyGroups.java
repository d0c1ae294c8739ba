package io.partita.planner.execute.query.reduction;

import io.partita.planner.execute.query.reduction.PagePlan.GroupStates;
import io.partita.planner.model.expression.AggregateFunction;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.SourceName;
import io.partita.planner.model.plan.AggregateCall;
import io.partita.planner.model.plan.JoinKey;
import io.partita.planner.model.plan.JoinKind;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.plan.RowTree;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Groups over a join whose aggregates read only the left side. The left rows are aggregated by their join keys first,
 * where they are, so that few reach the join. A state then counts once for each partner, as its rows would.
 *
 * @param left what is made of the left rows
 * @param join of those tuples with the right side
 * @param keys of the groups, over the tuples of that join
 */
public record EarlyGroups(GroupStates left, RowNode.HashJoin join, List<Scalar> keys) {
    /** The left table has to have this many items for each of the right one, or most groups would be single rows. */
    private static final int LEAST_FAN_IN = 8;

    /** Null if the node has another form, or if this does not promise fewer rows. */
    public static @Nullable EarlyGroups of(RowNode.Aggregate node) {
        if (!(node.input() instanceof RowNode.HashJoin join)
                || join.condition() != null
                || join.keys().isEmpty()
                || (join.kind() != JoinKind.INNER && join.kind() != JoinKind.LEFT)
                || items(join.left()) < LEAST_FAN_IN * Math.max(1, items(join.right()))
                || !node.calls().stream().allMatch(call -> isOfLeftColumns(call, join.leftWidth()))) {
            return null;
        }
        List<Scalar> leftKeys = new ArrayList<>();
        List<JoinKey> joinKeys = new ArrayList<>();
        for (JoinKey key : join.keys()) {
            joinKeys.add(new JoinKey(new Scalar.Column(leftKeys.size()), key.right(), key.nullsMatch()));
            leftKeys.add(key.left());
        }
        node.keys().stream().filter(key -> isLeftColumn(key, join.leftWidth())).forEach(leftKeys::add);
        int width = leftKeys.size() + node.calls().size();
        List<Scalar> keys = new ArrayList<>();
        for (Scalar key : node.keys()) {
            Scalar moved = isLeftColumn(key, join.leftWidth())
                    ? new Scalar.Column(leftKeys.indexOf(key))
                    : ofRight(key, join.leftWidth(), width);
            if (moved == null) {
                return null;
            }
            keys.add(moved);
        }
        return new EarlyGroups(
                new GroupStates(leftKeys, node.calls()),
                new RowNode.HashJoin(join.kind(), join.left(), join.right(), width, join.rightWidth(), joinKeys, null),
                keys);
    }

    private static long items(RowNode node) {
        return RowTree.accesses(node).stream()
                .flatMap(access -> access.path().targets().stream())
                .mapToLong(target -> target.table().description().size().items())
                .max()
                .orElse(0);
    }

    /** An expression could fail for a row that has no partner, and a plain column cannot. */
    private static boolean isOfLeftColumns(AggregateCall call, int leftWidth) {
        return call.filter() == null
                && call.function() != AggregateFunction.SINGLE_VALUE
                && (call.function() == AggregateFunction.GROUPING
                        || call.operands().stream().allMatch(operand -> isLeftColumn(operand, leftWidth)));
    }

    private static boolean isLeftColumn(Scalar scalar, int leftWidth) {
        return SourceName.strip(scalar) instanceof Scalar.Column column && column.index() < leftWidth;
    }

    /** A scalar of the right columns after the left side has got another width; null if it reads a left column. */
    private static @Nullable Scalar ofRight(Scalar scalar, int leftWidth, int newWidth) {
        if (scalar instanceof Scalar.Column column) {
            return column.index() < leftWidth ? null : new Scalar.Column(column.index() - leftWidth + newWidth);
        } else if (scalar instanceof Scalar.Call call && call.function().isDeterministic()) {
            List<@Nullable Scalar> operands = call.operands().stream()
                    .map(operand -> ofRight(operand, leftWidth, newWidth))
                    .toList();
            return operands.contains(null) ? null : new Scalar.Call(call.function(), operands);
        }
        return scalar instanceof Scalar.Call ? null : scalar;
    }
}
