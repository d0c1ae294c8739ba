package io.partita.planner.catalog.statistics;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.statistics.TableStatistics;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Spread;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.values.row.Row;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Evaluates conditions on the sample of a table. A set of rows is a bit set, which the caller may change. Safe to share between threads. */
public final class SampledRows {
    private static final Set<ScalarFunctions> COMPARISONS = EnumSet.of(
            ScalarFunctions.EQUAL,
            ScalarFunctions.IN,
            ScalarFunctions.LESS,
            ScalarFunctions.LESS_OR_EQUAL,
            ScalarFunctions.GREATER,
            ScalarFunctions.GREATER_OR_EQUAL,
            ScalarFunctions.BETWEEN,
            ScalarFunctions.BEGINS_WITH,
            ScalarFunctions.LIKE);
    private static final Pattern WILDCARD = Pattern.compile("[%_\\\\]");
    private static final int MOST_SORTED = 64;
    private static final int MOST_COUNTS = 512;

    /** A larger condition takes too long for all rows. */
    private static final int MOST_NODES = 200;

    /** The pages of a scanned sample. Each ends within an item collection. */
    private static final int CUT_COLLECTIONS = 4;

    private final TableStatistics statistics;
    private final @Nullable Scalar scannedKey;
    private final int size;
    private final Map<ZonedScalar, Optional<SortedValues>> sorted = new ConcurrentHashMap<>();

    private final Map<DistinctCount, Optional<Variety>> counted = new ConcurrentHashMap<>();

    private record DistinctCount(Set<Scalar> expressions, BitSet rows) {}

    /** How many values there are, and how many rows the most common one has. */
    public record Variety(double distinct, double mostRows) {}

    private record ZonedScalar(Scalar value, @Nullable ZoneId zone) {}

    public SampledRows(TableStatistics statistics) {
        this(statistics, null);
    }

    /** @param scannedKey the partition key if the sample is a few pages of a scan, and so has neighbours in place of random rows */
    SampledRows(TableStatistics statistics, @Nullable Scalar scannedKey) {
        this.scannedKey = scannedKey;
        this.statistics = statistics;
        this.size = statistics.sampled();
    }

    public TableStatistics statistics() {
        return statistics;
    }

    public int size() {
        return size;
    }

    /** For how many rows of the table one of the sample stands. */
    public double weight() {
        return Math.max(1, (double) statistics.rows() / Math.max(1, size));
    }

    public BitSet all() {
        BitSet all = new BitSet(size);
        all.set(0, size);
        return all;
    }

    /** The rows that meet a condition of comparisons, found within microseconds; null for any other condition. */
    public @Nullable BitSet search(Scalar condition, Arguments arguments) {
        if (!(condition instanceof Scalar.Call call) || !(call.function() instanceof ScalarFunctions function)) {
            return null;
        } else if (function == ScalarFunctions.AND || function == ScalarFunctions.OR) {
            List<BitSet> parts = call.operands().stream()
                    .map(part -> search(part, arguments))
                    .takeWhile(Objects::nonNull)
                    .toList();
            if (parts.size() < call.operands().size()) {
                return null;
            }
            parts.forEach(function == ScalarFunctions.AND ? parts.get(0)::and : parts.get(0)::or);
            return parts.get(0);
        }
        List<@Nullable AttributeValue> operands = COMPARISONS.contains(function) ? operands(call, arguments) : null;
        SortedValues values = operands == null ? null : sorted(call.operands().get(0), arguments);
        if (values == null || function != ScalarFunctions.LIKE) {
            return values == null ? null : values.matching(function, operands);
        }
        String prefix = operands.get(0) instanceof AttributeValue.StringValue pattern
                ? WILDCARD.split(pattern.value(), 2)[0]
                : "";
        return prefix.isEmpty()
                ? null
                : values.matching(ScalarFunctions.BEGINS_WITH, List.of(AttributeValue.of(prefix)));
    }

    /** The values that the first operand is compared with, or null if they are not at hand. */
    private static @Nullable List<@Nullable AttributeValue> operands(Scalar.Call comparison, Arguments arguments) {
        List<@Nullable AttributeValue> values = new ArrayList<>();
        for (Scalar operand :
                comparison.operands().subList(1, comparison.operands().size())) {
            if (!operand.isConstant()) {
                return null;
            }
            try {
                AttributeValue value = operand.evaluate(Row.EMPTY, arguments);
                values.addAll(Spread.isSpread(operand) ? Spread.elements(value) : Collections.singleton(value));
            } catch (QueryException leftToExecution) {
                return null;
            }
        }
        return values;
    }

    /** The rows in which an expression is not NULL; null if the sample cannot tell. */
    public @Nullable BitSet withValue(Scalar expression, Arguments arguments) {
        SortedValues values = sorted(expression, arguments);
        return values == null ? null : values.known();
    }

    /** The rows that meet any condition, tested one by one; null if the sample cannot tell. */
    public @Nullable BitSet filter(Scalar condition, Arguments arguments) {
        List<@Nullable AttributeValue> truths = values(condition, arguments);
        if (truths == null) {
            return null;
        }
        BitSet found = new BitSet(size);
        IntStream.range(0, size).filter(row -> Truth.isTrue(truths.get(row))).forEach(found::set);
        return found;
    }

    /** The value of a scalar in each row; null if the sample lacks an attribute, or the scalar has effects or fails. */
    public @Nullable List<@Nullable AttributeValue> values(Scalar scalar, Arguments arguments) {
        AttributePaths read = AttributePaths.of(List.of(scalar));
        Set<String> attributes = read.attributes();
        if (read.isWhole()
                || !statistics.columns().keySet().containsAll(attributes)
                || scalar.has(part -> part instanceof Scalar.Call call
                        && (call.size() > MOST_NODES || !call.function().isDeterministic()))) {
            return null;
        }
        try {
            ItemShape shape = new ItemShape(List.copyOf(attributes));
            return IntStream.range(0, size)
                    .mapToObj(row -> scalar.evaluate(item(row, shape), arguments))
                    .toList();
        } catch (QueryException leftToExecution) {
            return null;
        }
    }

    private Item item(int row, ItemShape shape) {
        @Nullable AttributeValue[] values = new AttributeValue[shape.size()];
        for (int place = 0; place < values.length; place++) {
            AttributeValue value = statistics.columns().get(shape.name(place)).get(row);
            values[place] = Truth.isKnown(value) ? value : null;
        }
        return new ShapedItem(shape, values);
    }

    private @Nullable SortedValues sorted(Scalar compared, Arguments arguments) {
        Scalar scalar = Coercion.AS_PARAMETER.strip(compared);
        if (varies(scalar)) {
            return null;
        } else if (sorted.size() > MOST_SORTED) {
            sorted.clear();
        }
        return sorted.computeIfAbsent(
                        new ZonedScalar(scalar, arguments.zone()),
                        absent -> Optional.ofNullable(values(scalar, arguments)).map(SortedValues::new))
                .orElse(null);
    }

    /** Whether a scalar may have other values in another execution. */
    public static boolean varies(Scalar scalar) {
        return scalar.has(
                part -> part instanceof Scalar.Argument || part instanceof Scalar.Now || part instanceof Scalar.Outer);
    }

    /**
     * The distinct values that some expressions have together, in the part of the table that some rows stand for.
     * This is the estimator Duj1 of Haas and Stokes (1998). It is empty if the sample cannot tell.
     */
    public Optional<Variety> variety(List<Scalar> expressions, BitSet rows, Arguments arguments) {
        if (counted.size() > MOST_COUNTS) {
            counted.clear();
        }
        return counted.computeIfAbsent(
                new DistinctCount(Set.copyOf(expressions), (BitSet) rows.clone()),
                absent -> count(expressions, rows, arguments));
    }

    private Optional<Variety> count(List<Scalar> expressions, BitSet rows, Arguments arguments) {
        List<SortedValues> columns = expressions.stream()
                .map(each -> sorted(each, arguments))
                .filter(Objects::nonNull)
                .toList();
        if (columns.size() < expressions.size() || rows.isEmpty()) {
            return Optional.empty();
        }
        long[] keys = rows.stream()
                .mapToLong(row -> {
                    long key = 0;
                    for (SortedValues column : columns) {
                        key = key * (2L * size + 1) + column.rank(row);
                    }
                    return key;
                })
                .sorted()
                .toArray();
        double distinct = 0;
        double once = 0;
        int longest = 0;
        int start = 0;
        for (int end = 1; end <= keys.length; end++) {
            if (end == keys.length || keys[end] != keys[start]) {
                distinct++;
                once += end - start == 1 ? 1 : 0;
                longest = Math.max(longest, end - start);
                start = end;
            }
        }
        // That a value is drawn once says nothing of its rows.
        double ofRandomRows = keys.length * distinct / (keys.length - once + once / weight());
        // A scan shows whole item collections, so the rest of the table has other keys.
        double ofScan =
                scannedKey != null && expressions.contains(scannedKey) ? (distinct - CUT_COLLECTIONS) * weight() : 0;
        return Optional.of(new Variety(Math.max(ofRandomRows, ofScan), 1 + (longest - 1) * weight()));
    }
}
