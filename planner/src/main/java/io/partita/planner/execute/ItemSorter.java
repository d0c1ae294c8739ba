package io.partita.planner.execute;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.execute.memory.HeapSize;
import io.partita.planner.execute.memory.PackedRow;
import io.partita.planner.execute.operator.tuples.CancellationCheck;
import io.partita.planner.execute.operator.tuples.RowOrder;
import io.partita.planner.execute.read.ItemCursor;
import io.partita.planner.execute.read.MemoryBound;
import io.partita.planner.execute.read.ReadContext;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.plan.RowNode.SortTerm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Sorts items in memory, stable, keeping no more of them than are wanted. */
final class ItemSorter {
    /** A heap of this many is better than sorting everything; beyond that, everything is sorted. */
    private static final int MAX_HEAP = 100_000;

    private final RowOrder terms;
    private final Arguments arguments;
    private final MemoryBound memory;
    private final Comparator<Row> order;
    private final CancellationCheck cancellationCheck;

    private ItemSorter(List<SortTerm> terms, ReadContext context) {
        this.terms = new RowOrder(terms);
        this.arguments = context.arguments();
        this.memory = new MemoryBound(
                context.execution(), "to sort them", "add a LIMIT, or order by a key so that nothing need be sorted");
        this.order = this::compare;
        this.cancellationCheck = new CancellationCheck(context.execution());
    }

    /** An item with the values that it is sorted by; equal ones keep the order of their numbers. */
    private static final class Row {
        private final @Nullable AttributeValue[] keys;
        private final long number;
        private final Item item;

        Row(@Nullable AttributeValue[] keys, long number, Item item) {
            this.keys = keys;
            this.number = number;
            this.item = item;
        }

        long heapBytes() {
            return HeapSize.of(item) + HeapSize.beside(item, keys);
        }
    }

    /** The items in order, at most so many; reads the input to its end. */
    static ItemCursor sort(ItemCursor input, List<SortTerm> terms, long kept, ReadContext context) {
        if (kept == 0) {
            return ItemCursor.EMPTY;
        }
        ItemSorter sorter = new ItemSorter(terms, context);
        try {
            List<Row> rows = kept <= MAX_HEAP ? sorter.top(input, (int) kept) : sorter.all(input);
            rows.sort(sorter.order);
            return new SortedItems(new ArrayDeque<>(rows), sorter.memory);
        } catch (RuntimeException failure) {
            sorter.memory.release();
            throw failure;
        }
    }

    private List<Row> all(ItemCursor input) {
        List<Row> rows = new ArrayList<>();
        for (Item item = input.next(); item != null; item = input.next()) {
            cancellationCheck.step();
            rows.add(held(terms.keys(item, arguments), rows.size(), item));
        }
        return rows;
    }

    /** A heap whose head is the last of those that are kept. */
    private List<Row> top(ItemCursor input, int kept) {
        PriorityQueue<Row> heap = new PriorityQueue<>(Collections.reverseOrder(order));
        long number = 0;
        for (Item item = input.next(); item != null; item = input.next()) {
            cancellationCheck.step();
            @Nullable AttributeValue[] keys = terms.keys(item, arguments);
            if (heap.size() == kept && terms.compare(keys, heap.element().keys) < 0) {
                memory.remove(heap.remove().heapBytes());
            }
            if (heap.size() < kept) {
                heap.add(held(keys, number++, item));
            }
        }
        return new ArrayList<>((Collection<Row>) heap);
    }

    private Row held(@Nullable AttributeValue[] keys, long number, Item item) {
        Row row = new Row(keys, number, memory.compact(item));
        memory.add(row.heapBytes());
        return row;
    }

    private int compare(Row left, Row right) {
        cancellationCheck.step();
        int order = terms.compare(left.keys, right.keys);
        return order != 0 ? order : Long.compare(left.number, right.number);
    }

    /** Gives up each row that it returns, so that the next operator can use the memory. */
    private record SortedItems(Queue<Row> rows, MemoryBound memory) implements ItemCursor {
        @Override
        public @Nullable Item next() {
            Row row = rows.poll();
            if (row == null) {
                return null;
            }
            memory.remove(row.heapBytes());
            return PackedRow.unpacked(row.item);
        }

        @Override
        public boolean isReady() {
            return !rows.isEmpty();
        }

        @Override
        public void close() {
            rows.clear();
            memory.release();
        }
    }
}
