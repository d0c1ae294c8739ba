package io.partita.planner.plans.path;

import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.KeyAttributeTerms.Term;
import io.partita.planner.values.expression.BoundFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.predicate.KeyTerm;
import io.partita.planner.values.predicate.KeyTerm.Bound;
import io.partita.planner.values.predicate.KeyTerm.Equality;
import io.partita.planner.values.predicate.KeyTerm.Interval;
import io.partita.planner.values.predicate.KeyTerm.Prefix;
import io.partita.planner.values.predicate.KnownValues;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds in a conjunction what it says of a key. */
public final class KeyMatcher {
    /** The most values of a multi-attribute partition key: lists for its attributes multiply. */
    private static final int MAX_COMBINATIONS = 10_000;

    private final KeySchema key;
    private final Map<String, KeyParts> packed;
    private final KnownValues known;
    private final TimeKeys spellings;

    public KeyMatcher(KeySchema key, KnownValues known) {
        this(key, Map.of(), known, TimeKeys.SPELLINGS);
    }

    /** For a key of a table or of one of its indexes, which may be packed. */
    public KeyMatcher(SqlTable table, KeySchema key, KnownValues known) {
        this(key, PackedTerms.of(table, key), known, TimeKeys.in(table.hasOwnTimes()));
    }

    private KeyMatcher(KeySchema key, Map<String, KeyParts> packed, KnownValues known, TimeKeys spellings) {
        this.spellings = spellings;
        this.packed = packed;
        this.key = key;
        this.known = known;
    }

    /** What the conjuncts say, or nothing if they do not say what the partition key is. */
    public Optional<KeyMatch> match(List<Scalar> written) {
        List<Scalar> conjuncts = new PackedTerms(written, known).with(packed);
        Set<Scalar> consumed = new HashSet<>();
        List<List<Scalar>> leading = new ArrayList<>();
        for (KeyAttribute attribute : key.partitions()) {
            Optional<Term<Equality>> equality = fewestValues(new KeyAttributeTerms(conjuncts, attribute, known));
            if (equality.isEmpty()) {
                return Optional.empty();
            }
            consume(equality.get(), consumed);
            leading.add(values(equality.get()));
        }
        if (leading.size() > 1 && areTooMany(leading)) {
            return Optional.empty();
        }
        // A query takes the attributes of a sort key from left to right, all but its last one by equality.
        KeyMatch.Sort sort = null;
        for (Iterator<KeyAttribute> sorts = key.sorts().iterator(); sorts.hasNext(); ) {
            sort = sort(new KeyAttributeTerms(conjuncts, sorts.next(), known), consumed);
            if (!sorts.hasNext() || !(sort instanceof KeyMatch.Values one) || !KeyMatch.isOne(one.values())) {
                break;
            }
            leading.add(one.values());
        }
        return Optional.of(new KeyMatch(
                leading.get(0),
                leading.subList(1, leading.size()),
                sort,
                consumed,
                narrowing(written, leading.size() + (sort == null ? 0 : 1), consumed)));
    }

    /** The conjuncts on so many leading attributes. Of several equalities, a key follows only one. */
    private Set<Scalar> narrowing(List<Scalar> conjuncts, int attributes, Set<Scalar> consumed) {
        Set<Scalar> narrowing = new HashSet<>(consumed);
        narrowing.retainAll(conjuncts);
        for (KeyAttribute attribute : key.attributes().subList(0, attributes)) {
            KeyParts parts = packed.get(attribute.name());
            if (parts != null) {
                narrowing.addAll(new PackedTerms(conjuncts, known).narrowing(parts.parts()));
                continue;
            }
            KeyAttributeTerms terms = new KeyAttributeTerms(conjuncts, attribute, known);
            fewestValues(terms)
                    .ifPresentOrElse(
                            equality -> narrowing.add(equality.conjunct()),
                            () -> terms.of(KeyTerm.class).forEach(term -> narrowing.add(term.conjunct())));
        }
        return narrowing;
    }

    /** A join that looked up by two attributes would query every pair of their values. */
    public static boolean areTooMany(List<List<Scalar>> values) {
        return Combinations.count(values) > MAX_COMBINATIONS
                || values.stream()
                                .flatMap(List::stream)
                                .filter(Spread::isLookedUp)
                                .count()
                        > 1;
    }

    private static Optional<Term<Equality>> fewestValues(KeyAttributeTerms attributeTerms) {
        return attributeTerms.of(Equality.class).stream()
                .min(Comparator.comparingInt(each -> KeyMatch.count(each.term().values())));
    }

    private KeyMatch.@Nullable Sort sort(KeyAttributeTerms attributeTerms, Set<Scalar> consumed) {
        Optional<Term<Equality>> equality = fewestValues(attributeTerms);
        if (equality.isPresent()) {
            consume(equality.get(), consumed);
            return new KeyMatch.Values(values(equality.get()));
        }
        QueryRange.Times times = times(attributeTerms);
        if (times != null) {
            return new KeyMatch.Range(times);
        }
        QueryRange.SortRange range = bounds(attributeTerms, consumed);
        return range == null ? null : new KeyMatch.Range(range);
    }

    /** A key may name a time in several ways, and only what is read tells whether it does: such a conjunct remains. */
    private static void consume(Term<Equality> equality, Set<Scalar> consumed) {
        if (KeyTerm.time(equality.conjunct()) == null) {
            consumed.add(equality.conjunct());
        }
    }

    private List<Scalar> values(Term<Equality> equality) {
        SqlType time = KeyTerm.time(equality.conjunct());
        return time == null
                ? equality.term().values()
                : equality.term().values().stream()
                        .map(value -> spellings.of(value, time))
                        .toList();
    }

    /** The narrowest range of dates or times, or null if the attribute is not compared as one. */
    private static QueryRange.@Nullable Times times(KeyAttributeTerms attributeTerms) {
        List<Scalar> low = new ArrayList<>();
        List<Scalar> high = new ArrayList<>();
        SqlType type = null;
        for (Term<Bound> bound : attributeTerms.of(Bound.class)) {
            SqlType time = KeyTerm.time(bound.conjunct());
            if (time != null) {
                type = time;
                (bound.term().isLower() ? low : high).add(bound.term().value());
            }
        }
        for (Term<Interval> interval : attributeTerms.of(Interval.class)) {
            SqlType time = KeyTerm.time(interval.conjunct());
            if (time != null) {
                type = time;
                low.add(interval.term().low());
                high.add(interval.term().high());
            }
        }
        return type == null
                ? null
                : new QueryRange.Times(
                        low.isEmpty() ? null : BoundFunction.GREATEST.of(low),
                        high.isEmpty() ? null : BoundFunction.LEAST.of(high),
                        type);
    }

    /** Two bounds are narrower than a prefix, and a prefix is narrower than one bound. */
    private static QueryRange.@Nullable SortRange bounds(KeyAttributeTerms attributeTerms, Set<Scalar> consumed) {
        List<Term<Bound>> lower = bounds(attributeTerms, true);
        List<Term<Bound>> upper = bounds(attributeTerms, false);
        List<Term<Interval>> intervals = attributeTerms.of(Interval.class);
        if (!intervals.isEmpty() || (!lower.isEmpty() && !upper.isEmpty())) {
            return between(lower, upper, intervals, consumed);
        }
        List<Term<Prefix>> prefixes = attributeTerms.of(Prefix.class);
        if (!prefixes.isEmpty()) {
            Prefix prefix = prefixes.get(0).term();
            if (prefix.exact()) {
                consumed.add(prefixes.get(0).conjunct());
            }
            return new QueryRange.BeginsWith(prefix.prefix());
        }
        return Stream.concat(lower.stream(), upper.stream())
                .findFirst()
                .map(only -> {
                    consumed.add(only.conjunct());
                    return new QueryRange.Compare(
                            only.term().comparator(), only.term().value());
                })
                .orElse(null);
    }

    /** The narrowest of all bounds. */
    private static QueryRange.SortRange between(
            List<Term<Bound>> lower, List<Term<Bound>> upper, List<Term<Interval>> intervals, Set<Scalar> consumed) {
        List<Scalar> low = new ArrayList<>();
        List<Scalar> high = new ArrayList<>();
        for (Term<Interval> interval : intervals) {
            low.add(interval.term().low());
            high.add(interval.term().high());
            consumed.add(interval.conjunct());
        }
        lower.forEach(bound -> low.add(bound.term().value()));
        upper.forEach(bound -> high.add(bound.term().value()));
        lower.forEach(bound -> consumeInclusive(bound, consumed));
        upper.forEach(bound -> consumeInclusive(bound, consumed));
        return new QueryRange.Between(BoundFunction.GREATEST.of(low), BoundFunction.LEAST.of(high));
    }

    private static List<Term<Bound>> bounds(KeyAttributeTerms attributeTerms, boolean lower) {
        return attributeTerms.of(Bound.class).stream()
                .filter(each -> each.term().isLower() == lower)
                .toList();
    }

    /** A range of two bounds is inclusive, so an exclusive bound says more than it. */
    private static void consumeInclusive(Term<Bound> bound, Set<Scalar> consumed) {
        if (bound.term().isInclusive()) {
            consumed.add(bound.conjunct());
        }
    }
}
