package io.partita.planner.plans.path;

import java.util.List;
import java.util.Set;

/**
 * The order in which the read of a range returns its items.
 *
 * @param terms none if any order will do
 * @param ascending the direction in which the store reads
 * @param movesNulls whether the NULLs of the first column without equal values come at the other end than in the store
 * @param timestamp the place of the term that the store sorts by the text of a timestamp, or -1
 * @param cutOff the packed attributes that sort long values of the terms only by their beginning
 */
public record RangeOrder(List<Term> terms, boolean ascending, boolean movesNulls, int timestamp, Set<String> cutOff) {
    public RangeOrder {
        terms = List.copyOf(terms);
        cutOff = Set.copyOf(cutOff);
    }

    /** A column, by its place in the {@link OrderedKey}. */
    public record Term(int column, boolean ascending, boolean nullsFirst) {}

    /** The place of that timestamp in the key. */
    public int timestampColumn() {
        return terms.get(timestamp).column();
    }

    /** Whether the store returns each range in exactly this order. */
    public boolean isAsStored() {
        return !hasTimestamp() && cutOff.isEmpty();
    }

    public boolean hasTimestamp() {
        return timestamp >= 0;
    }
}
