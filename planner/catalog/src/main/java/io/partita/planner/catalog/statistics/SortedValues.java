package io.partita.planner.catalog.statistics;

import io.partita.engine.api.expression.Values;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.statistics.RowSampler;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.ValueOrder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The values that an expression has in the rows of a sample, sorted, so that a comparison finds its rows by binary search. NULL is left out. */
final class SortedValues {
    private final AttributeValue[] values;
    private final int[] rows;

    /** For each row, the place of the first value that equals its own, or -1 for NULL. */
    private final int[] ranks;

    SortedValues(List<@Nullable AttributeValue> ofRows) {
        this.rows = IntStream.range(0, ofRows.size())
                .filter(row -> Truth.isKnown(ofRows.get(row)))
                .boxed()
                .sorted(Comparator.comparing(ofRows::get, ValueOrder.ASCENDING))
                .mapToInt(Integer::intValue)
                .toArray();
        this.values = Arrays.stream(rows).mapToObj(ofRows::get).toArray(AttributeValue[]::new);
        this.ranks = new int[ofRows.size()];
        Arrays.fill(ranks, -1);
        for (int place = 0; place < rows.length; place++) {
            ranks[rows[place]] = place > 0 && values[place].equals(values[place - 1]) ? ranks[rows[place - 1]] : place;
        }
    }

    /** The rows that have a value. */
    BitSet known() {
        BitSet known = new BitSet(ranks.length);
        add(known, 0, rows.length);
        return known;
    }

    int rank(int row) {
        return ranks[row];
    }

    /** The rows for which a comparison with some values is true. That of IN has any number of them. */
    BitSet matching(ScalarFunctions comparison, List<@Nullable AttributeValue> operands) {
        BitSet found = new BitSet(ranks.length);
        if (comparison == ScalarFunctions.IN || comparison == ScalarFunctions.EQUAL) {
            operands.stream().filter(Truth::isKnown).forEach(value -> add(found, before(value), after(value)));
        } else if (operands.stream().allMatch(Truth::isKnown)) {
            AttributeValue value = operands.get(0);
            switch (comparison) {
                case LESS -> add(found, 0, before(value));
                case LESS_OR_EQUAL -> add(found, 0, after(value));
                case GREATER -> add(found, after(value), rows.length);
                case GREATER_OR_EQUAL -> add(found, before(value), rows.length);
                case BETWEEN -> add(found, before(value), after(operands.get(1)));
                case BEGINS_WITH ->
                    add(
                            found,
                            before(value),
                            first(each -> compare(each, value) > 0 && !Values.beginsWith(each, value)));
                default -> throw new IllegalArgumentException("no comparison: " + comparison);
            }
        }
        return found;
    }

    private void add(BitSet found, int from, int to) {
        for (int place = from; place < to; place++) {
            found.set(rows[place]);
        }
    }

    private int before(AttributeValue value) {
        return first(each -> compare(each, value) >= 0);
    }

    private int after(AttributeValue value) {
        return first(each -> compare(each, value) > 0);
    }

    private static int compare(AttributeValue sampled, AttributeValue value) {
        return ValueOrder.ASCENDING.compare(sampled, RowSampler.cut(value));
    }

    /** The first place from which on all values pass a test. */
    private int first(Predicate<AttributeValue> test) {
        int low = 0;
        for (int high = values.length; low < high; ) {
            int middle = (low + high) >>> 1;
            if (test.test(values[middle])) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
