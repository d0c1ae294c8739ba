package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.MixedTypes;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.spill.Overflow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Groups and what their aggregates have seen, and then their tuples in the order of their first rows. Once its memory
 * is full, the rows of further groups overflow, and those groups come last. For one thread at a time.
 */
final class GroupTable implements Cursor<Row> {
    private final GroupKeys keys;
    private final Aggregation[] aggregations;
    private final MemoryBound memory;
    private final Map<TupleKey, OpenGroup> groups = new LinkedHashMap<>();
    private final TupleKey key;
    private final @Nullable MixedTypes types;
    private final long accumulatorBytes;

    /** Each row there follows a tuple with the number of its grouping set, if there are several. */
    private final Overflow overflow;

    /** The only group, if there are no keys. */
    private final @Nullable OpenGroup whole;

    /** Null while the memory is not full. */
    private @Nullable LateValues late;

    private @Nullable Iterator<Map.Entry<TupleKey, OpenGroup>> unread;
    private @Nullable Cursor<Row> rest;

    @SuppressWarnings("ArrayRecordComponent")
    private record OpenGroup(int number, Accumulator[] accumulators) {}

    GroupTable(GroupKeys keys, List<Aggregation> aggregations, Execution execution, int level) {
        this.keys = keys;
        this.aggregations = aggregations.toArray(Aggregation[]::new);
        this.memory = memory(execution);
        this.accumulatorBytes = HeapSize.references(aggregations.size())
                + 24
                + aggregations.stream().mapToLong(Aggregation::accumulatorBytes).sum();
        this.overflow = new Overflow(execution, level);
        this.key = new TupleKey(keys.columns());
        this.types = MixedTypes.of(execution);
        this.whole = keys.columns() == 0 ? start(key) : null;
        for (int set = 0; level == 0 && set < keys.sets(); set++) {
            if (keys.isWhole(set)) {
                start(keys.fill(key, set, Row.EMPTY));
            }
        }
    }

    static MemoryBound memory(Execution execution) {
        return MemoryBound.spilling(
                execution, "to group them", "group by fewer columns or by values that repeat, or add a condition");
    }

    private OpenGroup start(TupleKey sought) {
        memory.add(sought.heapBytes() + accumulatorBytes);
        OpenGroup group = new OpenGroup(groups.size(), new Accumulator[aggregations.length]);
        for (int i = 0; i < aggregations.length; i++) {
            group.accumulators[i] = aggregations[i].start(memory, keys, sought);
        }
        groups.put(sought.copy(), group);
        return group;
    }

    /** Takes a row, however full the memory is. */
    void add(Row row) {
        for (int set = 0; set < keys.sets(); set++) {
            add(set, row);
        }
    }

    /** Takes all rows of a cursor. */
    void addAll(Cursor<Row> rows) {
        CancellationCheck cancellationCheck = new CancellationCheck(memory.execution());
        boolean hasSets = overflow.level() > 0 && keys.sets() > 1;
        for (Row row = rows.next(); row != null; row = rows.next()) {
            cancellationCheck.step();
            if (late == null && memory.isFull()) {
                late = new LateValues(aggregations, memory.sibling());
            }
            if (hasSets) {
                add(
                        ((AttributeValue.NumberValue) ((Tuple) row).value(0))
                                .value()
                                .intValueExact(),
                        Objects.requireNonNull(rows.next()));
            } else {
                add(row);
            }
        }
    }

    private void add(int set, Row row) {
        OpenGroup group = whole != null ? whole : groups.get(keys.fill(key, set, row));
        if (group == null && types != null) {
            types.checkKey(key, twin -> late != null || groups.containsKey(twin));
        }
        if (group == null && late != null) {
            if (keys.sets() > 1) {
                overflow.add(key, new Tuple(AttributeValue.of(set)));
            }
            overflow.add(key, row);
            return;
        } else if (group == null) {
            group = start(key);
        }
        for (int i = 0; i < aggregations.length; i++) {
            if (late != null && aggregations[i].grows()) {
                late.add(group.number, i, group.accumulators[i], row);
            } else {
                aggregations[i].add(group.accumulators[i], row);
            }
        }
    }

    /** For each group a tuple of its keys, and then the states of its accumulators. Nothing may have overflown. */
    List<Tuple> states() {
        List<Tuple> states = new ArrayList<>(groups.size());
        groups.forEach((sought, group) ->
                states.add(tuple(sought, group, accumulator -> ((Accumulator.Mergeable) accumulator).state())));
        return states;
    }

    /** The tuple of the next group: keys, then results. */
    @Override
    public @Nullable Row next() {
        if (unread == null) {
            unread = groups.entrySet().iterator();
        }
        if (unread.hasNext()) {
            Map.Entry<TupleKey, OpenGroup> group = unread.next();
            unread.remove();
            return result(group.getKey(), group.getValue());
        } else if (rest == null) {
            releaseGroups();
            rest = overflow.isUsed() ? overflow.eachPart(this::ofPart) : Cursor.empty();
        }
        return rest.next();
    }

    private GroupTable ofPart(int part) {
        GroupTable table = new GroupTable(keys, List.of(aggregations), memory.execution(), overflow.level() + 1);
        try (Cursor<Row> rows = overflow.drain(part)) {
            table.addAll(rows);
            return table;
        } catch (RuntimeException failure) {
            table.close();
            throw failure;
        }
    }

    private Tuple result(TupleKey sought, OpenGroup group) {
        if (late != null) {
            late.complete(group.number, group.accumulators, memory);
        }
        return tuple(sought, group, Accumulator::result);
    }

    private Tuple tuple(TupleKey sought, OpenGroup group, Function<Accumulator, AttributeValue> outcome) {
        int width = keys.width();
        @Nullable AttributeValue[] values = new AttributeValue[width + aggregations.length];
        for (int i = 0; i < width; i++) {
            values[i] = keys.value(sought, i);
        }
        for (int i = 0; i < aggregations.length; i++) {
            values[width + i] = outcome.apply(group.accumulators[i]);
        }
        return new Tuple(values);
    }

    private void releaseGroups() {
        unread = Collections.emptyIterator();
        groups.clear();
        memory.release();
        if (late != null) {
            late.close();
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void close() {
        releaseGroups();
        if (rest != null) {
            rest.close();
        }
        rest = Cursor.empty();
        overflow.close();
    }
}
