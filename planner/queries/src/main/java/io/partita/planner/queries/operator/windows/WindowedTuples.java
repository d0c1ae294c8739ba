package io.partita.planner.queries.operator.windows;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.tuples.CancellationCheck;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.operator.tuples.MixedTypes;
import io.partita.planner.queries.operator.tuples.RowOrder;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.queries.spill.RowSpool;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rows with the results of window functions behind their columns, partition after partition, each in its order. Rows
 * are held by their partitions as long as they fit. Otherwise all are sorted, and one partition at a time is spooled.
 */
public final class WindowedTuples implements Cursor<Row> {
    private static final String PURPOSE = "for window functions";
    private static final String CURE = "add a condition, so that fewer rows are looked at";

    private final RowNode.Window window;
    private final ReadContext context;
    private final CancellationCheck cancellationCheck;
    private final RowOrder order;
    private final MemoryBound memory;
    private final Map<TupleKey, List<Tuple>> held = new LinkedHashMap<>();
    private final RowSpool spooled;
    private final List<WindowColumn> columns;
    private Iterator<List<Tuple>> waiting = Collections.emptyIterator();

    /** Null while all rows are held. */
    private @Nullable RowSorter sorter;

    private @Nullable Row firstOfNext;
    private @Nullable WindowPartition partition;
    private final List<IntFunction<AttributeValue>> results = new ArrayList<>();
    private int row;

    private WindowedTuples(RowNode.Window window, ReadContext context) {
        this.window = window;
        this.context = context;
        this.cancellationCheck = new CancellationCheck(context.execution());
        this.order = new RowOrder(window.order());
        this.memory = MemoryBound.spilling(context.execution(), PURPOSE, CURE);
        this.spooled = new RowSpool(memory.sibling());
        this.columns = window.calls().stream()
                .map(call -> WindowColumn.of(
                        call, new RowSpool(memory.sibling()), new MemoryBound(context.execution(), PURPOSE, CURE)))
                .toList();
    }

    /** Reads the input to its end. */
    public static Cursor<Row> open(RowNode.Window window, Cursor<Row> input, ReadContext context) {
        WindowedTuples windowed = new WindowedTuples(window, context);
        try (input) {
            windowed.read(input);
            return windowed;
        } catch (RuntimeException failure) {
            windowed.close();
            throw failure;
        }
    }

    private void read(Cursor<Row> input) {
        Columns partitioning = new Columns(window.partition(), context.arguments());
        TupleKey key = new TupleKey(partitioning.width());
        MixedTypes types = MixedTypes.of(context.execution());
        for (Row next = input.next(); next != null; next = input.next()) {
            cancellationCheck.step();
            @Nullable AttributeValue[] keys = order.keys(next, context.arguments());
            Tuple keyed = ((Tuple) next).with(keys);
            key.fill(partitioning, next);
            if (types != null) {
                types.checkKey(key, twin -> sorter != null || held.containsKey(twin));
            }
            if (sorter == null && memory.isFull()) {
                beginSorting();
            }
            if (sorter != null) {
                sort(key, keyed);
                continue;
            }
            memory.add(HeapSize.of(next) + HeapSize.beside(next, keys));
            List<Tuple> rows = held.get(key);
            if (rows == null) {
                memory.add(key.heapBytesBeside(next) + MemoryBound.OVERHEAD);
                rows = new ArrayList<>(1);
                held.put(key.copy(), rows);
            }
            rows.add(keyed);
        }
        waiting = held.values().iterator();
        firstOfNext = sorter == null ? null : sorter.next();
    }

    private void beginSorting() {
        sorter = new RowSorter(
                new RowOrder(Stream.concat(
                                window.partition().stream().map(value -> new RowNode.SortTerm(value, true, true)),
                                window.order().stream())
                        .toList()),
                Long.MAX_VALUE,
                memory.sibling());
        memory.release();
        for (var each = held.entrySet().iterator(); each.hasNext(); each.remove()) {
            Map.Entry<TupleKey, List<Tuple>> rows = each.next();
            rows.getValue().forEach(keyed -> sort(rows.getKey(), keyed));
        }
    }

    private void sort(TupleKey key, Tuple keyed) {
        int width = window.partition().size();
        @Nullable
        AttributeValue[] keys =
                key.values().toArray(new AttributeValue[width + window.order().size()]);
        System.arraycopy(
                keyed.values(), window.width(), keys, width, window.order().size());
        Objects.requireNonNull(sorter).add(keys, keyed.first(window.width()));
    }

    @Override
    public @Nullable Row next() {
        if (partition == null || row == partition.size()) {
            if (!waiting.hasNext() && firstOfNext == null) {
                return null;
            }
            turn(sorter == null ? nextHeld() : nextSorted(sorter));
        }
        cancellationCheck.step();
        int width = window.width();
        @Nullable AttributeValue[] values = Arrays.copyOf(partition.row(row).values(), width + results.size());
        for (int i = 0; i < results.size(); i++) {
            values[width + i] = results.get(i).apply(row);
        }
        row++;
        return new Tuple(values);
    }

    private WindowPartition nextHeld() {
        List<Tuple> rows = waiting.next();
        rows.sort((left, right) -> {
            cancellationCheck.step();
            return order.compare(left.values(), right.values(), window.width());
        });
        return new WindowPartition(rows::get, rows.size(), window, context.arguments(), cancellationCheck);
    }

    private WindowPartition nextSorted(RowSorter rows) {
        spooled.close();
        int width = window.partition().size();
        @Nullable AttributeValue[] first = rows.keys();
        for (;
                firstOfNext != null && Arrays.equals(first, 0, width, rows.keys(), 0, width);
                firstOfNext = rows.next()) {
            spooled.add(((Tuple) firstOfNext).with(Arrays.copyOfRange(rows.keys(), width, first.length)));
        }
        return new WindowPartition(
                spooled::get, Math.toIntExact(spooled.size()), window, context.arguments(), cancellationCheck);
    }

    private void turn(WindowPartition next) {
        partition = next;
        row = 0;
        results.clear();
        for (WindowColumn column : columns) {
            column.close();
            results.add(column.over(next));
        }
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void close() {
        waiting = Collections.emptyIterator();
        firstOfNext = null;
        partition = null;
        held.clear();
        memory.release();
        spooled.close();
        columns.forEach(WindowColumn::close);
        if (sorter != null) {
            sorter.close();
        }
    }
}
