package io.partita.planner.optimizer.algebra;

import io.partita.planner.binder.bound.BoundRelation;
import io.partita.planner.binder.bound.CommonIdentity;
import io.partita.planner.optimizer.algebra.conversion.LeafAccess;
import io.partita.planner.optimizer.algebra.conversion.LookedUpSubtrees;
import io.partita.planner.optimizer.algebra.conversion.RelationConversion;
import io.partita.planner.optimizer.algebra.conversion.RelationConversion.Converted;
import io.partita.planner.optimizer.algebra.decorrelation.Decorrelation;
import io.partita.planner.optimizer.algebra.decorrelation.SemiJoins;
import io.partita.planner.optimizer.algebra.node.RelBuilders;
import io.partita.planner.optimizer.algebra.rule.Rewrites;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.normal.NormalForm;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.limit.PlanningWork;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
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

    /** A subquery that is weighed is built twice, and so each one within it four times. */
    private static final int MOST_WEIGHED_SUBQUERIES = 6;

    private final RelOptCluster cluster = Rewrites.cluster();
    private final Estimator estimator;
    private final SessionOptions options;
    private final boolean readsOnce;
    private final @Nullable String fallback;
    private final SortedMap<Integer, RowNode.Subquery> subqueries = new TreeMap<>();
    private final CommonPlans commonPlans;
    private final TreeBounds bounds = new TreeBounds();
    private int numbers;
    private double units;

    /** The units of one run of each correlated subquery. */
    private double unitsOfRun;

    private final Set<OwnPlan> ownPlans;
    private final List<OwnPlan> offered = new ArrayList<>();

    /** The query of the statement, and how many of its rows are taken; null for all. */
    private record WantedRows(BoundRelation query, @Nullable Long taken) {}

    /** A plan of the statement, its expected read units, and how often its correlated subqueries run. */
    private record WeighedPlan(
            RowNode rows, double units, double runs, CommonPlans commonPlans, List<OwnPlan> offered) {}

    /** What is planned apart from the query that uses it. */
    private record Apart(Set<CommonIdentity> computedOnce, Set<OwnPlan> subqueries) {}

    /**
     * A planner of one statement.
     *
     * @param fallback why no subquery becomes a join; null if they do where that is possible
     */
    private RelationPlanner(
            Estimator estimator, SessionOptions options, boolean readsOnce, Apart apart, @Nullable String fallback) {
        this.commonPlans = new CommonPlans(this, apart.computedOnce());
        this.ownPlans = apart.subqueries();
        this.estimator = estimator;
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
            Estimator estimator,
            SessionOptions options) {
        try {
            return new Plan.Reading(
                    rows(new WantedRows(query.relation(), taken), readsOnce, estimator, options),
                    query.columns(),
                    query.star() != null);
        } catch (RuntimeException failure) {
            // Calcite wraps a time-out or cancellation that is thrown inside a rule.
            PlanningWork.checkRunning();
            throw failure;
        }
    }

    /** Computes a common table once if that costs fewer read units than planning it within each use. Subqueries are weighed in the same way. */
    private static RowNode rows(WantedRows wanted, boolean readsOnce, Estimator estimator, SessionOptions options) {
        Set<CommonIdentity> once = Set.of();
        WeighedPlan inline = weighed(wanted, readsOnce, new Apart(once, Set.of()), estimator, options);
        WeighedPlan best = inline;
        int weighed = 0;
        for (CommonIdentity table : inline.commonPlans().repeated()) {
            boolean isRandom = inline.commonPlans().isRandom(table);
            if (isRandom || weighed++ < MOST_WEIGHED_TABLES) {
                Set<CommonIdentity> more =
                        Stream.concat(once.stream(), Stream.of(table)).collect(Collectors.toSet());
                WeighedPlan other = weighed(wanted, readsOnce, new Apart(more, Set.of()), estimator, options);
                if (isRandom || other.units() < best.units()) {
                    best = other;
                    once = more;
                }
            }
        }
        Set<OwnPlan> own = Set.of();
        for (OwnPlan kind : OwnPlan.values()) {
            if (inline.offered().contains(kind)
                    && (kind == OwnPlan.OF_RANGES || inline.offered().size() <= MOST_WEIGHED_SUBQUERIES)
                    && kind.mayImprove(estimator)) {
                Set<OwnPlan> more = Stream.concat(own.stream(), Stream.of(kind)).collect(Collectors.toSet());
                WeighedPlan other = weighed(wanted, readsOnce, new Apart(once, more), estimator, options);
                if (kind == OwnPlan.OF_RANGES
                        ? OwnPlan.items(other.rows(), other.runs()) < OwnPlan.items(best.rows(), best.runs())
                        : kind.improves(other.rows(), other.units(), best.units(), estimator)) {
                    best = other;
                    own = more;
                }
            }
        }
        return best.rows();
    }

    private static WeighedPlan weighed(
            WantedRows wanted, boolean readsOnce, Apart apart, Estimator estimator, SessionOptions options) {
        try {
            return new RelationPlanner(estimator, options, readsOnce, apart, null).statement(wanted);
        } catch (QueryException refused) {
            if (refused.code() != QueryErrorCode.NOT_SUPPORTED_YET) {
                throw refused;
            }
            return new RelationPlanner(estimator, options, readsOnce, apart, refused.getMessage()).statement(wanted);
        }
    }

    private WeighedPlan statement(WantedRows wanted) {
        Converted rows = convert(wanted.query(), null, false, wanted.taken());
        double runs = OwnPlan.runs(rows.node(), rows.rows());
        return new WeighedPlan(
                subqueries.isEmpty()
                        ? rows.node()
                        : new RowNode.WithSubqueries(rows.node(), List.copyOf(subqueries.values()), fallback),
                units + unitsOfRun * runs + rows.units(),
                runs,
                commonPlans,
                offered);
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
                        new LeafAccess(
                                estimator,
                                options,
                                isRepeated && (around == null || !names(around).isEmpty()),
                                ownPlans.contains(OwnPlan.OF_RANGES)),
                        LookedUpSubtrees.outermost(
                                estimator, options, names(around).size()))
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
        estimator.noteDeparture();
        int number = nextNumber();
        Converted rows = convert(query, around, true, form == SubqueryFunction.Form.EXISTS ? Long.valueOf(1) : null);
        add(new RowNode.Subquery(number, form, names(around), rows.node()), rows.units());
        return number;
    }

    void add(RowNode.Subquery subquery, double itsUnits) {
        subqueries.put(subquery.number(), subquery);
        if (subquery.outer().isEmpty()) {
            units += itsUnits;
        } else {
            unitsOfRun += itsUnits;
        }
    }

    /** Whether a subquery of this kind gets a plan of its own, although it could become a join. */
    boolean plansApart(OwnPlan kind) {
        offered.add(kind);
        return ownPlans.contains(kind);
    }

    /** Statistics decide whether such a subquery reads ranges or holds its table. */
    void noteGuardedSubquery() {
        estimator.noteChoice();
        offered.add(OwnPlan.OF_RANGES);
    }

    int nextNumber() {
        return ++numbers;
    }

    NormalForm normalForm() {
        return new NormalForm(estimator);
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

    private RelNode withSemiJoins(RelNode tree) {
        RelNode joined = estimator.isPlain() ? tree : tree.accept(new SemiJoins());
        if (!joined.equals(tree)) {
            estimator.noteDeparture();
        }
        return joined;
    }

    private RelNode ready(RelNode tree) {
        RelBuilder builder = RelBuilders.FACTORY.create(cluster, null);
        return Rewrites.reduced(joined(tree, builder), builder, estimator);
    }

    /**
     * Turns subqueries into joins.
     *
     * @throws QueryException NOT_SUPPORTED_YET if they have to be executed row by row
     */
    private RelNode joined(RelNode tree, RelBuilder builder) {
        SearchedVectors.refuseJoin(tree);
        try {
            return Decorrelation.decorrelate(Rewrites.correlated(withSemiJoins(tree)), builder, readsOnce);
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
