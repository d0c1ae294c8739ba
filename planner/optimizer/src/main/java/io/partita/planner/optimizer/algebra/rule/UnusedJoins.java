package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.path.PushedDown;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.limit.PlanningWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/** Drops a left join that finds at most one partner for each row, if nothing reads that partner. Views for reports have many of them. */
record UnusedJoins(Estimator estimator) {
    /** Returns the tree itself if it needs all its joins. */
    RelNode dropped(RelNode tree) {
        return dropped(tree, all(tree));
    }

    private static ImmutableBitSet all(RelNode node) {
        return ImmutableBitSet.range(node.getRowType().getFieldCount());
    }

    private RelNode dropped(RelNode node, ImmutableBitSet used) {
        PlanningWork.checkRunning();
        if (node instanceof Join join) {
            return join(join, used);
        }
        return OuterJoins.withInputs(
                node,
                node.getInputs().stream()
                        .map(input -> dropped(input, usedBelow(node, input, used)))
                        .toList());
    }

    private static ImmutableBitSet usedBelow(RelNode node, RelNode input, ImmutableBitSet used) {
        if (node instanceof Project project) {
            return RelOptUtil.InputFinder.bits(
                    used.asList().stream().map(project.getProjects()::get).toList(), null);
        } else if (node instanceof Filter filter) {
            return used.union(RelOptUtil.InputFinder.bits(filter.getCondition()));
        }
        return node instanceof Aggregate groups ? ImmutableBitSet.of(RelOptUtil.getAllFields(groups)) : all(input);
    }

    private RelNode join(Join join, ImmutableBitSet used) {
        ImmutableBitSet left = all(join.getLeft());
        if (join.getJoinType() == JoinRelType.LEFT && left.contains(used) && hasOnePartner(join)) {
            RexBuilder rex = join.getCluster().getRexBuilder();
            List<RexNode> columns = new ArrayList<>(rex.identityProjects(join.getRowType()));
            columns.subList(left.cardinality(), columns.size()).replaceAll(each -> rex.makeNullLiteral(each.getType()));
            return LogicalProject.create(
                    dropped(join.getLeft(), used), List.of(), columns, join.getRowType(), Set.of());
        }
        ImmutableBitSet read = used.union(RelOptUtil.InputFinder.bits(join.getCondition()));
        return OuterJoins.withInputs(
                join,
                List.of(
                        dropped(join.getLeft(), read.intersect(left)),
                        dropped(join.getRight(), read.except(left).shift(-left.cardinality()))));
    }

    private boolean hasOnePartner(Join join) {
        ImmutableBitSet left = all(join.getLeft());
        ImmutableBitSet.Builder equated = ImmutableBitSet.builder();
        for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
            for (int side = 0; side < 2 && conjunct.isA(SqlKind.EQUALS); side++) {
                List<RexNode> operands = ((RexCall) conjunct).getOperands();
                if (operands.get(side) instanceof RexInputRef column
                        && !left.get(column.getIndex())
                        && left.contains(RelOptUtil.InputFinder.bits(operands.get(1 - side)))) {
                    equated.set(column.getIndex() - left.cardinality());
                }
            }
        }
        return isUnique(join.getRight(), equated.build());
    }

    private boolean isUnique(RelNode node, ImmutableBitSet columns) {
        if (node instanceof Aggregate groups) {
            return groups.getGroupType() == Aggregate.Group.SIMPLE
                    && columns.contains(ImmutableBitSet.range(groups.getGroupCount()));
        }
        if (!(node instanceof Project project)) {
            return node instanceof Filter filter && isUnique(filter.getInput(), columns);
        }
        List<RexNode> values =
                columns.asList().stream().map(project.getProjects()::get).toList();
        List<RexNode> conditions = new ArrayList<>();
        RelNode below = project.getInput();
        while (below instanceof Filter filter) {
            conditions.addAll(RelOptUtil.conjunctions(filter.getCondition()));
            below = filter.getInput();
        }
        return below instanceof ItemsRel items
                ? isKey(items, values, conditions)
                : isUnique(
                        below,
                        RelOptUtil.InputFinder.bits(
                                values.stream()
                                        .filter(RexInputRef.class::isInstance)
                                        .toList(),
                                null));
    }

    /** The schema says so if it would let a join look up one item by these values. */
    private boolean isKey(ItemsRel items, List<RexNode> values, List<RexNode> conditions) {
        List<Scalar> item = List.of(new Scalar.WholeItem());
        List<Scalar> conjuncts = new ArrayList<>(RexTranslation.toScalars(conditions, item));
        for (Scalar value : RexTranslation.toScalars(values, item)) {
            conjuncts.add(ScalarFunctions.IN.of(value, new Scalar.Argument(-1 - conjuncts.size(), true)));
        }
        if (items.source().hints().access().pinsPath()
                || conjuncts.stream().anyMatch(each -> each.isVolatile() || SubqueryFunction.isIn(each))) {
            return false;
        }
        Cardinality read = items.source()
                .choose(PushedDown.of(conjuncts), estimator)
                .estimate()
                .cardinality();
        return read.source() == Cardinality.Source.SCHEMA && read.ranges() <= 1;
    }
}
