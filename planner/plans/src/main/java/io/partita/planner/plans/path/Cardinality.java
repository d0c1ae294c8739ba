package io.partita.planner.plans.path;

import io.partita.planner.values.expression.Scalar;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How many items a path is expected to have, if nothing ends it early. In a lookup, the numbers are for one outer row.
 *
 * @param narrowing the conjuncts that its key follows
 * @param ranges its keys, queries or ranges
 * @param filtered the share of the items that passes the filter
 * @param qualifying the share that passes the remainder too
 */
public record Cardinality(
        Set<Scalar> narrowing, double ranges, double items, double filtered, double qualifying, Source source) {
    public static final Cardinality NOTHING = new Cardinality(Set.of(), 0, 0, 1, 1, Source.SCHEMA);

    /** Where the number of items comes from, from the surest to the least sure. */
    public enum Source {
        /** Each key is unique. */
        SCHEMA,
        SAMPLE,
        /** The sample has next to none of the items. They are few, or newer than it is. */
        BEYOND_SAMPLE,
        GUESS
    }

    public Cardinality {
        narrowing = Set.copyOf(narrowing);
    }

    /** The rows that qualify. */
    public double rows() {
        return items * qualifying;
    }

    /** Of several paths to the rows of one request. */
    public static Cardinality together(List<Cardinality> parts) {
        Set<Scalar> common = new HashSet<>(parts.get(0).narrowing());
        parts.forEach(part -> common.retainAll(part.narrowing()));
        double items = parts.stream().mapToDouble(Cardinality::items).sum();
        double qualifying =
                items == 0 ? 1 : parts.stream().mapToDouble(Cardinality::rows).sum() / items;
        return new Cardinality(
                common,
                parts.stream().mapToDouble(Cardinality::ranges).sum(),
                items,
                1,
                qualifying,
                Collections.max(parts.stream().map(Cardinality::source).toList()));
    }
}
