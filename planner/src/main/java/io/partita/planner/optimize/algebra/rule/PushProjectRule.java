package io.partita.planner.optimize.algebra.rule;

import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.predicate.AttributePaths;
import io.partita.planner.optimize.algebra.node.ItemsRel;
import io.partita.planner.optimize.algebra.node.RexTranslation;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexNode;

/** Tells a table access which paths the projection over it reads, so that nothing else is fetched. */
public final class PushProjectRule extends RelRule<RuleConfig> {
    public static final RelOptRule INSTANCE = RuleConfig.rule(
            "PushProject",
            project -> project.operand(LogicalProject.class)
                    .oneInput(items -> items.operand(ItemsRel.class)
                            .predicate(rel -> rel.pushedDown().output() == null)
                            .noInputs()),
            PushProjectRule::new);

    private PushProjectRule(RuleConfig config) {
        super(config);
    }

    @Override
    public void onMatch(RelOptRuleCall call) {
        LogicalProject project = call.rel(0);
        ItemsRel items = call.rel(1);
        List<Scalar> fields = List.of(new Scalar.WholeItem());
        List<Scalar> outputs = new ArrayList<>();
        for (RexNode node : project.getProjects()) {
            outputs.add(RexTranslation.toScalar(node, fields));
        }
        ItemsRel narrowed = items.with(items.pushedDown().withOutput(AttributePaths.of(outputs)));
        call.transformTo(project.copy(project.getTraitSet(), List.of(narrowed)));
    }
}
