package io.partita.planner.algebra;

import io.partita.planner.binder.BoundRelation;
import io.partita.planner.error.QueryErrorCode;
import io.partita.planner.error.QueryException;
import io.partita.planner.expression.SubqueryFunction;
import io.partita.planner.path.KnownValues;
import io.partita.planner.plan.Plan;
import io.partita.planner.plan.RowNode;
import io.partita.planner.session.SessionOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgram;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.rules.CoreRules;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.sql2rel.RelFieldTrimmer;
import org.apache.calcite.tools.RelBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Plans queries over any number of tables: subqueries become joins, conditions go down to the tables, columns that
 * nobody needs are dropped, and what is left is converted, which is where joins find their way. A subquery of which no
 * join can be made is a plan of its own, executed for the rows around it. One object plans one statement.
 */
public final class RelationPlanner {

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

    private static final HepProgram LEAVES =
            program(CoreRules.JOIN_PUSH_EXPRESSIONS, CoreRules.PROJECT_MERGE, PushFilterRule.INSTANCE);

    private final RelOptCluster cluster = cluster();
    private final KnownValues known;
    private final SessionOptions options;
    private final boolean readsOnce;
    private final @Nullable String fallback;
    private final SortedMap<Integer, RowNode.Subquery> subqueries = new TreeMap<>();
    private int numbers;

    /**
     * A planner of one statement.
     *
     * @param fallback why no subquery becomes a join; null if they do where that is possible
     */
    private RelationPlanner(KnownValues known, SessionOptions options, boolean readsOnce, @Nullable String fallback) {
        this.known = known;
        this.options = options;
        this.readsOnce = readsOnce;
        this.fallback = fallback;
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

    private static RelOptCluster cluster() {
        RelOptCluster cluster = RelOptCluster.create(new HepPlanner(SUBQUERIES), new RexBuilder(Types.FACTORY));
        cluster.setMetadataQuerySupplier(PlannerMetadata::query);
        return cluster;
    }

    /**
     * The plan of a query.
     *
     * @param readsOnce whether the rows around a subquery must be read only once. A write needs that, because another
     *     writer may change a row between two reads
     * @throws QueryException if the statement makes no sense
     */
    public static Plan.Reading plan(
            BoundRelation.Query query, boolean readsOnce, KnownValues known, SessionOptions options) {
        try {
            return new Plan.Reading(
                    rows(query.relation(), readsOnce, known, options), query.columns(), query.star() != null);
        } catch (RuntimeException failure) {
            // Calcite wraps a time-out or cancellation that is thrown inside a rule.
            StoppablePlanner.checkRunning();
            throw failure;
        }
    }

    private static RowNode rows(BoundRelation relation, boolean readsOnce, KnownValues known, SessionOptions options) {
        try {
            return new RelationPlanner(known, options, readsOnce, null).statement(relation);
        } catch (QueryException refused) {
            if (refused.code() != QueryErrorCode.NOT_SUPPORTED_YET) {
                throw refused;
            }
            return new RelationPlanner(known, options, readsOnce, refused.getMessage()).statement(relation);
        }
    }

    private RowNode statement(BoundRelation relation) {
        RelNode ready = ready(new RelationTree(this).build(relation, null));
        RowNode rows = new RelationConversion(
                        new LeafAccess(known, options, false), LookedUpSubtrees.outermost(known, options, 0))
                .convert(ready);
        return subqueries.isEmpty()
                ? rows
                : new RowNode.WithSubqueries(rows, List.copyOf(subqueries.values()), fallback);
    }

    /**
     * Plans a subquery that is executed for rows of a query around it.
     *
     * @return its number
     */
    int add(BoundRelation query, SubqueryFunction.Form form, OuterQuery around) {
        int number = ++numbers;
        RelNode ready = ready(new RelationTree(this).build(query, around));
        List<String> names =
                around.values() == null ? List.of() : around.values().names();
        RowNode rows = new RelationConversion(
                        new LeafAccess(known, options, true), LookedUpSubtrees.outermost(known, options, names.size()))
                .convert(ready);
        subqueries.put(number, new RowNode.Subquery(number, form, names, rows));
        return number;
    }

    RelOptCluster relations() {
        return cluster;
    }

    /** How subqueries may be executed where joins can be made of them. */
    SubqueryStrategy allowed(SubqueryStrategy where) {
        return fallback == null ? where : SubqueryStrategy.ROW_BY_ROW;
    }

    private RelNode ready(RelNode tree) {
        RelBuilder builder = RelBuilders.FACTORY.create(cluster, null);
        return pushedDown(trimmed(run(CONDITIONS, joined(tree, builder)), builder));
    }

    /**
     * Turns subqueries into joins.
     *
     * @throws QueryException NOT_SUPPORTED_YET if they have to be executed row by row
     */
    private RelNode joined(RelNode tree, RelBuilder builder) {
        try {
            return Decorrelation.decorrelate(run(ROWS_AROUND, run(SUBQUERIES, tree)), builder, readsOnce);
        } catch (RuntimeException failure) {
            throw failure instanceof QueryException || fallback != null
                    ? failure
                    : QueryException.of(
                            QueryErrorCode.NOT_SUPPORTED_YET,
                            "Calcite cannot decorrelate them ("
                                    + failure.getClass().getSimpleName() + ")",
                            failure);
        }
    }

    private static RelNode trimmed(RelNode tree, RelBuilder builder) {
        StoppablePlanner.checkRunning();
        return new RelFieldTrimmer(null, builder).trim(tree.accept(new EmptyInputs()));
    }

    /** The same tree with its conditions as near to the tables as they go. */
    static RelNode pushedDown(RelNode tree) {
        return run(LEAVES, run(CONDITIONS, tree));
    }

    private static RelNode run(HepProgram program, RelNode tree) {
        HepPlanner planner = new StoppablePlanner(program);
        planner.setRoot(tree);
        return planner.findBestExp();
    }
}
