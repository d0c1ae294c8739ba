package io.partita.planner.binder.bound;

import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out whether a query can fail for the values of its rows. What it does not look into counts as failing. */
public final class FallibleQueries {
    private FallibleQueries() {}

    /** Whether a field is a subquery with an expression that can fail. That it may have several rows does not count. */
    public static boolean canFailWithin(BoundField field) {
        return field instanceof BoundField.Value value ? canFail(value.query()) : canFail(field);
    }

    /** Whether a field is a subquery whose condition or result can fail for the values of the row around it. */
    public static boolean canFailForOuterRow(BoundField field) {
        BoundRelation query = field instanceof BoundField.Value value
                ? value.query()
                : field instanceof BoundField.Exists exists
                        ? exists.query()
                        : field instanceof BoundField.In in ? in.query() : null;
        if (!(query instanceof BoundRelation.Block block)) {
            return false;
        }
        Predicate<Scalar> isOuter = part ->
                part instanceof Scalar.Column column && block.fields().get(column.index()) instanceof BoundField.Outer;
        return Stream.concat(block.outputs().stream(), Stream.ofNullable(block.where()))
                .anyMatch(scalar -> scalar.has(part ->
                        part instanceof Scalar.Call call && call.function().canFail() && call.has(isOuter)));
    }

    private static boolean canFail(BoundRelation query) {
        if (query instanceof BoundRelation.Items items) {
            return canFail(Stream.concat(items.conjuncts().stream(), items.outputs().stream()));
        } else if (query instanceof BoundRelation.Constants constants) {
            return canFail(constants.rows().stream().flatMap(List::stream));
        } else if (query instanceof BoundRelation.Joined join) {
            return canFail(join.left()) || canFail(join.right()) || canFail(Stream.ofNullable(join.condition()));
        } else if (query instanceof BoundRelation.Combined set) {
            return canFail(set.left()) || canFail(set.right());
        } else if (query instanceof BoundRelation.CommonUse use) {
            return canFail(use.query());
        } else if (query instanceof BoundRelation.Block block) {
            return canFail(block.from())
                    || !block.windows().isEmpty()
                    || block.fields().stream().anyMatch(FallibleQueries::canFail)
                    || canFail(block.outputs(), block.where(), block.order())
                    || (block.grouping() != null && canFail(block.grouping()));
        }
        return true;
    }

    private static boolean canFail(BoundRelation.Grouping groups) {
        return canFail(groups.keys(), groups.having(), List.of())
                || groups.calls().stream().anyMatch(call -> canFail(call.operands(), call.filter(), call.order()));
    }

    private static boolean canFail(BoundField field) {
        if (field instanceof BoundField.Exists exists) {
            return canFail(exists.query());
        } else if (field instanceof BoundField.In in) {
            return canFail(in.operands().stream()) || canFail(in.query());
        } else if (field instanceof BoundField.Quantified some) {
            return some.operand().canFail() || canFail(some.query());
        }
        return !(field instanceof BoundField.Input
                || field instanceof BoundField.Outer
                || field instanceof BoundField.Grouped
                || field instanceof BoundField.Windowed);
    }

    private static boolean canFail(List<Scalar> values, @Nullable Scalar condition, List<SortTerm> order) {
        return canFail(Stream.concat(values.stream(), Stream.ofNullable(condition)))
                || canFail(order.stream().map(SortTerm::value));
    }

    private static boolean canFail(Stream<Scalar> scalars) {
        return scalars.anyMatch(Scalar::canFail);
    }
}
