package io.partita.planner.queries.operator.grouping;

import com.google.common.base.Suppliers;
import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.Coding;
import io.partita.engine.api.column.KeyTable;
import io.partita.engine.api.column.NumberCoding;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.ValueVector;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.column.WordCoding;
import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.column.KeyCodes;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of an aggregate for all groups of {@link VectorGroups}. It counts, adds and compares codes in arrays. All other values, and all other
 * functions, go to an accumulator of the group, which also gets the totals of the arrays at the end.
 */
final class VectorAggregate {

    private final AggregateCall call;
    private final Aggregation aggregation;
    private final BatchScalars scalars;
    private final MemoryBound memory;
    /** These three are made for the first batch, which groups that are only merged never get. */
    private final @Nullable Supplier<VectorExpression> filter;

    private final @Nullable Supplier<VectorExpression> operand;
    private final Supplier<Function<RowBatch, long[][]>> valueCodes;

    private final boolean isExtreme;

    /** The pairs of a group and a value that were seen, for a function to which repetitions mean nothing. */
    private final KeyTable seen;

    private final boolean hasKeys;

    private final KeyCodes keyCodes = new KeyCodes();

    /** Those pairs, in their order. The accumulators get them at the end. */
    private final List<Seen> distinct = new ArrayList<>();

    private record Seen(int group, AttributeValue value) {}

    /** Whether the table lacks them. Of the pages that have travelled, only the one that takes the others needs it. */
    private boolean isUnpacked;

    /** For each group the number of its codes, and their sum, least or greatest. */
    private long[] totals = {};

    /** Of the totals. */
    private Coding coding = new NumberCoding(0);

    private @Nullable Accumulator[] accumulators = {};

    VectorAggregate(AggregateCall call, boolean hasKeys, BatchScalars scalars, MemoryBound memory) {
        this.hasKeys = hasKeys;
        this.seen = new KeyTable(hasKeys ? 2 : 1);
        this.call = call;
        this.aggregation = new Aggregation(call, scalars.arguments());
        this.scalars = scalars;
        this.memory = memory;
        Scalar filtering = call.filter();
        this.filter = filtering == null ? null : Suppliers.memoize(() -> scalars.of(filtering));
        this.operand = call.operands().size() == 1
                ? Suppliers.memoize(() -> scalars.of(call.operands().get(0)))
                : null;
        this.isExtreme = call.function() == AggregateFunction.MIN || call.function() == AggregateFunction.MAX;
        this.valueCodes = Suppliers.memoize(() -> keyCodes.reader(call.operands(), scalars, true));
    }

    /** @param groups for each row the number of its group, of which there are so many */
    void add(RowBatch batch, int[] groups, int count) {
        reserve(count);
        if (filter == null) {
            add(batch, groups);
            return;
        }
        int[] rows = filter.get().trueRows(batch);
        if (rows.length > 0) {
            add(batch.keep(rows), RowBatch.among(groups, rows));
        }
    }

    private void reserve(int groups) {
        if (groups > accumulators.length) {
            accumulators = Arrays.copyOf(accumulators, 2 * groups);
            totals = Arrays.copyOf(totals, 2 * accumulators.length);
        }
    }

    private void add(RowBatch batch, int[] groups) {
        AggregateFunction function = call.function();
        if (function == AggregateFunction.GROUPING) {
            return;
        } else if (function == AggregateFunction.COUNT && call.operands().isEmpty()) {
            for (int group : groups) {
                totals[2 * group]++;
            }
        } else if (operand == null) {
            for (int row = 0; row < groups.length; row++) {
                aggregation.add(accumulator(groups[row]), scalars.row(batch, row));
            }
        } else {
            add(batch, operand.get().of(batch), groups);
        }
    }

    private void add(RowBatch batch, ValueVector values, int[] groups) {
        AggregateFunction function = call.function();
        if (isExtreme && values.coding().isOrdered()) {
            compare(values, groups);
        } else if (aggregation.isDistinct() || (isExtreme && values.coding() instanceof WordCoding)) {
            addNew(batch, values, groups);
        } else if (function == AggregateFunction.COUNT) {
            long[] codes = values.codes();
            for (int row = 0; row < groups.length; row++) {
                totals[2 * groups[row]] += ValueVector.isKnown(codes[row]) ? 1 : 0;
            }
        } else if ((function == AggregateFunction.SUM || function == AggregateFunction.AVG)
                && values.coding() instanceof NumberCoding) {
            sum(values, groups);
        } else {
            for (int row = 0; row < groups.length; row++) {
                addOne(values, row, groups[row]);
            }
        }
    }

    private void addOne(ValueVector values, int row, int group) {
        AttributeValue value = aggregation.counted(values.value(row));
        if (value != null) {
            accumulator(group).add(value, Row.EMPTY);
        }
    }

    private void addNew(RowBatch batch, ValueVector values, int[] groups) {
        long[] numbers = BatchArrays.longs(groups.length);
        for (int row = 0; hasKeys && row < groups.length; row++) {
            numbers[row] = groups[row];
        }
        int next = seen.size();
        int[] pairs = seen.add(pairs(numbers, valueCodes.get().apply(batch)[0]), groups.length);
        for (int row = 0; next < seen.size(); row++) {
            if (pairs[row] == next) {
                note(groups[row], aggregation.counted(values.value(row)));
                next++;
            }
        }
    }

    private long[][] pairs(long[] groups, long[] values) {
        return hasKeys ? new long[][] {groups, values} : new long[][] {values};
    }

    private void note(int group, @Nullable AttributeValue value) {
        if (value != null) {
            memory.add(HeapSize.of(value));
            distinct.add(new Seen(group, value));
        }
    }

    private void sum(ValueVector values, int[] groups) {
        long[] codes = follow(values);
        long[] sums = totals;
        for (int row = 0; row < groups.length; row++) {
            int at = 2 * groups[row];
            if (ValueVector.isCode(codes[row])) {
                sums[at]++;
                sums[at + 1] += codes[row];
                if (Math.abs(sums[at + 1]) >= NumberCoding.BOUND) {
                    flush(groups[row]);
                }
            } else if (codes[row] == ValueVector.OTHER) {
                addOne(values, row, groups[row]);
            }
        }
    }

    private void compare(ValueVector values, int[] groups) {
        long[] codes = follow(values);
        for (int row = 0; row < groups.length; row++) {
            if (ValueVector.isCode(codes[row])) {
                compare(2 * groups[row], codes[row]);
            } else if (codes[row] == ValueVector.OTHER) {
                addOne(values, row, groups[row]);
            }
        }
    }

    private void compare(int at, long code) {
        if (totals[at] == 0
                || (call.function() == AggregateFunction.MAX ? code > totals[at + 1] : code < totals[at + 1])) {
            totals[at] = 1;
            totals[at + 1] = code;
        }
    }

    private void addTotal(int group, long count, long total) {
        if (isExtreme) {
            compare(2 * group, total);
            return;
        }
        totals[2 * group] += count;
        totals[2 * group + 1] += total;
        if (Math.abs(totals[2 * group + 1]) >= NumberCoding.BOUND) {
            flush(group);
        }
    }

    /** Gives the totals a coding that suits some values, and returns their codes in it. */
    private long[] follow(ValueVector values) {
        Coding next = coding instanceof NumberCoding own && values.coding() instanceof NumberCoding other
                ? own.finer(other)
                : values.coding();
        if (!next.equals(coding)) {
            for (int group = 0; group < accumulators.length; group++) {
                flush(group);
            }
            coding = next;
        }
        return coding instanceof NumberCoding numbers ? numbers.codesOf(values) : values.codes();
    }

    private Accumulator accumulator(int group) {
        Accumulator accumulator = accumulators[group];
        if (accumulator == null) {
            memory.grow(aggregation.accumulatorBytes());
            accumulator = aggregation.start(memory);
            accumulators[group] = accumulator;
        }
        return accumulator;
    }

    private void flush(int group) {
        long count = totals[2 * group];
        long total = totals[2 * group + 1];
        if (count == 0) {
            return;
        } else if (accumulator(group) instanceof Sum sum) {
            sum.addAll(BigDecimal.valueOf(total, ((NumberCoding) coding).scale()), count);
        } else {
            ((Accumulator.Mergeable) accumulator(group))
                    .merge(isExtreme ? coding.value(total) : AttributeValue.of(count));
        }
        totals[2 * group] = 0;
        totals[2 * group + 1] = 0;
    }

    /** @param groups for each group of the other one the number of its own, of which there are so many */
    void absorb(VectorAggregate later, int[] groups, int count) {
        reserve(count);
        later.reserve(groups.length);
        boolean isAlike = coding.equals(later.coding) || Arrays.stream(totals).allMatch(total -> total == 0);
        coding = isAlike ? later.coding : coding;
        for (int group = 0; group < groups.length; group++) {
            if (!isAlike) {
                later.flush(group);
            } else if (later.totals[2 * group] > 0) {
                addTotal(groups[group], later.totals[2 * group], later.totals[2 * group + 1]);
            }
            if (later.accumulators[group] instanceof Accumulator.Mergeable other) {
                merge(groups[group], other.state());
            }
        }
        absorbDistinct(later.distinct, groups);
    }

    private void merge(int group, AttributeValue state) {
        if (state != NullValue.NULL) {
            ((Accumulator.Mergeable) accumulator(group)).merge(state);
        }
    }

    private void absorbDistinct(List<Seen> later, int[] groups) {
        if (isUnpacked) {
            isUnpacked = false;
            int[] unused = numbered(
                    pairsOf(distinct, IntStream.range(0, accumulators.length).toArray()));
        }
        long[][] pairs = pairsOf(later, groups);
        int next = seen.size();
        int[] numbers = numbered(pairs);
        for (int i = 0; next < seen.size(); i++) {
            if (numbers[i] == next) {
                note((int) pairs[0][i], later.get(i).value);
                next++;
            }
        }
    }

    private int[] numbered(long[][] pairs) {
        return seen.add(pairs(pairs[0], pairs[1]), pairs[0].length);
    }

    private long[][] pairsOf(List<Seen> later, int[] groups) {
        long[][] pairs = new long[2][later.size()];
        for (int i = 0; i < later.size(); i++) {
            pairs[0][i] = groups[later.get(i).group];
            pairs[1][i] = keyCodes.of(later.get(i).value, true);
        }
        return pairs;
    }

    /** Takes the state of some later rows of a group. */
    void absorb(int group, AttributeValue state) {
        reserve(group + 1);
        if (operand != null && aggregation.isDistinct() && state instanceof ListValue values) {
            absorbDistinct(
                    values.elements().stream().map(value -> new Seen(0, value)).toList(), new int[] {group});
        } else if (call.function() != AggregateFunction.GROUPING) {
            merge(group, state);
        }
    }

    /** All that it has of so many groups, for another process: the totals, the states of accumulators, and the distinct values. */
    AttributeValue packed(int groups) {
        reserve(groups);
        ByteWriter numbers = new ByteWriter(4 * groups + 1);
        numbers.writeVariable(coding instanceof NumberCoding own ? own.scale() : 0);
        List<AttributeValue> states = new ArrayList<>();
        for (int group = 0; group < groups; group++) {
            if (!(coding instanceof NumberCoding)) {
                flush(group);
            }
            numbers.writeVariable(2 * totals[2 * group] + (accumulators[group] == null ? 0 : 1));
            numbers.writeSigned(totals[2 * group + 1]);
            if (accumulators[group] instanceof Accumulator.Mergeable accumulator) {
                states.add(accumulator.state());
            }
        }
        // A value that several groups have travels once. An odd number marks a group whose value has come before, and
        // its place follows.
        Map<AttributeValue, Integer> places = new LinkedHashMap<>();
        numbers.writeVariable(distinct.size());
        for (Seen each : distinct) {
            Integer place = places.putIfAbsent(each.value, places.size());
            numbers.writeVariable(2L * each.group + (place == null ? 0 : 1));
            if (place != null) {
                numbers.writeVariable(place);
            }
        }
        states.addAll(places.keySet());
        return AttributeValue.of(List.of(AttributeValue.of(numbers.toByteArray()), AttributeValue.of(states)));
    }

    /** Becomes what was {@link #packed}. */
    void unpack(List<AttributeValue> parts, int groups) {
        reserve(groups);
        byte[] bytes = ((AttributeValue.BinaryValue) parts.get(0)).bytes();
        ByteReader numbers = new ByteReader(bytes, 0, bytes.length, "The groups of a page");
        Iterator<AttributeValue> states = ((ListValue) parts.get(1)).elements().iterator();
        coding = new NumberCoding(numbers.readVariableInt());
        for (int group = 0; group < groups; group++) {
            int marked = numbers.readVariableInt();
            totals[2 * group] = marked / 2;
            totals[2 * group + 1] = numbers.readSignedLong();
            if (marked % 2 == 1) {
                merge(group, states.next());
            }
        }
        List<AttributeValue> values = new ArrayList<>();
        states.forEachRemaining(values::add);
        int next = 0;
        for (int left = numbers.readVariableInt(); left > 0; left--) {
            int marked = numbers.readVariableInt();
            note(marked / 2, values.get(marked % 2 == 0 ? next++ : numbers.readVariableInt()));
        }
        isUnpacked = true;
    }

    boolean hasMixedValues() {
        return areMixed(distinct.stream().map(Seen::value));
    }

    static boolean areMixed(Stream<@Nullable AttributeValue> values) {
        return values.filter(Truth::isKnown)
                        .map(StringValue.class::isInstance)
                        .distinct()
                        .count()
                > 1;
    }

    /** Comes before the outcomes of so many groups. A count of distinct values needs no accumulator. */
    void end(int groups, boolean isResult) {
        reserve(groups);
        boolean counts = isResult && call.function() == AggregateFunction.COUNT;
        for (Seen each : distinct) {
            if (counts) {
                totals[2 * each.group]++;
            } else {
                accumulator(each.group).add(each.value, Row.EMPTY);
            }
        }
        distinct.clear();
    }

    /** The result of a group, or its state. */
    AttributeValue outcome(int group, boolean isResult) {
        if (accumulators[group] == null && totals[2 * group] > 0 && call.function() != AggregateFunction.AVG) {
            // The state of these functions is their result.
            return call.function() == AggregateFunction.COUNT
                    ? AttributeValue.of(totals[2 * group])
                    : coding.value(totals[2 * group + 1]);
        }
        flush(group);
        Accumulator.Mergeable accumulator = (Accumulator.Mergeable) accumulator(group);
        accumulators[group] = null;
        return isResult ? accumulator.result() : accumulator.state();
    }
}
