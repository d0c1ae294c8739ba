package io.partita.planner.plans.path;

import io.partita.planner.catalog.constraint.RuleText;
import java.util.Locale;

/** One line about a path, for EXPLAIN and for refusals. */
public final class PathText {
    private PathText() {}

    public static String describe(AccessPath path) {
        if (path instanceof AccessPath.KeyLookup lookup) {
            return "KeyLookup " + lookup.table().name();
        } else if (path instanceof AccessPath.BatchKeyLookup lookup) {
            return "BatchKeyLookup " + lookup.table().name();
        } else if (path instanceof AccessPath.UniqueLookup lookup) {
            return "UniqueLookup " + lookup.constraint().name();
        } else if (path instanceof AccessPath.KeyQuery query) {
            return "KeyQuery " + query.table().name() + " ("
                    + new KeyPathText(query.table(), value -> "?").of(null, query.range())
                    + ")";
        } else if (path instanceof AccessPath.IndexQuery query) {
            return "IndexQuery " + query.index() + " ("
                    + new KeyPathText(query.table(), value -> "?").of(query.index(), query.range()) + ")"
                    + (query.fetchesItems() ? ", then the items" : "");
        } else if (path instanceof AccessPath.FanOut fanOut) {
            return "FanOut of " + fanOut.branches().size() + ": "
                    + describe(fanOut.branches().get(0)) + (fanOut.branches().size() > 1 ? ", …" : "");
        } else if (path instanceof AccessPath.KeyRange range) {
            return RangeText.of(range, value -> "?");
        } else if (path instanceof AccessPath.VectorSearch search) {
            return "VectorSearch " + search.index().name();
        } else if (path instanceof AccessPath.Union union) {
            return "KeyUnion of " + union.parts().size();
        } else if (path instanceof AccessPath.SegmentedScan scan) {
            return "SegmentedScan " + (scan.index() == null ? scan.table().name() : scan.index());
        }
        return "Nothing";
    }

    /** Units without needless digits: {@code 0.5}, {@code 120}. */
    public static String units(double units) {
        if (units == 1) {
            return "1 read unit";
        }
        return units == Math.rint(units)
                ? String.format(Locale.ROOT, "%,d read units", (long) units)
                : String.format(Locale.ROOT, "%,.1f read units", units);
    }

    /** A name as the language would need it to be written. */
    public static String quoted(String name) {
        return RuleText.ofName(name);
    }
}
