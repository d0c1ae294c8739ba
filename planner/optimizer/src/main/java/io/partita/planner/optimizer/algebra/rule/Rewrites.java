package io.partita.planner.optimizer.algebra.rule;

import io.partita.planner.optimizer.algebra.node.RelBuilders;
import io.partita.planner.optimizer.algebra.node.Types;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.values.limit.PlanningWork;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.metadata.RelMetadataQueryBase;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.sql2rel.RelFieldTrimmer;
import org.apache.calcite.tools.RelBuilder;

/** The sequences of rules that rewrite the tree of a query over several tables. */
public final class Rewrites {
    private static final HepProgram SUBQUERIES = program(
            CoreRules.FILTER_SUB_QUERY_TO_CORRELATE,
            CoreRules.PROJECT_SUB_QUERY_TO_CORRELATE,
            CoreRules.JOIN_SUB_QUERY_TO_CORRELATE);

    /** What is asked of rows, before another query is asked about each of them: fewer rows, and no cross products. */
    private static final HepProgram ROWS_AROUND = program(
            CoreRules.FILTER_MERGE,
            CoreRules.FILTER_CORRELATE,
            CoreRules.FILTER_PROJECT_TRANSPOSE,
            CoreRules.FILTER_INTO_JOIN);

    private static final HepProgram CONDITIONS = program(
            CoreRules.FILTER_MERGE,
            CoreRules.FILTER_INTO_JOIN,
            CoreRules.JOIN_CONDITION_PUSH,
            CoreRules.FILTER_PROJECT_TRANSPOSE,
            FilterOfGroupsRule.INSTANCE,
            CoreRules.FILTER_SET_OP_TRANSPOSE,
            PushThroughUnnestRule.INSTANCE,
            PushThroughWindowRule.INSTANCE,
            RowNumberRule.INSTANCE,
            CoreRules.PROJECT_MERGE,
            CoreRules.PROJECT_REMOVE);

    /** Calcite's rule takes quadratic time and cannot be stopped, so a join with more conditions tests them on each pair of rows. */
    private static final int MOST_COMPUTED_KEYS = 1_000;

    private static final RelOptRule COMPUTED_JOIN_KEYS = CoreRules.JOIN_PUSH_EXPRESSIONS
            .config
            .withOperandSupplier(operand -> operand.operand(Join.class)
                    .predicate(
                            join -> RelOptUtil.conjunctions(join.getCondition()).size() <= MOST_COMPUTED_KEYS)
                    .anyInputs())
            .toRule();

    private static final HepProgram LEAVES =
            program(COMPUTED_JOIN_KEYS, CoreRules.PROJECT_MERGE, PushFilterRule.INSTANCE);

    private Rewrites() {}

    /** Turns subqueries into correlations, with the conditions of the rows around them applied first. */
    public static RelNode correlated(RelNode tree) {
        return run(ROWS_AROUND, run(SUBQUERIES, tree));
    }

    /** Moves conditions down to the tables, and drops the columns that are not needed. */
    public static RelNode reduced(RelNode tree, RelBuilder builder, Estimator estimator) {
        RelNode written = trimmed(run(CONDITIONS, tree), builder);
        RelNode simple = estimator.isPlain()
                ? written
                : new UnusedJoins(estimator)
                        .dropped(OuterJoins.simplified(written))
                        .accept(new SplitFilters());
        if (!simple.equals(written)) {
            estimator.noteDeparture();
            simple = trimmed(run(CONDITIONS, simple), builder);
        }
        return pushedDown(simple.accept(new GuardedJoinKeys()));
    }

    /** The same tree with its conditions as near to the tables as they go. */
    public static RelNode pushedDown(RelNode tree) {
        return run(LEAVES, run(CONDITIONS, tree));
    }

    public static RelOptCluster cluster() {
        RelOptCluster cluster = RelOptCluster.create(new HepPlanner(SUBQUERIES), new RexBuilder(Types.FACTORY));

        // Calcite has left its provider in a thread-local, which would keep the driver's class loader alive.
        RelMetadataQueryBase.THREAD_PROVIDERS.remove();
        cluster.setMetadataQuerySupplier(PlannerMetadata::query);
        return cluster;
    }

    private static RelNode trimmed(RelNode tree, RelBuilder builder) {
        PlanningWork.checkRunning();
        return new RelFieldTrimmer(null, builder).trim(tree.accept(new EmptyInputs()));
    }

    /** Rules that are applied until none of them finds anything more to do. */
    private static HepProgram program(RelOptRule... rules) {
        List<RelOptRule> configured = new ArrayList<>();
        for (RelOptRule rule : rules) {
            configured.add(
                    rule instanceof RelRule<?> relational
                            ? relational
                                    .config
                                    .withRelBuilderFactory(RelBuilders.FACTORY)
                                    .toRule()
                            : rule);
        }
        return HepProgram.builder().addRuleCollection(configured).build();
    }

    private static RelNode run(HepProgram program, RelNode tree) {
        HepPlanner planner = new StoppablePlanner(program);
        planner.setRoot(tree);
        return planner.findBestExp();
    }
}
