package io.partita.planner.optimizer.algebra.decorrelation;

import io.partita.planner.optimizer.algebra.node.ComputedRel;
import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.limit.PlanningWork;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.sql2rel.TopDownGeneralDecorrelator;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Makes joins of queries that read the rows of queries around them, as Neumann and Kemper have it in "Unnesting Arbitrary
 * Queries". Calcite's older decorrelator loses rows of aggregates over nothing.
 */
public final class Decorrelation extends RelHomogeneousShuttle {
    /**
     * A join repeats the rows around its subquery, so that each further subquery can double the tree. Beyond this size,
     * subqueries are executed row by row.
     */
    private static final int MOST_NODES = 400;

    private static final Set<String> ANY_ORDER = Set.of("COUNT", "SUM", "AVG", "MIN", "MAX", "SINGLE_VALUE");

    private final RelBuilder builder;

    private Decorrelation(RelBuilder builder) {
        this.builder = builder;
    }

    /**
     * A tree without correlations.
     *
     * @throws QueryException NOT_SUPPORTED_YET if there is none, with the reason
     */
    public static RelNode decorrelate(RelNode tree, RelBuilder builder, boolean readsOnce) {
        RelNode joined = tree.accept(new Decorrelation(builder));
        if (has(joined, Decorrelation::isCorrelated)) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED_YET, "a subquery still reads the query around it after decorrelation");
        } else if (readsOnce && tables(joined) > tables(tree)) {
            throw new QueryException(QueryErrorCode.NOT_SUPPORTED_YET, "a join would read the written rows twice");
        }
        return joined;
    }

    private static boolean isCorrelated(RelNode node) {
        RelOptUtil.VariableUsedVisitor used = new RelOptUtil.VariableUsedVisitor(null);
        node.accept(used);
        return node instanceof Correlate || !used.variables.isEmpty();
    }

    private static boolean has(RelNode tree, Predicate<RelNode> test) {
        for (RelNode input : tree.getInputs()) {
            if (has(input, test)) {
                return true;
            }
        }
        return test.test(tree);
    }

    private static int tables(RelNode node) {
        return node instanceof ItemsRel
                ? 1
                : node.getInputs().stream().mapToInt(Decorrelation::tables).sum();
    }

    /**
     * From the inside out, one at a time: Calcite confuses two correlations that lie beside each other, so that those
     * which read nothing from around them must be gone before the next one comes.
     */
    @Override
    public RelNode visit(RelNode node) {
        PlanningWork.checkRunning();
        RelNode rebuilt = super.visit(node);
        if (!(rebuilt instanceof Correlate)
                || !RelOptUtil.getVariablesUsed(rebuilt).isEmpty()) {
            return rebuilt;
        } else if (has(rebuilt.getInput(1), Decorrelation::hasTotals)) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED_YET, "a join loses totals of no rows in a subquery that reads others");
        } else if (has(rebuilt.getInput(0), ComputedRel.class::isInstance)) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED_YET, "a join would compute the rows around a subquery twice");
        } else if (has(rebuilt.getInput(1), Decorrelation::reliesOnOrder)) {
            throw new QueryException(
                    QueryErrorCode.NOT_SUPPORTED_YET, "a join would lose the order of a derived table");
        } else if (size(rebuilt) > MOST_NODES) {
            throw tooLarge();
        }
        RelNode prepared = rebuilt.accept(new KeptGroups())
                .accept(new ProjectedGroupKeys())
                .accept(new RepeatedOuterValues());
        RelNode joined = TopDownGeneralDecorrelator.decorrelateQuery(prepared, builder);
        return joined.accept(new NullMatches());
    }

    public static QueryException tooLarge() {
        return new QueryException(QueryErrorCode.NOT_SUPPORTED_YET, "joins of so many subqueries are too large");
    }

    private static int size(RelNode node) {
        return 1 + node.getInputs().stream().mapToInt(Decorrelation::size).sum();
    }

    private static boolean hasTotals(RelNode node) {
        return node instanceof Aggregate aggregate
                && aggregate.getGroupCount() > 0
                && aggregate.getGroupSets().stream().anyMatch(ImmutableBitSet::isEmpty);
    }

    /** Whether a node aggregates or limits rows that a derived table has sorted. */
    private static boolean reliesOnOrder(RelNode node) {
        return ((node instanceof Aggregate groups
                                && groups.getAggCallList().stream()
                                        .anyMatch(call -> !call.getArgList().isEmpty()
                                                && !ANY_ORDER.contains(
                                                        call.getAggregation().getName())))
                        || (node instanceof Sort limit && !sorts(limit)))
                && has(node.getInput(0), Decorrelation::sorts);
    }

    private static boolean sorts(RelNode node) {
        return node instanceof Sort sort
                && !sort.getCollation().getFieldCollations().isEmpty();
    }
}
