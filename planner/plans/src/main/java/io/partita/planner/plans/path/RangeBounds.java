package io.partita.planner.plans.path;

import io.partita.engine.api.expression.OrderedRange;
import io.partita.engine.api.expression.OrderedRange.Bound;
import io.partita.engine.api.expression.OrderedRange.Side;
import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.TimeKeys;
import io.partita.planner.values.expression.TimeKeys.TextRange;
import io.partita.planner.values.row.PackedSqlValues;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.ValueOrder;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fills the values of an execution into a range. Its ends are first found among the values that statements compare.
 * Then times get their stored text, and the values of packed columns become bytes. Both steps may widen the range.
 */
public final class RangeBounds {
    private static final List<AttributeValue> NULL = List.of(AttributeValue.nullValue());
    private static final Bound BEFORE_NULL = Bound.before(NULL);

    private final AccessPath.KeyRange path;
    private final List<KeyColumn> columns;
    private final int equalColumns;
    private final Arguments arguments;

    /** A range of the columns after those with equal values. */
    private record Span(Bound low, Bound high) {}

    private RangeBounds(AccessPath.KeyRange path, Arguments arguments) {
        this(path, path.key().columns(), path.range().equal().size(), arguments);
    }

    private RangeBounds(AccessPath.KeyRange path, List<KeyColumn> columns, int equalColumns, Arguments arguments) {
        this.path = path;
        this.columns = columns;
        this.equalColumns = equalColumns;
        this.arguments = arguments;
    }

    /** The ranges of the store, which do not overlap. A range of NULLs has its place in the order of the path. */
    public static List<OrderedRange> of(AccessPath.KeyRange path, Arguments arguments) {
        List<Arguments> rows = arguments.ofEachKey(path.range()::scalars);
        return rows.size() == 1
                ? new RangeBounds(path, arguments).ranges()
                : rows.stream()
                        .flatMap(row -> new RangeBounds(path, row).ranges().stream())
                        .distinct()
                        .toList();
    }

    /**
     * Where the read begins among the entries of one timestamp, or null if it needs them all. The ranges cannot say that,
     * because they hold every spelling of the time.
     *
     * @param position the attributes of those entries, up to the timestamp
     * @param time the timestamp as it is compared
     */
    public static @Nullable Bound startAmong(
            AccessPath.KeyRange path,
            List<AttributeValue> position,
            @Nullable AttributeValue time,
            Arguments arguments) {
        boolean isLow = path.order().ascending();
        RangeBounds bounds = new RangeBounds(path, arguments);
        Bound start =
                bounds.innermost(isLow ? path.range().lows() : path.range().highs(), isLow);
        if (path.order().timestampColumn() != bounds.equalColumns
                || start.values().isEmpty()
                || !start.values().get(0).equals(time)) {
            return null;
        }
        RangeBounds later = new RangeBounds(
                path, bounds.columns.subList(bounds.equalColumns + 1, bounds.columns.size()), 0, arguments);
        Bound rest = later.packed(
                List.of(),
                later.stored(new Bound(start.values().subList(1, start.values().size()), start.side()), isLow),
                isLow);
        return new Bound(
                Stream.concat(position.stream(), rest.values().stream()).toList(), rest.side());
    }

    private List<OrderedRange> ranges() {
        List<Span> spans = spans();
        List<List<AttributeValue>> choices = new ArrayList<>(equalColumns);
        for (List<Scalar> values : path.range().equal()) {
            choices.add(candidates(columns.get(choices.size()), values));
        }
        List<OrderedRange> ranges = new ArrayList<>();
        for (List<AttributeValue> equal : Combinations.of(choices)) {
            for (Span span : spans) {
                ranges.add(new OrderedRange(
                        packed(equal, span.low(), true),
                        packed(equal, span.high(), false),
                        path.order().ascending()));
            }
        }
        return ranges.size() > 1 ? ranges.stream().distinct().toList() : ranges;
    }

    private List<AttributeValue> candidates(KeyColumn column, List<Scalar> scalars) {
        List<AttributeValue> candidates = new ArrayList<>();
        for (Scalar scalar : scalars) {
            AttributeValue value = scalar.evaluate(Row.EMPTY, arguments);
            if (Spread.isSpread(scalar)) {
                Spread.elements(value).stream().filter(column::accepts).forEach(candidates::add);
            } else if (column.accepts(value) || scalar.equals(ColumnRange.NULL)) {
                candidates.add(value);
            }
        }
        return candidates;
    }

    private List<Span> spans() {
        if (path.order().movesNulls()) {
            Span nulls = new Span(BEFORE_NULL, Bound.after(NULL));
            Span values = new Span(Bound.FIRST, BEFORE_NULL);
            return path.order().ascending() ? List.of(nulls, values) : List.of(values, nulls);
        } else if (!path.range().excludesNull()) {
            return List.of(new Span(Bound.FIRST, Bound.LAST));
        }
        Bound low = innermost(path.range().lows(), true);
        Bound high = innermost(path.range().highs(), false);
        if (compare(low, high) >= 0) {
            return List.of();
        }
        KeyColumn first = columns.get(equalColumns);
        if (first.isPacked()
                || !first.type().isTimestamp()
                || (low.values().isEmpty() && high.values().isEmpty())) {
            return List.of(new Span(stored(low, true), high.values().isEmpty() ? BEFORE_NULL : stored(high, false)));
        }
        List<Span> spans = new ArrayList<>(2);
        for (TextRange texts : texts(first, firstText(low), firstText(high))) {
            spans.add(new Span(
                    Bound.before(List.of(AttributeValue.of(texts.low()))),
                    Bound.after(List.of(AttributeValue.of(texts.high())))));
        }
        return spans;
    }

    private Bound innermost(List<ColumnRange.End> ends, boolean isLow) {
        int inwards = isLow ? 1 : -1;
        Bound innermost = isLow ? Bound.FIRST : Bound.LAST;
        for (ColumnRange.End end : ends) {
            Bound outermost = isLow ? Bound.LAST : Bound.FIRST;
            for (ColumnRange.Cut cut : end.cuts()) {
                Bound bound = evaluated(cut);
                outermost = bound != null && inwards * compare(bound, outermost) < 0 ? bound : outermost;
            }
            innermost = inwards * compare(outermost, innermost) > 0 ? outermost : innermost;
        }
        return innermost;
    }

    /** Returns null if no row meets the condition that the cut comes from. */
    private @Nullable Bound evaluated(ColumnRange.Cut cut) {
        List<AttributeValue> values = new ArrayList<>(cut.values().size());
        for (Scalar scalar : cut.values()) {
            AttributeValue value = scalar.evaluate(Row.EMPTY, arguments);
            if (!columns.get(equalColumns + values.size()).accepts(value)) {
                return null;
            }
            values.add(value);
        }
        return new Bound(values, cut.side());
    }

    private static int compare(Bound left, Bound right) {
        int common = Math.min(left.values().size(), right.values().size());
        if (common > 0 && isPrefixOf(left, right) != isPrefixOf(right, left)) {
            return isPrefixOf(left, right) ? 1 : -1;
        }
        for (int i = 0; i < common; i++) {
            int order = ValueOrder.ASCENDING.compare(
                    left.values().get(i), right.values().get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(place(left, common), place(right, common));
    }

    /** Only the first column has a prefix. */
    private static boolean isPrefixOf(Bound prefix, Bound other) {
        return prefix.side() == Side.AFTER_PREFIX
                && Values.beginsWith(other.values().get(0), prefix.values().get(0));
    }

    /** Whether a bound lies before, among or after the rows that have its first values. */
    private static int place(Bound bound, int values) {
        return bound.values().size() > values ? 0 : bound.side() == Side.BEFORE ? -1 : 1;
    }

    // ---- times ----

    private static @Nullable String firstText(Bound bound) {
        return bound.values().isEmpty() ? null : ((StringValue) bound.values().get(0)).value();
    }

    private List<TextRange> texts(KeyColumn column, @Nullable String low, @Nullable String high) {
        if (column.mayHaveOffsets(path.key().target().table())) {
            return TimeKeys.rangesWithOffsets(low, high, arguments);
        } else if (column.holdsInstants()) {
            return List.of(TimeKeys.ofInstants(low, high, arguments));
        }
        return column.isSpelt()
                ? TimeKeys.ranges(low, high, column.type(), arguments)
                : List.of(TimeKeys.ofLocalTimes(low, high, column.type()), TimeKeys.ofInstants(low, high, arguments));
    }

    /** A bound with the stored text of its times. It ends at the first one that has several spellings. */
    private Bound stored(Bound bound, boolean isLow) {
        List<AttributeValue> values = new ArrayList<>(bound.values().size());

        for (AttributeValue value : bound.values()) {
            KeyColumn column = columns.get(equalColumns + values.size());
            if (!column.isSpelt() && (!column.type().isTimestamp() || arguments.isInUtc())) {
                values.add(value);
                continue;
            }
            String time = ((StringValue) value).value();
            if (column.type() != SqlType.DATE) {
                values.add(AttributeValue.of(
                        isLow
                                ? Collections.min(texts(column, time, null), Comparator.comparing(TextRange::low))
                                        .low()
                                : Collections.max(texts(column, null, time), Comparator.comparing(TextRange::high))
                                        .high()));
                return isLow ? Bound.before(values) : Bound.after(values);
            }
            values.add(AttributeValue.of(TimeKeys.date(time)));
            if (!TimeKeys.isMidnight(time) || (values.size() == bound.values().size() && bound.side() == Side.AFTER)) {
                return Bound.afterPrefix(values);
            }
        }
        return new Bound(values, bound.side());
    }

    // ---- attributes ----

    /** The bound of the store, which has one value for all columns of a packed attribute. */
    private Bound packed(List<AttributeValue> equal, Bound bound, boolean isLow) {
        int count = equalColumns + bound.values().size();
        List<AttributeValue> attributes = new ArrayList<>(count);
        PackedBytes bytes = null;
        for (int i = 0; i < count; i++) {
            KeyColumn column = columns.get(i);
            AttributeValue value =
                    i < equalColumns ? equal.get(i) : bound.values().get(i - equalColumns);
            if (!column.isPacked()) {
                attributes.add(value);
                continue;
            }
            boolean isPrefix = i == count - 1 && bound.side() == Side.AFTER_PREFIX;
            bytes = bytes == null ? PackedSqlValues.begin() : bytes;
            bytes = isPrefix ? bytes.addBeginning(value) : bytes.add(value);
            boolean isComplete = !isPrefix
                    && (i + 1 == columns.size()
                            || !columns.get(i + 1).attribute().equals(column.attribute()));
            boolean isCutOff = bytes.length() > PackedBytes.KEPT_BYTES;
            if (isComplete && (i < equalColumns || !isCutOff)) {
                attributes.add(bytes.key());
                bytes = null;
            } else if (isComplete || i == count - 1) {
                attributes.add(bytes.low());
                return (isCutOff ? isLow : bound.side() == Side.BEFORE)
                        ? Bound.before(attributes)
                        : Bound.afterPrefix(attributes);
            }
        }
        return new Bound(attributes, bound.side());
    }
}
