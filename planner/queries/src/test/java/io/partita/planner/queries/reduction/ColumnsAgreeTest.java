package io.partita.planner.queries.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.column.RowBatch;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.reduction.BatchPage;
import io.partita.planner.queries.column.BatchScalars;
import io.partita.planner.queries.memory.MemoryBound;
import io.partita.planner.queries.operator.grouping.Accumulator;
import io.partita.planner.queries.operator.grouping.Aggregation;
import io.partita.planner.queries.operator.grouping.PageGroups;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.tck.fixtures.Seeds;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a page gives a result on batches, rows give the same one. Where batches fail or warn, the engine takes rows. */
final class ColumnsAgreeTest {

    private static final int PLANS = 120;
    private static final int PLANS_OF_ITEMS = 6;

    private final BatchArrays arrays = BatchArrays.open();

    @AfterEach
    void release() {
        arrays.close();
    }

    static LongStream seeds() {
        return Seeds.several(10);
    }

    /** The form of a state depends on the order of its additions, so groups are compared by their results. */
    private static List<?> rows(PagePlan plan, PageResult result, Arguments arguments) {
        if (!(plan.summary() instanceof PagePlan.GroupStates groups)) {
            return result.rows();
        }
        MemoryBound memory = new MemoryBound(Execution.of(SessionOptions.DEFAULT), "", "");
        List<@Nullable AttributeValue> cells = new ArrayList<>();
        for (Item row : result.rows().stream()
                .flatMap(each -> travelled(each, plan, arguments))
                .toList()) {
            for (int place = 0; place < plan.width(); place++) {
                AttributeValue value = row.get(String.valueOf(place));
                if (place >= groups.keys().size() && value != AttributeValue.nullValue()) {
                    Accumulator.Mergeable merged = (Accumulator.Mergeable) new Aggregation(
                                    groups.calls().get(place - groups.keys().size()), arguments)
                            .start(memory);
                    merged.merge(Objects.requireNonNull(value));
                    value = merged.result();
                }
                cells.add(value);
            }
        }
        return cells;
    }

    /** The tuples of states that another process gets of an item. */
    private static Stream<Item> travelled(Item row, PagePlan plan, Arguments arguments) {
        if (!PageGroups.standsFor(row)) {
            return Stream.of(row);
        }
        Item received = ItemEncoding.decode(ItemEncoding.encode(row));
        return PageSummary.groups(received, (PagePlan.GroupStates) plan.summary(), arguments).groups().states().stream()
                .map(tuple -> new ShapedItem(PageResult.shape(plan.width()), tuple.values()));
    }

    /** Returns the counts and the rows, or nothing after an error. */
    private static List<?> outcome(PagePlan plan, ZoneId zone, Function<PageRun, PageResult> run) {
        Execution execution = new Execution(SessionOptions.DEFAULT, 0, 0, Execution.Deadline.NEVER, zone);
        execution.checkOrders();
        Arguments arguments = Arguments.ofShortWork(List.of(), Instant.EPOCH, execution);
        try {
            PageResult result = run.apply(new PageRun(plan, arguments));
            List<?> rows = rows(plan, result, arguments);
            // Each page may add some rows that show the kinds of its values.
            int wanted = plan.summary() instanceof PagePlan.FirstRows first
                    ? Math.min(first.count(), rows.size())
                    : rows.size();
            return List.of(result.counts(), rows.subList(0, wanted));
        } catch (QueryException failure) {
            return List.of();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void batchesChangeNoOutcome(long seed) {
        DrawnPages draw = new DrawnPages(new Random(seed));
        List<Item> items = List.of();
        int results = 0;
        int needlessFailures = 0;
        for (int round = 0; round < PLANS; round++) {
            items = round % PLANS_OF_ITEMS == 0 ? draw.items() : items;
            Iterator<Item> rows = items.iterator();
            BatchPage batches = new ListedBatches(items, DrawnPages.PATHS, draw.any(List.of(37, 400, 2_048)), arrays);
            PagePlan plan = draw.plan();
            ZoneId zone = draw.zone();

            List<?> onRows = outcome(plan, zone, run -> run.run(rows, () -> true));
            List<?> onBatches = outcome(plan, zone, run -> run.run(batches, () -> true));

            if (onBatches.isEmpty()) {
                needlessFailures += onRows.isEmpty() ? 0 : 1;
            } else {
                assertThat(onBatches).as("in %s: %s", zone, plan).isEqualTo(onRows);
                results++;
            }
        }
        assertThat(results).isGreaterThan(PLANS / 2);
        assertThat(needlessFailures).isLessThan(PLANS / 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {63, 64, 65, 200})
    void aWideItemStaysWholeWhenTheArraysOfABatchServeAgain(int width) {
        List<String> names = IntStream.range(0, width).mapToObj(i -> "a" + i).toList();
        Map<String, AttributeValue> values = names.stream().collect(Collectors.toMap(name -> name, AttributeValue::of));
        BatchPage page = new ListedBatches(
                List.of(Item.of(values)), names.stream().map(Path::of).toList(), 1, arrays);
        BatchScalars scalars = BatchScalars.ofItems(page, new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC));
        RowBatch batch = Objects.requireNonNull(page.next());
        assertThat(BatchArrays.ints(width)).containsOnly(0);
        assertThat(((ItemRow) scalars.row(batch, 0)).item().attributes()).isEqualTo(values);
    }

    @Test
    void aFunctionRunsOnceForEachValueOfItsOperand() {
        AtomicInteger calls = new AtomicInteger();
        ScalarFunction counted = new ScalarFunction() {
            @Override
            public String symbol() {
                return "counted";
            }

            @Override
            public @Nullable AttributeValue evaluate(List<Scalar> operands, Row row, Arguments arguments) {
                calls.incrementAndGet();
                return operands.get(0).evaluate(row, arguments);
            }
        };
        Scalar month = new Scalar.Call(
                FunctionLibrary.get("DATE_TRUNC").operator(),
                List.of(new Scalar.Constant(AttributeValue.of("MONTH")), new Scalar.Attribute(Path.of("time"))));
        List<Item> items = IntStream.range(0, 8_760)
                .mapToObj(hour -> Item.of(Map.of(
                        "time",
                        AttributeValue.of(
                                Instant.EPOCH.plus(hour, ChronoUnit.HOURS).toString()))))
                .toList();
        PagePlan plan = new PagePlan(
                List.of(), new PagePlan.GroupStates(List.of(new Scalar.Call(counted, List.of(month))), List.of()));

        PageResult result = new PageRun(plan, new Arguments(List.of(), Instant.EPOCH, ZoneOffset.UTC))
                .run(new ListedBatches(items, List.of(Path.of("time")), 1_000, arrays), () -> true);

        assertThat(((PageGroups) result.rows().get(0)).groups().states()).hasSize(12);
        assertThat(calls).hasValue(12);
    }
}
