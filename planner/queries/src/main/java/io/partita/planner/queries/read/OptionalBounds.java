package io.partita.planner.queries.read;

import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.ColumnRange;
import io.partita.planner.plans.path.RangeMatcher;
import io.partita.planner.plans.path.RangeOrder;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.row.Row;
import java.util.List;

/** Narrows a range by a condition that parameters can turn off, such as {@code ? IS NULL OR id > ?}. One plan serves both cases. */
final class OptionalBounds {
    private OptionalBounds() {}

    /** The access of this execution. The conditions stay in the remainder. */
    static TableAccess applied(TableAccess access, Arguments arguments) {
        Scalar remainder = access.remainder();
        if (remainder == null || !(access.path() instanceof AccessPath.KeyRange path) || !path.spansAll()) {
            return access;
        }
        List<Scalar> conjuncts = PredicateSimplifier.conjunctsOf(remainder).stream()
                .flatMap(conjunct -> inForce(conjunct, arguments).stream())
                .toList();
        ColumnRange range =
                RangeMatcher.match(path.key(), conjuncts, KnownValues.CONSTANTS).range();
        if (!range.equal().isEmpty() || !range.excludesNull()) {
            return access;
        }
        RangeOrder order = path.order();
        return access.withPath(new AccessPath.KeyRange(
                path.key(),
                range,
                new RangeOrder(order.terms(), order.ascending(), false, order.timestamp(), order.cutOff()),
                path.fetchesItems(),
                path.rival()));
    }

    /** What an OR asks of a row once its constant alternatives are known. */
    private static List<Scalar> inForce(Scalar conjunct, Arguments arguments) {
        if (!(conjunct instanceof Scalar.Call either) || either.function() != ScalarFunctions.OR) {
            return List.of();
        }
        List<Scalar> open = either.operands().stream()
                .filter(alternative -> !alternative.isConstant())
                .toList();
        if (open.isEmpty()
                || either.operands().stream()
                        .anyMatch(
                                alternative -> alternative.isConstant() && alternative.isTrue(Row.EMPTY, arguments))) {
            return List.of();
        }
        return open.size() == 1
                ? PredicateSimplifier.conjunctsOf(open.get(0))
                : List.of(new Scalar.Call(ScalarFunctions.OR, open));
    }
}
