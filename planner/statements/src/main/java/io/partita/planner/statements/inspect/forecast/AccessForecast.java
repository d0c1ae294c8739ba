package io.partita.planner.statements.inspect.forecast;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.TableAccess;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.CostModel;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The cost of one table access: from the sizes of its table, or from a trial where those say too little. */
final class AccessForecast {
    private final Evidence evidence;
    private final GivenValues values;
    private final Extents extents;
    private final boolean consistentReads;
    private final boolean isOfWrite;

    AccessForecast(Evidence evidence, GivenValues values, boolean consistentReads, boolean isOfWrite) {
        this.evidence = evidence;
        this.values = values;
        this.extents = new Extents(evidence, values);
        this.consistentReads = consistentReads;
        this.isOfWrite = isOfWrite;
    }

    /**
     * One run of an access.
     *
     * @param standsAlone whether its path needs no values of other rows
     */
    Flow of(TableAccess access, Amount wanted, boolean standsAlone) {
        List<BranchExtent> branches = extents.of(access);
        AccessCost modelled = modelled(access, branches, wanted);
        AccessCost cost = standsAlone
                        && wanted.expected() > 0
                        && !(access.path() instanceof AccessPath.VectorSearch)
                        && deservesTrial(modelled)
                ? evidence.trial(access, (long) Math.ceil(wanted.expected()), isOfWrite)
                        .map(trial -> tried(modelled, trial, wanted))
                        .orElse(modelled)
                : modelled;
        boolean isWhole =
                isWhole(access) && wanted.isAll() && !branches.get(0).target().leavesRowsOut();
        return new Flow(
                cost.rows(),
                List.of(cost),
                key(access, branches),
                isWhole ? branches.get(0).target().table() : null);
    }

    /** The one row with the number of items of an access. */
    Flow ofCount(TableAccess access, boolean standsAlone) {
        Amount runs = isWhole(access)
                ? evidence.isCounted(access)
                        .map(known -> known ? Amount.ZERO : Amount.ONE)
                        .orElse(Amount.ONE.orLess())
                : Amount.ONE;
        return of(access, Amount.ALL, standsAlone).times(runs).yielding(Amount.ONE);
    }

    /** Lookups by distinct keys read no item twice. By all keys of a parent, they read each of its children. */
    Flow ofDistinctKeys(AccessCost ofKey, Flow outer) {
        AccessCost cost = ofKey.times(outer.rows(), BatchGetRequest.MAX_KEYS);
        List<BranchExtent> branches = extents.of(ofKey.access());
        if (branches.size() == 1 && !branches.get(0).isLookup()) {
            BranchExtent one = branches.get(0);
            Amount all = extents.all(one.target());
            Amount items = findsAllChildren(ofKey, one, outer.allOf())
                    ? all
                    : cost.items().atMost(all);
            BranchExtent together =
                    new BranchExtent(one.target(), one.parts().times(outer.rows()), items, false, one.fetchesItems());
            AccessCost whole = modelled(ofKey.access(), List.of(together), Amount.ALL);
            cost = new AccessCost(
                    ofKey.access(), whole.units(), cost.roundTrips(), whole.items(), whole.rows(), cost.runs(), false);
        }
        return new Flow(cost.rows(), List.of(cost));
    }

    private static boolean findsAllChildren(AccessCost ofKey, BranchExtent extent, @Nullable SqlTable parent) {
        QueryRange range = onlyRange(ofKey.access().path());
        List<String> columns = List.of(extent.target().key().partition().name());
        return parent != null
                && range != null
                && range.equals(new QueryRange(LookedUp.of(-1), null))
                && ofKey.items().equals(extent.items())
                && !extent.target().mayHoldNulls()
                && extent.target().table().rules().all(TableConstraint.ForeignKey.class).stream()
                        .anyMatch(key -> key.isEnforced()
                                && key.columns().equals(columns)
                                && key.parent().equals(parent.name())
                                && key.referenced().equals(parent.primaryKey()));
    }

    private static @Nullable QueryRange onlyRange(AccessPath path) {
        if (path instanceof AccessPath.FanOut fanOut) {
            return fanOut.branches().size() == 1 ? onlyRange(fanOut.branches().get(0)) : null;
        }
        return path instanceof AccessPath.KeyQuery query
                ? query.range()
                : path instanceof AccessPath.IndexQuery query ? query.range() : null;
    }

    /** The attribute that tells the rows apart: a primary key of one attribute, or the sort key within an item collection. */
    private static @Nullable Scalar key(TableAccess access, List<BranchExtent> branches) {
        if (branches.isEmpty()) {
            return null;
        }
        KeySchema key = branches.get(0).target().tableKey();
        KeySchema.KeyAttribute attribute =
                key.sort() == null ? key.partition() : access.path() instanceof AccessPath.KeyQuery ? key.sort() : null;
        return attribute == null ? null : new Scalar.Attribute(Path.of(attribute.name()));
    }

    private AccessCost modelled(TableAccess access, List<BranchExtent> branches, Amount wanted) {
        Cardinality shares = access.estimate().cardinality();
        Amount passing = access.filter() == null ? Amount.ONE : new Amount(0, shares.filtered(), 1);
        Amount qualifying = access.remainder() == null ? passing : new Amount(0, shares.qualifying(), 1);
        Amount units = Amount.ZERO;
        Amount items = Amount.ZERO;
        Amount rows = Amount.ZERO;
        double roundTrips = 0;
        for (BranchExtent branch : branches) {
            AccessTarget target = branch.target();
            Amount yield = qualifying.times(branch.isLookup() ? Amount.ONE.orLess() : Amount.ONE);
            Amount needed = wanted.per(yield);
            if (yield.expected() < 1 && isScan(access)) {
                // A scan with a condition asks for whole pages.
                needed = needed.atLeast(Amount.guess(CostModel.itemsOfAPage(target.size())));
            }
            boolean isOnePart = branches.size() == 1 && branch.parts().most() <= 1;
            Amount read = branch.items()
                    .atMost(
                            isOnePart || wanted.isAll()
                                    ? needed
                                    : needed.orLess().orMore());
            CostModel cost = model(access, target.isGlobalIndex());

            units = units.plus(branch.units(read, cost));
            if (branch.fetchesItems()) {
                TableDescription.Size table = target.table().description().size();
                units = units.plus(
                        read.times(passing).map(keys -> model(access, false).lookups(table, keys)));
            }
            roundTrips = Math.max(roundTrips, CostModel.roundTrips(target, read.expected(), branch.fetchesItems()));
            items = items.plus(read);
            rows = rows.plus(read.times(yield));
        }
        return new AccessCost(access, units, roundTrips, items, rows.atMost(wanted), 1, false);
    }

    private CostModel model(TableAccess access, boolean isGlobalIndex) {
        return new CostModel(
                !isGlobalIndex && (isOfWrite || Objects.requireNonNullElse(access.consistent(), consistentReads)));
    }

    /** The size of a table says what its scan costs. Only the rows that a condition keeps are open. */
    private boolean deservesTrial(AccessCost modelled) {
        TableAccess access = modelled.access();
        return access.estimate().cardinality().narrowing().stream().noneMatch(LookedUp::isIn)
                && (!isWhole(access) || modelled.units().isGuess())
                && (isScan(access)
                                ? modelled.units().expected()
                                : modelled.units().least())
                        < Evidence.Trial.MOST_UNITS
                && access.parts().stream()
                        .allMatch(part -> values.suffice(part.filter()) && values.suffice(part.remainder()));
    }

    private static AccessCost tried(AccessCost modelled, Evidence.Trial trial, Amount wanted) {
        if (!trial.isComplete() && trial.items() == 0) {
            return modelled;
        }
        boolean isSampled = modelled.access().estimate().cardinality().source() == Cardinality.Source.SAMPLE;
        boolean isAllNeeded = wanted.least() > trial.rows() || wanted.least() == wanted.expected();
        boolean isEnough =
                trial.isComplete() && (trial.rows() < wanted.expected() || wanted.most() == wanted.expected());
        BiFunction<Amount, Number, Amount> corrected = (model, measured) -> {
            double found = measured.doubleValue();
            double most = isEnough ? found : Math.max(found, model.most());
            // The geometric mean is off by the smallest factor, wherever the truth lies between the bounds.
            double between = Double.isInfinite(most) ? found : Math.sqrt(found * most);
            double expected = trial.isComplete() ? found : isSampled ? Math.max(found, model.expected()) : between;
            return new Amount(isAllNeeded ? Math.max(found, model.least()) : model.least(), expected, most);
        };
        return new AccessCost(
                modelled.access(),
                corrected.apply(modelled.units(), trial.units()),
                modelled.roundTrips(),
                corrected.apply(modelled.items(), trial.items()),
                corrected.apply(modelled.rows(), trial.rows()),
                1,
                false);
    }

    private static boolean isScan(TableAccess access) {
        return access.path() instanceof AccessPath.SegmentedScan;
    }

    private static boolean isWhole(TableAccess access) {
        return isScan(access)
                && access.filter() == null
                && access.remainder() == null
                && access.hints().only() == null;
    }
}
