package io.partita.planner.execute.query.reduction;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.reduction.ColumnPage;
import io.partita.engine.api.reduction.ColumnTest;
import io.partita.engine.api.reduction.ColumnTest.Verdict;
import io.partita.engine.api.reduction.ColumnTests;
import io.partita.planner.execute.query.memory.HeapSize;
import io.partita.planner.execute.query.memory.MemoryBound;
import io.partita.planner.execute.query.operator.grouping.PartialGroups;
import io.partita.planner.execute.query.operator.grouping.PrimitiveGroups;
import io.partita.planner.execute.query.operator.joins.PartnerKeys;
import io.partita.planner.execute.query.operator.tuples.Columns;
import io.partita.planner.execute.query.operator.tuples.RowOrder;
import io.partita.planner.execute.query.operator.tuples.TupleKey;
import io.partita.planner.execute.query.reduction.PagePlan.Computing;
import io.partita.planner.execute.query.reduction.PagePlan.DistinctRows;
import io.partita.planner.execute.query.reduction.PagePlan.FirstRows;
import io.partita.planner.execute.query.reduction.PagePlan.GroupStates;
import io.partita.planner.execute.query.reduction.PagePlan.Keeping;
import io.partita.planner.execute.query.reduction.PagePlan.RowStep;
import io.partita.planner.execute.query.spill.RowSorter;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.expression.ItemRow;
import io.partita.planner.model.expression.Row;
import io.partita.planner.model.expression.Scalar;
import io.partita.planner.model.expression.SourceName;
import io.partita.planner.model.expression.Tuple;
import io.partita.planner.model.session.Execution;
import io.partita.planner.model.session.SessionOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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

    private static final int PRIMITIVE_BATCH = 1_024;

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
    private @Nullable ColumnSummary overColumns;

    /** The first step and the summary, as far as they work on stored bytes. */
    private @Nullable ColumnTest firstTest;

    private @Nullable BooleanSupplier primitives;

    /** Whether the first test has passed the item that is decoded next. */
    private boolean hasPassedFirst;

    /** Prepares the part of a summary that works on stored bytes. */
    private interface ColumnSummary {
        /** Returns a step that takes the item at hand or says that it has to be decoded, or null if there is no such step. */
        @Nullable
        BooleanSupplier prepare(EncodedColumns stored, ToIntFunction<Scalar> places);
    }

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
            overColumns = (stored, places) -> {
                PrimitiveGroups primitives = groups.overColumns(stored, places);
                return primitives == null ? null : primitives::add;
            };
            return groups::add;
        } else if (wanted instanceof FirstRows first) {
            RowOrder order = new RowOrder(first.terms());
            RowSorter sorter = new RowSorter(order, first.count(), bound);
            ending = () ->
                    Stream.generate(sorter::next).takeWhile(Objects::nonNull).forEach(this::emit);
            overColumns = (stored, places) -> {
                int[] keys = first.terms().stream()
                        .mapToInt(term -> places.applyAsInt(term.value()))
                        .toArray();
                return keys.length == 0 || Arrays.stream(keys).anyMatch(place -> place < 0)
                        ? null
                        : new SortThreshold(
                                sorter, stored, keys[0], first.terms().get(0).ascending())::rejects;
            };
            return row -> sorter.add(order.keys(row, arguments), row);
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
        overColumns = partners == null ? null : partners::excluding;
        return row -> {
            bound.add(row instanceof Tuple ? HeapSize.of(row) : 0);
            emit(row);
        };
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
            if ((firstTest == null && primitives == null) || !addBatch((ColumnPage) items)) {
                add(new ItemRow(items.next()));
            }
            if (rowBytes >= MOST_ROW_BYTES
                    || memory.held() >= MOST_HELD_BYTES
                    || (round % ITEMS_BETWEEN_CHECKS == 0 && !mayGoOn.getAsBoolean())) {
                break;
            }
        }
        ending.run();
        return new PageResult(LongStream.of(counts).boxed().toList(), rows);
    }

    private void prepare(ColumnPage page) {
        EncodedColumns stored = page.columns();
        if (stored != null) {
            firstTest = !steps.isEmpty() && steps.get(0) instanceof Keeping first
                    ? new EncodedPredicate(new ColumnTests(stored), arguments).test(first.predicate())
                    : null;
            primitives = overColumns == null ? null : primitives(stored);
        }
    }

    /** Returns null unless the steps after the first test only pass attributes on. */
    private @Nullable BooleanSupplier primitives(EncodedColumns stored) {
        ToIntFunction<Scalar> places = scalar -> SourceName.strip(scalar) instanceof Scalar.Attribute attribute
                        && attribute.path().isTopLevel()
                ? stored.shape().placeOf(attribute.path().attribute())
                : -1;
        for (RowStep step : steps.subList(firstTest == null ? 0 : 1, steps.size())) {
            int[] passed = step instanceof Computing computing
                    ? computing.outputs().stream().mapToInt(places).toArray()
                    : null;
            if (passed == null || Arrays.stream(passed).anyMatch(place -> place < 0)) {
                return null;
            }
            places = scalar -> SourceName.strip(scalar) instanceof Scalar.Column column ? passed[column.index()] : -1;
        }
        return Objects.requireNonNull(overColumns).prepare(stored, places);
    }

    /** Takes items without decoding them, and returns false if it has stopped before one that has to be decoded. */
    private boolean addBatch(ColumnPage page) {
        int taken = 0;
        int kept = 0;
        for (; taken < PRIMITIVE_BATCH && page.hasNext() && page.peek(); taken++) {
            Verdict verdict = firstTest == null ? Verdict.TRUE : firstTest.test();
            if (verdict == Verdict.TRUE && primitives != null && primitives.getAsBoolean()) {
                kept++;
            } else if (verdict != Verdict.FALSE) {
                hasPassedFirst = firstTest != null && verdict == Verdict.TRUE;
                break;
            }
            page.skip();
        }
        counts[0] += taken;
        for (int i = 1; i < counts.length; i++) {
            counts[i] += kept;
        }
        return taken == PRIMITIVE_BATCH || !page.hasNext();
    }

    private void add(Row item) {
        Row row = item;
        counts[0]++;
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] != null) {
                row = columns[i].of(row);
            } else if (hasPassedFirst) {
                hasPassedFirst = false;
            } else if (!predicates[i].isTrue(row, arguments)) {
                return;
            }
            counts[i + 1]++;
        }
        summary.accept(row);
    }
}
