package io.partita.planner.statements.inspect.advice;

import io.partita.engine.api.table.IndexDefinition;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.JoinKey;
import io.partita.planner.plans.JoinKind;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.predicate.ComputedKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A value by whose order an access would end early.
 *
 * @param value over the items of the access
 * @param skipsNulls whether rows without the value are of no interest, as for MIN and MAX
 */
record WantedOrder(TableAccess access, Scalar value, boolean skipsNulls) {

    /**
     * Those at and below a node.
     *
     * @param bounded whether the client takes only the first rows
     */
    static Stream<WantedOrder> in(RowNode node, boolean bounded) {
        Optional<WantedOrder> own = Optional.empty();
        if (node instanceof RowNode.Sort sort && sort.presorted() == 0 && (bounded || sort.limit() != null)) {
            own = origin(sort.input(), sort.terms().get(0).value());
        } else if (node instanceof RowNode.Aggregate aggregate
                && aggregate.input() instanceof RowNode.Access input
                && isOfExtremes(aggregate)) {
            own = Optional.of(new WantedOrder(
                    input.access(), bare(aggregate.calls().get(0).operands().get(0)), true));
        }
        return Stream.concat(own.stream(), RowTree.inputs(node).stream().flatMap(input -> in(input, bounded)));
    }

    private static boolean isOfExtremes(RowNode.Aggregate aggregate) {
        return aggregate.keys().isEmpty()
                && aggregate.calls().stream()
                                .map(AggregateCall::operands)
                                .distinct()
                                .count()
                        == 1
                && aggregate.calls().stream()
                        .allMatch(call -> call.filter() == null
                                && (call.function() == AggregateFunction.MIN
                                        || call.function() == AggregateFunction.MAX));
    }

    /** The access that a value comes from, through the nodes that could keep its order. */
    static Optional<WantedOrder> origin(RowNode node, Scalar value) {
        if (node instanceof RowNode.Access access) {
            return Optional.of(new WantedOrder(access.access(), bare(value), false));
        }
        if (!(bare(value) instanceof Scalar.Column column)) {
            return Optional.empty();
        } else if (node instanceof RowNode.Compute compute) {
            return origin(compute.input(), compute.outputs().get(column.index()));
        } else if (node instanceof RowNode.HashJoin join) {
            return throughJoin(node, join.kind(), join.leftWidth(), join.keys(), column.index());
        }
        return node instanceof RowNode.LookupJoin join
                ? throughJoin(node, join.kind(), join.leftWidth(), join.keys(), column.index())
                : Optional.empty();
    }

    private static Scalar bare(Scalar value) {
        return SourceName.strip(ComputedKey.unordered(SourceName.strip(value)));
    }

    /** A join keeps the order of one side if it can look up the other. */
    private static Optional<WantedOrder> throughJoin(
            RowNode join, JoinKind kind, int leftWidth, List<JoinKey> keys, int column) {
        RowNode left = RowTree.inputs(join).get(0);
        RowNode right = RowTree.inputs(join).get(1);
        if (column < leftWidth) {
            return kind != JoinKind.FULL && keys.stream().anyMatch(key -> isKey(right, key.right()))
                    ? origin(left, new Scalar.Column(column))
                    : Optional.empty();
        }
        return kind == JoinKind.INNER && keys.stream().anyMatch(key -> isKey(left, key.left()))
                ? origin(right, new Scalar.Column(column - leftWidth))
                : Optional.empty();
    }

    private static boolean isKey(RowNode side, Scalar value) {
        return origin(side, value).stream()
                .anyMatch(found -> found.access.path().targets().stream()
                        .map(target -> target.table().definition())
                        .flatMap(table -> Stream.concat(
                                Stream.of(table.key()), table.indexes().stream().map(IndexDefinition::key)))
                        .anyMatch(key -> key.partition().name().equals(ComputedKey.attributeOf(found.value))));
    }
}
