package io.partita.planner.plans.path;

import io.partita.engine.api.expression.OrderedRange.Side;
import io.partita.engine.api.item.AttributeType;
import io.partita.planner.plans.path.ColumnRange.Cut;
import io.partita.planner.plans.path.ColumnRange.End;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.predicate.LikeText;
import io.partita.planner.values.predicate.PredicateSimplifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the range of an ordered key that holds the rows of a conjunction: equalities from the left, and then bounds. */
public final class RangeMatcher {
    /** The lists of several columns multiply. */
    private static final int MOST_COMBINATIONS = 1_000;

    private final List<KeyColumn> columns;
    private final List<Scalar> conjuncts;
    private final KnownValues known;
    private final TimeKeys spellings;
    private final List<List<Scalar>> equal = new ArrayList<>();
    private final List<End> lows = new ArrayList<>();
    private final List<End> highs = new ArrayList<>();
    private final Set<Scalar> consumed = new HashSet<>();
    private final Set<Scalar> narrowing = new HashSet<>();

    /** A range, the conjuncts that hold for each of its entries, and all that it follows. */
    public record Match(ColumnRange range, Set<Scalar> consumed, Set<Scalar> narrowing) {}

    private RangeMatcher(OrderedKey key, List<Scalar> conjuncts, KnownValues known) {
        this.columns = key.columns();
        this.conjuncts = conjuncts;
        this.known = known;
        this.spellings = TimeKeys.in(key.target().table().hasOwnTimes());
    }

    /** The range, which is the whole key if no conjunct narrows it. */
    public static Match match(OrderedKey key, List<Scalar> conjuncts, KnownValues known) {
        return new RangeMatcher(key, conjuncts, known).match();
    }

    private Match match() {
        boolean excludesNull = false;
        for (KeyColumn column : columns) {
            if (!takeEquality(column)) {
                for (Scalar conjunct : conjuncts) {
                    if (takeBounds(column, conjunct) || takeRowBound(conjunct) || takeNotNull(column, conjunct)) {
                        excludesNull = true;
                        narrowing.add(conjunct);
                    }
                }
                break;
            }
        }
        return new Match(new ColumnRange(equal, lows, highs, excludesNull), consumed, narrowing);
    }

    private boolean takeEquality(KeyColumn column) {
        Scalar conjunct = conjuncts.stream()
                .filter(each -> isAffordable(values(column, each)))
                .min(Comparator.comparingInt(each -> KeyMatch.count(values(column, each))))
                .orElse(null);
        if (conjunct == null) {
            return false;
        }
        List<Scalar> values = values(column, conjunct);
        equal.add(values);
        narrowing.add(conjunct);
        if (values.contains(ColumnRange.NULL)
                ? !column.isPacked()
                        && operandsOf(conjunct, ScalarFunctions.IS_NULL).size() == 1
                : column.isExact()) {
            consumed.add(conjunct);
        }
        return true;
    }

    /** The values of which a conjunct says that the column has one. One timestamp after the first column, or a packed one, is a range. */
    private List<Scalar> values(KeyColumn column, Scalar conjunct) {
        if (!(term(column, conjunct) instanceof KeyTerm.Equality equality)) {
            return List.of();
        } else if (column.isSpelt()
                && (equal.isEmpty() || !column.type().isTimestamp() || !KeyMatch.isOne(equality.values()))) {
            return equality.values().stream()
                    .map(value -> value.equals(ColumnRange.NULL) ? value : spellings.of(value, column.type()))
                    .toList();
        }
        return column.type().isTimestamp() && !equality.values().equals(List.of(ColumnRange.NULL))
                ? List.of()
                : equality.values();
    }

    /** The length of a bound list is unknown, so it is combined only with single values. */
    private boolean isAffordable(List<Scalar> values) {
        if (values.isEmpty()) {
            return false;
        }
        return isSingle(values)
                || equal.stream().allMatch(RangeMatcher::isSingle)
                || (Combinations.count(equal) * values.size() <= MOST_COMBINATIONS
                        && Stream.concat(equal.stream().flatMap(List::stream), values.stream())
                                .noneMatch(KeyMatch::isMany));
    }

    private static boolean isSingle(List<Scalar> values) {
        return KeyMatch.count(values) == 1;
    }

    private boolean takeBounds(KeyColumn column, Scalar conjunct) {
        KeyTerm term = term(column, conjunct);
        boolean isExact = column.isExact();
        if (term instanceof KeyTerm.Bound bound) {
            (bound.isLower() ? lows : highs).add(end(bound.value(), side(bound)));
        } else if (term instanceof KeyTerm.Interval interval) {
            between(interval.low(), interval.high(), Side.AFTER);
        } else if (term instanceof KeyTerm.Prefix prefix && column.attribute().type() != AttributeType.N) {
            between(prefix.prefix(), prefix.prefix(), Side.AFTER_PREFIX);
            isExact &= prefix.exact();
        } else if (term instanceof KeyTerm.Equality equality && KeyMatch.isOne(equality.values())) {
            between(equality.values().get(0), equality.values().get(0), Side.AFTER);
        } else {
            return false;
        }
        if (isExact) {
            consumed.add(conjunct);
        }
        return true;
    }

    private void between(Scalar low, Scalar high, Side ofHigh) {
        lows.add(end(low, Side.BEFORE));
        highs.add(end(high, ofHigh));
    }

    private static End end(Scalar value, Side side) {
        return new End(List.of(new Cut(List.of(value), side)));
    }

    private static Side side(KeyTerm.Bound bound) {
        return bound.isLower() == bound.isInclusive() ? Side.BEFORE : Side.AFTER;
    }

    /** Takes {@code a > ? OR a = ? AND b > ?}, which is also what {@code (a, b) > (?, ?)} is bound as. */
    private boolean takeRowBound(Scalar conjunct) {
        List<Scalar> alternatives = operandsOf(conjunct, ScalarFunctions.OR);
        boolean isRow = alternatives.stream()
                        .filter(each -> operandsOf(each, ScalarFunctions.AND).isEmpty())
                        .count()
                == 1;
        return isRow && (takeCuts(alternatives, true) || takeCuts(alternatives, false));
    }

    private boolean takeCuts(List<Scalar> alternatives, boolean isLow) {
        List<Cut> cuts = alternatives.stream()
                .map(each -> cut(PredicateSimplifier.conjunctsOf(each), isLow))
                .toList();
        return cuts.stream().noneMatch(cut -> cut.values().isEmpty()) && (isLow ? lows : highs).add(new End(cuts));
    }

    /** The cut beyond which no row meets all conditions. It has no values if they do not bound the first column. */
    private Cut cut(List<Scalar> conditions, boolean isLow) {
        List<Scalar> values = new ArrayList<>();
        for (KeyColumn column : columns.subList(equal.size(), columns.size())) {
            Scalar only = null;
            for (Scalar condition : conditions) {
                KeyTerm term = term(column, condition);
                if (term instanceof KeyTerm.Bound bound && bound.isLower() == isLow) {
                    values.add(bound.value());
                    return new Cut(values, side(bound));
                } else if (term instanceof KeyTerm.Equality equality && KeyMatch.isOne(equality.values())) {
                    only = equality.values().get(0);
                }
            }
            if (only == null || only.equals(ColumnRange.NULL)) {
                break;
            }
            values.add(only);
        }
        return new Cut(values, isLow ? Side.BEFORE : Side.AFTER);
    }

    private boolean takeNotNull(KeyColumn column, Scalar conjunct) {
        boolean isNotNull = operandsOf(conjunct, ScalarFunctions.NOT).stream()
                .flatMap(test -> operandsOf(test, ScalarFunctions.IS_NULL).stream())
                .anyMatch(value -> column.is(value, known));
        if (isNotNull && !column.isPacked()) {
            consumed.add(conjunct);
        }
        return isNotNull;
    }

    /** What a conjunct says of a column, or null. */
    private @Nullable KeyTerm term(KeyColumn column, Scalar conjunct) {
        Scalar test = new PackedTerms(conjuncts, known).testOf(column.part(), conjunct);
        if (test == null) {
            return null;
        }
        List<Scalar> like = operandsOf(test, ScalarFunctions.LIKE);
        KeyTerm term = KeyTerm.of(test);
        return term != null || like.isEmpty()
                ? term
                : LikeText.computedPrefixTerm(column.part().text(), like.subList(1, like.size()), known);
    }

    /** None if the scalar is no call of the function. */
    private static List<Scalar> operandsOf(Scalar scalar, ScalarFunctions function) {
        return scalar instanceof Scalar.Call call && call.function() == function ? call.operands() : List.of();
    }
}
