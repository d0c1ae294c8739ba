package io.partita.planner.statements.function;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.dialect.DecimalOperator;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.dialect.FloatOperator;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.FoldedCase;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.expression.UntypedText;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Signature;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.implicit.LookupCandidates;
import io.partita.planner.values.row.Tuple;
import io.partita.planner.values.type.EnumType;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import io.partita.tck.fixtures.Seeds;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The optimizer moves and drops expressions by what their functions declare, so each declaration is tried on values of all types. */
class DeclaredFactsTest {
    private static final int ROWS = 400;

    /** The last one is MISSING. */
    private static final List<@Nullable AttributeValue> VALUES = Arrays.asList(
            AttributeValue.of(0),
            AttributeValue.of(2),
            AttributeValue.of(new BigDecimal("-12.5")),
            AttributeValue.of(new BigDecimal("9e125")),
            AttributeValue.of(""),
            AttributeValue.of("2"),
            AttributeValue.of("Straße %\\"),
            AttributeValue.of("small"),
            AttributeValue.of("2024-05-17"),
            AttributeValue.of("2024-05-17T09:30:15Z"),
            AttributeValue.of("9999-12-31T23:59:59"),
            AttributeValue.of(true),
            AttributeValue.of(false),
            AttributeValue.of(new byte[] {1, -1}),
            AttributeValue.of(List.<AttributeValue>of()),
            AttributeValue.of(List.of(AttributeValue.of(1), AttributeValue.nullValue())),
            AttributeValue.of(Map.of("a", AttributeValue.of(1))),
            AttributeValue.StringSetValue.of(List.of("a")),
            AttributeValue.nullValue(),
            null);

    static Stream<Scalar.Call> calls() {
        EnumType size = new EnumType("size", List.of("small", "large"));
        return Stream.of(
                        FunctionLibrary.all().stream()
                                .filter(function -> function.operator() instanceof LibraryFunction)
                                .flatMap(DeclaredFactsTest::ofLibrary),
                        Stream.of(ScalarFunctions.values()).flatMap(DeclaredFactsTest::ofOperator),
                        Stream.of(DialectFunction.values()).map(DeclaredFactsTest::ofDialect),
                        Stream.of(Coercion.values()).map(each -> call(each, each == Coercion.AS_PARAMETER ? 2 : 1)),
                        Stream.of(DialectOperand.values()).map(each -> call(each, 2)),
                        Stream.of(TypedInput.values()).map(each -> call(each, 1, "DATE")),
                        Stream.of(DecimalOperator.values())
                                // Only an aggregate calls it, with a variance.
                                .filter(each -> each != DecimalOperator.DEVIATION)
                                .map(each -> call(each, 2, new Scalar.Constant(AttributeValue.of(2)))),
                        Stream.of(FloatOperator.values()).map(each -> call(each, 2)),
                        Stream.of(ArrayOperator.READ, ArrayOperator.CAST, ArrayOperator.FLATTEN)
                                .map(each -> call(each, 1, "INTEGER")),
                        Stream.of(EnumFunction.Kind.CAST, EnumFunction.Kind.TRY_CAST, EnumFunction.Kind.ORDER)
                                .map(kind -> call(new EnumFunction(kind, size, SqlType.ANY), 1)),
                        Stream.<ScalarFunction[]>of(
                                        FloatConversion.values(),
                                        TypedText.values(),
                                        UntypedText.values(),
                                        FoldedCase.values(),
                                        LookupCandidates.values(),
                                        new ScalarFunction[] {
                                            new SourceName("name"), new IdleCast(SqlType.ANY, ValueForm.NONE)
                                        })
                                .flatMap(Stream::of)
                                .map(each -> call(each, 1)))
                .flatMap(calls -> calls);
    }

    private static Stream<Scalar.Call> ofLibrary(NamedFunction function) {
        Signature signature = function.signature();
        return IntStream.rangeClosed(
                        Math.max(1, signature.required()),
                        signature.parameters().size())
                .mapToObj(count -> new Scalar.Call(
                        function.operator(),
                        IntStream.range(0, count)
                                .mapToObj(place ->
                                        signature.parameter(place).isUnit() ? text("DAY") : new Scalar.Column(place))
                                .toList()));
    }

    private static Stream<Scalar.Call> ofOperator(ScalarFunctions operator) {
        return switch (operator) {
            case NOT, IS_TRUE, IS_NULL, IS_NULL_EXACT, IS_MISSING, SIZE, NEGATE -> Stream.of(call(operator, 1));
            case BETWEEN, CASE, IN -> Stream.of(call(operator, 3));
            case HAS_TYPE -> Stream.of(call(operator, 1, "N"));
            case LIKE, ILIKE -> Stream.of(call(operator, 3), call(operator, 1, "a%"));
            case CAST, TRY_CAST -> Stream.of(SqlType.values()).map(type -> call(operator, 1, type.name()));
            case TIME_ORDER, TIME_FORM ->
                Stream.of("DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "INTERVAL")
                        .map(type -> call(operator, 1, type));
            default -> Stream.of(call(operator, 2));
        };
    }

    private static Scalar.Call ofDialect(DialectFunction function) {
        return switch (function) {
            case TEXT -> call(function, 1, text("NUMBER"), new Scalar.Constant(AttributeValue.of(2)));
            case ELEMENT_TEXTS ->
                call(function, 1, text("LIST"), new Scalar.Constant(AttributeValue.of(2)), text("NUMBER"));
            case IN_RANGE -> call(function, 1, "INTEGER");
            case JSON_TIME -> call(function, 1, "TIMESTAMPTZ");
            default -> call(function, 2);
        };
    }

    private static Scalar text(String text) {
        return new Scalar.Constant(AttributeValue.of(text));
    }

    private static Scalar.Call call(ScalarFunction function, int columns, String constant) {
        return call(function, columns, text(constant));
    }

    private static Scalar.Call call(ScalarFunction function, int columns, Scalar... constants) {
        List<Scalar> operands = new ArrayList<>();
        IntStream.range(0, columns).mapToObj(Scalar.Column::new).forEach(operands::add);
        operands.addAll(List.of(constants));
        return new Scalar.Call(function, operands);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void theyHold(Scalar.Call call) {
        Seeds.several(1).forEach(seed -> {
            Random random = new Random(seed);
            for (int turn = 0; turn < ROWS; turn++) {
                check(
                        call,
                        call.operands().stream()
                                .map(any -> VALUES.get(random.nextInt(VALUES.size())))
                                .toArray(AttributeValue[]::new));
            }
        });
    }

    private static void check(Scalar.Call call, @Nullable AttributeValue[] row) {
        ScalarFunction function = call.function();
        String name = call + " of " + Arrays.toString(row);
        AttributeValue value;
        try {
            value = call.evaluate(new Tuple(row), new Arguments(List.of(), Expressions.NOW, ZoneOffset.ofHours(-5)));
        } catch (QueryException failure) {
            assertThat(call.canFail()).as("%s fails: %s", name, failure).isTrue();
            return;
        }
        for (int place = 0; place < row.length; place++) {
            if (call.operands().get(place) instanceof Scalar.Column && !Truth.isKnown(row[place])) {
                assertThat(function.isStrict(place) && Truth.isKnown(value))
                        .as("%s is %s", name, value)
                        .isFalse();
                assertThat(function.rejectsNull(place) && Truth.isTrue(value))
                        .as("%s is true", name)
                        .isFalse();
            }
        }
        SqlType type = declaredType(function);
        if (Truth.isKnown(value) && type != null && type != SqlType.JSON && type.stored() != null) {
            assertThat(value.type()).as(name).isEqualTo(type.stored());
        }
    }

    /** The calls that the binder adds leave a value of another type as it is. */
    private static @Nullable SqlType declaredType(ScalarFunction function) {
        return function instanceof LibraryFunction library
                        && !library.signature().result().equals("T")
                ? SqlType.valueOf(library.signature().result())
                : null;
    }
}
