package io.partita.planner.plans.path;

import io.partita.engine.api.expression.OrderedRange.Side;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The line of EXPLAIN about a range: {@code IndexRange orders.by_day (shop = 1, (day, id) < (7, 50)) descending}. */
public final class RangeText {
    /** How many values of a list are spelled out. */
    private static final int MAX_SHOWN = 8;

    private final List<String> columns;
    private final ColumnRange range;
    private final Function<Scalar, String> values;

    private RangeText(AccessPath.KeyRange path, Function<Scalar, String> values) {
        this.columns = path.key().columns().stream()
                .map(column -> Objects.requireNonNullElse(
                        column.part().column(), column.part().text()))
                .toList();
        this.range = path.range();
        this.values = values;
    }

    /** The line, with the text that a function gives for each value. */
    public static String of(AccessPath.KeyRange path, Function<Scalar, String> values) {
        String table = path.key().target().table().name();
        RangeOrder order = path.order();
        return (path.key().index() == null
                        ? "KeyRange " + table
                        : "IndexRange " + table + "." + path.key().index())
                + " (" + new RangeText(path, values).conditions() + ")"
                + (path.key().hasBuckets() ? " of buckets" : "") + (order.ascending() ? "" : " descending")
                + (order.movesNulls() ? (order.ascending() ? ", nulls first" : ", nulls last") : "")
                + (path.fetchesItems() ? ", then the items" : "");
    }

    private String conditions() {
        List<String> conditions = new ArrayList<>();
        range.equal().forEach(equal -> conditions.add(columns.get(conditions.size()) + equality(equal)));
        List<ColumnRange.Cut> lows = longestCuts(range.lows());
        List<ColumnRange.Cut> highs = longestCuts(range.highs());
        lows.stream()
                .filter(low -> !highs.contains(new ColumnRange.Cut(low.values(), Side.AFTER_PREFIX)))
                .forEach(low -> conditions.add(bound(low, low.side() == Side.BEFORE ? " >= " : " > ")));
        highs.forEach(high -> conditions.add(bound(
                high,
                switch (high.side()) {
                    case BEFORE -> " < ";
                    case AFTER -> " <= ";
                    case AFTER_PREFIX -> " begins with ";
                })));
        if (range.excludesNull() && lows.isEmpty() && highs.isEmpty()) {
            conditions.add(columns.get(range.equal().size()) + " IS NOT NULL");
        }
        return conditions.isEmpty() ? "all" : conditions.stream().distinct().collect(Collectors.joining(", "));
    }

    private String equality(List<Scalar> equal) {
        if (KeyMatch.isOne(equal)) {
            return equal.contains(ColumnRange.NULL) ? " IS NULL" : " = " + values.apply(equal.get(0));
        }
        return equal.stream()
                .limit(MAX_SHOWN)
                .map(values)
                .collect(Collectors.joining(", ", " IN (", equal.size() > MAX_SHOWN ? ", …)" : ")"));
    }

    private static List<ColumnRange.Cut> longestCuts(List<ColumnRange.End> ends) {
        return ends.stream()
                .map(end -> end.cuts().stream()
                        .reduce((one, other) ->
                                one.values().size() > other.values().size() ? one : other)
                        .orElseThrow())
                .toList();
    }

    private String bound(ColumnRange.Cut cut, String operator) {
        int first = range.equal().size();
        return KeyPathText.row(columns.subList(first, first + cut.values().size()))
                + operator
                + KeyPathText.row(cut.values().stream().map(values).toList());
    }
}
