package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.optimizer.algebra.node.ScalarOperator;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * What a join asks of one side alone is computed for all rows of that side. An outer join cannot filter them first, so in
 * {@code LEFT JOIN b ON a.n <> 0 AND b.id = 100 / a.n} the key becomes {@code CASE WHEN a.n <> 0 THEN 100 / a.n END}.
 */
final class GuardedJoinKeys extends RelHomogeneousShuttle {
    @Override
    public RelNode visit(RelNode node) {
        RelNode rebuilt = super.visit(node);
        if (!(rebuilt instanceof Join join) || !join.getJoinType().isOuterJoin()) {
            return rebuilt;
        }
        int left = join.getLeft().getRowType().getFieldCount();
        return guarded(
                guarded(join, ImmutableBitSet.range(left)),
                ImmutableBitSet.range(left, join.getRowType().getFieldCount()));
    }

    private static Join guarded(Join join, ImmutableBitSet side) {
        List<Scalar> columns = RexTranslation.columns(join.getRowType().getFieldCount());
        Predicate<RexNode> isOfSide =
                node -> side.contains(RelOptUtil.InputFinder.bits(node)) && RexUtil.isDeterministic(node);
        Predicate<RexNode> isEarly = node ->
                isOfSide.test(node) && RexTranslation.toScalar(node, columns).canFail();
        List<RexNode> conjuncts = RelOptUtil.conjunctions(join.getCondition());
        List<RexNode> own = conjuncts.stream()
                .filter(isOfSide)
                .sorted(Comparator.comparing(isEarly::test))
                .toList();
        if (own.isEmpty()) {
            return join;
        }
        RexBuilder rex = join.getCluster().getRexBuilder();
        // AND goes on after an unknown operand, but not after a false one.
        RexNode guard = own.size() == 1
                ? own.get(0)
                : RexUtil.composeConjunction(
                        rex,
                        own.stream()
                                .map(each -> rex.makeCall(
                                        Types.TRUTH, ScalarOperator.of(ScalarFunctions.IS_TRUE), List.of(each)))
                                .toList());
        UnaryOperator<RexNode> guarded =
                value -> rex.makeCall(value.getType(), ScalarOperator.of(ScalarFunctions.CASE), List.of(guard, value));
        if (own.size() > 1 && own.stream().anyMatch(isEarly)) {
            conjuncts.removeIf(isOfSide);
            conjuncts.add(rex.makeCall(Types.TRUTH, ScalarOperator.of(ScalarFunctions.IS_TRUE), List.of(guard)));
        }
        conjuncts.replaceAll(conjunct ->
                conjunct instanceof RexCall call && call.isA(SqlKind.EQUALS) && !isOfSide.test(call)
                        ? call.clone(
                                call.getType(),
                                call.getOperands().stream()
                                        .map(key -> isEarly.test(key) ? guarded.apply(key) : key)
                                        .toList())
                        : conjunct);
        return join.copy(
                join.getTraitSet(),
                RexUtil.composeConjunction(rex, conjuncts),
                join.getLeft(),
                join.getRight(),
                join.getJoinType(),
                join.isSemiJoinDone());
    }
}
