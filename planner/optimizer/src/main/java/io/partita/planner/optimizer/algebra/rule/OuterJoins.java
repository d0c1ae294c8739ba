package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.optimizer.algebra.node.Pinned;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.algebra.node.ScalarOperator;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.optimizer.algebra.node.UnnestRel;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.predicate.NullRejection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Makes an inner join of an outer one whose rows without a partner are all rejected further up (Galindo-Legaria and Rosenthal, Outerjoin
 * Simplification and Reordering for Query Optimization, 1997). Calcite's rule sees only a filter right above the join. It would also move a condition
 * that can fail to rows that the join has kept from it.
 */
final class OuterJoins {
    private static final Rejection NONE = OuterJoins::keepsAll;

    /** Tests whether the steps above a node drop each of its rows in which these columns are NULL. */
    @FunctionalInterface
    private interface Rejection extends Predicate<ImmutableBitSet> {}

    private OuterJoins() {}

    private static boolean keepsAll(ImmutableBitSet nulls) {
        return false;
    }

    /** Returns the tree itself if all its joins stay as they are. */
    static RelNode simplified(RelNode tree) {
        return simplified(tree, NONE);
    }

    private static RelNode simplified(RelNode node, Rejection above) {
        PlanningWork.checkRunning();
        if (node instanceof Join join) {
            return join(join, above);
        } else if (node instanceof Filter filter) {
            return filter(filter, above);
        }
        Rejection below = below(node, above);
        return withInputs(
                node,
                node.getInputs().stream().map(input -> simplified(input, below)).toList());
    }

    static RelNode withInputs(RelNode node, List<RelNode> inputs) {
        return inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
    }

    private static Rejection below(RelNode node, Rejection above) {
        if (above.equals(NONE)) {
            return NONE;
        } else if (node instanceof Project project) {
            return nulls -> {
                NullRejection rejection = new NullRejection(nulls::get);
                List<Scalar> outputs = RexTranslation.toScalars(project.getProjects(), fields(project.getInput()));
                return above.test(columns(
                        IntStream.range(0, outputs.size()).filter(column -> rejection.isUnknown(outputs.get(column)))));
            };
        } else if (node instanceof Aggregate groups && groups.getGroupType() == Aggregate.Group.SIMPLE) {
            return nulls -> groups.getGroupCount() > 0
                    && above.test(columns(IntStream.range(0, groups.getGroupCount())
                            .filter(key -> nulls.get(groups.getGroupSet().nth(key)))));
        }
        boolean keepsRows = node instanceof Union
                || node instanceof UnnestRel
                || (node instanceof Sort sort && sort.offset == null && sort.fetch == null);
        return keepsRows ? above : NONE;
    }

    private static ImmutableBitSet columns(IntStream numbers) {
        return ImmutableBitSet.of(numbers.toArray());
    }

    private static List<Scalar> fields(RelNode node) {
        return RexTranslation.columns(node.getRowType().getFieldCount());
    }

    private static boolean rejects(RexNode condition, int width, ImmutableBitSet nulls) {
        return new NullRejection(nulls::get).rejects(RexTranslation.toScalar(condition, RexTranslation.columns(width)));
    }

    private static RelNode filter(Filter filter, Rejection above) {
        int width = filter.getRowType().getFieldCount();
        Rejection rejection = nulls -> rejects(filter.getCondition(), width, nulls) || above.test(nulls);
        RelNode input = simplified(filter.getInput(), rejection);
        if (filter.getInput() instanceof Join join && type(join, rejection) != join.getJoinType()) {
            return filter.copy(filter.getTraitSet(), input, pinned(filter.getCondition(), join, any -> true));
        }
        return withInputs(filter, List.of(input));
    }

    private static JoinRelType type(Join join, Rejection above) {
        JoinRelType type = join.getJoinType();
        int left = join.getLeft().getRowType().getFieldCount();
        if (type.generatesNullsOnLeft() && above.test(ImmutableBitSet.range(left))) {
            type = type.cancelNullsOnLeft();
        }
        return type.generatesNullsOnRight() && above.test(ImmutableBitSet.range(left, width(join)))
                ? type.cancelNullsOnRight()
                : type;
    }

    private static int width(Join join) {
        return join.getLeft().getRowType().getFieldCount()
                + join.getRight().getRowType().getFieldCount();
    }

    private static RelNode join(Join join, Rejection above) {
        JoinRelType type = type(join, above);
        int left = join.getLeft().getRowType().getFieldCount();
        List<RelNode> inputs = List.of(
                simplified(
                        join.getLeft(),
                        side(
                                join,
                                above,
                                0,
                                !type.generatesNullsOnLeft(),
                                !type.generatesNullsOnRight() && type != JoinRelType.ANTI)),
                simplified(
                        join.getRight(),
                        side(
                                join,
                                above,
                                left,
                                type.projectsRight() && !type.generatesNullsOnRight(),
                                !type.generatesNullsOnLeft())));
        if (type == join.getJoinType()) {
            return withInputs(join, inputs);
        }
        ImmutableBitSet leftColumns = ImmutableBitSet.range(left);
        RexNode condition =
                pinned(join.getCondition(), join, read -> leftColumns.contains(read) || !leftColumns.intersects(read));
        return RelOptUtil.createCastRel(
                join.copy(join.getTraitSet(), condition, inputs.get(0), inputs.get(1), type, join.isSemiJoinDone()),
                join.getRowType(),
                false);
    }

    /**
     * What drops the rows of one side.
     *
     * @param isShown whether the steps above get these rows as they are, and no NULLs in their place
     * @param needsPartner whether a row without a partner is dropped
     */
    private static Rejection side(Join join, Rejection above, int offset, boolean isShown, boolean needsPartner) {
        return own -> {
            ImmutableBitSet nulls = own.shift(offset);
            return (needsPartner && rejects(join.getCondition(), width(join), nulls)) || (isShown && above.test(nulls));
        };
    }

    /** Binds those conjuncts to a join that can fail, and whose columns pass a test. */
    private static RexNode pinned(RexNode condition, Join join, Predicate<ImmutableBitSet> mayMove) {
        RexBuilder rex = join.getCluster().getRexBuilder();
        List<RexNode> keys = RelOptUtil.InputFinder.bits(join.getCondition()).asList().stream()
                .<RexNode>map(column -> rex.makeInputRef(join, column))
                .toList();
        return RexUtil.composeConjunction(
                rex,
                RelOptUtil.conjunctions(condition).stream()
                        .map(conjunct -> mayMove.test(RelOptUtil.InputFinder.bits(conjunct))
                                        && RexTranslation.toScalar(conjunct, fields(join))
                                                .canFail()
                                ? rex.makeCall(
                                        Types.TRUTH,
                                        ScalarOperator.of(Pinned.TO_JOIN),
                                        Stream.concat(Stream.of(conjunct), keys.stream())
                                                .toList())
                                : conjunct)
                        .toList());
    }
}
