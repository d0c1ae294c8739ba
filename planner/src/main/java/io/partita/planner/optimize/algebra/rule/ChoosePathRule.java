package io.partita.planner.optimize.algebra.rule;

import io.partita.parser.syntax.Position;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.path.AccessChoice;
import io.partita.planner.model.predicate.AttributePaths;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.optimize.algebra.node.AccessRel;
import io.partita.planner.optimize.algebra.node.ItemSource;
import io.partita.planner.optimize.algebra.node.ItemsRel;
import io.partita.planner.optimize.algebra.node.PushedDown;
import io.partita.planner.optimize.path.AccessPathChooser;
import io.partita.planner.optimize.path.AccessRequest;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelRule;

/** Chooses the path of a table access, once everything that can be has been pushed into it. */
public final class ChoosePathRule extends RelRule<RuleConfig> {
    public static final RelOptRule INSTANCE =
            RuleConfig.rule("ChoosePath", items -> items.operand(ItemsRel.class).noInputs(), ChoosePathRule::new);

    private ChoosePathRule(RuleConfig config) {
        super(config);
    }

    @Override
    public void onMatch(RelOptRuleCall call) {
        ItemsRel items = call.rel(0);
        KnownValues known = Objects.requireNonNullElse(
                call.getPlanner().getContext().unwrap(KnownValues.class), KnownValues.CONSTANTS);
        call.transformTo(new AccessRel(items.getCluster(), choose(items.source(), items.pushedDown(), known)));
    }

    /** The path for what is wanted of a table. */
    public static AccessChoice choose(ItemSource source, PushedDown pushedDown, KnownValues known) {
        AttributePaths output = pushedDown.output() == null ? AttributePaths.wholeItem() : pushedDown.output();
        AccessRequest request = new AccessRequest(
                source.table(),
                source.index(),
                pushedDown.conjuncts(),
                output,
                AttributePaths.of(List.of()),
                pushedDown.order(),
                pushedDown.sorted(),
                pushedDown.rows(),
                pushedDown.counting(),
                source.hints().rules());
        try {
            return AccessPathChooser.choose(request, known);
        } catch (QueryException refused) {
            // What no path can serve is refused where the table is named.
            throw refused.position().equals(Position.NONE)
                    ? new QueryException(refused.code(), refused.getMessage(), source.position())
                    : refused;
        }
    }
}
