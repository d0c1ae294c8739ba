package io.partita.planner.optimizer.algebra.conversion;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.optimizer.algebra.node.ItemsRel;
import io.partita.planner.optimizer.estimate.Estimator;
import io.partita.planner.optimizer.estimate.IndexTrust;
import io.partita.planner.optimizer.path.ItemSource;
import io.partita.planner.optimizer.path.NearestPaths;
import io.partita.planner.optimizer.path.PushedDown;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowNode.SortTerm;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.Guesses;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.plans.path.ScanCost;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.predicate.ComputedKey;
import io.partita.planner.values.predicate.PredicateSimplifier;
import io.partita.planner.values.predicate.Presence;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.SessionOptions.ScanPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Chooses the paths of tables, once it is known what is above them. */
public final class LeafAccess {
    /** Rows of a table that was empty when the store counted; assumed. */
    private static final double UNCOUNTED_ROWS = 1_000;

    /** A scan of such a table, assumed. */
    private static final double UNCOUNTED_UNITS = 100;

    /** More than anything that is not refused. */
    private static final double REFUSED_UNITS = 1e12;

    /** A scan of so many items takes no longer than a few lookups. */
    private static final double FEW_ITEMS = 64;

    /** About so many rows come with the first page of a scan for few. */
    private static final double FIRST_ROWS = 8;

    private static final double LOOKUP_UNITS = 0.5;
    private static final double LARGE_COLLECTION = 50;

    /** So many items of a range weigh as much as one lookup. */
    private static final double ITEMS_OF_A_LOOKUP = 2.5;

    /** Beyond its first items, a scan runs in parallel and near the data. */
    private static final double SHORT_SCAN = 1_000;

    private static final double SCANNED_ITEMS_OF_A_LOOKUP = 18;

    /** An item that qualifies also has to be decoded and joined. */
    private static final double SCANNED_ROWS_OF_A_LOOKUP = 5;

    /** Beyond so many units, the plan is that of a report. Its scan of cached columns takes the time of so many times fewer lookups. */
    private static final double SHORT_UNITS = 500;

    private static final double GAIN_OF_COLUMNS = 24;

    /** The columns that reports read of a table of this size fit into the default cache. */
    private static final long CACHED_BYTES = Runtime.getRuntime().maxMemory() / 4;

    /** Beyond the first rows, a row that a join holds takes this share of the time of a lookup. */
    private static final double HELD_ROW_UNITS = 0.1;

    private final Estimator estimator;
    private final SessionOptions options;
    private final boolean repeated;
    private final boolean repeatsRanges;
    private boolean avoidsScans;

    /** The search for the order of joins asks for the same paths many times. */
    private final Map<LeafRequest, AccessChoice> choices = new HashMap<>();

    private record LeafRequest(ConvertedRelation.Leaf leaf, List<Scalar> further) {}

    /**
     * Chooses paths of one query.
     *
     * @param repeated whether the query is executed for each row of another, so that no table should be scanned by it
     * @param repeatsRanges whether such a query reads a range between outer values each time
     */
    public LeafAccess(Estimator estimator, SessionOptions options, boolean repeated, boolean repeatsRanges) {
        this.repeatsRanges = repeatsRanges;
        this.estimator = estimator;
        this.options = options;
        this.repeated = repeated;
    }

    /** For a subtree that a join looks up. It would repeat a scan for each batch, however small the table is. */
    static LeafAccess ofLookups(Estimator estimator, SessionOptions options) {
        LeafAccess leaves = new LeafAccess(estimator, options, false, false);
        leaves.avoidsScans = estimator.hasSamples();
        return leaves;
    }

    Estimator estimator() {
        return estimator;
    }

    /** Rows, and by how many of the first wanted terms they are sorted. */
    record Ordered(ConvertedRelation.Rows rows, int presorted) {}

    /** The rows of a part; of a table, by the best path to the items that qualify. */
    ConvertedRelation.Rows rows(ConvertedRelation part) {
        if (part instanceof ConvertedRelation.Leaf leaf) {
            return rows(leaf, choose(leaf, List.of()));
        }
        return part instanceof ConvertedRelation.Subtree subtree ? subtree.rows() : (ConvertedRelation.Rows) part;
    }

    ConvertedRelation.Rows rows(ConvertedRelation.Leaf leaf, AccessChoice choice) {
        if (isHeld(leaf, choice)) {
            HeldLeaf held = HeldLeaf.of(
                    leaf, conjuncts(leaf), choice.estimate().cardinality().narrowing());
            return held.rows(
                    read(held.leaf(), choose(held.leaf(), List.of())),
                    distinct(held.leaf().items(), held.keys()).orElse(1.0));
        }
        return read(leaf, choice);
    }

    /** The rows of a part, of which so many are taken in any order; null for all. */
    ConvertedRelation.Rows some(ConvertedRelation part, @Nullable Long taken) {
        if (taken != null
                && !estimator.isPlain()
                && part instanceof ConvertedRelation.Leaf leaf
                && leaf.subqueries().isEmpty()) {
            AccessChoice choice = choose(leaf, List.of(), List.of(), taken);
            if (choice.path().reach() == Reach.EQUALITY) {
                return rows(leaf, choice);
            }
        }
        return rows(part);
    }

    /**
     * The same for a join that looks up partners until it has so many rows. At a store without the engine, a scan then begins with a small page.
     *
     * @param keptShare of the rows of the table that find a partner
     */
    ConvertedRelation.Rows first(ConvertedRelation.Leaf leaf, long taken, double keptShare) {
        ConvertedRelation.Rows all = some(leaf, taken);
        double needed = Math.max(taken / keptShare, FIRST_ROWS);
        return estimator.trust() == IndexTrust.FULL || isRefused(all) || needed >= all.rows()
                ? all
                : new ConvertedRelation.Rows(all.node(), all.fields(), needed, all.units() * needed / all.rows());
    }

    /** A subquery that is executed for each outer row reads a table again only where equalities or an order keep that short. */
    private boolean isHeld(ConvertedRelation.Leaf leaf, AccessChoice choice) {
        return repeated
                && choice.path().reach() != Reach.EQUALITY
                && !choice.departure().replacesKeys()
                && !(repeatsRanges
                        && choice.estimate().cardinality().narrowing().stream().anyMatch(LookedUp::isIn))
                && (choice.presorted() == 0
                        || !leaf.subqueries().isEmpty()
                        || !choice.estimate()
                                .cardinality()
                                .narrowing()
                                .containsAll(conjuncts(leaf).stream()
                                        .filter(LookedUp::isIn)
                                        .map(LookedUp::forKeys)
                                        .toList()));
    }

    ConvertedRelation.Rows read(ConvertedRelation.Leaf leaf, AccessChoice choice) {
        RowNode node = leaf.items().source().hints().items(choice, null);
        for (Scalar subquery : leaf.subqueries()) {
            node = new RowNode.Qualify(node, subquery);
        }
        boolean counted = estimator.hasSample(leaf.items().source().table())
                || leaf.items().source().table().description().size().items() > 0
                || choice.path().reach().compareTo(Reach.OPEN) < 0
                || choice.presorted() > 0;
        double rows = counted ? Math.max(1, choice.estimate().rows()) : UNCOUNTED_ROWS;
        return new ConvertedRelation.Rows(
                node, leaf.fields(), rows, units(leaf.items().source(), choice, counted));
    }

    private double units(ItemSource source, AccessChoice choice, boolean counted) {
        double units = Math.max(
                choice.estimate().readUnits(),
                estimator.hasSample(source.table())
                                && !(repeated && choice.path().reach() == Reach.ALL)
                        ? unitsOfItems(choice)
                        : unitsOfDoubt(choice));
        if (!(choice.path() instanceof AccessPath.SegmentedScan scan)) {
            return counted ? units : UNCOUNTED_UNITS;
        }
        ScanPolicy own = source.hints().access().scanPolicy();
        ScanPolicy policy = own == null ? options.scanPolicy().on(source.table().expectsScans()) : own;
        boolean refused = avoidsScans
                || source.hints().isScanDenied()
                || (policy == ScanPolicy.REJECT
                        && ScanCost.of(scan, source.table(), options.consistentReads())
                                .exceeds(options.scanLimitUnits()));
        if ((policy == ScanPolicy.ALLOW || policy == ScanPolicy.AUTO) && units > SHORT_UNITS && isOnColumns(scan)) {
            units = SHORT_UNITS + (units - SHORT_UNITS) / GAIN_OF_COLUMNS;
        }
        return (counted ? Math.max(units, leastUnits(scan)) : UNCOUNTED_UNITS) + (refused ? REFUSED_UNITS : 0);
    }

    /** The units of such a scan are not billed, so only its time counts. */
    private boolean isOnColumns(AccessPath.SegmentedScan scan) {
        return estimator.hasColumns()
                && options.scansFreely()
                && !repeated
                && !scan.fetchesItems()
                && scan.table().definition().settings().throughput() == null
                && scan.table().description().size().bytes() <= CACHED_BYTES;
    }

    /** What it weighs that a hash join holds rows. That counts only where scans weigh as little as their time. */
    double heldUnits(double rows) {
        return estimator.hasColumns() && options.scansFreely() ? HELD_ROW_UNITS * Math.max(0, rows - SHORT_SCAN) : 0;
    }

    /**
     * Small items cost a scan nearly no units, but time. So two of them weigh as much as a lookup, up to one batch of lookups. A repeated
     * query scans only once, while it would repeat its lookups.
     */
    private double leastUnits(AccessPath.SegmentedScan scan) {
        double items = ScanCost.of(scan, scan.table(), false).items();
        return repeated ? 0 : LOOKUP_UNITS * Math.min(BatchGetRequest.MAX_KEYS, (items - FEW_ITEMS) / 2);
    }

    /** Read units hardly count small items. Where their number is known, they weigh by the time that they take beside a lookup. */
    private static double unitsOfItems(AccessChoice choice) {
        double items = choice.estimate().items();
        double slow = choice.path().reach() == Reach.EQUALITY ? items : Math.min(items, SHORT_SCAN);
        return LOOKUP_UNITS
                * (slow / ITEMS_OF_A_LOOKUP
                        + (items - slow)
                                * (1 / SCANNED_ITEMS_OF_A_LOOKUP
                                        + choice.estimate().cardinality().qualifying() / SCANNED_ROWS_OF_A_LOOKUP));
    }

    /** A probe cannot tell a large item collection from a huge one, so such a read weighs as much as a batch of lookups. */
    private double unitsOfDoubt(AccessChoice choice) {
        Cardinality read = choice.estimate().cardinality();
        boolean isDoubtful = !estimator.isPlain()
                && read.source() == Cardinality.Source.GUESS
                && choice.path().reach() == Reach.EQUALITY
                && choice.estimate().items() >= Math.max(LARGE_COLLECTION, read.items())
                && read.narrowing().stream().noneMatch(LookedUp::isIn);
        return isDoubtful ? LOOKUP_UNITS * BatchGetRequest.MAX_KEYS : 0;
    }

    /** Whether the scan policy would refuse a scan among the reads of some rows. */
    static boolean isRefused(ConvertedRelation.Rows rows) {
        return rows.units() >= REFUSED_UNITS;
    }

    /** The conditions on the items of a table, as paths are chosen by. */
    List<Scalar> conjuncts(ConvertedRelation.Leaf leaf) {
        return simplified(leaf.items().source(), leaf.items().conjuncts());
    }

    /** The share of the items of a table that meet some of its conditions; empty without statistics. */
    Optional<Double> share(ItemsRel items, Predicate<Scalar> counts) {
        return estimator.share(
                items.source().table(),
                simplified(items.source(), items.conjuncts()).stream()
                        .filter(counts)
                        .toList());
    }

    /** How many different values some expressions have in the items that meet the conditions of a table; empty without statistics. */
    Optional<Double> distinct(ItemsRel items, List<Scalar> expressions) {
        return estimator.distinct(items.source().table(), simplified(items.source(), items.conjuncts()), expressions);
    }

    /** How many of the qualifying items have one value of some terms. */
    double rowsOfRun(ConvertedRelation.Leaf leaf, List<SortTerm> terms) {
        return estimator
                .rowsOfValue(
                        leaf.items().source().table(),
                        conjuncts(leaf),
                        terms.stream().map(SortTerm::value).toList())
                .orElse(Guesses.ROWS_OF_GROUP);
    }

    /** The path to the items that satisfy these conjuncts too. */
    AccessChoice choose(ConvertedRelation.Leaf leaf, List<Scalar> further) {
        return choices.computeIfAbsent(
                new LeafRequest(leaf, further),
                absent -> leaf.items().source().choose(pushedDown(leaf, further, List.of()), estimator));
    }

    /** The path to items in an order, if one delivers it. */
    Ordered ordered(ConvertedRelation.Leaf leaf, List<SortTerm> terms, @Nullable Long limit) {
        return ordered(leaf, terms, choose(leaf, List.of(), terms, limit));
    }

    /** The same for a sort that keeps some rows, which a vector index may find. */
    Ordered ordered(ConvertedRelation.Leaf leaf, List<SortTerm> terms, @Nullable Long limit, @Nullable Scalar kept) {
        ItemSource source = leaf.items().source();
        PushedDown wanted = pushedDown(leaf, List.of(), terms, limit);
        return ordered(
                leaf,
                terms,
                NearestPaths.choose(
                        source, wanted, kept, AttributePaths.wholeItem(), source.choose(wanted, estimator)));
    }

    /**
     * The same, but the order of a query does not count if it is only that of the text of timestamps.
     *
     * @param further conjuncts that the items satisfy too
     */
    Ordered orderedByValue(
            ConvertedRelation.Leaf leaf, List<Scalar> further, List<SortTerm> terms, @Nullable Long limit) {
        AccessChoice choice = choose(leaf, further, terms, limit);
        boolean isByText = !(choice.path() instanceof AccessPath.KeyRange)
                && choice.ordered()
                && terms.stream()
                        .map(term -> ComputedKey.attributeOf(term.value()))
                        .anyMatch(leaf.items().source().table()::mayMixTimestamps);
        return isByText ? new Ordered(rows(leaf, choice), 0) : ordered(leaf, terms, choice);
    }

    private AccessChoice choose(
            ConvertedRelation.Leaf leaf, List<Scalar> further, List<SortTerm> terms, @Nullable Long limit) {
        return leaf.items().source().choose(pushedDown(leaf, further, terms, limit), estimator);
    }

    private PushedDown pushedDown(
            ConvertedRelation.Leaf leaf, List<Scalar> further, List<SortTerm> terms, @Nullable Long limit) {
        return pushedDown(leaf, further, terms.stream().map(SortTerm::value).toList())
                .withOrder(terms, leaf.items().source().table(), estimator)
                .withRows(limit);
    }

    private Ordered ordered(ConvertedRelation.Leaf leaf, List<SortTerm> terms, AccessChoice choice) {
        return new Ordered(
                rows(leaf, choice), isHeld(leaf, choice) ? 0 : choice.ordered() ? terms.size() : choice.presorted());
    }

    /**
     * For each call the first item of an order, where all ask for the least or greatest value of a key. Null if one asks
     * for something else, or no path delivers its order.
     */
    ConvertedRelation.@Nullable Rows first(ConvertedRelation.Leaf leaf, List<AggregateCall> calls) {
        if (calls.isEmpty()
                || !calls.stream().allMatch(LeafAccess::isExtreme)
                || (calls.size() > 1 && choose(leaf, List.of()).path() instanceof AccessPath.KeyLookup)) {
            return null;
        }
        List<RowNode> items = new ArrayList<>();
        double units = 0;
        for (AggregateCall call : calls) {
            Scalar value = call.operands().get(0);
            SortTerm term = new SortTerm(value, call.function() == AggregateFunction.MIN, false);
            Ordered ordered = orderedByValue(leaf, notNull(leaf, ComputedKey.unordered(value)), List.of(term), 1L);
            if (ordered.presorted() == 0 && calls.size() == 1) {
                // The latest item of a collection is the one that ORDER BY gives, whatever its spelling.
                ordered = ordered(leaf, List.of(term), 1L);
            }
            if (ordered.presorted() == 0) {
                return null;
            }
            items.add(new RowNode.Limit(ordered.rows().node(), null, new Scalar.Constant(AttributeValue.of(1))));
            units += ordered.rows().units();
        }
        RowNode node = items.size() == 1 ? items.get(0) : new RowNode.SetOperation(RowNode.SetKind.UNION, true, items);
        return new ConvertedRelation.Rows(node, leaf.fields(), items.size(), units);
    }

    /** MIN and MAX pass over NULL, so an index that lacks those rows serves them. */
    private List<Scalar> notNull(ConvertedRelation.Leaf leaf, Scalar value) {
        return value instanceof Scalar.Attribute attribute
                        && !Presence.isImplied(conjuncts(leaf), attribute.path().attribute())
                ? List.of(ScalarFunctions.NOT.of(ScalarFunctions.IS_NULL.of(value)))
                : List.of();
    }

    private static boolean isExtreme(AggregateCall call) {
        return (call.function() == AggregateFunction.MIN || call.function() == AggregateFunction.MAX)
                && call.filter() == null;
    }

    private PushedDown pushedDown(ConvertedRelation.Leaf leaf, List<Scalar> further, List<Scalar> alsoRead) {
        List<Scalar> conjuncts = new ArrayList<>(leaf.items().conjuncts());
        conjuncts.addAll(leaf.implied());
        conjuncts.addAll(further);
        if (!estimator.isPlain()) {
            leaf.subqueries().stream()
                    .flatMap(each -> PredicateSimplifier.conjunctsOf(each).stream())
                    .map(LookedUp::forKeys)
                    .filter(each -> LookedUp.hasSubquery(each) && !SubqueryFunction.isIn(each))
                    .forEach(conjuncts::add);
        }
        List<Scalar> read = new ArrayList<>(leaf.fields());
        read.addAll(alsoRead);
        read.addAll(leaf.subqueries());
        return PushedDown.of(simplified(leaf.items().source(), conjuncts)).withOutput(AttributePaths.of(read));
    }

    private static List<Scalar> simplified(ItemSource source, List<Scalar> conjuncts) {
        return switch (conjuncts.size()) {
            case 0 -> List.of();
            case 1 -> new PredicateSimplifier(keys(source)).conjuncts(conjuncts.get(0));
            default -> new PredicateSimplifier(keys(source)).conjuncts(new Scalar.Call(ScalarFunctions.AND, conjuncts));
        };
    }

    /** The attributes that every item has, with a value that is not NULL. */
    public static Set<String> keys(ItemSource source) {
        Set<String> keys =
                new HashSet<>(names(source.table().description().definition().key()));
        if (source.index() != null) {
            source.table()
                    .description()
                    .definition()
                    .index(source.index())
                    .map(IndexDefinition::key)
                    .ifPresent(key -> keys.addAll(names(key)));
        }
        return keys;
    }

    private static List<String> names(KeySchema key) {
        return key.attributes().stream().map(KeySchema.KeyAttribute::name).toList();
    }
}
