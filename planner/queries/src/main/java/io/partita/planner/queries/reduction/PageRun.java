package io.partita.planner.queries.reduction;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.reduction.ColumnPage;
import io.partita.engine.api.reduction.ColumnTest;
import io.partita.engine.api.reduction.ColumnTest.Verdict;
import io.partita.engine.api.reduction.ColumnTests;
import io.partita.planner.plans.RowNode;
import io.partita.planner.queries.batch.BatchExpressions;
import io.partita.planner.queries.batch.BatchSummary;
import io.partita.planner.queries.batch.ItemBatch;
import io.partita.planner.queries.batch.NumberSieve;
import io.partita.planner.queries.batch.NumberVector;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.grouping.PartialGroups;
import io.partita.planner.queries.operator.joins.PartnerKeys;
import io.partita.planner.queries.operator.tuples.Columns;
import io.partita.planner.queries.operator.tuples.TupleKey;
import io.partita.planner.queries.reduction.PagePlan.Computing;
import io.partita.planner.queries.reduction.PagePlan.DistinctRows;
import io.partita.planner.queries.reduction.PagePlan.FirstRows;
import io.partita.planner.queries.reduction.PagePlan.GroupStates;
import io.partita.planner.queries.reduction.PagePlan.Keeping;
import io.partita.planner.queries.reduction.PagePlan.RowStep;
import io.partita.planner.queries.spill.RowSorter;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** One run of a {@link PagePlan}. It takes items until they end or its result is large. For one thread. */
final class PageRun {
    /** Of rows that are returned as they come. */
    private static final long MOST_ROW_BYTES = 1 << 20;

    /** Of the heap, for rows and groups. A scan has several pages at a time, so a small heap takes less. */
    private static final long MOST_HELD_BYTES =
            Math.min(24 << 20, Runtime.getRuntime().maxMemory() / 32);

    private static final int ITEMS_BETWEEN_CHECKS = 64;

    /** After so many items, it pays to work on the stored bytes of a page. */
    private static final int LONG_PAGE = 128;

    /** A batch also ends after a condition has dropped so many items. */
    private static final int MOST_DROPPED = 1_024;

    private static final SessionOptions UNBOUNDED = SessionOptions.DEFAULT.withMaxIntermediateBytes(Long.MAX_VALUE);

    private final List<RowStep> steps;
    private final Arguments arguments;
    private final @Nullable ItemShape shape;
    /** For each step its predicate or its columns. */
    private final @Nullable Scalar[] predicates;

    private final @Nullable Columns[] columns;
    private final long[] counts;
    /** Counts what the run holds. Like the page that it stands for, that is no part of the memory of the statement. */
    private final Execution memory = Execution.of(UNBOUNDED);

    private final List<Item> rows = new ArrayList<>();
    private final Consumer<Row> summary;
    private Runnable ending = () -> {};
    private long rowBytes;

    /** The rounds and the decoded items since the run has asked whether it may go on. */
    private int unchecked;

    /** Makes the part of the summary that takes batches, or returns null. */
    private Function<BatchExpressions, @Nullable BatchSummary> overBatches = expressions -> null;

    /** The first step, as far as it works on stored bytes. */
    private @Nullable ColumnTest firstTest;

    private @Nullable Batches batches;

    /** A batch, what takes its rows, and those of them that the first test has left open. */
    private record Batches(ItemBatch batch, BatchSummary summary, BitSet untested) {}

    PageRun(PagePlan plan, Arguments arguments) {
        this.steps = plan.steps();
        this.arguments = arguments;
        this.shape = plan.width() < 0 ? null : PageResult.shape(plan.width());
        this.predicates = new Scalar[plan.steps().size()];
        this.columns = new Columns[predicates.length];
        this.counts = new long[predicates.length + 1];
        for (int i = 0; i < predicates.length; i++) {
            if (plan.steps().get(i) instanceof Computing computing) {
                columns[i] = new Columns(computing.outputs(), arguments);
            } else {
                predicates[i] = ((Keeping) plan.steps().get(i)).predicate();
            }
        }
        this.summary = summary(plan.summary());
    }

    private Consumer<Row> summary(PagePlan.Summary wanted) {
        MemoryBound bound = new MemoryBound(memory, "for a page", "turn off pushDown");
        if (wanted instanceof GroupStates states) {
            PartialGroups groups = new PartialGroups(states.keys(), states.calls(), arguments, memory);
            ending = () -> groups.states().forEach(state -> rows.add(item(state)));
            overBatches = groups::overBatches;
            return groups::add;
        } else if (wanted instanceof FirstRows first) {
            FirstOfPage kept = new FirstOfPage(first, arguments, bound);
            ending = () -> kept.forEach(this::emit);
            overBatches = expressions -> threshold(first.terms(), kept.sorter(), expressions);
            return kept::add;
        } else if (wanted instanceof DistinctRows) {
            Set<TupleKey> seen = new HashSet<>();
            return row -> {
                TupleKey key = TupleKey.of((Tuple) row);
                if (seen.add(key)) {
                    bound.add(key.heapBytes());
                    emit(row);
                }
            };
        }
        PartnerKeys partners = ((PagePlan.AllRows) wanted).partners();
        overBatches = partners == null ? overBatches : partners::overBatches;
        return row -> {
            bound.add(row instanceof Tuple ? HeapSize.of(row) : 0);
            emit(row);
        };
    }

    /** Drops the rows whose first sort key is behind that of the last wanted row. */
    private static @Nullable BatchSummary threshold(
            List<RowNode.SortTerm> terms, RowSorter sorter, BatchExpressions expressions) {
        NumberVector keys =
                terms.isEmpty() ? null : expressions.numbers(terms.get(0).value());
        if (keys == null || !terms.stream().map(RowNode.SortTerm::value).allMatch(expressions::covers)) {
            return null;
        }
        boolean ascending = terms.get(0).ascending();
        return new NumberSieve(List.of(new NumberSieve.Criterion(keys, scale -> {
            @Nullable AttributeValue[] wanted = sorter.lastWanted();
            long last = wanted == null || wanted[0] == null
                    ? NumberVector.OTHER
                    : EncodedColumns.fixedPoint(wanted[0], scale);
            return number -> last != NumberVector.OTHER && (ascending ? number > last : number < last);
        })));
    }

    private void emit(Row row) {
        Item item = item(row);
        rowBytes += item.sizeBytes() + 1;
        rows.add(item);
    }

    private Item item(Row row) {
        return shape == null ? ((ItemRow) row).item() : new ShapedItem(shape, ((Tuple) row).values());
    }

    /** @param mayGoOn is asked now and then */
    PageResult run(Iterator<Item> items, BooleanSupplier mayGoOn) {
        for (long round = 1; items.hasNext(); round++) {
            if (round == LONG_PAGE && items instanceof ColumnPage page) {
                prepare(page);
            }
            if (batches != null) {
                addBatch((ColumnPage) items, batches);
            } else if (firstTest != null) {
                addTested((ColumnPage) items);
            } else {
                add(new ItemRow(items.next()), false);
            }
            if (rowBytes >= MOST_ROW_BYTES || memory.held() >= MOST_HELD_BYTES || isStopped(mayGoOn)) {
                break;
            }
        }
        ending.run();
        return new PageResult(LongStream.of(counts).boxed().toList(), rows);
    }

    private boolean isStopped(BooleanSupplier mayGoOn) {
        if (++unchecked < ITEMS_BETWEEN_CHECKS) {
            return false;
        }
        unchecked = 0;
        return !mayGoOn.getAsBoolean();
    }

    private void prepare(ColumnPage page) {
        EncodedColumns stored = page.columns();
        if (stored != null) {
            firstTest = !steps.isEmpty() && steps.get(0) instanceof Keeping first
                    ? new EncodedPredicate(new ColumnTests(stored), arguments).test(first.predicate())
                    : null;
            batches = batches(new ItemBatch(stored));
        }
    }

    /** Returns null unless a batch can stand in for all steps after the first test. */
    private @Nullable Batches batches(ItemBatch batch) {
        BatchExpressions expressions = new BatchExpressions(batch, arguments);
        for (RowStep step : steps.subList(firstTest == null ? 0 : 1, steps.size())) {
            expressions = step instanceof Computing computing ? expressions.computing(computing.outputs()) : null;
            if (expressions == null) {
                return null;
            }
        }
        BatchSummary taking = overBatches.apply(expressions);
        return taking == null ? null : new Batches(batch, taking, new BitSet());
    }

    private Verdict test(ColumnPage page) {
        return !page.peek() ? Verdict.DECODE : firstTest == null ? Verdict.TRUE : firstTest.test();
    }

    /** Adds one item, because its row may be far larger than it is. */
    private void addTested(ColumnPage page) {
        for (int dropped = 0; dropped < MOST_DROPPED && page.hasNext(); dropped++) {
            Verdict verdict = test(page);
            if (verdict != Verdict.FALSE) {
                add(new ItemRow(page.next()), verdict == Verdict.TRUE);
                return;
            }
            page.skip();
            counts[0]++;
        }
    }

    private void addBatch(ColumnPage page, Batches work) {
        fill(page, work);
        ItemBatch batch = work.batch();
        batch.evaluate();
        work.summary().begin();
        int taken = 0;
        for (int row = 0; row < batch.size(); row++) {
            if (batch.isDecided(row) && work.summary().takes(row)) {
                taken++;
            } else {
                add(
                        new ItemRow(page.projected(batch.item(row))),
                        firstTest != null && !work.untested().get(row));
            }
        }
        work.summary().end();
        for (int i = 0; i < counts.length; i++) {
            counts[i] += taken;
        }
        unchecked += batch.size() - taken;
    }

    /** The test comes before the batch, so that no further column of a dropped item is read. */
    private void fill(ColumnPage page, Batches work) {
        ItemBatch batch = work.batch();
        batch.clear();
        work.untested().clear();
        int dropped = 0;
        while (dropped < MOST_DROPPED && !batch.isFull() && page.hasNext()) {
            Verdict verdict = test(page);
            Item stored = page.skip();
            if (verdict == Verdict.FALSE) {
                dropped++;
            } else if (verdict == Verdict.TRUE) {
                batch.add(stored);
            } else {
                work.untested().set(batch.size());
                batch.addUndecided(stored);
            }
        }
        counts[0] += dropped;
    }

    /** @param hasPassedFirst whether the first test has found the predicate of the first step true */
    private void add(Row item, boolean hasPassedFirst) {
        Row row = item;
        counts[0]++;
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] != null) {
                row = columns[i].of(row);
            } else if ((i > 0 || !hasPassedFirst) && !predicates[i].isTrue(row, arguments)) {
                return;
            }
            counts[i + 1]++;
        }
        summary.accept(row);
    }
}
