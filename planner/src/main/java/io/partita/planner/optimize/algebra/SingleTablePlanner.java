package io.partita.planner.optimize.algebra;

import io.partita.planner.bind.bound.BoundQuery;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.optimize.algebra.conversion.SingleTableConversion;
import io.partita.planner.optimize.algebra.node.Types;
import io.partita.planner.optimize.algebra.rule.ChoosePathRule;
import io.partita.planner.optimize.algebra.rule.DropSortRule;
import io.partita.planner.optimize.algebra.rule.PushCountRule;
import io.partita.planner.optimize.algebra.rule.PushFilterRule;
import io.partita.planner.optimize.algebra.rule.PushLimitRule;
import io.partita.planner.optimize.algebra.rule.PushProjectRule;
import io.partita.planner.optimize.algebra.rule.PushSortRule;
import io.partita.planner.optimize.algebra.rule.StoppablePlanner;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;

/**
 * Plans a query over one table in one pass, without the rewrites and samples that {@link RelationPlanner} needs for
 * joins and subqueries. Stateless and safe to share between threads.
 */
public final class SingleTablePlanner {
    /** First everything is pushed down, then paths are chosen, then sorts that they make needless are dropped. */
    private static final HepProgram PROGRAM = HepProgram.builder()
            .addRuleInstance(PushFilterRule.INSTANCE)
            .addRuleInstance(PushProjectRule.INSTANCE)
            .addRuleInstance(PushSortRule.INSTANCE)
            .addRuleInstance(PushLimitRule.OVER_PROJECT)
            .addRuleInstance(PushLimitRule.OVER_ITEMS)
            .addRuleInstance(PushCountRule.INSTANCE)
            .addRuleInstance(ChoosePathRule.INSTANCE)
            .addRuleInstance(DropSortRule.INSTANCE)
            .build();

    private SingleTablePlanner() {}

    /**
     * The plan of a query.
     *
     * @throws io.partita.planner.model.error.QueryException if an index that a hint asks for cannot serve
     */
    public static Plan.Reading plan(BoundQuery query, KnownValues known) {
        HepPlanner planner = new StoppablePlanner(PROGRAM, Contexts.of(known));
        RelOptCluster cluster = RelOptCluster.create(planner, new RexBuilder(Types.FACTORY));
        planner.setRoot(new SingleTableTree(query, cluster).build());
        RelNode chosen = planner.findBestExp();
        return new Plan.Reading(new SingleTableConversion(query).convert(chosen), query.columns());
    }
}
