package io.partita.planner.queries.reduction;

import io.partita.engine.api.column.KeyTable;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.column.VectorMemory;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.column.KeyCodes;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.grouping.PageGroups;
import io.partita.planner.queries.operator.grouping.PartialGroups;
import io.partita.planner.queries.operator.grouping.VectorGroups;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** What is left of the rows of a page that come out of its steps, one by one or in batches. For one thread. */
final class PageSummary {

    /** Of rows that are returned as they come. */
    private static final long MOST_ROW_BYTES = 1 << 20;

    /** Of the heap, for rows and groups. A scan has several pages at a time, so a small heap takes less. */
    private static final long MOST_HELD_BYTES = Math.min(24 << 20, MemoryBound.SPARE_HEAP / 32);

    /** Batches go on to the next place at which their page may end, unless they exceed these bounds so many times. */
    private static final int EXCESS = 2;

    private static final SessionOptions UNBOUNDED = SessionOptions.DEFAULT.withMaxIntermediateBytes(Long.MAX_VALUE);

    private final PagePlan.Summary wanted;
    private final @Nullable ItemShape shape;

    /** Like the page that it stands for, what it counts is no part of the memory of the statement. */
    private final Execution memory = Execution.of(UNBOUNDED);

    private final MemoryBound bound = bound(memory);
    private final List<Item> rows = new ArrayList<>();
    private Runnable ending = () -> {};
    private long rowBytes;

    PageSummary(PagePlan plan) {
        this.wanted = plan.summary();
        this.shape = plan.width() < 0 ? null : PageResult.shape(plan.width());
    }

    /** What takes the rows. A summary is asked only once for this, or for {@link #overBatches}. */
    Consumer<Row> overRows(Arguments arguments) {
        if (wanted instanceof PagePlan.GroupStates states) {
            PartialGroups groups = new PartialGroups(states.keys(), states.calls(), arguments, memory);
            ending = () -> groups.states().forEach(state -> rows.add(item(state)));
            return groups::add;
        } else if (wanted instanceof PagePlan.FirstRows first) {
            return first(first, arguments)::add;
        } else if (wanted instanceof PagePlan.DistinctRows) {
            Set<TupleKey> seen = new HashSet<>();
            return row -> {
                if (seen.add(TupleKey.of((Tuple) row))) {
                    emit(row);
                }
            };
        }
        return this::emit;
    }

    Consumer<RowBatch> overBatches(BatchScalars scalars) {
        Consumer<RowBatch> summary = ofBatches(scalars);
        return batch -> {
            summary.accept(batch);
            if (memory.held() >= EXCESS * MOST_HELD_BYTES) {
                throw new VectorMemory.Exceeded();
            }
        };
    }

    private Consumer<RowBatch> ofBatches(BatchScalars scalars) {
        if (wanted instanceof PagePlan.GroupStates states) {
            VectorGroups groups = new VectorGroups(states.keys(), states.calls(), scalars, bound);
            ending = () -> rows.add(new PageGroups(groups));
            return groups::add;
        } else if (wanted instanceof PagePlan.FirstRows first) {
            return first(first, scalars.arguments()).overBatches(scalars);
        } else if (wanted instanceof PagePlan.DistinctRows) {
            return distinct(scalars);
        }
        return batch -> IntStream.range(0, batch.size()).forEach(row -> emit(scalars.row(batch, row)));
    }

    private FirstOfPage first(PagePlan.FirstRows first, Arguments arguments) {
        FirstOfPage kept = new FirstOfPage(first, arguments, bound);
        ending = () -> kept.forEach(row -> rows.add(item(row)));
        return kept;
    }

    private Consumer<RowBatch> distinct(BatchScalars scalars) {
        List<Scalar> columns = IntStream.range(0, scalars.width())
                .<Scalar>mapToObj(Scalar.Column::new)
                .toList();
        Function<RowBatch, long[][]> keys = new KeyCodes().reader(columns, scalars, true);
        KeyTable seen = new KeyTable(columns.size());
        return batch -> {
            int[] numbers = seen.add(keys.apply(batch), batch.size());
            for (int row = 0; rows.size() < seen.size(); row++) {
                if (numbers[row] == rows.size()) {
                    emit(scalars.row(batch, row));
                }
            }
        };
    }

    private void emit(Row row) {
        Item item = item(row);
        bound.add(row instanceof Tuple ? HeapSize.of(row) : 0);
        rowBytes += item.sizeBytes() + 1;
        rows.add(item);
    }

    /** The groups that an item of a result stands for. */
    static PageGroups groups(Item item, PagePlan.GroupStates states, Arguments arguments) {
        return PageGroups.of(item, states.keys(), states.calls(), arguments, bound(Execution.of(UNBOUNDED)));
    }

    private static MemoryBound bound(Execution memory) {
        return new MemoryBound(memory, "for a page", "turn off pushDown");
    }

    private Item item(Row row) {
        return shape == null ? ((ItemRow) row).item() : new ShapedItem(shape, ((Tuple) row).values());
    }

    /** Whether the page should end. */
    boolean isFull() {
        return rowBytes >= MOST_ROW_BYTES || memory.held() >= MOST_HELD_BYTES;
    }

    /** @param counts how many rows have entered the steps, and how many have come out of each */
    PageResult result(long[] counts) {
        ending.run();
        return new PageResult(LongStream.of(counts).boxed().toList(), rows);
    }
}
