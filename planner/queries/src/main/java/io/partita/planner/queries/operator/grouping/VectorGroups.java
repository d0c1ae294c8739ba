package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.KeyTable;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.VectorExpression;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.ListValue;
import io.partita.engine.api.item.AttributeValue.NullValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.column.KeyCodes;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Aggregates batches, and gives the states that {@link PartialGroups} gives for their rows. For one thread. */
public final class VectorGroups {

    /** What a group takes on the heap for each call, as long as its state is on its way. */
    private static final int STATE_BYTES = 64;

    private static final AttributeValue[] NO_VALUES = {};

    private final List<VectorExpression> keys;
    private final Function<RowBatch, long[][]> keyCodes;

    /** The places of the keys that are no constants. */
    private final int[] varying;

    private final KeyCodes codes = new KeyCodes();
    private final KeyTable table;
    private final VectorAggregate[] aggregates;
    private final MemoryBound memory;

    /** For each group its keys, and room for its states. */
    private final List<@Nullable AttributeValue[]> groups = new ArrayList<>();

    /** @param memory counts what the groups hold; the caller ends the part before that is too much */
    public VectorGroups(List<Scalar> keys, List<AggregateCall> calls, BatchScalars scalars, MemoryBound memory) {
        this.keys = keys.stream().map(scalars::of).toList();
        this.varying = IntStream.range(0, keys.size())
                .filter(key -> !keys.get(key).isConstant())
                .toArray();
        this.keyCodes = codes.reader(IntStream.of(varying).mapToObj(keys::get).toList(), scalars, true);
        this.table = new KeyTable(varying.length);
        this.aggregates = calls.stream()
                .map(call -> new VectorAggregate(call, !keys.isEmpty(), scalars, memory))
                .toArray(VectorAggregate[]::new);
        this.memory = memory;
        if (keys.isEmpty()) {
            groups.add(new AttributeValue[aggregates.length]);
        }
    }

    public void add(RowBatch batch) {
        int[] numbers =
                keys.isEmpty() ? BatchArrays.ints(batch.size()) : table.add(keyCodes.apply(batch), batch.size());
        long bytes = 0;
        for (int row = 0; groups.size() < table.size(); row++) {
            if (numbers[row] == groups.size()) {
                bytes += start(batch, row);
            }
        }
        memory.grow(bytes);
        for (VectorAggregate aggregate : aggregates) {
            aggregate.add(batch, numbers, groups.size());
        }
    }

    private long start(RowBatch batch, int row) {
        @Nullable AttributeValue[] group = new AttributeValue[keys.size() + aggregates.length];
        for (int i = 0; i < keys.size(); i++) {
            group[i] = Objects.requireNonNullElse(keys.get(i).of(batch).value(row), NullValue.NULL);
        }
        return start(group);
    }

    private long start(@Nullable AttributeValue[] group) {
        groups.add(group);
        return HeapSize.of(group) + (long) STATE_BYTES * aggregates.length;
    }

    public long heapBytes() {
        return memory.held();
    }

    /** Takes the groups of later rows. */
    void absorb(VectorGroups later) {
        int[] numbers = numbered(later.groups);
        for (int i = 0; i < aggregates.length; i++) {
            aggregates[i].absorb(later.aggregates[i], numbers, groups.size());
        }
    }

    /** The numbers of some groups, of which it keeps the new ones. */
    private int[] numbered(List<@Nullable AttributeValue[]> others) {
        long[][] sought = new long[varying.length][others.size()];
        for (int group = 0; group < others.size(); group++) {
            for (int i = 0; i < sought.length; i++) {
                sought[i][group] = codes.of(others.get(group)[varying[i]], true);
            }
        }
        int[] numbers = table.add(sought, others.size());
        long bytes = 0;
        for (int group = 0; group < others.size(); group++) {
            if (numbers[group] == groups.size()) {
                bytes += start(others.get(group));
            }
        }
        memory.grow(bytes);
        return numbers;
    }

    /** The groups for another process: their number, a list for each key, and one for each call. */
    AttributeValue packed() {
        List<AttributeValue> parts = new ArrayList<>(List.of(AttributeValue.of(groups.size())));
        IntStream.range(0, keys.size())
                .forEach(key -> parts.add(AttributeValue.of(groups.stream()
                        .map(group -> Objects.requireNonNull(group[key]))
                        .toList())));
        Stream.of(aggregates).forEach(aggregate -> parts.add(aggregate.packed(groups.size())));
        return AttributeValue.of(parts);
    }

    /** Becomes the groups that were {@link #packed}. */
    void unpack(List<AttributeValue> parts) {
        int count = ((NumberValue) parts.get(0)).value().intValueExact();
        List<List<AttributeValue>> lists = parts.stream()
                .skip(1)
                .map(part -> ((ListValue) part).elements())
                .toList();
        List<@Nullable AttributeValue[]> read = new ArrayList<>(count);
        for (int group = 0; group < count; group++) {
            @Nullable AttributeValue[] values = new AttributeValue[lists.size()];
            for (int key = 0; key < keys.size(); key++) {
                values[key] = lists.get(key).get(group);
            }
            read.add(values);
        }
        int[] unused = numbered(read);
        for (int i = 0; i < aggregates.length; i++) {
            aggregates[i].unpack(lists.get(keys.size() + i), count);
        }
    }

    /** Takes a tuple with the states of some later rows. */
    void absorb(Tuple states) {
        int number = numbered(Collections.singletonList(states.values().clone()))[0];
        for (int i = 0; i < aggregates.length; i++) {
            aggregates[i].absorb(number, Objects.requireNonNull(states.value(keys.size() + i)));
        }
    }

    /** Whether a key or a distinct operand has both texts and other values, which a statement may have to refuse. */
    boolean hasMixedValues() {
        return Stream.of(aggregates).anyMatch(VectorAggregate::hasMixedValues)
                || IntStream.range(0, keys.size())
                        .anyMatch(
                                key -> VectorAggregate.areMixed(groups.stream().map(group -> group[key])));
    }

    /** A tuple for each group, in the order of their first rows: its keys, and then the state of each call. */
    public List<Tuple> states() {
        Stream.of(aggregates).forEach(aggregate -> aggregate.end(groups.size(), false));
        return IntStream.range(0, groups.size())
                .mapToObj(group -> tuple(group, false))
                .toList();
    }

    /** The same with results in the place of states. */
    Iterator<Tuple> results() {
        Stream.of(aggregates).forEach(aggregate -> aggregate.end(groups.size(), true));
        return IntStream.range(0, groups.size())
                .mapToObj(group -> tuple(group, true))
                .iterator();
    }

    private Tuple tuple(int number, boolean isResult) {
        @Nullable AttributeValue[] group = groups.set(number, NO_VALUES);
        for (int i = 0; i < aggregates.length; i++) {
            group[keys.size() + i] = aggregates[i].outcome(number, isResult);
        }
        return new Tuple(group);
    }
}
