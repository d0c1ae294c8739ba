package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.optimizer.algebra.node.RexTranslation;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Calcite leaves a whole filter above its join if one conjunct has a subquery that runs row by row. This moves the other conjuncts into the
 * join, unless they can fail.
 */
final class SplitFilters extends RelHomogeneousShuttle {
    @Override
    public RelNode visit(RelNode node) {
        RelNode rebuilt = super.visit(node);
        if (!(rebuilt instanceof Filter filter)
                || !(filter.getInput() instanceof Join join)
                || join.getJoinType().generatesNullsOnLeft()
                || RexUtil.isDeterministic(filter.getCondition())) {
            return rebuilt;
        }
        boolean isInner = join.getJoinType() == JoinRelType.INNER;
        int width = (isInner ? join : join.getLeft()).getRowType().getFieldCount();
        List<RexNode> moved = new ArrayList<>();
        List<RexNode> kept = new ArrayList<>();
        RelOptUtil.conjunctions(filter.getCondition()).forEach(each -> (mayMove(each, width) ? moved : kept).add(each));
        if (moved.isEmpty()) {
            return rebuilt;
        }
        RexBuilder rex = filter.getCluster().getRexBuilder();
        RexNode condition = RexUtil.composeConjunction(rex, moved);
        RelNode narrower = join.copy(
                join.getTraitSet(),
                isInner
                        ? RexUtil.composeConjunction(rex, List.of(join.getCondition(), condition))
                        : join.getCondition(),
                isInner ? join.getLeft() : LogicalFilter.create(join.getLeft(), condition),
                join.getRight(),
                join.getJoinType(),
                join.isSemiJoinDone());
        return filter.copy(filter.getTraitSet(), narrower, RexUtil.composeConjunction(rex, kept));
    }

    private static boolean mayMove(RexNode conjunct, int width) {
        return RexUtil.isDeterministic(conjunct)
                && ImmutableBitSet.range(width).contains(RelOptUtil.InputFinder.bits(conjunct))
                && !RexTranslation.toScalar(conjunct, RexTranslation.columns(width))
                        .canFail();
    }
}
