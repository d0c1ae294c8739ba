package io.partita.planner.model.path;

import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.planner.model.constraint.RuleText;
import io.partita.planner.model.path.QueryRange.SortRange;
import java.util.Locale;
import java.util.stream.Collectors;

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
                    + describe(query.table().description().definition().key(), query.range())
                    + ")";
        } else if (path instanceof AccessPath.IndexQuery query) {
            return describe(query);
        } else if (path instanceof AccessPath.FanOut fanOut) {
            return "FanOut of " + fanOut.branches().size() + ": "
                    + describe(fanOut.branches().get(0)) + (fanOut.branches().size() > 1 ? ", …" : "");
        } else if (path instanceof AccessPath.KeyRange range) {
            return RangeText.of(range, value -> "?");
        } else if (path instanceof AccessPath.Union union) {
            return "KeyUnion of " + union.parts().size();
        } else if (path instanceof AccessPath.SegmentedScan scan) {
            return "SegmentedScan " + (scan.index() == null ? scan.table().name() : scan.index());
        }
        return "Nothing";
    }

    private static String describe(AccessPath.IndexQuery query) {
        return query.table()
                .description()
                .definition()
                .index(query.index())
                .map(index -> "IndexQuery " + index.name() + " ("
                        + describe(index.key(), query.range()) + ")"
                        + (query.fetchesItems() ? ", then the items" : ""))
                .orElse("IndexQuery " + query.index());
    }

    private static String describe(KeySchema key, QueryRange range) {
        String equalities = key.attributes().stream()
                .limit(range.values().size())
                .map(attribute -> attribute.name() + " = ?")
                .collect(Collectors.joining(", "));
        KeyAttribute ranged = range.ranged(key);
        return range.sort() == null || ranged == null
                ? equalities
                : equalities + ", " + ranged.name() + " " + describe(range.sort());
    }

    private static String describe(SortRange range) {
        if (range instanceof QueryRange.Compare compare) {
            return compare.comparator().symbol() + " ?";
        } else if (range instanceof QueryRange.Times times && (times.low() == null || times.high() == null)) {
            return times.low() == null ? "<= ?" : ">= ?";
        } else if (range instanceof QueryRange.Times times && times.low().equals(times.high())) {
            return "= ?";
        }
        return range instanceof QueryRange.BeginsWith ? "begins_with ?" : "BETWEEN ? AND ?";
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
