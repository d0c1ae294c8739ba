package io.partita.planner.optimizer.path;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.table.TableDescription.Size;
import io.partita.planner.catalog.entity.EntityRules;
import io.partita.planner.catalog.entity.KeyEquation;
import io.partita.planner.catalog.entity.SolvedKey;
import io.partita.planner.catalog.entity.TrustedRules;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.estimate.Estimator.KeyRanges;
import io.partita.planner.optimizer.estimate.IndexTrust;
import io.partita.planner.optimizer.estimate.Latitude;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.ColumnRange;
import io.partita.planner.plans.path.Combinations;
import io.partita.planner.plans.path.CostModel;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.plans.path.KeyedAccess;
import io.partita.planner.plans.path.OrderedKey;
import io.partita.planner.plans.path.PackedTerms;
import io.partita.planner.plans.path.QueryRange;
import io.partita.planner.plans.path.RangeMatcher;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.HiddenMembers;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.type.SqlType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the possible paths of one request, and says what each costs. */
final class PathWeighing {
    /** A sort within runs reads so many times the rows that it returns; assumed. */
    private static final double RUNS = 2;

    private final AccessRequest request;
    private final Estimator estimator;
    private final boolean isConsistent;
    private final List<SolvedKey> equations;
    private final List<Scalar> keyConjuncts;

    /** The rules of a view that the read may take for true, and what follows from them for keys. */
    private final List<Scalar> assumed;

    private final List<Scalar> certain;

    PathWeighing(AccessRequest request, Estimator estimator) {
        this.request = request;
        this.estimator = estimator;
        this.isConsistent = request.rules().consistentUnits() || request.rules().mustBeConsistent();
        this.certain = HiddenMembers.opened(request.conjuncts());
        this.assumed = assumed(request, estimator);
        List<Scalar> written = presumed().stream().map(this::forKeys).toList();
        this.equations = request.table().isSqlTable() || request.rules().namedOnly()
                ? List.of()
                : SolvedKey.among(written, request.table().definition(), estimator);
        // A key follows the first of several beginnings, and that of an equation is at least as long as a label.
        this.keyConjuncts = Stream.concat(
                        equations.stream().flatMap(each -> each.conditions().stream()),
                        written.stream().flatMap(this::withPlainText))
                .toList();
    }

    private static List<Scalar> assumed(AccessRequest request, Estimator estimator) {
        EntityRules rules = request.rules().trusted();
        if (rules == null) {
            return List.of();
        }
        Set<String> ordered = AttributePaths.of(
                        request.order().stream().map(OrderTerm::value).toList())
                .attributes();
        return TrustedRules.of(
                rules,
                request.table().definition(),
                request.conjuncts(),
                ordered,
                estimator,
                request.rules()::searchOf);
    }

    /** The conditions that every qualifying item meets. */
    List<Scalar> certain() {
        return certain;
    }

    /** Those, and the rules that a read by a key may trust. */
    List<Scalar> presumed() {
        return assumed.isEmpty()
                ? certain
                : Stream.concat(certain.stream(), assumed.stream()).toList();
    }

    /** The equations without which a path might miss a member, or deliver it out of order. */
    List<Scalar> trustedBy(CostedPath path) {
        if (assumed.isEmpty() || path.path() instanceof AccessPath.SegmentedScan) {
            return List.of();
        }
        List<Scalar> own = certain.stream().map(this::forKeys).toList();
        Set<String> relied = new HashSet<>(path.target().sparseBeyond(certain));
        relied.addAll(AttributePaths.of(path.cardinality().narrowing().stream()
                        .filter(each -> !own.contains(each))
                        .toList())
                .attributes());
        if (request.sorted() && path.order().wanted()) {
            path.target().key().sorts().forEach(sort -> relied.add(sort.name()));
        }
        return assumed.stream()
                .filter(rule -> KeyEquation.among(List.of(rule), request.table().definition()).stream()
                        .anyMatch(each -> relied.contains(each.name())))
                .toList();
    }

    /** The conjuncts as keys are matched with them, and what their equations say of keys. */
    List<Scalar> keyConjuncts() {
        return keyConjuncts;
    }

    /**
     * A cast column is compared as the type of its parameter. An ordered or hidden key follows such an equality by itself, but at Amazon
     * a text column is a plain key.
     */
    private Stream<Scalar> withPlainText(Scalar conjunct) {
        if (estimator.trust() != IndexTrust.FULL
                && request.table().isSqlTable()
                && conjunct instanceof Scalar.Call call
                && call.function() == ScalarFunctions.EQUAL
                && call.operands().get(0) instanceof Scalar.Call subject
                && subject.function() == Coercion.AS_PARAMETER
                && Coercion.AS_PARAMETER.strip(subject) instanceof Scalar.Attribute column) {
            Scalar text = ScalarFunctions.CAST.of(
                    call.operands().get(1), new Scalar.Constant(AttributeValue.of(SqlType.STRING.name())));
            return Stream.of(conjunct, ScalarFunctions.EQUAL.of(column, text));
        }
        return Stream.of(conjunct);
    }

    private Scalar forKeys(Scalar conjunct) {
        return estimator.isPlain() || !LookedUp.isIn(conjunct) ? conjunct : LookedUp.forKeys(conjunct);
    }

    /** The conjuncts that the items of a path have yet to pass. */
    private List<Scalar> without(Set<Scalar> consumed) {
        return request.conjuncts().stream()
                .filter(conjunct -> !consumed.contains(forKeys(conjunct)) && !LookedUp.onlyNarrows(conjunct))
                .toList();
    }

    /** The path by a key; nothing if a query cannot say it. */
    Optional<CostedPath> keyed(AccessTarget target, KeyedAccess access) {
        KeyedPath path = new KeyedPath(target, access);
        List<Scalar> rest = without(access.consumed());
        return path.isLookup()
                ? Optional.of(lookup(target, path, rest))
                : path.ranges().map(ranges -> queries(target, path, ranges, rest));
    }

    private CostedPath lookup(AccessTarget target, KeyedPath path, List<Scalar> rest) {
        PredicateSplit split = PredicateSplit.ofLookup(rest);
        DeliveredOrder order = path.isOneKey() ? DeliveredOrder.any() : DeliveredOrder.none(request);
        Cardinality keys = cardinality(target, new KeyRanges(path.narrowing(), path.combinations(), true, 0), split);
        return new CostedPath(
                target,
                path.lookup(),
                split,
                order,
                new Estimate(
                        new CostModel(isConsistent).lookups(target.size(), keys.items()),
                        1,
                        keys.items(),
                        rows(keys.rows()),
                        keys));
    }

    /** All conjuncts remain, because a guard does not tell a local time from an instant. */
    CostedPath unique(AccessPath.UniqueLookup lookup) {
        AccessTarget target = AccessTarget.of(request.table());
        PredicateSplit split = PredicateSplit.ofLookup(without(Set.of()));
        Set<Scalar> narrowing = keyConjuncts().stream()
                .filter(conjunct -> lookup.parts().stream()
                        .anyMatch(part -> lookup.values()
                                .contains(new PackedTerms(List.of(conjunct), estimator).equalValues(part, true))))
                .collect(Collectors.toSet());
        Cardinality keys =
                cardinality(target, new KeyRanges(List.of(narrowing), lookup.combinations(), true, 0), split);
        CostModel cost = new CostModel(isConsistent);
        double units = cost.lookups(Size.ZERO, keys.items()) + cost.lookups(target.size(), keys.items());
        return new CostedPath(
                target,
                lookup,
                split,
                DeliveredOrder.none(request),
                new Estimate(
                        units,
                        CostModel.roundTrips(target, keys.items(), true),
                        2 * keys.items(),
                        rows(keys.rows()),
                        keys));
    }

    private CostedPath queries(AccessTarget target, KeyedPath path, List<QueryRange> ranges, List<Scalar> rest) {
        PredicateSplit split = PredicateSplit.ofQuery(target, rest);
        DeliveredOrder order = DeliveredOrder.ofQueries(
                target, request, ranges, path.combinations() > 1 || path.isLookedUp(), equations);
        boolean areUnique = ranges.stream().allMatch(range -> target.isUniqueBy(range.fixed()));
        KeyRanges read = new KeyRanges(
                path.narrowing(),
                ranges.size(),
                areUnique,
                ranges.stream().mapToDouble(range -> Guesses.of(target, range)).sum());
        return costed(target, fetches -> path.queries(ranges, order, fetches), read, split, order);
    }

    /** The range of an ordered key; nothing if it neither narrows the read nor gives an order that is worth it. */
    Optional<CostedPath> range(OrderedKey key) {
        RangeMatcher.Match match = RangeMatcher.match(key, keyConjuncts(), estimator);
        ColumnRange range = match.range();
        RangeOrdering ordering = new RangeOrdering(key, range, request, estimator);
        DeliveredOrder order = ordering.delivered();
        AccessTarget target = key.target();
        PredicateSplit split = PredicateSplit.ofRange(target, without(match.consumed()));
        boolean isUseful = range.width() > 0
                || skipsMostRows(key, match)
                || (order.presorted() > 0 && (target.covers(needed(split, order)) || request.rows() != null));
        if (!isUseful || (request.rules().wantsSegments() && range.reach() != Reach.EQUALITY)) {
            return Optional.empty();
        }
        double count = Combinations.count(range.equal());
        KeyRanges read = new KeyRanges(
                List.of(match.narrowing()),
                count,
                target.isUniqueBy(key.attributesWithin(range.fixed())),
                count * Guesses.of(target, range));
        return Optional.of(costed(
                target,
                fetches -> new AccessPath.KeyRange(key, range, ordering.order(), fetches, null),
                read,
                split,
                order));
    }

    /** Whether IS NOT NULL leaves few entries of a key. Only statistics can tell. */
    private boolean skipsMostRows(OrderedKey key, RangeMatcher.Match match) {
        if (!match.range().excludesNull()
                || key.columns().get(0).part().isRequired()
                || estimator.latitude() != Latitude.FREE) {
            return false;
        }
        estimator.noteChoice();
        return estimator.hasSample(request.table())
                && estimator
                                        .of(
                                                key.target(),
                                                new KeyRanges(List.of(Set.of()), 1, false, 0),
                                                List.copyOf(match.narrowing()),
                                                List.of())
                                        .qualifying()
                                * CostModel.FILTER
                        < 1;
    }

    CostedPath scan(AccessTarget target) {
        String index = target.index() == null ? null : target.name();
        return costed(
                target,
                fetches -> new AccessPath.SegmentedScan(
                        target.table(), index, request.rules().segments(), fetches),
                new KeyRanges(
                        List.of(Set.of()), 1, false, (double) target.size().items()),
                PredicateSplit.ofScan(target, without(Set.of())),
                DeliveredOrder.none(request));
    }

    /** @param path gets whether the items have to be fetched for the entries */
    private CostedPath costed(
            AccessTarget target,
            Function<Boolean, AccessPath> path,
            KeyRanges ranges,
            PredicateSplit pushed,
            DeliveredOrder order) {
        // Each request of a batch would carry all of its keys in a filter, which its own key has made all but true.
        PredicateSplit split = pushed.keeping(conjunct -> LookedUp.isIn(conjunct)
                && (!equations.isEmpty() || ranges.narrowing().get(0).contains(forKeys(conjunct))));
        // An entry may be older than its item, and a write must not copy or test old values.
        boolean fetches = !target.covers(needed(split, order))
                || (target.isGlobalIndex() && estimator.trust() == IndexTrust.ONLY_NAMED);
        Cardinality all = cardinality(target, ranges, split);
        double read = all.items();
        Long wanted = request.rows();
        if (wanted != null && order.stopsEarly() && !request.counting()) {
            read = Math.min(read, wanted * (order.wanted() ? 1 : RUNS) / all.qualifying());
        }
        double fetched = fetches ? Math.ceil(read * all.filtered()) : 0;
        CostModel cost = new CostModel(isConsistent);
        double units = cost.ranges(target, read, all.ranges())
                + cost.lookups(request.table().description().size(), fetched);
        return new CostedPath(
                target,
                path.apply(fetches),
                split,
                order,
                new Estimate(
                        units,
                        CostModel.roundTrips(target, read / Math.max(1, all.ranges()), fetches),
                        read + fetched,
                        rows(read * all.qualifying()),
                        all));
    }

    /** A guess is never less than one row. */
    private double rows(double expected) {
        return estimator.hasSample(request.table()) ? expected : Math.ceil(expected);
    }

    private Cardinality cardinality(AccessTarget target, KeyRanges ranges, PredicateSplit split) {
        return estimator.of(target, ranges, conjuncts(split.filter()), conjuncts(split.remainder()));
    }

    private List<Scalar> conjuncts(@Nullable Scalar predicate) {
        return PredicateSplit.conjuncts(predicate).stream().map(this::forKeys).toList();
    }

    /** All that is read of an item: for the rows, for what remains of the predicate, for a sort in memory. */
    AttributePaths needed(PredicateSplit split, DeliveredOrder order) {
        AttributePaths needed = request.output().plus(split.remainderPaths());
        return order.wanted() ? needed : needed.plus(request.ordering());
    }
}
