package io.partita.planner.optimizer.algebra.conversion;

import io.partita.planner.plans.RowNode;
import io.partita.planner.plans.RowTree;
import io.partita.planner.plans.path.AccessChoice;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.plans.path.Cardinality;
import io.partita.planner.plans.path.Reach;
import io.partita.planner.values.expression.EarlyEvaluation;
import io.partita.planner.values.expression.Exclusion;
import io.partita.planner.values.expression.LookedUp;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SubqueryFunction;
import io.partita.planner.values.implicit.LookupCandidates;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds how a join can look up the rows of a table: by every equality and bound that one of its keys follows. */
record TableLookups(LeafAccess leaves, LookedUpSubtrees subtrees) {
    /** A lookup with bounds is a request of its own for each outer row. That pays for one row, or if it saves so many items. */
    private static final int SAVED_ITEMS = 30;

    /** Each takes the choice of a path. */
    private static final int MOST_ALTERNATIVES = 4;

    /**
     * A way of looking rows up.
     *
     * @param right yields the tuples that are found
     * @param values over the columns of the side that is there already
     * @param units for one row of that side
     * @param partners that one row has
     */
    record Way(RowNode right, List<Scalar> values, double units, double partners, boolean hasBounds) {}

    /** A path, and the comparisons of a table's items with outer columns that it follows. */
    private record BoundPath(AccessChoice choice, List<Scalar.Call> followed) {}

    /** Returns null if no key follows a condition of the join. */
    @Nullable
    Way find(ConvertedRelation.Rows outer, ConvertedRelation.Leaf leaf, JoinCondition condition, boolean keepsOrder) {
        if (leaf.items().source().hints().access().only() != null) {
            // Rows that a key finds belong to segment 0, so estimates would decide which segment has a row.
            return null;
        }
        List<Scalar.Call> equalities = equalities(leaf, condition);
        ConvertedRelation.Leaf own = leaf.withoutImplied(
                equalities.stream().map(each -> each.operands().get(0)).toList());
        BoundPath best = path(own, equalities);
        best = best != null && best.choice().path().reach() == Reach.EQUALITY ? best : null;
        List<Scalar.Call> bounds = leaves.estimator().isPlain() ? List.of() : bounds(outer, leaf, condition);
        BoundPath bounded = bounds.isEmpty()
                ? null
                : path(own, Stream.concat(equalities.stream(), bounds.stream()).toList());
        if (bounded != null
                && (isOneRow(outer)
                        || (leaves.estimator().hasSamples()
                                && (best == null
                                        || best.choice().estimate().items()
                                                > bounded.choice().estimate().items() + SAVED_ITEMS)))) {
            best = bounded;
        }
        if (best == null
                && keepsOrder
                && !equalities.isEmpty()
                && leaves.estimator().hasSamples()
                && isOneRow(leaves.rows(own))) {
            // Constants give the whole key. Each batch reads that row again, so that the order stays.
            best = new BoundPath(leaves.choose(own, List.of()), equalities);
        }
        Way byAlternatives = leaves.estimator().isPlain() ? null : byAlternatives(outer, own, condition);
        if (best == null
                || (byAlternatives != null
                        && byAlternatives.partners() < best.choice().estimate().items())) {
            return byAlternatives;
        }
        ConvertedRelation.Rows rows = leaves.read(own, best.choice());
        double partners = best.choice().estimate().rows();
        double units = rows.units();
        if (leaves.estimator().hasSamples()
                && best.followed().stream()
                        .allMatch(each -> leaf.isFixed(each.operands().get(0)))) {
            // The values are known, and may be far from average ones.
            ConvertedRelation.Rows known = leaves.rows(leaf);
            partners = Math.max(partners, known.rows());
            units = Math.max(units, known.units());
        }
        return new Way(
                new RowNode.Compute(rows.node(), leaf.fields()),
                best.followed().stream()
                        .flatMap(each -> each.operands().stream().skip(1))
                        .toList(),
                units,
                partners,
                !equalities.containsAll(best.followed()));
    }

    /** The cheapest lookup of a conjunct with {@link AlternativeKeys}, together with all equalities. */
    private @Nullable Way byAlternatives(
            ConvertedRelation.Rows outer, ConvertedRelation.Leaf leaf, JoinCondition condition) {
        return further(outer, leaf, condition).stream()
                .map(AlternativeKeys::of)
                .filter(Objects::nonNull)
                .limit(MOST_ALTERNATIVES)
                .map(keys -> way(leaf, keys, equalities(leaf, condition)))
                .filter(Objects::nonNull)
                .min(Comparator.comparingDouble(Way::units))
                .orElse(null);
    }

    private @Nullable Way way(ConvertedRelation.Leaf leaf, AlternativeKeys keys, List<Scalar.Call> equalities) {
        List<Scalar> values = new ArrayList<>();
        List<Scalar> alternatives = new ArrayList<>();
        keys.candidates().forEach((subject, candidates) -> {
            alternatives.add(isLookedUp(subject, values.size()));
            values.add(new Scalar.Call(LookupCandidates.OF, candidates));
        });
        List<Scalar> conjuncts = new ArrayList<>();
        conjuncts.add(
                alternatives.size() == 1 ? alternatives.get(0) : new Scalar.Call(ScalarFunctions.OR, alternatives));
        for (Scalar.Call equality : equalities) {
            conjuncts.add(conjunct(equality, values.size()));
            values.add(equality.operands().get(1));
        }
        AccessChoice choice = leaves.choose(leaf, conjuncts);
        List<AccessChoice> parts = choice.path() instanceof AccessPath.Union union ? union.parts() : List.of(choice);
        if (choice.path().reach() != Reach.EQUALITY
                || !parts.stream()
                        .allMatch(part -> IntStream.range(0, alternatives.size())
                                .anyMatch(place -> follows(part, subtrees.slot(place))))) {
            return null;
        }
        List<Scalar.Call> followed = IntStream.range(0, equalities.size())
                .filter(i -> parts.stream().anyMatch(part -> follows(part, subtrees.slot(alternatives.size() + i))))
                .mapToObj(equalities::get)
                .toList();
        if (followed.size() < equalities.size()) {
            return way(leaf, keys, followed);
        }
        leaves.estimator().noteDeparture();
        ConvertedRelation.Rows rows = leaves.read(leaf, choice);
        return new Way(
                new RowNode.Compute(rows.node(), leaf.fields()),
                values,
                rows.units() * keys.expected(),
                choice.estimate().rows() * keys.expected(),
                false);
    }

    private static boolean follows(AccessChoice choice, int slot) {
        return choice.estimate().cardinality().narrowing().stream().anyMatch(each -> LookedUp.hasSlot(each, slot));
    }

    /** How many partners a row has in a table, whether or not a key finds them; null if no sample tells. */
    @Nullable
    Double partners(ConvertedRelation.Leaf leaf, JoinCondition condition) {
        List<Scalar.Call> equalities = equalities(leaf, condition);
        if (equalities.isEmpty()
                || !leaves.estimator().hasSample(leaf.items().source().table())) {
            return null;
        }
        List<Scalar> conjuncts = IntStream.range(0, equalities.size())
                .mapToObj(i -> conjunct(equalities.get(i), i))
                .toList();
        return leaves.choose(leaf, conjuncts).estimate().rows();
    }

    /** One value for a column is enough to look it up, and the join tests the others. */
    private static List<Scalar.Call> equalities(ConvertedRelation.Leaf leaf, JoinCondition condition) {
        BitSet given = new BitSet();
        List<JoinCondition.Equality> first = new ArrayList<>();
        for (JoinCondition.Equality each : condition.equalities()) {
            if (!each.nullsMatch() && !given.get(each.right())) {
                given.set(each.right());
                first.add(each);
            }
        }
        return first.stream()
                .map(each -> new Scalar.Call(
                        ScalarFunctions.EQUAL,
                        List.of(leaf.fields().get(each.right()), new Scalar.Column(each.left()))))
                .filter(each -> !SubqueryFunction.isIn(each) && !each.isVolatile())
                .toList();
    }

    private static boolean isOneRow(ConvertedRelation.Rows outer) {
        return outer.rows() <= 1
                && RowTree.accesses(outer.node()).stream()
                        .map(access -> access.estimate().cardinality())
                        .allMatch(read -> read.source() == Cardinality.Source.SCHEMA && read.ranges() <= 1);
    }

    /** The conjuncts beside the equalities, over the outer columns and the items of a table. */
    private static List<Scalar> further(
            ConvertedRelation.Rows outer, ConvertedRelation.Leaf leaf, JoinCondition condition) {
        return condition.further() == null
                ? List.of()
                : PredicateSimplifier.conjunctsOf(condition
                        .further()
                        .apply(Stream.concat(
                                        ConvertedRelation.columns(outer.fields().size()).stream(),
                                        leaf.fields().stream())
                                .toList()));
    }

    /** The other comparisons whose one side reads only the table, and the other one only outer columns. */
    private static List<Scalar.Call> bounds(
            ConvertedRelation.Rows outer, ConvertedRelation.Leaf leaf, JoinCondition condition) {
        List<Scalar> conjuncts = further(outer, leaf, condition);
        List<Scalar> ofOuter =
                conjuncts.stream().filter(Exclusion::precedesItem).toList();
        return conjuncts.stream()
                .filter(each -> each instanceof Scalar.Call && !each.isVolatile() && !SubqueryFunction.isIn(each))
                .map(each -> LookedUp.againstValues(
                        (Scalar.Call) each,
                        side -> !side.has(
                                part -> part instanceof Scalar.Attribute || part instanceof Scalar.WholeItem)))
                .filter(each -> each != null && !each.operands().get(0).has(Scalar.Column.class::isInstance))
                .map(each -> attempted(each, ofOuter))
                .toList();
    }

    /** The values are computed before the join tests any pair. A failed bound leaves its range open, but an equality needs its value. */
    private static Scalar.Call attempted(Scalar.Call comparison, List<Scalar> ofOuter) {
        Stream<Scalar> values = comparison.operands().stream()
                .skip(1)
                .map(value -> Exclusion.guarded(value, ofOuter))
                .map(value -> comparison.function() == ScalarFunctions.EQUAL ? value : EarlyEvaluation.BOUND.of(value));
        return new Scalar.Call(
                comparison.function(),
                Stream.concat(Stream.of(comparison.operands().get(0)), values).toList());
    }

    /** A value that the key does not follow would only make a batch read one range several times, so the path is chosen again without it. */
    private @Nullable BoundPath path(ConvertedRelation.Leaf leaf, List<Scalar.Call> comparisons) {
        if (comparisons.isEmpty()) {
            return null;
        }
        List<Scalar> conjuncts = new ArrayList<>();
        List<Integer> slots = new ArrayList<>();
        int values = 0;
        for (Scalar.Call comparison : comparisons) {
            slots.add(subtrees.slot(values));
            conjuncts.add(conjunct(comparison, values));
            values += comparison.operands().size() - 1;
        }
        AccessChoice choice = leaves.choose(leaf, conjuncts);
        List<Scalar.Call> followed = IntStream.range(0, comparisons.size())
                .filter(i -> follows(choice, slots.get(i)))
                .mapToObj(comparisons::get)
                .toList();
        return followed.size() == comparisons.size() ? new BoundPath(choice, followed) : path(leaf, followed);
    }

    private Scalar isLookedUp(Scalar subject, int value) {
        return ScalarFunctions.IN.of(subject, new Scalar.Argument(subtrees.slot(value), true));
    }

    private Scalar conjunct(Scalar.Call comparison, int firstValue) {
        Scalar subject = comparison.operands().get(0);
        if (comparison.function() == ScalarFunctions.EQUAL) {
            return isLookedUp(subject, firstValue);
        }
        Stream<Scalar> values = IntStream.range(0, comparison.operands().size() - 1)
                .mapToObj(i -> LookedUp.of(subtrees.slot(firstValue + i)));
        return new Scalar.Call(
                comparison.function(), Stream.concat(Stream.of(subject), values).toList());
    }
}
