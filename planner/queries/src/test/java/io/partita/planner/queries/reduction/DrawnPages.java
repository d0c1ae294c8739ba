package io.partita.planner.queries.reduction;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.plans.AggregateCall;
import io.partita.planner.plans.RowNode;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.type.IntegerRange;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws untidy items, and plans over them. */
record DrawnPages(Random random) {

    static final ItemShape SHAPE = new ItemShape(List.of("a", "b", "c", "word", "text", "time", "day", "flag"));
    static final List<Path> PATHS = SHAPE.names().stream().map(Path::of).toList();

    private static final int ITEMS = 1_200;

    private static final List<String> EDGES = List.of(
            "999999999999999999",
            "-99999999999999.9999",
            "3037000500",
            "4294967296",
            "1e18",
            "0.00001",
            "0",
            "12345678901234567890123456789012345678",
            "1e125",
            "1e-129");

    /** Clocks change soon after these, in Berlin by an hour, on Lord Howe by half of one, and in St. John's a minute after midnight. */
    private static final List<String> STARTS = List.of(
            "2024-03-30T12:00:00Z",
            "2024-10-26T12:00:00Z",
            "2024-04-06T03:00:00Z",
            "2006-10-28T14:00:00Z",
            "1969-12-31T00:00:00Z");

    private static final List<String> SPELLINGS = List.of(
            "uuuu-MM-dd'T'HH:mm:ss",
            "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'",
            "uuuu-MM-dd HH:mm:ss.SSSSSS'+02:00'",
            "uuuu-MM-dd'T'HH:mm:ss'Z'",
            "");

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    ZoneId zone() {
        return ZoneId.of(any(List.of("UTC", "Europe/Berlin", "Australia/Lord_Howe", "America/St_Johns")));
    }

    /** Later items have more decimal places, so the codings change while groups are open. */
    List<Item> items() {
        int oddOneIn = any(List.of(8, 100, 2_000));
        boolean hasStrays = random.nextBoolean();
        Instant start = Instant.parse(any(STARTS));
        String spelling = any(SPELLINGS);
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < ITEMS; i++) {
            LocalDateTime time = LocalDateTime.ofInstant(start.plusMillis(random.nextInt(100_000_000)), ZoneOffset.UTC);
            @Nullable
            AttributeValue[] values = {
                number(1 + i / 300),
                number(1 + i / 300),
                number(1),
                AttributeValue.of(any(List.of("", "ab", "abc", "b", "ünï"))),
                AttributeValue.of("ab".repeat(random.nextInt(i < 900 ? 4 : 30)) + "c" + random.nextInt(500)),
                AttributeValue.of(
                        spelling.isEmpty()
                                ? StoredTimeText.of(time)
                                : time.format(DateTimeFormatter.ofPattern(spelling, Locale.ROOT))),
                AttributeValue.of(
                        time.toLocalDate().minusDays(random.nextInt(40)).toString()),
                AttributeValue.of(random.nextBoolean())
            };
            for (int place = 0; place < values.length; place++) {
                values[place] = random.nextInt(oddOneIn) > 0 ? values[place] : odd(place < 3, hasStrays);
            }
            items.add(new ShapedItem(SHAPE, values));
        }
        return items;
    }

    private AttributeValue number(int scales) {
        return AttributeValue.of(BigDecimal.valueOf(random.nextInt(41) - 20, random.nextInt(scales)));
    }

    private @Nullable AttributeValue odd(boolean isNumber, boolean mayStray) {
        if (isNumber && random.nextBoolean()) {
            return AttributeValue.of(new BigDecimal(any(mayStray ? EDGES : EDGES.subList(0, 8))));
        } else if (mayStray && random.nextInt(4) == 0) {
            return any(List.of(
                    AttributeValue.of("7"),
                    AttributeValue.of(7),
                    AttributeValue.of("2024-02-30"),
                    AttributeValue.of("2024-03-31T02:30"),
                    AttributeValue.of(List.of(AttributeValue.of(1)))));
        }
        return random.nextBoolean() ? null : AttributeValue.nullValue();
    }

    private static Scalar constant(String text) {
        return new Scalar.Constant(AttributeValue.of(text));
    }

    private static Scalar call(String function, Scalar... operands) {
        return new Scalar.Call(FunctionLibrary.get(function).operator(), List.of(operands));
    }

    private Scalar number(List<Scalar> columns, int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 13)) {
            case 0 ->
                new Scalar.Constant(AttributeValue.of(
                        new BigDecimal(random.nextInt(6) == 0 ? any(EDGES) : any(List.of("1.5", "0", "3")))));
            case 1, 2, 3 -> columns.get(random.nextInt(3));
            case 4 -> ScalarFunctions.NEGATE.of(number(columns, depth - 1));
            case 5 ->
                new Scalar.Call(
                        DialectFunction.IN_RANGE,
                        List.of(
                                number(columns, depth - 1),
                                constant(any(List.of(IntegerRange.values())).name())));
            case 6 ->
                ScalarFunctions.CASE.of(
                        predicate(columns, depth - 1), number(columns, depth - 1), number(columns, depth - 1));
            case 7 -> ScalarFunctions.COALESCE.of(number(columns, depth - 1), number(columns, depth - 1));
            case 8 -> quotient(number(columns, depth - 1), columns.get(2));
            case 9 -> call("DATE_PART", constant(any(List.of("DAY", "HOUR", "DOW"))), time(columns, depth - 1));
            default ->
                any(List.of(ScalarFunctions.PLUS, ScalarFunctions.MINUS, ScalarFunctions.TIMES))
                        .of(number(columns, depth - 1), number(columns, depth - 1));
        };
    }

    /** Most quotients have a guard. */
    private Scalar quotient(Scalar dividend, Scalar divisor) {
        Scalar quotient = ScalarFunctions.DIVIDE.of(dividend, divisor);
        return random.nextInt(5) == 0
                ? quotient
                : ScalarFunctions.CASE.of(
                        ScalarFunctions.NOT_EQUAL.of(divisor, new Scalar.Constant(AttributeValue.of(0))), quotient);
    }

    private Scalar time(List<Scalar> columns, int depth) {
        Scalar type = constant(any(List.of("DATE", "TIMESTAMP", "TIMESTAMPTZ", "LOCAL_TIMESTAMP")));
        return switch (random.nextInt(depth == 0 ? 3 : 9)) {
            case 0, 1 -> columns.get(5);
            case 2 -> columns.get(6);
            case 3, 4 ->
                call("DATE_TRUNC", constant(any(List.of("MONTH", "DAY", "HOUR", "MINUTE"))), time(columns, depth - 1));
            case 5 -> ScalarFunctions.TRY_CAST.of(time(columns, depth - 1), type);
            case 6 -> ScalarFunctions.TIME_FORM.of(time(columns, depth - 1), type, constant("ordered"));
            case 7 -> call("AT_TIME_ZONE", time(columns, depth - 1), constant("Europe/Berlin"));
            default -> ScalarFunctions.TIME_ORDER.of(time(columns, depth - 1), type);
        };
    }

    private Scalar text(List<Scalar> columns) {
        return switch (random.nextInt(7)) {
            case 0 -> call("UPPER", columns.get(3 + random.nextInt(2)));
            case 1 -> call("LEFT", columns.get(5), new Scalar.Constant(AttributeValue.of(7 + 3 * random.nextInt(4))));
            case 2 ->
                ScalarFunctions.CASE.of(
                        predicate(columns, 0), columns.get(3), predicate(columns, 0), constant("other"));
            case 3 -> StoredValue.TEXT.of(columns.get(4));
            default -> columns.get(3 + random.nextInt(2));
        };
    }

    private Scalar predicate(List<Scalar> columns, int depth) {
        ScalarFunctions comparison = ScalarFunctions.valueOf(
                any(List.of(Condition.Comparator.values())).name());
        return switch (random.nextInt(depth == 0 ? 7 : 13)) {
            case 0 -> comparison.of(number(columns, depth), number(columns, depth));
            case 1 -> comparison.of(columns.get(3 + random.nextInt(2)), constant(any(List.of("ab", "abc7", "b"))));
            case 2 ->
                ScalarFunctions.LIKE.of(
                        columns.get(3 + random.nextInt(2)), constant(any(List.of("%bc1%", "ab%1", "%a%c%", "a_%"))));
            case 3 -> comparison.of(time(columns, 1), constant(any(STARTS).substring(0, 10 + 3 * random.nextInt(4))));
            case 4 -> ScalarFunctions.IS_NULL.of(any(columns));
            case 5 -> columns.get(7);
            case 6 -> ScalarFunctions.BETWEEN.of(number(columns, 0), number(columns, 0), number(columns, 0));
            case 7 -> comparison.of(time(columns, 2), time(columns, 2));
            case 8 -> ScalarFunctions.NOT.of(predicate(columns, depth - 1));
            case 9 -> ScalarFunctions.IS_TRUE.of(predicate(columns, depth - 1));
            default ->
                any(List.of(ScalarFunctions.AND, ScalarFunctions.OR))
                        .of(predicate(columns, depth - 1), predicate(columns, depth - 1));
        };
    }

    private Scalar value(List<Scalar> columns) {
        return switch (random.nextInt(6)) {
            case 0 -> text(columns);
            case 1, 2 -> time(columns, 2);
            case 3 -> predicate(columns, 1);
            default -> number(columns, 2);
        };
    }

    PagePlan plan() {
        List<Scalar> columns = PATHS.stream().<Scalar>map(Scalar.Attribute::new).toList();
        List<PagePlan.RowStep> steps = new ArrayList<>();
        if (random.nextBoolean()) {
            steps.add(new PagePlan.Keeping(predicate(columns, 2)));
        }
        if (random.nextBoolean()) {
            List<Scalar> outputs = new ArrayList<>(columns);
            outputs.set(0, number(columns, 2));
            outputs.set(5, time(columns, 1));
            steps.add(new PagePlan.Computing(outputs));
            columns = IntStream.range(0, outputs.size())
                    .<Scalar>mapToObj(Scalar.Column::new)
                    .toList();
        }
        return new PagePlan(steps, summary(columns, steps));
    }

    private <T> List<T> some(int least, int most, Supplier<T> each) {
        return Stream.generate(each)
                .limit(least + (long) random.nextInt(most - least + 1))
                .toList();
    }

    private PagePlan.Summary summary(List<Scalar> columns, List<PagePlan.RowStep> steps) {
        int kind = random.nextInt(6);
        if (kind == 0) {
            return new PagePlan.FirstRows(
                    some(1, 2, () -> new RowNode.SortTerm(value(columns), random.nextBoolean(), random.nextBoolean())),
                    1 + random.nextInt(20));
        } else if (kind <= 2) {
            steps.add(new PagePlan.Computing(some(1, 2, () -> value(columns))));
            return kind == 1 ? new PagePlan.AllRows() : new PagePlan.DistinctRows();
        }
        return new PagePlan.GroupStates(some(0, 2, () -> value(columns)), some(1, 3, () -> aggregate(columns)));
    }

    private AggregateCall aggregate(List<Scalar> columns) {
        AggregateFunction function =
                AggregateFunction.valueOf(any(List.of("COUNT", "SUM", "AVG", "MIN", "MAX", "VAR_POP", "ANY_VALUE")));
        return new AggregateCall(
                function,
                function == AggregateFunction.COUNT && random.nextBoolean()
                        ? List.of()
                        : List.of(function.operandTypes().isEmpty() ? value(columns) : number(columns, 2)),
                random.nextInt(5) == 0,
                random.nextInt(4) == 0 ? predicate(columns, 1) : null,
                List.of());
    }
}
