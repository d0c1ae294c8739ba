package io.partita.planner.optimize.algebra.conversion;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.model.expression.AggregateFunction;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.ScalarFunctions;
import io.partita.planner.model.path.AccessChoice;
import io.partita.planner.model.path.AccessPath;
import io.partita.planner.model.path.Reach;
import io.partita.planner.model.path.ScanCost;
import io.partita.planner.model.plan.AggregateCall;
import io.partita.planner.model.plan.RowNode;
import io.partita.planner.model.plan.RowNode.SortTerm;
import io.partita.planner.model.predicate.AttributePaths;
import io.partita.planner.model.predicate.ComputedKey;
import io.partita.planner.model.predicate.KnownValues;
import io.partita.planner.model.predicate.PredicateSimplifier;
import io.partita.planner.model.predicate.Presence;
import io.partita.planner.model.session.SessionOptions;
import io.partita.planner.model.session.SessionOptions.ScanPolicy;
import io.partita.planner.optimize.path.ItemSource;
import io.partita.planner.optimize.path.PushedDown;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

    private static final double LOOKUP_UNITS = 0.5;

    private final KnownValues known;
    private final SessionOptions options;
    private final boolean repeated;

    /**
     * Chooses paths of one query.
     *
     * @param repeated whether the query is executed for each row of another, so that no table should be scanned by it
     */
    public LeafAccess(KnownValues known, SessionOptions options, boolean repeated) {
        this.known = known;
        this.options = options;
        this.repeated = repeated;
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
            HeldLeaf held = HeldLeaf.of(leaf, conjuncts(leaf));
            return held.rows(read(held.leaf(), choose(held.leaf(), List.of())));
        }
        return read(leaf, choice);
    }

    /** A subquery that is executed for each outer row reads a table again only where equalities or an order keep that short. */
    private boolean isHeld(ConvertedRelation.Leaf leaf, AccessChoice choice) {
        return repeated
                && choice.path().reach() != Reach.EQUALITY
                && (choice.presorted() == 0
                        || !leaf.subqueries().isEmpty()
                        || conjuncts(leaf).stream().anyMatch(HeldLeaf::isOfOuter));
    }

    private ConvertedRelation.Rows read(ConvertedRelation.Leaf leaf, AccessChoice choice) {
        RowNode node = new RowNode.Access(leaf.items().source().hints().access(choice));
        for (Scalar subquery : leaf.subqueries()) {
            node = new RowNode.Qualify(node, subquery);
        }
        boolean counted = leaf.items().source().table().description().size().items() > 0
                || choice.path().reach().compareTo(Reach.OPEN) < 0
                || choice.presorted() > 0;
        double rows = counted ? Math.max(1, choice.estimate().rows()) : UNCOUNTED_ROWS;
        return new ConvertedRelation.Rows(
                node, leaf.fields(), rows, units(leaf.items().source(), choice, counted));
    }

    private double units(ItemSource source, AccessChoice choice, boolean counted) {
        double units = choice.estimate().readUnits();
        if (!(choice.path() instanceof AccessPath.SegmentedScan scan)) {
            return counted ? units : UNCOUNTED_UNITS;
        }
        ScanPolicy own = source.hints().access().scanPolicy();
        ScanPolicy policy = own == null ? options.scanPolicy() : own;
        boolean refused = policy == ScanPolicy.REJECT
                && ScanCost.of(scan, source.table(), options.consistentReads()).exceeds(options.scanLimitUnits());
        return (counted ? Math.max(units, leastUnits(scan)) : UNCOUNTED_UNITS) + (refused ? REFUSED_UNITS : 0);
    }

    /**
     * Small items cost a scan nearly no units, but time. So two of them weigh as much as a lookup, up to one batch of lookups. A repeated
     * query scans only once, while it would repeat its lookups.
     */
    private double leastUnits(AccessPath.SegmentedScan scan) {
        double items = ScanCost.of(scan, scan.table(), false).items();
        return repeated ? 0 : LOOKUP_UNITS * Math.min(BatchGetRequest.MAX_KEYS, (items - FEW_ITEMS) / 2);
    }

    /** Whether the scan policy would refuse a scan among the reads of some rows. */
    static boolean isRefused(ConvertedRelation.Rows rows) {
        return rows.units() >= REFUSED_UNITS;
    }

    /** The conditions on the items of a table, as paths are chosen by. */
    List<Scalar> conjuncts(ConvertedRelation.Leaf leaf) {
        return pushedDown(leaf, List.of(), List.of()).conjuncts();
    }

    /** The path to the items that satisfy these conjuncts too. */
    AccessChoice choose(ConvertedRelation.Leaf leaf, List<Scalar> further) {
        return leaf.items().source().choose(pushedDown(leaf, further, List.of()), known);
    }

    /** The path to items in an order, if one delivers it. */
    Ordered ordered(ConvertedRelation.Leaf leaf, List<SortTerm> terms, @Nullable Long limit) {
        return ordered(leaf, terms, choose(leaf, List.of(), terms, limit));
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
        List<Scalar> sorted = terms.stream().map(SortTerm::value).toList();
        ItemSource source = leaf.items().source();
        return source.choose(
                pushedDown(leaf, further, sorted)
                        .withOrder(terms, source.table(), known)
                        .withRows(limit),
                known);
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

    private static PushedDown pushedDown(ConvertedRelation.Leaf leaf, List<Scalar> further, List<Scalar> alsoRead) {
        List<Scalar> conjuncts = new ArrayList<>(leaf.items().conjuncts());
        conjuncts.addAll(further);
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
