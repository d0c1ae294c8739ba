package io.partita.planner.queries.reduction;

import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.queries.reduction.PagePlan.GroupStates;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Groups over a join whose aggregates read only the side with the large table. Its rows are aggregated by their join keys first,
 * where they are, so that few reach the join. A state then counts once for each partner, as its rows would.
 *
 * @param isLeft whether the large side is the left one
 * @param states what is made of the rows of that side
 * @param join of those tuples with the other side
 * @param keys of the groups, over the tuples of that join
 */
public record EarlyGroups(boolean isLeft, GroupStates states, RowNode.HashJoin join, List<Scalar> keys) {
    /** The large table has to have this many items for each of the other one, or most groups would be single rows. */
    private static final int LEAST_FAN_IN = 8;

    /** The columns of one side among those of a join. */
    private record Side(int first, int width) {
        boolean has(int column) {
            return column >= first && column < first + width;
        }

        boolean hasPlain(Scalar scalar) {
            return SourceName.strip(StoredValue.stripForm(scalar)) instanceof Scalar.Column column
                    && has(column.index());
        }

        /** The same scalar over rows in which this side begins elsewhere; null if it reads the other side. */
        @Nullable
        Scalar moved(Scalar scalar, int newFirst) {
            if (scalar instanceof Scalar.Column column) {
                return has(column.index()) ? new Scalar.Column(column.index() - first + newFirst) : null;
            } else if (scalar instanceof Scalar.Call call && call.function().isDeterministic()) {
                List<@Nullable Scalar> operands = call.operands().stream()
                        .map(operand -> moved(operand, newFirst))
                        .toList();
                return operands.contains(null) ? null : new Scalar.Call(call.function(), operands);
            }
            return scalar instanceof Scalar.Call ? null : scalar;
        }

        Scalar alone(Scalar scalar) {
            return Objects.requireNonNull(moved(scalar, 0));
        }

        AggregateCall alone(AggregateCall call) {
            List<Scalar> operands = call.operands().stream().map(this::alone).toList();
            return new AggregateCall(call.function(), operands, call.distinct(), null, List.of());
        }
    }

    /**
     * Returns null if the node has another form, or if this does not promise fewer rows.
     *
     * @param node has only calls whose states can be merged
     */
    public static @Nullable EarlyGroups of(RowNode.Aggregate node) {
        if (!(node.input() instanceof RowNode.HashJoin join)
                || join.condition() != null
                || join.keys().isEmpty()
                || (join.kind() != JoinKind.INNER && join.kind() != JoinKind.LEFT)) {
            return null;
        }
        Side left = new Side(0, join.leftWidth());
        Side right = new Side(join.leftWidth(), join.rightWidth());
        if (isLarge(join.left(), join.right())) {
            return of(node, join, true, left, right);
        }
        return isLarge(join.right(), join.left())
                        && (join.kind() == JoinKind.INNER
                                || node.calls().stream().allMatch(EarlyGroups::skipsNulls))
                ? of(node, join, false, right, left)
                : null;
    }

    private static @Nullable EarlyGroups of(
            RowNode.Aggregate node, RowNode.HashJoin join, boolean isLeft, Side large, Side small) {
        if (!node.calls().stream().allMatch(call -> isOfPlainColumns(call, large))) {
            return null;
        }
        List<Scalar> earlyKeys = new ArrayList<>();
        List<JoinKey> joinKeys = new ArrayList<>();
        for (JoinKey key : join.keys()) {
            Scalar early = new Scalar.Column(earlyKeys.size());
            joinKeys.add(new JoinKey(isLeft ? early : key.left(), isLeft ? key.right() : early, key.nullsMatch()));
            earlyKeys.add(isLeft ? key.left() : key.right());
        }
        node.keys().stream().filter(large::hasPlain).map(large::alone).forEach(earlyKeys::add);
        int width = earlyKeys.size() + node.calls().size();
        List<@Nullable Scalar> keys = node.keys().stream()
                .map(key -> large.hasPlain(key)
                        ? new Scalar.Column(large.first() + earlyKeys.indexOf(large.alone(key)))
                        : small.moved(key, isLeft ? width : 0))
                .toList();
        if (keys.contains(null)) {
            return null;
        }
        return new EarlyGroups(
                isLeft,
                new GroupStates(
                        earlyKeys, node.calls().stream().map(large::alone).toList()),
                new RowNode.HashJoin(
                        join.kind(),
                        join.left(),
                        join.right(),
                        isLeft ? width : small.width(),
                        isLeft ? small.width() : width,
                        joinKeys,
                        null),
                keys);
    }

    /** The side whose rows are aggregated first. */
    public RowNode large() {
        return isLeft ? join.left() : join.right();
    }

    /** The column of the join that has the state of the first call. */
    public int firstState() {
        return (isLeft ? 0 : join.leftWidth()) + states.keys().size();
    }

    private static boolean isLarge(RowNode side, RowNode other) {
        return items(side) >= LEAST_FAN_IN * Math.max(1, items(other));
    }

    private static long items(RowNode node) {
        return RowTree.accesses(node).stream()
                .flatMap(access -> access.path().targets().stream())
                .mapToLong(target -> target.table().description().size().items())
                .max()
                .orElse(0);
    }

    /** A left row without a partner has no states, so it must not count. */
    private static boolean skipsNulls(AggregateCall call) {
        return !call.operands().isEmpty() && !call.function().countsNulls();
    }

    /** An expression could fail for a row that has no partner, and a plain column cannot. */
    private static boolean isOfPlainColumns(AggregateCall call, Side side) {
        return call.filter() == null
                && call.function() != AggregateFunction.SINGLE_VALUE
                && (call.function() == AggregateFunction.GROUPING
                        || call.operands().stream().allMatch(side::hasPlain));
    }
}
