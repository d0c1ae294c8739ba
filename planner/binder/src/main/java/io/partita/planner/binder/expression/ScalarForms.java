package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.binder.scope.Scope;
import io.partita.planner.catalog.column.ColumnConversion;
import io.partita.planner.catalog.system.CatalogFunction;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.aggregate.RunningSum;
import io.partita.planner.values.aggregate.WindowFunction;
import io.partita.planner.values.dialect.CheckedNumber;
import io.partita.planner.values.dialect.DecimalOperator;
import io.partita.planner.values.dialect.DialectOperand;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.dialect.FloatOperator;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.expression.CodedText;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.DocumentConcatenation;
import io.partita.planner.values.expression.EnumFunction;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.expression.TypedText;
import io.partita.planner.values.function.declaration.LibraryFunction;
import io.partita.planner.values.implicit.ArrayOperator;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.DocumentOrder;
import io.partita.planner.values.implicit.DomainCheck;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.implicit.StageValue;
import io.partita.planner.values.implicit.TypedColumn;
import io.partita.planner.values.implicit.VectorCast;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the {@link ValueForm} of a scalar from those of its operands, by PostgreSQL's rules. */
public record ScalarForms(ScalarTypes types, @Nullable Scope scope) {
    /** Those whose value is one of the values that they read. */
    private static final Set<WindowFunction> PICKING = Set.of(
            AggregateFunction.MIN,
            AggregateFunction.MAX,
            AggregateFunction.FOLDED_MIN,
            AggregateFunction.FOLDED_MAX,
            AggregateFunction.ANY_VALUE,
            AggregateFunction.PERCENTILE_DISC,
            AggregateFunction.MODE,
            RankingFunction.LAG,
            RankingFunction.LEAD,
            RankingFunction.FIRST_VALUE,
            RankingFunction.LAST_VALUE,
            RankingFunction.NTH_VALUE);

    private static final Set<WindowFunction> MEANS = Set.of(
            AggregateFunction.AVG,
            AggregateFunction.VAR_POP,
            AggregateFunction.VAR_SAMP,
            AggregateFunction.STDDEV_POP,
            AggregateFunction.STDDEV_SAMP);

    /** The elements of their result have a type that also holds their other arguments. */
    private static final Set<String> TAKING_ELEMENTS =
            Set.of("ARRAY_APPEND", "ARRAY_PREPEND", "ARRAY_REMOVE", "ARRAY_REPLACE", "ARRAY_CAT");

    /** These give INTEGER in PostgreSQL. */
    private static final Set<String> COUNTING = Set.of(
            "CHAR_LENGTH",
            "OCTET_LENGTH",
            "BIT_LENGTH",
            "POSITION",
            "STRPOS",
            "INSTR",
            "ASCII",
            "CARDINALITY",
            "ARRAY_LENGTH",
            "ARRAY_POSITION",
            "JSONB_ARRAY_LENGTH",
            "REGEXP_COUNT");

    public ValueForm of(Scalar scalar) {
        return of(scalar, slot -> ValueForm.NONE);
    }

    /** @param parameters the form of the parameter in a slot */
    ValueForm of(Scalar scalar, IntFunction<ValueForm> parameters) {
        if (scalar instanceof Scalar.Constant constant) {
            return constant.form().equals(ValueForm.NONE)
                            && constant.value() instanceof AttributeValue.NumberValue number
                    ? ValueForm.of(number.value())
                    : constant.form();
        } else if (scalar instanceof Scalar.Argument argument) {
            return parameters.apply(argument.slot());
        } else if (scalar instanceof Scalar.Call call) {
            return of(call, place -> of(call.operands().get(place), parameters), call.function());
        }
        ValueForm known = scope == null ? ValueForm.NONE : scope.form(scalar);
        return known.equals(ValueForm.NONE) ? ValueForm.of(types.of(scalar)) : known;
    }

    private ValueForm of(Scalar.Call call, IntFunction<ValueForm> operand, ScalarFunction function) {
        if (function instanceof LibraryFunction && COUNTING.contains(function.symbol())) {
            return ValueForm.INTEGER;
        } else if (function == DialectFunction.WHOLE_QUOTIENT) {
            ValueForm dividend = operand.apply(0);
            ValueForm divisor = operand.apply(1);
            return dividend.isWhole()
                    ? dividend.beside(divisor.isWhole() ? divisor : ValueForm.INTEGER)
                    : ValueForm.BIGINT;
        } else if (function instanceof FloatConversion conversion) {
            return conversion.form();
        } else if (function instanceof FloatOperator) {
            return ValueForm.DOUBLE;
        } else if (function instanceof DecimalOperator) {
            return ValueForm.decimal(number(call, call.operands().size() - 1));
        } else if (function instanceof CodedText coded) {
            return operand.apply(0).element() == null
                    ? coded.form()
                    : coded.form().array(SqlType.STRING);
        } else if (function instanceof IdleCast cast) {
            return cast.form();
        } else if (function instanceof VectorCast) {
            return ValueForm.VECTOR;
        } else if (function instanceof RunningSum sum) {
            return sum.form();
        } else if (function instanceof StageValue stage) {
            return stage.form();
        } else if (function instanceof CatalogFunction ofCatalog
                && !ofCatalog.form().equals(ValueForm.NONE)) {
            return ofCatalog.form();
        } else if (function instanceof EnumFunction ofEnum) {
            return ofEnum.kind() == EnumFunction.Kind.ORDER
                    ? ValueForm.NONE
                    : ofEnum.resultType() == SqlType.LIST
                            ? ValueForm.of(ofEnum.type()).array(SqlType.STRING)
                            : ValueForm.of(ofEnum.type());
        } else if (function instanceof ArrayOperator operator) {
            return switch (operator) {
                case READ, CAST ->
                    (ScalarTypes.castTarget(call) == SqlType.NUMBER
                                    ? ValueForm.decimal(number(call, 3))
                                    : operator == ArrayOperator.CAST
                                                    && ofCast(call).equals(ValueForm.REAL)
                                            ? ValueForm.REAL
                                            : ValueForm.NONE)
                            .array(ScalarTypes.castTarget(call));
                case ELEMENT -> operand.apply(0).ofElement();
                case FLATTEN, OF_ROWS -> operand.apply(0);
            };
        } else if (function == DocumentConcatenation.LIST
                || (function instanceof LibraryFunction library
                        && library.signature().result().equals("LIST"))) {
            return ofList(call, operand);
        } else if (function == ScalarFunctions.CAST && ScalarTypes.castTarget(call) == SqlType.LIST) {
            return operand.apply(0);
        } else if (function instanceof SourceName
                || (function instanceof DocumentOrder && function != DocumentOrder.COMPARE)
                || function == DialectFunction.IN_RANGE
                || function instanceof DomainCheck
                || function instanceof CheckedNumber
                || function instanceof TypedInput
                || (function instanceof DialectOperand && function != DialectOperand.UNPADDED)
                || function instanceof StoredValue
                || function == Coercion.NUMBER) {
            return operand.apply(0);
        } else if (function instanceof TypedColumn typed
                && typed.conversion() instanceof ColumnConversion conversion
                && typed.resultType() == SqlType.NUMBER) {
            return ValueForm.of(SqlType.NUMBER, conversion.declared());
        } else if (function == TypedText.CHAR && call.operands().get(0) instanceof Scalar.Call cast) {
            return new ValueForm(SqlType.STRING, number(cast, 2));
        }
        return switch (function instanceof ScalarFunctions operator ? operator.name() : function.symbol()) {
            case "PLUS", "MINUS", "REMAINDER", "BITAND", "BITOR", "BITXOR" ->
                operand.apply(0).beside(operand.apply(1));
            case "STEP" ->
                Stream.of(operand.apply(0).ofElement(), scope == null ? ValueForm.NONE : scope.form(call))
                        .filter(form -> !form.equals(ValueForm.NONE))
                        .findFirst()
                        .orElseGet(() -> ValueForm.of(types.of(call)));
            case "LIST" -> ofElements(call.operands(), operand);
            case "TIMES" -> operand.apply(0).times(operand.apply(1));
            case "NEGATE", "NULLIF", "ABS", "BITNOT", "SHIFT_LEFT", "SHIFT_RIGHT" -> operand.apply(0);
            case "ROUND", "TRUNCATE" -> ValueForm.decimal(number(call, 1));
            case "RANDOM" -> ValueForm.DOUBLE;
            case "DATE_PART" -> ValueForm.decimal(0);
            case "CAST", "TRY_CAST" ->
                ScalarTypes.castTarget(call) == SqlType.NUMBER
                        ? ValueForm.decimal(
                                call.operands().size() > 2
                                        ? number(call, 3)
                                        : operand.apply(0).scale())
                        : ofCast(call);
            case "CASE", "COALESCE", "GREATEST", "LEAST" -> ofChoice(call, operand);
            case "GEN_RANDOM_UUID" -> ValueForm.UUID;
            default -> ValueForm.of(types.of(call));
        };
    }

    /** A literal or a parameter beside a kind of text, such as a UUID, is of that kind too. */
    private static ValueForm ofChoice(Scalar.Call call, IntFunction<ValueForm> operand) {
        List<Integer> known = CommonType.resultPlaces(
                        call.function(), call.operands().size())
                .stream()
                .filter(place -> !(call.operands().get(place) instanceof Scalar.Constant constant)
                        || Truth.isKnown(constant.value()))
                .toList();
        List<ValueForm> forms = known.stream().map(operand::apply).toList();
        boolean hasKindOfText = forms.stream().anyMatch(ValueForm::isKindOfText);
        return IntStream.range(0, forms.size())
                .filter(i -> !hasKindOfText
                        || forms.get(i).isKindOfText()
                        || !call.operands().get(known.get(i)).isConstant())
                .mapToObj(forms::get)
                .reduce(ValueForm::beside)
                .orElse(ValueForm.NONE);
    }

    /** The third operand of a cast to a number names a narrower type. */
    private static ValueForm ofCast(Scalar.Call cast) {
        SqlType type = ScalarTypes.castTarget(cast);
        if (cast.operands().size() == 2) {
            return ValueForm.of(type);
        }
        return type == SqlType.DOUBLE ? ValueForm.REAL : type == SqlType.INTEGER ? ValueForm.SMALLINT : ValueForm.NONE;
    }

    /** The form of an array of some values. */
    private ValueForm ofElements(List<Scalar> values, IntFunction<ValueForm> forms) {
        List<Integer> known = IntStream.range(0, values.size())
                .filter(place ->
                        !(values.get(place) instanceof Scalar.Constant constant) || Truth.isKnown(constant.value()))
                .boxed()
                .toList();
        List<ValueForm> all = known.stream().map(forms::apply).distinct().toList();
        ValueForm form = all.stream().reduce(ValueForm::beside).orElse(ValueForm.NONE);
        SqlType type = known.stream()
                .map(values::get)
                .map(types::of)
                .reduce(CommonType::of)
                .orElse(SqlType.ANY);
        // Each number keeps its own scale.
        return (all.size() > 1 && form.type() == SqlType.NUMBER ? ValueForm.NONE : form)
                .array(type == SqlType.NUMBER && (form.isWhole() || form.isFloating()) ? form.type() : type);
    }

    /** A function that gives a list keeps the form of the array that it reads, or cuts a text into texts. */
    private ValueForm ofList(Scalar.Call call, IntFunction<ValueForm> operand) {
        if (call.function().symbol().equals("ARRAY_POSITIONS")) {
            return ValueForm.NONE.array(SqlType.INTEGER);
        } else if (call.function() instanceof LibraryFunction library
                && !call.operands().isEmpty()
                && library.signature().parameter(0).type().equals("STRING")) {
            return ValueForm.NONE.array(SqlType.STRING);
        } else if (addsToNull(call)) {
            return ofElements(call.operands(), operand);
        }
        List<ValueForm> forms =
                IntStream.range(0, call.operands().size()).mapToObj(operand).toList();
        ValueForm array =
                forms.stream().filter(form -> form.element() != null).reduce(ValueForm.NONE, ValueForm::beside);
        boolean takesElements = !(call.function() instanceof LibraryFunction)
                || TAKING_ELEMENTS.contains(call.function().symbol());
        if (!takesElements || array.element() == null || array.element().stored() != AttributeType.N) {
            return array;
        }
        ValueForm own = array.ofElement();
        ValueForm common = IntStream.range(0, forms.size())
                .filter(place -> forms.get(place).element() != null
                        ? forms.get(place).element().stored() == AttributeType.N
                        : types.of(call.operands().get(place)).stored() == AttributeType.N)
                .mapToObj(place -> forms.get(place).element() == null
                        ? forms.get(place)
                        : forms.get(place).ofElement())
                .reduce(own, ValueForm::beside);
        // Each number keeps its own scale.
        return common.equals(own)
                        && (own.scale() == 0 || forms.stream().distinct().count() == 1)
                ? array
                : common.isWhole() || common.isFloating()
                        ? common.array(common.type())
                        : ValueForm.NONE.array(SqlType.NUMBER);
    }

    /** Whether an element is added to the literal NULL, which then takes its type from that element. */
    private static boolean addsToNull(Scalar.Call call) {
        int array =
                List.of("ARRAY_APPEND", "ARRAY_PREPEND").indexOf(call.function().symbol());
        return array >= 0
                && call.operands().get(array) instanceof Scalar.Constant constant
                && !Truth.isKnown(constant.value());
    }

    /** The form of an aggregate or a window function, if it says more than the type. */
    public ValueForm of(WindowFunction function, List<Scalar> operands) {
        if (function == AggregateFunction.ARRAY_AGG) {
            return ofElements(operands, place -> of(operands.get(place)));
        } else if (function == AggregateFunction.SUM) {
            ValueForm term = of(operands.get(0));
            return term.type() == SqlType.INTEGER
                    ? ValueForm.BIGINT
                    : term.isFloating() ? term : ValueForm.decimal(term.scale());
        } else if (MEANS.contains(function)) {
            ValueForm term = of(operands.get(0));
            return term.isFloating()
                    ? ValueForm.DOUBLE
                    : operands.get(0).isVolatile() ? ValueForm.NONE : ValueForm.decimal(term.scale());
        }
        return PICKING.contains(function) ? of(operands.get(0)) : ValueForm.NONE;
    }

    /** The constant at a place among the operands, or 0. */
    static int number(Scalar.Call call, int place) {
        return place < call.operands().size()
                        && call.operands().get(place) instanceof Scalar.Constant constant
                        && constant.value() instanceof AttributeValue.NumberValue number
                ? number.value().intValue()
                : 0;
    }
}
