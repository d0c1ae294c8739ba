package io.partita.planner.optimize.algebra;

import io.partita.planner.bind.bound.BoundRelation;
import io.partita.planner.bind.bound.CommonIdentity;
import io.partita.planner.model.error.QueryErrorCode;
import io.partita.planner.model.error.QueryException;
import io.partita.planner.model.expression.SubqueryFunction;
import io.partita.planner.model.limit.PlanningWork;
import io.partita.planner.model.plan.Plan;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.optimize.algebra.conversion.LeafAccess;
import io.partita.planner.optimize.algebra.conversion.LookedUpSubtrees;
import io.partita.planner.optimize.algebra.conversion.RelationConversion;
import io.partita.planner.optimize.algebra.conversion.RelationConversion.Converted;
import io.partita.planner.optimize.algebra.decorrelation.Decorrelation;
import io.partita.planner.optimize.algebra.node.RelBuilders;
import io.partita.planner.optimize.algebra.rule.Rewrites;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** Each of them takes another planning of the whole statement. */
    private static final int MOST_WEIGHED_TABLES = 8;

    private final RelOptCluster cluster = Rewrites.cluster();
    private final KnownValues known;
    private final SessionOptions options;
    private final boolean readsOnce;
    private final @Nullable String fallback;
    private final SortedMap<Integer, RowNode.Subquery> subqueries = new TreeMap<>();
    private final CommonPlans commonPlans;
    private final TreeBounds bounds = new TreeBounds();
    private int numbers;
    private double units;

    /** The query of the statement, and how many of its rows are taken; null for all. */
    private record WantedRows(BoundRelation query, @Nullable Long taken) {}

    /** A plan of the statement, and its expected read units. */
    private record WeighedPlan(RowNode rows, double units, CommonPlans commonPlans) {}

    /**
     * A planner of one statement.
     *
     * @param fallback why no subquery becomes a join; null if they do where that is possible
     */
    private RelationPlanner(
            KnownValues known,
            SessionOptions options,
            boolean readsOnce,
            Set<CommonIdentity> computedOnce,
            @Nullable String fallback) {
        this.commonPlans = new CommonPlans(this, computedOnce);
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
     * @param taken how many rows the caller takes at most, or null for all
     * @throws QueryException if the statement makes no sense
     */
    public static Plan.Reading plan(
            BoundRelation.Query query,
            boolean readsOnce,
            @Nullable Long taken,
            KnownValues known,
            SessionOptions options) {
        try {
            return new Plan.Reading(
                    rows(new WantedRows(query.relation(), taken), readsOnce, known, options),
                    query.columns(),
                    query.star() != null);
        } catch (RuntimeException failure) {
            // Calcite wraps a time-out or cancellation that is thrown inside a rule.
            PlanningWork.checkRunning();
            throw failure;
        }
    }

    /** Computes a common table once if that costs fewer read units than planning it within each use. */
    private static RowNode rows(WantedRows wanted, boolean readsOnce, KnownValues known, SessionOptions options) {
        Set<CommonIdentity> once = Set.of();
        WeighedPlan inline = weighed(wanted, readsOnce, once, known, options);
        WeighedPlan best = inline;
        int weighed = 0;
        for (CommonIdentity table : inline.commonPlans().repeated()) {
            boolean isRandom = inline.commonPlans().isRandom(table);
            if (isRandom || weighed++ < MOST_WEIGHED_TABLES) {
                Set<CommonIdentity> more =
                        Stream.concat(once.stream(), Stream.of(table)).collect(Collectors.toSet());
                WeighedPlan other = weighed(wanted, readsOnce, more, known, options);
                if (isRandom || other.units() < best.units()) {
                    best = other;
                    once = more;
                }
            }
        }
        return best.rows();
    }

    private static WeighedPlan weighed(
            WantedRows wanted,
            boolean readsOnce,
            Set<CommonIdentity> computedOnce,
            KnownValues known,
            SessionOptions options) {
        try {
            return new RelationPlanner(known, options, readsOnce, computedOnce, null).statement(wanted);
        } catch (QueryException refused) {
            if (refused.code() != QueryErrorCode.NOT_SUPPORTED_YET) {
                throw refused;
            }
            return new RelationPlanner(known, options, readsOnce, computedOnce, refused.getMessage()).statement(wanted);
        }
    }

    private WeighedPlan statement(WantedRows wanted) {
        Converted rows = convert(wanted.query(), null, false, wanted.taken());
        return new WeighedPlan(
                subqueries.isEmpty()
                        ? rows.node()
                        : new RowNode.WithSubqueries(rows.node(), List.copyOf(subqueries.values()), fallback),
                units + rows.units(),
                commonPlans);
    }

    /**
     * Plans a query by itself.
     *
     * @param isRepeated whether it is executed many times
     */
    Converted convert(BoundRelation query, @Nullable OuterQuery around, boolean isRepeated) {
        return convert(query, around, isRepeated, null);
    }

    private Converted convert(
            BoundRelation query, @Nullable OuterQuery around, boolean isRepeated, @Nullable Long taken) {
        RelNode ready = ready(new RelationTree(this).build(query, around));
        return new RelationConversion(
                        new LeafAccess(known, options, isRepeated),
                        LookedUpSubtrees.outermost(known, options, names(around).size()))
                .convert(ready, taken);
    }

    private static List<String> names(@Nullable OuterQuery around) {
        return around == null || around.values() == null
                ? List.of()
                : around.values().names();
    }

    /**
     * Plans a subquery that is executed for rows of a query around it.
     *
     * @return its number
     */
    int add(BoundRelation query, SubqueryFunction.Form form, OuterQuery around) {
        int number = nextNumber();
        Converted rows = convert(query, around, true);
        add(new RowNode.Subquery(number, form, names(around), rows.node()), rows.units());
        return number;
    }

    void add(RowNode.Subquery subquery, double itsUnits) {
        subqueries.put(subquery.number(), subquery);
        units += itsUnits;
    }

    int nextNumber() {
        return ++numbers;
    }

    TreeBounds bounds() {
        return bounds;
    }

    CommonPlans commonPlans() {
        return commonPlans;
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
