package io.partita.planner.optimizer.algebra.decorrelation;

import io.partita.planner.optimizer.algebra.node.RexTranslation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Makes semi and anti joins of {@code EXISTS} and {@code NOT EXISTS} that compare their rows with the outer one by more than equalities. The general
 * method would compute the outer rows once more for each such subquery.
 */
public final class SemiJoins extends RelHomogeneousShuttle {
    /**
     * A subquery as one side of a join.
     *
     * @param conjuncts over the outer columns, and behind them those of the rows
     */
    private record Existence(JoinRelType type, RelNode rows, List<RexNode> conjuncts, boolean hasOnlyEqualities) {}

    /** Converts all subqueries of a filter or none, because an earlier one may guard a later one that can fail. */
    @Override
    public RelNode visit(RelNode node) {
        RelNode rebuilt = super.visit(node);
        if (!(rebuilt instanceof Filter filter) || filter.getVariablesSet().isEmpty()) {
            return rebuilt;
        }
        List<RexNode> plain = new ArrayList<>();
        List<@Nullable Existence> subqueries = new ArrayList<>();
        for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
            if (RexUtil.SubQueryFinder.find(conjunct) == null) {
                plain.add(conjunct);
            } else {
                subqueries.add(existence(conjunct, filter));
            }
        }
        if (subqueries.contains(null) || subqueries.stream().allMatch(Existence::hasOnlyEqualities)) {
            return rebuilt;
        }
        RexBuilder rex = filter.getCluster().getRexBuilder();
        RelNode rows = filtered(filter.getInput(), plain);
        for (Existence each : subqueries) {
            RexNode condition = RexUtil.composeConjunction(rex, Objects.requireNonNull(each).conjuncts);
            rows = LogicalJoin.create(rows, each.rows, List.of(), condition, Set.of(), each.type);
        }
        return rows;
    }

    private static RelNode filtered(RelNode rows, List<RexNode> conjuncts) {
        return conjuncts.isEmpty()
                ? rows
                : LogicalFilter.create(
                        rows, RexUtil.composeConjunction(rows.getCluster().getRexBuilder(), conjuncts));
    }

    private static @Nullable Existence existence(RexNode conjunct, Filter outer) {
        boolean isNegated = conjunct.isA(SqlKind.NOT);
        RexNode test = isNegated ? ((RexCall) conjunct).getOperands().get(0) : conjunct;
        RelNode query = test instanceof RexSubQuery subquery && test.isA(SqlKind.EXISTS) ? subquery.rel : null;
        while (query instanceof Project project) {
            query = project.getInput();
        }
        if (!(query instanceof Filter inner)
                || RexUtil.SubQueryFinder.containsSubQuery(inner)
                || !RelOptUtil.getVariablesUsed(inner.getInput()).isEmpty()) {
            return null;
        }
        List<RexNode> own = new ArrayList<>();
        List<RexNode> correlated = new ArrayList<>();
        for (RexNode each : RelOptUtil.conjunctions(inner.getCondition())) {
            (RexUtil.containsCorrelation(each) ? correlated : own).add(each);
        }
        int width = outer.getRowType().getFieldCount();
        correlated.replaceAll(each -> overBothSides(each, width, outer.getVariablesSet()));
        int all = width + inner.getRowType().getFieldCount();
        long equalities = correlated.stream().filter(each -> isKey(each, width)).count();
        return equalities > 0 && correlated.stream().allMatch(each -> isHarmless(each, all))
                ? new Existence(
                        isNegated ? JoinRelType.ANTI : JoinRelType.SEMI,
                        filtered(inner.getInput(), own),
                        correlated,
                        equalities == correlated.size())
                : null;
    }

    private static RexNode overBothSides(RexNode conjunct, int outerWidth, Set<CorrelationId> outerRow) {
        return RexUtil.shift(conjunct, outerWidth).accept(new RexShuttle() {
            @Override
            public RexNode visitFieldAccess(RexFieldAccess access) {
                return access.getReferenceExpr() instanceof RexCorrelVariable row && outerRow.contains(row.id)
                        ? new RexInputRef(access.getField().getIndex(), access.getType())
                        : access;
            }
        });
    }

    private static boolean isKey(RexNode conjunct, int outerWidth) {
        return conjunct.isA(SqlKind.EQUALS)
                && ((RexCall) conjunct).getOperands().get(0) instanceof RexInputRef one
                && ((RexCall) conjunct).getOperands().get(1) instanceof RexInputRef other
                && (one.getIndex() < outerWidth) != (other.getIndex() < outerWidth);
    }

    /** A join may evaluate a conjunct for other pairs than the subquery would. */
    private static boolean isHarmless(RexNode conjunct, int width) {
        return !RexUtil.containsCorrelation(conjunct)
                && RexUtil.isDeterministic(conjunct)
                && !RexTranslation.toScalar(conjunct, RexTranslation.columns(width))
                        .canFail();
    }
}
