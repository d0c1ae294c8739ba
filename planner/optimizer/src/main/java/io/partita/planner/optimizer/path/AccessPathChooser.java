package io.partita.planner.optimizer.path;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.RuleText;
import io.partita.planner.catalog.constraint.SessionClock;
import io.partita.planner.catalog.table.OffsetTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.estimate.IndexTrust;
import io.partita.planner.optimizer.estimate.Latitude;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.AccessTarget;
import io.partita.planner.plans.path.Candidate;
import io.partita.planner.plans.path.ComputedTimes;
import io.partita.planner.plans.path.Estimate;
import io.partita.planner.plans.path.KeyColumn;
import io.partita.planner.plans.path.KeyMatcher;
import io.partita.planner.plans.path.KeyedAccess;
import io.partita.planner.plans.path.OrderedKey;
import io.partita.planner.plans.path.PackedTerms;
import io.partita.planner.plans.path.PathRules;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Exclusion;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.IndexBuckets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how a statement reaches a table. It finds the possible paths, and {@link PathRanking} ranks them.
 *
 * <p>A scan is chosen only where no key serves, whatever the estimates say: they may be old, and a path by a key stays
 * cheap as the table grows.
 * An index stands for the table only if it holds every item that qualifies.
 */
public final class AccessPathChooser {
    /** An index with this share of the rows, or less, is scanned rather than a range without two bounds is read. */
    private static final double SMALL_INDEX = 0.1;

    private static final int MOST_RIVALS = 3;

    private final AccessRequest request;
    private final Estimator estimator;
    private final PathWeighing weighing;

    /** Whether the request is one alternative of an OR. */
    private final boolean isOfUnion;

    private final List<Candidate> passedOver = new ArrayList<>();

    /** What would admit the indexes that have a key condition, but may lack items. */
    private final List<String> admissions = new ArrayList<>();

    private AccessPathChooser(AccessRequest request, Estimator estimator, boolean isOfUnion) {
        this.isOfUnion = isOfUnion;
        this.request = request;
        this.estimator = estimator;
        this.weighing = new PathWeighing(request, estimator);
    }

    /**
     * The path for a request.
     *
     * @throws io.partita.planner.values.error.QueryException if an index that a hint asks for cannot serve
     */
    public static AccessChoice choose(AccessRequest request, Estimator estimator) {
        return choose(request, estimator, false);
    }

    private static AccessChoice choose(AccessRequest request, Estimator estimator, boolean isOfUnion) {
        if (request.rows() != null && request.rows() == 0) {
            return nothing("LIMIT 0");
        }
        AccessRequest inverted = request.with(KeyInversion.apply(request.table(), request.conjuncts(), estimator));
        return new Contradictions(estimator, rangedAttributes(request.table()))
                .find(inverted.conjuncts())
                .map(AccessPathChooser::nothing)
                .orElseGet(() -> new AccessPathChooser(inverted, estimator, isOfUnion).choose());
    }

    private static Set<String> rangedAttributes(SqlTable table) {
        Set<String> names = new HashSet<>();
        TableDefinition definition = table.description().definition();
        addRanged(definition.key(), names);
        definition.indexes().forEach(index -> addRanged(index.key(), names));
        return names;
    }

    private static void addRanged(KeySchema key, Set<String> names) {
        if (key.ordered()) {
            key.attributes().forEach(attribute -> names.add(attribute.name()));
        } else if (key.sort() != null) {
            names.add(key.sort().name());
        }
    }

    private static AccessChoice nothing(String reason) {
        Candidate chosen = new Candidate("Nothing: " + reason, "chosen");
        return new AccessChoice(
                new AccessPath.Nothing(reason),
                null,
                null,
                List.of(),
                true,
                0,
                Estimate.NOTHING,
                List.of(chosen),
                List.of(),
                AccessChoice.Departure.NONE);
    }

    private AccessChoice choose() {
        List<AccessTarget> targets = targets();
        List<CostedPath> keyed = keyed(targets);
        CostedPath plain = keyed.isEmpty() ? cheapestScan(targets) : plain(keyed);
        boolean mustBeCurrent = estimator.latitude() == Latitude.CURRENT_ROWS && !PathRanking.mayLag(plain);
        List<CostedPath> allowed = keyed.stream()
                .filter(path -> !mustBeCurrent || !PathRanking.mayLag(path))
                .toList();
        CostedPath chosen = allowed.isEmpty()
                ? plain
                : new PathRanking(request, estimator).contenders(allowed).get(0);
        checkEntries(chosen);
        Optional<String> contradiction =
                new Contradictions(estimator, chosen.rangedAttributes()).find(request.conjuncts());
        if (contradiction.isPresent()) {
            return nothing(contradiction.get());
        } else if (!chosen.path().equals(plain.path())) {
            estimator.noteDeparture();
            List<OrderTerm> relied = reliedOrder(plain, chosen);
            if (!relied.isEmpty()) {
                return choose(request.orderedBy(relied), estimator)
                        .inOrderOf(relied.stream().map(OrderTerm::value).toList());
            }
        }
        AccessChoice choice = choice(
                chosen,
                keyed,
                plain.path().reach() == Reach.EQUALITY && chosen.path().reach() != Reach.EQUALITY);
        if (choice.path() instanceof AccessPath.IndexQuery query
                && request.rules().consistentUnits()) {
            Optional<CostedPath> guarded =
                    UniquePaths.ofOneValue(request, estimator).map(weighing::unique);
            if (guarded.isPresent()) {
                return choice.withPath(query.after(choice(guarded.get(), List.of(), false)));
            }
        }
        return keyed.size() > 1 && isDoubtful(chosen)
                ? choice.withPath(chosen.path().withRival(rival(chosen)))
                : choice;
    }

    /** The path that guesses would choose. Statistics only matter among paths of one reach, and so for the order of documents and for lag. */
    private CostedPath plain(List<CostedPath> keyed) {
        if (keyed.size() == 1
                || !estimator.hasSample(request.table())
                || (request.table().isSqlTable() && estimator.latitude() == Latitude.FREE)) {
            return Collections.min(keyed, CostedPath.BEST_FIRST);
        }
        AccessPathChooser guessing = new AccessPathChooser(
                request, new Estimator(estimator, Estimator.Basis.PLAIN, estimator.trust()), isOfUnion);
        return guessing.keyed(guessing.targets()).stream()
                .min(CostedPath.BEST_FIRST)
                .orElse(keyed.get(0));
    }

    private List<CostedPath> keyed(List<AccessTarget> targets) {
        List<CostedPath> keyed = new ArrayList<>();
        targets.forEach(target -> keyed.addAll(byKey(target)));
        UniquePaths.of(request.with(weighing.keyConjuncts()), estimator)
                .forEach(lookup -> keyed.add(weighing.unique(lookup)));
        keyed.removeIf(path -> path.path().reach() == Reach.OPEN
                && targets.stream().anyMatch(scanned -> isScannable(scanned) && isMuchSmaller(scanned, path.target())));
        PathRules rules = request.rules();
        if (!isOfUnion
                && keyed.stream().noneMatch(PathRanking::hasFewKeys)
                && !rules.namedOnly()
                && !rules.wantsSegments()
                && request.index() == null
                && rules.onlyIndex() == null) {
            keyed.addAll(new UnionPaths(request, weighing, part -> choose(part, estimator, true)).beside(keyed));
        }
        return keyed;
    }

    /** A query of a document table returns its items in the order of its sort key, without ORDER BY. */
    private List<OrderTerm> reliedOrder(CostedPath plain, CostedPath chosen) {
        boolean isOneQuery =
                plain.path() instanceof AccessPath.KeyQuery || plain.path() instanceof AccessPath.IndexQuery;
        if (!isOneQuery
                || isOfUnion
                || request.sorted()
                || request.counting()
                || request.table().isSqlTable()
                || chosen.path() instanceof AccessPath.KeyLookup) {
            return List.of();
        }
        return plain.target().key().sorts().stream()
                .filter(sort -> !Hidden.isName(sort.name()))
                .map(sort -> new OrderTerm(
                        KeyColumn.plain(request.table(), sort, false).part().value(), sort.name(), true, false))
                .toList();
    }

    /**
     * Whether another path may turn out to be much shorter. A limit ends an order early only if rows qualify near its beginning, which no estimate knows.
     * Nor does one know the items of a value without statistics, or those that were written after the sample.
     */
    private boolean isDoubtful(CostedPath chosen) {
        AccessPath path = chosen.path();
        boolean canRace = path instanceof AccessPath.KeyRange
                || (!estimator.isPlain()
                        && (path instanceof AccessPath.KeyQuery || path instanceof AccessPath.IndexQuery));
        if (!canRace
                || isOfUnion
                || path.fetchesItems()
                || chosen.cardinality().narrowing().containsAll(request.conjuncts())
                || request.conjuncts().stream()
                        .anyMatch(conjunct -> conjunct.isVolatile() || LookedUp.isIn(conjunct))) {
            return false;
        }
        boolean reliesOnLimit = request.rows() != null && chosen.order().stopsEarly();
        return switch (chosen.cardinality().source()) {
            case SCHEMA -> false;
            case SAMPLE -> reliesOnLimit;
            case BEYOND_SAMPLE -> true;
            case GUESS -> path.reach() == Reach.EQUALITY || (reliesOnLimit && request.sorted());
        };
    }

    /** The best paths that follow a conjunct which the chosen one only tests, or null. */
    private AccessPath.@Nullable Rival rival(CostedPath chosen) {
        AttributePaths read = request.output()
                .plus(request.ordering())
                .plus(AttributePaths.of(request.conjuncts()))
                .plus(keys(chosen.target()));
        AccessPathChooser others = new AccessPathChooser(request.part(request.conjuncts(), read), estimator, false);
        boolean mustBeCurrent = estimator.latitude() != Latitude.FREE
                && chosen.path().reach() == Reach.EQUALITY
                && !PathRanking.mayLag(chosen);
        List<CostedPath> paths = others.keyed(others.targets()).stream()
                .filter(path -> path.path() instanceof AccessPath.Union
                        || !chosen.cardinality()
                                .narrowing()
                                .containsAll(path.cardinality().narrowing()))
                .filter(path -> !mustBeCurrent || !PathRanking.mayLag(path))
                .toList();
        if (paths.isEmpty() || !chosen.target().covers(read)) {
            return null;
        }
        estimator.noteDeparture();
        return new AccessPath.Rival(
                new PathRanking(others.request, estimator)
                        .contenders(paths).stream()
                                .limit(estimator.hasSample(request.table()) ? 1 : MOST_RIVALS)
                                .map(path -> others.choice(path, List.of(), false))
                                .toList(),
                PredicateSimplifier.conjunction(Exclusion.safeFirst(request.conjuncts())));
    }

    /** The paths by the key of a target. A range is among them if it does more than the queries. */
    private List<CostedPath> byKey(AccessTarget target) {
        List<KeyedAccess> ways = isComplete(target)
                ? KeyedAccess.find(new KeyMatcher(request.table(), target.key(), estimator), conjunctsFor(target))
                : List.of();
        List<CostedPath> paths = new ArrayList<>();
        ways.stream()
                .filter(way -> !way.repeats(ways.get(0)))
                .forEach(way -> weighing.keyed(target, way).ifPresent(paths::add));
        range(target)
                .filter(range -> paths.stream().allMatch(query -> range.improves(query, request)))
                .ifPresent(range -> paths.add(0, range));
        if (ways.isEmpty() && paths.isEmpty()) {
            passOver(target, withoutKeyCondition(target));
        }
        return paths;
    }

    private List<Scalar> conjunctsFor(AccessTarget target) {
        List<Scalar> usable = OffsetTimes.areNoted(request.table())
                ? weighing.keyConjuncts().stream()
                        .filter(conjunct -> AttributePaths.of(List.of(conjunct)).attributes().stream()
                                .noneMatch(name -> isDistrusted(target, name)))
                        .toList()
                : weighing.keyConjuncts();
        return ComputedTimes.with(
                EqualTimes.asRanges(
                        usable.stream()
                                .filter(conjunct -> !comparesUnsorted(conjunct, target))
                                .toList(),
                        target.key(),
                        request.rules().offsets()),
                target,
                request.rules().isInUtc(),
                estimator);
    }

    private boolean comparesUnsorted(Scalar conjunct, AccessTarget target) {
        return conjunct.has(part -> part instanceof Scalar.Call call
                && call.function() == ScalarFunctions.TIME_ORDER
                && call.operands().get(0) instanceof Scalar.Attribute time
                && target.key().contains(time.path().attribute())
                && request.rules().hasUnsortedTimes(time.path().attribute()));
    }

    private boolean isDistrusted(AccessTarget target, String attribute) {
        return target.key().contains(attribute)
                && request.table().isTimestamp(attribute)
                && (request.rules().distrustsTimes()
                        || (OffsetTimes.areNoted(request.table()) && hasValues(attribute)));
    }

    /** A range can be widened by the possible offsets, but a lookup cannot try them all. */
    private boolean hasValues(String attribute) {
        return weighing.keyConjuncts().stream()
                .anyMatch(conjunct -> KeyTerm.of(conjunct) instanceof KeyTerm.Equality equality
                        && equality.attribute().equals(attribute));
    }

    /** An index that is read by its name has no entries with NULL, and PartiQL reads as DynamoDB does. */
    private Optional<CostedPath> range(AccessTarget target) {
        boolean addsNulls = target.named()
                && !Collections.disjoint(
                        target.sparseBeyond(request.conjuncts()), target.key().nullable());
        return request.rules().namedOnly()
                        || addsNulls
                        || target.key().attributes().stream()
                                .anyMatch(attribute -> isDistrusted(target, attribute.name()))
                        || (target.key().ordered()
                                && weighing.keyConjuncts().stream()
                                        .anyMatch(conjunct -> comparesUnsorted(conjunct, target)))
                ? Optional.empty()
                : OrderedKey.of(target, request.rules().isInUtc())
                        .flatMap(weighing::range)
                        .filter(path -> !(request.rules().withoutRanges().contains(target.name())
                                && path.path() instanceof AccessPath.KeyRange range
                                && range.range().equal().isEmpty()));
    }

    /** Whether a query or scan finds every item that qualifies. These pass over the entries with NULL. */
    private boolean isComplete(AccessTarget target) {
        return target.named() || target.sparseBeyond(weighing.presumed()).isEmpty();
    }

    /** A scan trusts no rule. */
    private boolean isScannable(AccessTarget target) {
        return target.named() || target.sparseBeyond(weighing.certain()).isEmpty();
    }

    private boolean isMuchSmaller(AccessTarget scanned, AccessTarget other) {
        // An index of all rows only seems smaller while it lags.
        return scanned.leavesRowsOut()
                && scanned.covers(AttributePaths.of(request.conjuncts()).plus(request.output()))
                && scanned.size().items() < SMALL_INDEX * other.size().items();
    }

    /** All of an index entry is what the index holds; a condition on what it does not hold would need the items. */
    private void checkEntries(CostedPath chosen) {
        if (chosen.target().named()
                && request.output().isWhole()
                && !chosen.target().covers(chosen.split().remainderPaths())) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "the index " + chosen.target().name()
                            + " does not hold every attribute of the condition, and * is what it"
                            + " holds; name the columns to read the items too, or read the table");
        } else if (chosen.target().named()
                && request.output().isWhole()
                && chosen.path().fetchesItems()
                && chosen.target().index().projection().kind() != IndexProjection.Kind.ALL
                && estimator.trust() == IndexTrust.ONLY_NAMED) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "* is what the index " + chosen.target().name()
                            + " holds, and a write must not copy values that may be outdated; name the columns, so that the items are read");
        }
    }

    /** Of scans only one that needs nothing fetched: an index that is scanned for its keys is no saving. */
    private CostedPath cheapestScan(List<AccessTarget> targets) {
        List<CostedPath> scans =
                targets.stream().filter(this::isScannable).map(weighing::scan).toList();
        CostedPath table = scans.get(0);
        return scans.stream()
                .filter(scan -> scan.path() instanceof AccessPath.SegmentedScan segmented && !segmented.fetchesItems())
                .min(Comparator.comparing(CostedPath::estimate))
                .filter(scan -> scan.estimate().compareTo(table.estimate()) < 0)
                .orElse(table);
    }

    private AccessChoice choice(CostedPath chosen, List<CostedPath> weighed, boolean replacesKeys) {
        List<Candidate> considered = new ArrayList<>();
        considered.add(chosen.candidate(true));
        weighed.stream().filter(each -> !each.equals(chosen)).forEach(each -> considered.add(each.candidate(false)));
        if (!(chosen.path() instanceof AccessPath.Union)) {
            considered.addAll(passedOver);
        }
        List<String> advice = !admissions.isEmpty()
                ? admissions
                : chosen.path() instanceof AccessPath.SegmentedScan
                        ? new ScanAdvice(request, estimator).list()
                        : new ScanAdvice(request, estimator).narrowing(chosen);
        return new AccessChoice(
                chosen.path(),
                chosen.split().filter(),
                chosen.split().remainder(),
                projection(chosen),
                chosen.order().wanted(),
                chosen.order().presorted(),
                chosen.estimate(),
                considered,
                advice,
                new AccessChoice.Departure(replacesKeys, List.of(), weighing.trustedBy(chosen)));
    }

    private List<Path> projection(CostedPath chosen) {
        AttributePaths needed = chosen.path() instanceof AccessPath.Union
                ? UnionPaths.output(request)
                : weighing.needed(chosen.split(), chosen.order());
        if (needed.isWhole()) {
            return List.of();
        }
        boolean several =
                chosen.path() instanceof AccessPath.FanOut || chosen.path() instanceof AccessPath.BatchKeyLookup;
        boolean nothing = needed.isEmpty() && !request.counting();
        return (several || nothing ? needed.plus(keys(chosen.target())) : needed).projection();
    }

    /** What tells items apart, and what branches are merged by. */
    private static AttributePaths keys(AccessTarget target) {
        AttributePaths keys = new AttributePaths();
        target.tableKey().attributes().forEach(attribute -> keys.addAttribute(attribute.name()));
        KeySchema key = target.key();
        key.attributes().forEach(attribute -> keys.addAttribute(attribute.name()));
        return keys;
    }

    /** What may be read: what the statement names and, in SQL's dialect, the indexes that hold what it asks for. */
    private List<AccessTarget> targets() {
        SqlTable table = request.table();
        List<IndexDefinition> indexes = table.description().definition().indexes();
        List<AccessTarget> targets = new ArrayList<>();
        if (request.index() != null) {
            return List.of(new AccessTarget(table, index(indexes, request.index()), true));
        }
        if (request.rules().onlyIndex() != null) {
            return List.of(demanded(index(indexes, request.rules().onlyIndex())));
        }
        targets.add(AccessTarget.of(table));
        for (IndexDefinition index : request.rules().namedOnly() ? List.<IndexDefinition>of() : indexes) {
            AccessTarget target = AccessTarget.of(table, index);
            String obstacle = obstacle(target);
            IndexDoubt doubt = obstacle == null ? IndexDoubt.of(target, estimator.trust()) : null;
            if (doubt != null) {
                passOver(target, doubt.reason());
                if (hasKeyCondition(target)) {
                    admissions.add(doubt.advice());
                }
            } else if (obstacle == null) {
                targets.add(target);
            } else {
                passOver(target, obstacle);
            }
        }
        return targets;
    }

    private static IndexDefinition index(List<IndexDefinition> indexes, String name) {
        return indexes.stream()
                .filter(index -> index.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the binder let pass an index that is not there: " + name));
    }

    /** The index that a hint asks for. A hint chooses between paths to the same rows, so it is refused where they differ. */
    private AccessTarget demanded(IndexDefinition index) {
        AccessTarget target = AccessTarget.of(request.table(), index);
        String obstacle = obstacle(target);
        if (obstacle == null && !hasKeyCondition(target)) {
            obstacle = withoutKeyCondition(target);
        }
        IndexDoubt doubt = IndexDoubt.ofWriters(target, estimator.trust());
        if (obstacle == null && doubt != null) {
            obstacle = doubt.reason() + "; " + doubt.cure();
        }
        if (obstacle != null) {
            throw new QueryException(
                    QueryErrorCode.INVALID_STATEMENT,
                    "index " + index.name() + " cannot serve this statement, as a hint asks: " + obstacle);
        }
        return target;
    }

    private boolean hasKeyCondition(AccessTarget target) {
        return range(target).isPresent()
                || (isComplete(target)
                        && new KeyMatcher(request.table(), target.key(), estimator)
                                .match(conjunctsFor(target))
                                .isPresent());
    }

    private @Nullable String obstacle(AccessTarget target) {
        if (request.rules().withoutIndexes().contains(target.name())) {
            return "a hint excludes it";
        }
        if (!target.isReadable()) {
            return "it is being built";
        }
        if (request.rules().mustBeConsistent() && target.isGlobalIndex()) {
            return "it is not strongly consistent, as no global index is";
        }
        Map<String, KeyParts> hidden = PackedTerms.of(request.table(), target.key());
        if (!request.rules().isInUtc()
                && hidden.entrySet().stream()
                        .anyMatch(key -> IndexBuckets.isAttribute(key.getKey())
                                ? SessionClock.isReadBy(key.getValue().condition(), request.table()::holdsInstants)
                                : SessionClock.isReadBy(key.getValue(), request.table()::holdsInstants))) {
            return "its expression depends on the time zone of the session";
        }
        KeyParts packed = hidden.get(target.key().partition().name());
        if (packed != null
                && packed.condition() != null
                && !new PackedTerms(request.conjuncts(), estimator).implies(packed.condition())) {
            return "it holds only rows with "
                    + RuleText.bare(TableKeys.condition(
                            target.key(), request.table().rules().packed()));
        }
        List<String> sparse = target.sparseBeyond(weighing.presumed());
        if (sparse.isEmpty()
                || (target.key().nullable().containsAll(sparse) && range(target).isPresent())) {
            return null;
        }
        return target.key().partitions().stream().anyMatch(attribute -> sparse.contains(attribute.name()))
                ? withoutKeyCondition(target)
                : "it holds only items that have \"" + sparse.get(0) + "\"";
    }

    private static String withoutKeyCondition(AccessTarget target) {
        if (IndexBuckets.areIn(target.key())) {
            return "no condition on its first column";
        }
        List<KeyAttribute> partitions = target.key().partitions();
        return "no condition on " + (partitions.size() > 1 ? "each attribute of " : "") + "partition key "
                + partitions.stream()
                        .map(attribute -> '"' + TableKeys.shown(target.table(), attribute) + '"')
                        .collect(Collectors.joining(", "));
    }

    private void passOver(AccessTarget target, String reason) {
        String kind = target.index() == null ? "KeyQuery " : "IndexQuery ";
        passedOver.add(new Candidate(kind + target.name(), reason));
    }
}
