package io.partita.planner.optimizer.algebra.decorrelation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Keeps both equalities of {@code a = outer.k AND b = outer.k}. If a filter reads outer values only in equalities,
 * Calcite's decorrelator keeps one equality for each value and loses the others. The implied condition
 * {@code outer.k IS NOT NULL} prevents that shortcut.
 */
final class RepeatedOuterValues extends RelHomogeneousShuttle {
    @Override
    public RelNode visit(RelNode node) {
        RelNode rebuilt = super.visit(node);
        return rebuilt instanceof Filter filter ? guarded(filter) : rebuilt;
    }

    private static RelNode guarded(Filter filter) {
        List<RexNode> outerValues = RelOptUtil.conjunctions(filter.getCondition()).stream()
                .filter(conjunct -> conjunct.isA(SqlKind.EQUALS))
                .flatMap(equality -> ((RexCall) equality).getOperands().stream())
                .filter(RexFieldAccess.class::isInstance)
                .toList();
        Set<RexNode> seen = new HashSet<>();
        for (RexNode value : outerValues) {
            if (!seen.add(value)) {
                RexBuilder rex = filter.getCluster().getRexBuilder();
                List<RexNode> conjuncts =
                        List.of(filter.getCondition(), rex.makeCall(SqlStdOperatorTable.IS_NOT_NULL, value));
                return filter.copy(filter.getTraitSet(), filter.getInput(), RexUtil.composeConjunction(rex, conjuncts));
            }
        }
        return filter;
    }
}
