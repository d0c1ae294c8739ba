package io.partita.planner.plans.path;

import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.expression.Packing;
import io.partita.planner.values.expression.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a lookup or query in EXPLAIN. A packed attribute appears as the columns that it is made of.
 *
 * @param values gives the text of a value
 */
public record KeyPathText(SqlTable table, Function<Scalar, String> values) {
    /** How many values of a list are spelled out; the rest are counted. */
    private static final int MAX_SHOWN = 8;

    public String of(@Nullable String index, QueryRange range) {
        KeySchema key = index == null
                ? table.definition().key()
                : table.definition().index(index).orElseThrow().key();
        List<String> conditions = new ArrayList<>();
        range.values()
                .forEach(value -> conditions.add(
                        equal(key.attributes().get(conditions.size()).name(), value)));
        KeySchema.KeyAttribute ranged = range.ranged(key);
        if (ranged != null && range.sort() != null) {
            conditions.add(within(ranged.name(), range.sort()));
        }
        return String.join(", ", conditions);
    }

    public String equal(String attribute, Scalar value) {
        return String.join(", ", equalities(columns(attribute), parts(value)));
    }

    public String in(String attribute, List<Scalar> candidates) {
        return row(columns(attribute)) + " IN ("
                + candidates.stream()
                        .limit(MAX_SHOWN)
                        .map(each -> row(parts(each).stream().map(values).toList()))
                        .collect(Collectors.joining(", "))
                + (candidates.size() > MAX_SHOWN ? ", and " + (candidates.size() - MAX_SHOWN) + " more" : "") + ")";
    }

    private String within(String attribute, QueryRange.SortRange range) {
        if (range instanceof QueryRange.Compare compare) {
            return isPacked(compare.value())
                    ? equal(attribute, compare.value())
                    : attribute + " " + compare.comparator().symbol() + " " + values.apply(compare.value());
        } else if (range instanceof QueryRange.Between between) {
            return isPacked(between.low())
                    ? packed(columns(attribute), between)
                    : between(attribute, between.low(), between.high());
        } else if (range instanceof QueryRange.Times times) {
            return bounds(attribute, times.low(), times.high());
        }
        return prefix(attribute, ((QueryRange.BeginsWith) range).prefix());
    }

    private String packed(List<String> columns, QueryRange.Between range) {
        List<Scalar> lows = parts(range.low());
        List<Scalar> highs = parts(range.high());
        int last = Math.max(lows.size(), highs.size()) - 1;
        List<String> conditions = new ArrayList<>(equalities(columns, lows.subList(0, last)));
        conditions.add(
                ((Scalar.Call) range.low()).function() == Packing.LOW_OF_PREFIX
                        ? prefix(columns.get(last), lows.get(last))
                        : bounds(
                                columns.get(last),
                                last < lows.size() ? lows.get(last) : null,
                                last < highs.size() ? highs.get(last) : null));
        return String.join(", ", conditions);
    }

    private String bounds(String column, @Nullable Scalar low, @Nullable Scalar high) {
        if (low != null && high != null) {
            return low.equals(high) ? column + " = " + values.apply(low) : between(column, low, high);
        }
        return low == null ? column + " <= " + values.apply(high) : column + " >= " + values.apply(low);
    }

    private String between(String column, Scalar low, Scalar high) {
        return column + " BETWEEN " + values.apply(low) + " AND " + values.apply(high);
    }

    private String prefix(String column, Scalar prefix) {
        return "begins_with(" + column + ", " + values.apply(prefix) + ")";
    }

    private List<String> equalities(List<String> columns, List<Scalar> parts) {
        return IntStream.range(0, parts.size())
                .mapToObj(i -> columns.get(i)
                        + (parts.get(i).equals(ColumnRange.NULL) ? " IS NULL" : " = " + values.apply(parts.get(i))))
                .toList();
    }

    private List<String> columns(String attribute) {
        return table.rules().packed().containsKey(attribute)
                ? table.rowRules().packed().get(attribute).parts().stream()
                        .map(part -> Objects.requireNonNullElse(part.column(), part.text()))
                        .toList()
                : List.of(attribute);
    }

    private static List<Scalar> parts(Scalar value) {
        return isPacked(value)
                ? ((Scalar.Call) value)
                        .operands().stream()
                                .flatMap(part -> parts(part).stream())
                                .toList()
                : List.of(value);
    }

    private static boolean isPacked(Scalar value) {
        return value instanceof Scalar.Call call && call.function() instanceof Packing;
    }

    /** One text, or several in parentheses. */
    public static String row(List<String> texts) {
        return texts.size() == 1 ? texts.get(0) : "(" + String.join(", ", texts) + ")";
    }
}
