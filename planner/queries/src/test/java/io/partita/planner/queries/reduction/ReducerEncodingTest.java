package io.partita.planner.queries.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Decline;
import io.partita.engine.api.reduction.Reducer;
import io.partita.planner.catalog.names.OtherAttributes;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.type.SqlType;
import io.partita.tck.fixtures.Seeds;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reducers that come from the network. */
class ReducerEncodingTest {
    private static final Scalar N = new Scalar.Attribute(Path.of("n"));
    private static final Scalar FIRST = new Scalar.Column(0);
    private static final List<Item> ITEMS = IntStream.range(0, 10)
            .mapToObj(n -> Item.of(Map.of("n", AttributeValue.of(n), "s", AttributeValue.of("text"))))
            .toList();

    private static final List<PagePlan.RowStep> STEPS = List.of(
            new PagePlan.Keeping(ScalarFunctions.LESS.of(N, new Scalar.Argument(1, false))),
            new PagePlan.Computing(List.of(
                    ScalarFunctions.REMAINDER.of(N, constant(3)),
                    call("UPPER", new Scalar.Attribute(Path.of("s"))),
                    new Scalar.Now(SqlType.DATE),
                    new Scalar.Missing(),
                    new Scalar.Call(new OtherAttributes(Set.of("n")), List.of(new Scalar.WholeItem())))));

    private static Scalar constant(long number) {
        return new Scalar.Constant(AttributeValue.of(number));
    }

    private static Scalar call(String name, Scalar... operands) {
        return new Scalar.Call(FunctionLibrary.get(name).operator(), List.of(operands));
    }

    private static PlanReducer reducer(List<PagePlan.RowStep> steps, PagePlan.Summary summary) {
        return new PlanReducer(
                new PagePlan(steps, summary),
                Arrays.asList(null, AttributeValue.of(7)),
                Instant.ofEpochSecond(1_800_000_000, 5),
                ZoneId.of("Asia/Kolkata"),
                InstantSource.system());
    }

    static List<PlanReducer> reducers() {
        return Stream.of(
                        new PagePlan.AllRows(),
                        new PagePlan.DistinctRows(),
                        new PagePlan.FirstRows(List.of(new RowNode.SortTerm(FIRST, false, true)), 2),
                        new PagePlan.GroupStates(
                                List.of(FIRST),
                                List.of(new AggregateCall(
                                        AggregateFunction.AVG,
                                        List.of(FIRST),
                                        true,
                                        ScalarFunctions.GREATER.of(FIRST, constant(0)),
                                        List.of()))))
                .map(summary -> reducer(STEPS, (PagePlan.Summary) summary))
                .toList();
    }

    private static @Nullable List<Item> received(byte[] bytes) {
        return Reducer.of(bytes).reduce(ITEMS.iterator());
    }

    private static @Nullable List<Item> computing(Scalar output) {
        return received(reducer(List.of(new PagePlan.Computing(List.of(output))), new PagePlan.AllRows())
                .encoded());
    }

    @ParameterizedTest
    @MethodSource("reducers")
    void anotherProcessComputesTheSame(PlanReducer reducer) {
        assertThat(new ReducerEncoding().decode(reducer.encoded())).isEqualTo(reducer);
        assertThat(received(reducer.encoded())).hasSizeGreaterThan(2).isEqualTo(reducer.reduce(ITEMS.iterator()));
    }

    @ParameterizedTest
    @MethodSource("reducers")
    void damagedBytesGiveAResultOrAreDeclined(PlanReducer reducer) {
        Random random = new Random(Seeds.one());
        for (int i = 0; i < 3_000; i++) {
            byte[] bytes = reducer.encoded();
            for (int damages = 1 + random.nextInt(3); damages > 0; damages--) {
                bytes[random.nextInt(bytes.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt(12) : random.nextInt());
            }
            List<Item> result =
                    received(random.nextInt(5) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes);

            assertThat(result == null || PageResult.beginsWith(result.get(0))).isTrue();
        }
    }

    @Test
    void errorsWarningsAndLongWorkAreLeftToTheDriver() {
        Scalar text = new Scalar.Attribute(Path.of("s"));
        Scalar longText = call("REPEAT", text, constant(1_000));

        assertThat(computing(longText)).isNotNull();
        assertThat(computing(ScalarFunctions.DIVIDE.of(N, N))).isNull();
        assertThat(computing(ScalarFunctions.PLUS.of(N, text))).isNull();
        assertThat(computing(call("REPEAT", text, constant(2_000)))).isNull();
        assertThat(computing(ScalarFunctions.CONCATENATE.of(longText, longText)))
                .isNull();
    }

    @Test
    void deepAndLongExpressionsAreDeclined() {
        Scalar deep = Stream.iterate(N, ScalarFunctions.NEGATE::of)
                .skip(100)
                .findFirst()
                .orElseThrow();

        assertThat(computing(deep)).isNull();
        assertThat(computing(new Scalar.Constant(AttributeValue.of("x".repeat(Reducer.MAX_BYTES)))))
                .isNull();
    }

    @Test
    void declinesAreCountedByTheirCause() {
        assertCounted(Decline.ERROR, () -> computing(ScalarFunctions.DIVIDE.of(N, N)));
        assertCounted(Decline.WARNING, () -> computing(ScalarFunctions.PLUS.of(N, new Scalar.Attribute(Path.of("s")))));
        assertCounted(Decline.UNREADABLE, () -> received(new byte[] {-1}));
        // An item has no numbered columns.
        assertCounted(Decline.DEFECT, () -> computing(FIRST));
    }

    private static void assertCounted(Decline cause, Supplier<@Nullable List<Item>> reduction) {
        long before = cause.total();
        assertThat(reduction.get()).isNull();
        assertThat(cause.total()).as(cause.name()).isGreaterThan(before);
    }
}
