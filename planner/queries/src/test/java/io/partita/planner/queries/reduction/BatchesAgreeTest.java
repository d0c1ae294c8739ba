package io.partita.planner.queries.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.engine.api.reduction.ColumnPage;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.type.IntegerRange;
import io.partita.tck.fixtures.Seeds;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A page gives the same rows, counts, warnings and errors on batches of stored items as on decoded ones. */
final class BatchesAgreeTest {
    private static final ItemShape SHAPE = new ItemShape(List.of("a", "b", "c", "note"));
    private static final int ITEMS = 1_500;
    private static final int PLANS = 30;
    private static final List<String> EDGES = List.of(
            "999999999999999999",
            "-99999999999999.9999",
            "3037000500",
            "1e30",
            "1e125",
            "1e-129",
            "0.00001",
            "0.0001",
            "0");
    private static final List<AggregateFunction> FUNCTIONS = List.of(
            AggregateFunction.COUNT,
            AggregateFunction.SUM,
            AggregateFunction.AVG,
            AggregateFunction.MIN,
            AggregateFunction.MAX);

    private static final class StoredPage implements ColumnPage {
        private final EncodedColumns columns = new EncodedColumns(SHAPE);
        private final List<Item> items;
        private int taken;
        private int decoded;

        StoredPage(List<Item> items) {
            this.items = items;
        }

        @Override
        public EncodedColumns columns() {
            return columns;
        }

        @Override
        public boolean peek() {
            return columns.moveTo(items.get(taken));
        }

        @Override
        public Item skip() {
            return items.get(taken++);
        }

        @Override
        public Item projected(Item stored) {
            decoded++;
            return stored.select(SHAPE);
        }

        @Override
        public boolean hasNext() {
            return taken < items.size();
        }

        @Override
        public Item next() {
            return projected(skip());
        }
    }

    private record Draw(Random random) {
        <T> T any(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        /** Later items have more decimal places, so the scales of the vectors change while groups are open. */
        @Nullable
        AttributeValue value(int position, int oddOneIn) {
            if (random.nextInt(oddOneIn) > 0) {
                return AttributeValue.of(
                        BigDecimal.valueOf(random.nextInt(41) - 20, random.nextInt(1 + position / 300)));
            }
            return switch (random.nextInt(5)) {
                case 0 -> null;
                case 1 -> AttributeValue.nullValue();
                case 2 -> AttributeValue.of("text".repeat(random.nextInt(9)));
                default -> AttributeValue.of(new BigDecimal(any(EDGES.subList(0, oddOneIn > 100 ? EDGES.size() : 4))));
            };
        }

        List<Item> items() {
            int oddOneIn = any(List.of(10, 100, 1_000));
            return IntStream.range(0, ITEMS)
                    .mapToObj(i -> new ShapedItem(SHAPE, new AttributeValue[] {
                        value(i, oddOneIn), value(i, oddOneIn), value(0, oddOneIn), AttributeValue.of("a long note")
                    }))
                    .map(item -> ItemEncoding.decode(ItemEncoding.encode(item)))
                    .toList();
        }

        Scalar expression(List<Scalar> columns, int depth) {
            return switch (random.nextInt(depth == 0 ? 4 : 9)) {
                case 0 ->
                    new Scalar.Constant(AttributeValue.of(new BigDecimal(random.nextInt(4) == 0 ? any(EDGES) : "1.5")));
                case 1, 2, 3 -> any(columns);
                case 5 ->
                    new Scalar.Call(
                            DialectFunction.IN_RANGE,
                            List.of(
                                    expression(columns, depth - 1),
                                    new Scalar.Constant(AttributeValue.of(
                                            any(List.of(IntegerRange.values())).name()))));
                case 4 -> ScalarFunctions.NEGATE.of(expression(columns, depth - 1));
                default ->
                    any(List.of(ScalarFunctions.PLUS, ScalarFunctions.MINUS, ScalarFunctions.TIMES))
                            .of(expression(columns, depth - 1), expression(columns, depth - 1));
            };
        }

        PagePlan plan() {
            List<Scalar> attributes = Stream.of("a", "b", "c")
                    .<Scalar>map(name -> new Scalar.Attribute(Path.of(name)))
                    .toList();
            List<PagePlan.RowStep> steps = new ArrayList<>();
            if (random.nextBoolean()) {
                steps.add(new PagePlan.Keeping(
                        ScalarFunctions.LESS.of(any(attributes), new Scalar.Constant(AttributeValue.of(5)))));
            }
            if (random.nextBoolean()) {
                return new PagePlan(steps, summary(attributes));
            }
            steps.add(new PagePlan.Computing(
                    List.of(expression(attributes, 2), expression(attributes, 1), attributes.get(2))));
            return new PagePlan(
                    steps,
                    summary(IntStream.range(0, 3)
                            .<Scalar>mapToObj(Scalar.Column::new)
                            .toList()));
        }

        PagePlan.Summary summary(List<Scalar> columns) {
            if (random.nextInt(3) == 0) {
                return new PagePlan.FirstRows(
                        Stream.generate(() -> new RowNode.SortTerm(
                                        expression(columns, 2), random.nextBoolean(), random.nextBoolean()))
                                .limit(1 + random.nextInt(2))
                                .toList(),
                        1 + random.nextInt(20));
            }
            return new PagePlan.GroupStates(
                    Stream.generate(() -> random.nextBoolean() ? columns.get(2) : expression(columns, 0))
                            .limit(random.nextInt(3))
                            .toList(),
                    Stream.generate(() -> new AggregateCall(
                                    any(FUNCTIONS),
                                    List.of(expression(columns, 2)),
                                    random.nextInt(9) == 0,
                                    null,
                                    List.of()))
                            .limit(1 + random.nextInt(3))
                            .toList());
        }
    }

    static LongStream seeds() {
        return Seeds.several(10);
    }

    /** The form of the state of a sum depends on the order of its additions, so it is compared by its numbers. */
    private static List<List<?>> comparable(PagePlan plan, List<Item> rows) {
        if (!(plan.summary() instanceof PagePlan.GroupStates groups)) {
            return List.of(rows);
        }
        List<List<?>> cells = new ArrayList<>();
        for (Item row : rows) {
            for (int place = 0; place < plan.width(); place++) {
                AttributeValue value = row.get(String.valueOf(place));
                AggregateCall call = place < groups.keys().size()
                        ? null
                        : groups.calls().get(place - groups.keys().size());
                cells.add(
                        call != null && !call.distinct() && value instanceof AttributeValue.ListValue state
                                ? numbers(state, call.function() == AggregateFunction.SUM ? 1 : 2)
                                : value instanceof AttributeValue.NumberValue number
                                        ? List.of(number.value().stripTrailingZeros())
                                        : Collections.singletonList(value));
            }
        }
        return cells;
    }

    private static List<BigDecimal> numbers(AttributeValue.ListValue state, int count) {
        return state.elements().stream()
                .limit(count)
                .map(text -> new BigDecimal(((AttributeValue.StringValue) text).value()).stripTrailingZeros())
                .toList();
    }

    private static List<Object> outcome(PagePlan plan, Iterator<Item> items) {
        Execution execution = Execution.of(SessionOptions.DEFAULT);
        try {
            PageResult result = new PageRun(plan, Arguments.ofShortWork(List.of(), Instant.EPOCH, execution))
                    .run(items, () -> true);
            return List.of(result.counts(), comparable(plan, result.rows()), execution.warnings());
        } catch (QueryException failure) {
            return List.of(failure.code(), String.valueOf(failure.getMessage()));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void batchesChangeNoOutcome(long seed) {
        Draw draw = new Draw(new Random(seed));
        int spared = 0;
        for (int round = 0; round < PLANS; round++) {
            List<Item> items = draw.items();
            PagePlan plan = draw.plan();
            StoredPage page = new StoredPage(items);
            assertThat(outcome(plan, page))
                    .as("%s", plan)
                    .isEqualTo(outcome(
                            plan,
                            items.stream().<Item>map(item -> item.select(SHAPE)).iterator()));
            spared += page.taken - page.decoded;
        }
        assertThat(spared).as("items that were not decoded").isGreaterThan(PLANS * ITEMS / 5);
    }
}
