package io.partita.planner.optimize.algebra;

import io.partita.planner.bind.bound.BoundRelation;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.SubqueryFunction;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.optimize.algebra.conversion.LeafAccess;
import io.partita.planner.optimize.algebra.conversion.LookedUpSubtrees;
import io.partita.planner.optimize.algebra.conversion.RelationConversion;
import io.partita.planner.optimize.algebra.decorrelation.Decorrelation;
import io.partita.planner.optimize.algebra.node.RelBuilders;
import io.partita.planner.optimize.algebra.rule.Rewrites;
import io.partita.planner.optimize.algebra.rule.StoppablePlanner;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.tools.RelBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Plans queries over any number of tables: subqueries become joins, conditions go down to the tables, columns that
 * nobody needs are dropped, and what is left is converted, which is where joins find their way. A subquery of which no
 * join can be made is a plan of its own, executed for the rows around it. One object plans one statement.
 */
public final class RelationPlanner {

    private final RelOptCluster cluster = Rewrites.cluster();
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
        return Rewrites.reduced(joined(tree, builder), builder);
    }

    /**
     * Turns subqueries into joins.
     *
     * @throws QueryException NOT_SUPPORTED_YET if they have to be executed row by row
     */
    private RelNode joined(RelNode tree, RelBuilder builder) {
        try {
            return Decorrelation.decorrelate(Rewrites.correlated(tree), builder, readsOnce);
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
}
