package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.algebra.node.RexTranslation;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SubqueryFunction;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/** Pushes a filter into the table access under it, apart from subqueries, which the threads that read do not execute. */
public final class PushFilterRule extends RelRule<RuleConfig> {
    public static final RelOptRule INSTANCE = RuleConfig.rule(
            "PushFilter",
            filter -> filter.operand(LogicalFilter.class)
                    .oneInput(items -> items.operand(ItemsRel.class).noInputs()),
            PushFilterRule::new);

    private PushFilterRule(RuleConfig config) {
        super(config);
    }

    @Override
    public void onMatch(RelOptRuleCall call) {
        LogicalFilter filter = call.rel(0);
        ItemsRel items = call.rel(1);
        List<Scalar> conjuncts = new ArrayList<>();
        List<RexNode> above = new ArrayList<>();
        for (RexNode condition : RelOptUtil.conjunctions(filter.getCondition())) {
            Scalar conjunct = RexTranslation.toScalar(condition, List.of(new Scalar.WholeItem()));
            if (SubqueryFunction.isIn(conjunct)) {
                above.add(condition);
            } else {
                conjuncts.addAll(
                        conjunct instanceof Scalar.Call and && and.function() == ScalarFunctions.AND
                                ? and.operands()
                                : List.of(lookedUp(conjunct)));
            }
        }
        if (!conjuncts.isEmpty()) {
            conjuncts.addAll(0, items.conjuncts());
            RelNode pushed = items.with(conjuncts);
            RexBuilder builder = filter.getCluster().getRexBuilder();
            call.transformTo(
                    above.isEmpty()
                            ? pushed
                            : LogicalFilter.create(pushed, RexUtil.composeConjunction(builder, above)));
        }
    }

    /** What is equal to a value of the query around is found as a join would find it, by keys and indexes. */
    private static Scalar lookedUp(Scalar conjunct) {
        if (conjunct instanceof Scalar.Call call && call.function() == ScalarFunctions.EQUAL) {
            for (int i = 0; i < 2; i++) {
                if (call.operands().get(i) instanceof Scalar.Outer outer) {
                    Scalar values = new Scalar.Argument(outer.slot(), true);
                    return new Scalar.Call(
                            ScalarFunctions.IN, List.of(call.operands().get(1 - i), values));
                }
            }
        }
        return conjunct;
    }
}
