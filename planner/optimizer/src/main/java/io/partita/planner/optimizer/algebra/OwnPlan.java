package io.partita.planner.optimizer.algebra;

import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.CostModel;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.SubqueryFunction;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The subqueries that can become joins, but may read much less with a plan of their own. */
enum OwnPlan {
    /** A value in a condition that reads nothing of the query around it. A key can then follow it like a parameter. */
    OF_BOUNDS,
    /** A subquery that reads the rows around it. A join may read those twice, and all partners although the subquery takes only the first. */
    OF_CORRELATED,
    /** A guarded subquery, which must not become a join. It reads a range for each row around it, as that join could, and does not hold its table. */
    OF_RANGES;

    /** Whether the statement is worth another planning. */
    boolean mayImprove(Estimator estimator) {
        return !estimator.isPlain() && (this != OF_CORRELATED || estimator.hasSamples());
    }

    /** Whether the plan in which these subqueries are executed is better than one of so many units. */
    boolean improves(RowNode plan, double units, double unitsOfJoins, Estimator estimator) {
        if (this == OF_BOUNDS) {
            return RowTree.accesses(plan).stream().anyMatch(access -> follows(access, LookedUp::hasSubquery));
        }
        if (!(plan instanceof RowNode.WithSubqueries)) {
            return false;
        }
        List<TableAccess> repeated = repeated(plan);
        boolean isSafer = repeated.stream().anyMatch(access -> avoidsSkew(access, estimator));
        return (isSafer ? units < 2 * unitsOfJoins : 2 * units < unitsOfJoins)
                && repeated.stream().allMatch(access -> follows(access, LookedUp::isIn));
    }

    private static List<TableAccess> repeated(RowNode plan) {
        return plan instanceof RowNode.WithSubqueries with
                ? with.subqueries().stream()
                        .filter(each -> !each.outer().isEmpty())
                        .flatMap(each -> RowTree.accesses(each.query()).stream())
                        .toList()
                : List.of();
    }

    /** The items that the correlated subqueries read in so many runs. A table whose key follows no outer value is read once. */
    static double items(RowNode plan, double runs) {
        return repeated(plan).stream()
                .mapToDouble(access -> access.estimate().items() * (follows(access, LookedUp::isIn) ? runs : 1))
                .sum();
    }

    /** Whether a limit ends a read of which a join would take all rows, also those of a common value. */
    private static boolean avoidsSkew(TableAccess access, Estimator estimator) {
        return access.estimate().items() < access.estimate().cardinality().items()
                && access.path().targets().stream().anyMatch(target -> estimator.hasSkew(target.table()));
    }

    /** How often the correlated subqueries of a query with so many rows are expected to run. */
    static double runs(RowNode query, double rows) {
        if (!hasSubqueryBelow(query)) {
            return rows;
        }
        return RowTree.accesses(query).stream()
                .map(TableAccess::estimate)
                .mapToDouble(read -> Math.min(read.cardinality().rows(), CostModel.FILTER * read.rows()))
                .reduce(rows, Math::max);
    }

    private static boolean follows(TableAccess access, Predicate<Scalar> conjunct) {
        return access.estimate().cardinality().narrowing().stream().anyMatch(conjunct);
    }

    /** Whether a subquery may run for other rows than those of the result. */
    private static boolean hasSubqueryBelow(RowNode node) {
        Stream<Scalar> own = Stream.empty();
        if (node instanceof RowNode.Qualify qualify) {
            own = Stream.of(qualify.predicate());
        } else if (node instanceof RowNode.Compute compute) {
            own = compute.outputs().stream();
        } else if (node instanceof RowNode.Sort sort) {
            own = sort.terms().stream().map(RowNode.SortTerm::value);
        } else if (node instanceof RowNode.HashJoin join) {
            own = Stream.ofNullable(join.condition());
        } else if (node instanceof RowNode.LookupJoin join) {
            own = Stream.ofNullable(join.condition());
        }
        return own.anyMatch(SubqueryFunction::isIn)
                || RowTree.inputs(node).stream().anyMatch(OwnPlan::hasSubqueryBelow);
    }
}
