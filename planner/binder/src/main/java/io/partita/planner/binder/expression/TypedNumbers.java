package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.planner.binder.syntax.AggregateNames;
import io.partita.planner.values.aggregate.AggregateFunction;
import io.partita.planner.values.aggregate.RankingFunction;
import io.partita.planner.values.dialect.CheckedNumber;
import io.partita.planner.values.dialect.DecimalOperator;
import io.partita.planner.values.dialect.FloatConversion;
import io.partita.planner.values.dialect.FloatOperator;
import io.partita.planner.values.expression.Coercion;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunction;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.implicit.DialectFunction;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.ColumnDescription;
import io.partita.planner.values.type.IntegerRange;
import io.partita.planner.values.type.SqlType;
import io.partita.planner.values.type.ValueForm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Chooses whole, decimal or binary arithmetic by the types of the operands, as PostgreSQL does. Other dialects have only a part of {@link #typed}, on SQL tables. */
public record TypedNumbers(ExpressionBinder expressions) {
    private static final Scalar ONE = constant(1);

    private boolean applies() {
        return expressions.binding().has(Meaning.TYPED_NUMBERS);
    }

    private ValueForm form(Scalar value) {
        return expressions.types().forms().of(value);
    }

    /** The operation that stands for an operator or a function of exact numbers. */
    Scalar typed(Scalar exact) {
        if (!(exact instanceof Scalar.Call call)) {
            return exact;
        }
        String name = call.function() instanceof ScalarFunctions operator
                ? operator.name()
                : call.function().symbol();
        if (applies()) {
            return typed(call, name);
        }
        Scalar typed =
                expressions.types().areOfSqlTables(call.operands()) && isCommon(call, name) ? typed(call, name) : call;
        if (typed.equals(call) || expressions.binding().hasOnSqlTables(Meaning.TYPED_NUMBERS)) {
            return typed;
        }
        // An older view computes exactly, so its reader must not take the result for an integer or a floating-point
        // number.
        return expressions.binding().views().isEmpty()
                ? call
                : new Scalar.Call(new IdleCast(SqlType.NUMBER, ValueForm.NONE), List.of(call));
    }

    /** Whether H2 and DuckDB compute it as PostgreSQL does. They differ in the quotients and functions of exact numbers. */
    private boolean isCommon(Scalar.Call call, String name) {
        return switch (name) {
            case "PLUS", "MINUS", "TIMES", "NEGATE", "ABS" -> true;
            case "DIVIDE" -> call.operands().stream().map(this::form).anyMatch(ValueForm::isFloating);
            case "SQRT", "EXP", "LN", "POWER" -> takesDoubles(call.operands());
            default -> false;
        };
    }

    private Scalar typed(Scalar.Call call, String name) {
        List<Scalar> operands = call.operands();
        return switch (name) {
            case "PLUS", "MINUS", "TIMES", "DIVIDE" -> arithmetic(call, FloatOperator.valueOf(name));
            case "NEGATE", "ABS" -> inRange(call);

            case "SHIFT_LEFT", "SHIFT_RIGHT" ->
                form(call).equals(ValueForm.INTEGER)
                        ? new Scalar.Call(DialectFunction.valueOf("INTEGER_" + name), operands)
                        : form(call).equals(ValueForm.SMALLINT) && name.equals("SHIFT_LEFT")
                                ? new Scalar.Call(DialectFunction.SMALLINT_SHIFT_LEFT, operands)
                                : call;
            case "SQRT", "EXP", "LN", "POWER" ->
                takesDoubles(operands)
                        ? ofDoubles(FloatOperator.valueOf(name), operands)
                        : decimal(DecimalOperator.valueOf(name), operands);
            case "LOG", "LOG10" -> logarithm(operands);
            case "ROUND" ->
                operands.size() == 1 && takesDoubles(operands)
                        ? FloatConversion.TO_DOUBLE.of(ofDoubles(FloatConversion.TO_WHOLE, operands))
                        : call;
            case "SIGN", "CEILING", "FLOOR", "TRUNCATE" ->
                operands.size() == 1 && takesDoubles(operands) ? asDouble(ofDoubles(call.function(), operands)) : call;
            case "CBRT", "SIN", "COS", "TAN", "COT", "ASIN", "ACOS", "ATAN", "ATAN2", "DEGREES", "RADIANS", "PI" ->
                asDouble(ofDoubles(call.function(), operands));
            default -> call;
        };
    }

    private Scalar arithmetic(Scalar.Call call, FloatOperator floating) {
        List<Scalar> operands = call.operands();
        List<ValueForm> forms = operands.stream().map(this::form).toList();
        if (forms.stream().anyMatch(ValueForm::isFloating)) {
            Scalar result = ofDoubles(floating, operands);
            return forms.stream().allMatch(ValueForm.REAL::equals) ? FloatConversion.TO_REAL.of(result) : result;
        } else if (floating != FloatOperator.DIVIDE) {
            return inRange(call);
        }
        // A parameter is a whole number unless the program has bound it as a decimal or floating-point one.
        if (!operands.stream()
                .allMatch(operand -> expressions
                        .types()
                        .forms()
                        .of(operand, expressions.binding().parameters()::form)
                        .isWhole())) {
            return decimal(DecimalOperator.DIVIDE, operands);
        }
        Scalar quotient = new Scalar.Call(DialectFunction.WHOLE_QUOTIENT, operands);
        return forms.stream().allMatch(ValueForm::isWhole) ? inRange(quotient) : quotient;
    }

    private Scalar logarithm(List<Scalar> operands) {
        if (operands.size() == 2) {
            return decimal(DecimalOperator.LOG, operands);
        }
        return takesDoubles(operands)
                ? ofDoubles(FloatOperator.LOG, operands)
                : decimal(DecimalOperator.LOG, List.of(constant(10), operands.get(0)));
    }

    /** A function without a variant for whole numbers takes them as doubles. */
    private boolean takesDoubles(List<Scalar> operands) {
        List<ValueForm> forms = operands.stream().map(this::form).toList();
        return forms.stream().anyMatch(ValueForm::isFloating) || forms.stream().allMatch(ValueForm::isWhole);
    }

    private Scalar ofDoubles(ScalarFunction function, List<Scalar> operands) {
        return new Scalar.Call(
                function,
                operands.stream()
                        .map(operand -> converted(operand, SqlType.DOUBLE))
                        .toList());
    }

    private Scalar decimal(DecimalOperator operator, List<Scalar> operands) {
        int scale = operands.stream()
                .map(this::form)
                .mapToInt(ValueForm::scale)
                .max()
                .orElseThrow();
        return new Scalar.Call(
                operator,
                Stream.concat(operands.stream(), Stream.of(constant(scale))).toList());
    }

    private Scalar inRange(Scalar result) {
        ValueForm form = form(result);
        String range = form.equals(ValueForm.SMALLINT)
                ? IntegerRange.SMALLINT.name()
                : form.type().name();
        return form.isWhole()
                ? new Scalar.Call(
                        DialectFunction.IN_RANGE, List.of(result, new Scalar.Constant(AttributeValue.of(range))))
                : result;
    }

    /** The result of a function that gives DOUBLE PRECISION. */
    public Scalar asDouble(Scalar value) {
        return applies() ? FloatConversion.TO_DOUBLE.of(value) : value;
    }

    /** Prepares a value for its cast or assignment to a type. */
    public Scalar converted(Scalar value, SqlType target) {
        FloatConversion conversion = applies() ? FloatConversion.between(form(value), target) : null;
        return conversion == null ? value : conversion.of(value);
    }

    /** Rounds a floating-point value that has been computed with exact numbers. */
    public Scalar rounded(Scalar value) {
        ValueForm form = applies() ? form(value) : ValueForm.NONE;
        return form.isFloating() ? FloatConversion.to(form).of(value) : value;
    }

    /** Converts a value to the form that it shares with others, as in CASE or UNION. */
    public static Scalar inCommon(Scalar value, ValueForm own, ValueForm common) {
        if (!common.isFloating() || own.equals(common)) {
            return value;
        }
        return (own.equals(ValueForm.REAL) ? FloatConversion.REAL_TO_DOUBLE : FloatConversion.to(common)).of(value);
    }

    /** A quoted literal beside a REAL is one too. */
    Scalar quoted(Expression written, Scalar value, Scalar other) {
        return applies()
                        && written instanceof Expression.StringLiteral
                        && form(other).equals(ValueForm.REAL)
                ? FloatConversion.TO_REAL.of(value)
                : value;
    }

    /** The left operand of a comparison in the type that the operator gives it. Whole numbers of any size, and floats of any size, compare as they are. */
    Scalar beside(Scalar left, Scalar right) {
        ValueForm own = applies() ? form(left) : ValueForm.NONE;
        ValueForm other = form(right);
        if (expressions.types().of(left).stored() != AttributeType.N || !applies() || own.isFloating()) {
            return left;
        } else if (other.isFloating()) {
            return asDouble(left);
        }
        return own.isWhole() && !other.isWhole() && expressions.types().of(right) == SqlType.NUMBER
                ? widened(left, ValueForm.decimal(0))
                : left;
    }

    /** Gives a number the type that holds it and another one, as the value and the default of LAG have. */
    public Scalar widened(Scalar value, Scalar other) {
        boolean areNumbers = Stream.of(value, other)
                .allMatch(each -> expressions.types().of(each).stored() == AttributeType.N);
        return areNumbers && !form(value).equals(form(other))
                ? widened(value, form(value).beside(form(other)))
                : value;
    }

    private Scalar widened(Scalar value, ValueForm common) {
        if (common.equals(form(value))
                || (common.type() == SqlType.NUMBER && !form(value).isWhole())) {
            return value;
        }
        return common.isFloating()
                ? inCommon(value, form(value), common)
                : new Scalar.Call(
                        new IdleCast(common.isWhole() ? common.type() : SqlType.NUMBER, common), List.of(value));
    }

    /** A count that PostgreSQL gives as an INTEGER. */
    Scalar asInteger(Scalar count) {
        return applies() ? new Scalar.Call(new IdleCast(SqlType.INTEGER, ValueForm.INTEGER), List.of(count)) : count;
    }

    /** Converts the values that a call chooses from. */
    Scalar chosen(Scalar.Call choice, List<Integer> places) {
        ValueForm common = applies() && !places.isEmpty() ? form(choice) : ValueForm.NONE;
        if (!common.isFloating()) {
            return choice;
        }
        List<Scalar> operands = new ArrayList<>(choice.operands());
        places.forEach(place -> operands.set(place, inCommon(operands.get(place), form(operands.get(place)), common)));
        return new Scalar.Call(choice.function(), operands);
    }

    /** Converts the numbers that are compared with a floating-point one. A parameter or a quoted literal takes its type. */
    List<Scalar> compared(List<Expression> written, List<Scalar> operands) {
        if (applies() && operands.size() == 2 && holdsReals(operands.get(1))) {
            return withReals(written.get(0), operands.get(0), operands.get(1));
        }
        List<ValueForm> forms = applies() ? operands.stream().map(this::form).toList() : List.of();
        if (forms.stream().noneMatch(ValueForm::isFloating)) {
            return operands;
        }
        List<Scalar> compared = new ArrayList<>();
        for (int place = 0; place < operands.size(); place++) {
            compared.add(
                    among(forms, forms.get(place), isOpen(written.get(place))).apply(operands.get(place)));
        }
        return compared;
    }

    private boolean holdsReals(Scalar candidates) {
        Scalar array = Coercion.ELEMENTS.strip(candidates);
        return !array.equals(candidates) && form(array).ofElement().equals(ValueForm.REAL);
    }

    /** The same for a value and the elements of an array of REALs. The value stays as it is, so that it can still be looked up. */
    private List<Scalar> withReals(Expression written, Scalar value, Scalar elements) {
        boolean isReal = isOpen(written)
                || written instanceof Expression.StringLiteral
                || form(value).equals(ValueForm.REAL);
        return List.of(value, isReal ? elements : FloatConversion.EXCHANGE_REAL.of(elements));
    }

    /** The same for the value before ANY or ALL with an array whose elements have a type. */
    Scalar besideElements(Expression written, Scalar value, Scalar array) {
        return applies() && form(array).element() != null && form(array).element() != SqlType.ANY
                ? beside(form(array).ofElement(), written, value, true)
                : value;
    }

    /**
     * The same for values beside the columns of a subquery. The columns stay as they are, so that a join can still look them up.
     *
     * @param asksOrder whether the operator asks which value is less
     */
    TimeComparison.WithQuery compared(
            List<Expression> written,
            List<ColumnDescription> columns,
            TimeComparison.WithQuery sides,
            boolean asksOrder) {
        List<Scalar> values = new ArrayList<>(sides.operands());
        for (int place = 0; applies() && place < values.size(); place++) {
            values.set(
                    place, beside(columns.get(place).certainForm(), written.get(place), values.get(place), asksOrder));
        }
        return new TimeComparison.WithQuery(values, sides.relation());
    }

    private Scalar beside(ValueForm column, Expression written, Scalar value, boolean asksOrder) {
        ValueForm own = form(value);
        boolean hasOneReal = own.equals(ValueForm.REAL) != column.equals(ValueForm.REAL);
        if (!value.isConstant() && !asksOrder) {
            return hasOneReal ? FloatConversion.EXCHANGE_REAL.of(value) : value;
        } else if (own.equals(ValueForm.REAL)) {
            return hasOneReal ? FloatConversion.REAL_TO_DOUBLE.of(value) : value;
        }
        boolean isOpen = isOpen(written) || written instanceof Expression.StringLiteral;
        return column.isFloating() ? among(List.of(column), own, isOpen).apply(value) : value;
    }

    /** The conversion of one of some compared values, of which at least one is a floating-point number. */
    private static UnaryOperator<Scalar> among(List<ValueForm> forms, ValueForm own, boolean isOpen) {
        ValueForm common = forms.contains(ValueForm.REAL) ? ValueForm.REAL : ValueForm.DOUBLE;
        FloatConversion conversion =
                common.equals(ValueForm.DOUBLE) || isOpen ? FloatConversion.to(common) : FloatConversion.BESIDE_REAL;
        return fits(own, common) ? UnaryOperator.identity() : value -> DialectBinder.folded(conversion.of(value));
    }

    private static boolean fits(ValueForm own, ValueForm floating) {
        return own.equals(floating) || (floating.equals(ValueForm.DOUBLE) && own.type() == SqlType.INTEGER);
    }

    /** A cast to a floating-point type may give more digits than the shortest decimal, which rows hold. */
    Scalar cast(Scalar cast, Scalar operand) {
        return !applies() || fits(form(operand), form(cast)) ? cast : rounded(cast);
    }

    /** Gives the constants after IN the type of a REAL before it. PostgreSQL does that only for two or more. */
    List<Scalar> listed(List<Scalar> operands) {
        boolean areReal = applies()
                && form(operands.get(0)).equals(ValueForm.REAL)
                && operands.stream().skip(1).filter(Scalar::isConstant).count() > 1
                && operands.stream().map(this::form).noneMatch(ValueForm.DOUBLE::equals);
        return areReal
                ? operands.stream()
                        .map(each -> each.isConstant() && expressions.types().of(each) != SqlType.STRING
                                ? FloatConversion.TO_REAL.of(each)
                                : each)
                        .toList()
                : operands;
    }

    /** A quoted literal has become a number by now, so only the text of the statement shows its quotes. */
    private boolean isOpen(Expression written) {
        return written instanceof Expression.Parameter
                || (written instanceof Expression.NumberLiteral
                        && expressions
                                .binding()
                                .text()
                                .startsWith("'", written.position().offset()));
    }

    /** Binds an aggregate or a window function, and rounds its result. */
    Scalar aggregate(FunctionCall call) {
        AggregateNames.Named named = applies() ? AggregateNames.find(call.name().text()) : null;
        Scalar exact = expressions.aggregate(call);
        if (named != null && named.function() == RankingFunction.NTILE) {
            return asInteger(exact);
        } else if (named == null || expressions.types().of(exact) != SqlType.NUMBER) {
            return exact;
        }
        if (!(named.function() instanceof AggregateFunction function)) {
            return named.function() == RankingFunction.PERCENT_RANK || named.function() == RankingFunction.CUME_DIST
                    ? asDouble(exact)
                    : exact;
        }
        return switch (function) {
            case SUM -> form(exact).isFloating() ? rounded(exact) : complete(call, exact);
            case AVG, VAR_POP, VAR_SAMP, STDDEV_POP, STDDEV_SAMP ->
                form(exact).isFloating() ? asDouble(exact) : mean(function, call, exact);
            default -> function.takesPairs() || function == AggregateFunction.PERCENTILE_CONT ? asDouble(exact) : exact;
        };
    }

    /** Only the terms of a NUMERIC column without a precision can lie so far apart that the 38 digits of their sum leave one out. */
    private Scalar complete(FunctionCall call, Scalar sum) {
        Expression term = call.arguments().get(0);
        String declared =
                term instanceof Expression.PathExpression && call.over().isEmpty()
                        ? expressions.spelling().declaredType(expressions.bind(term))
                        : null;
        if (!"NUMERIC".equals(declared) && !"DECIMAL".equals(declared)) {
            return sum;
        }
        Expression size = CallSpellings.of(
                "NULLIF",
                CallSpellings.of("ABS", term),
                new Expression.NumberLiteral(BigDecimal.ZERO, term.position()));
        return new Scalar.Call(
                CheckedNumber.COMPLETE_SUM,
                List.of(sum, expressions.aggregate(CallSpellings.as(call, "MIN", List.of(size)))));
    }

    /** The scale of a mean depends on its count. That of a volatile operand cannot be asked for again. */
    private Scalar mean(AggregateFunction function, FunctionCall call, Scalar exact) {
        if (form(exact).equals(ValueForm.NONE)) {
            return exact;
        }
        Scalar count = expressions.aggregate(CallSpellings.as(call, "COUNT", call.arguments()));
        int scale = form(exact).scale();
        if (function == AggregateFunction.AVG) {
            return new Scalar.Call(DecimalOperator.MEAN, List.of(exact, count, constant(scale)));
        }
        boolean isSample = function == AggregateFunction.VAR_SAMP || function == AggregateFunction.STDDEV_SAMP;
        boolean isRoot = function == AggregateFunction.STDDEV_POP || function == AggregateFunction.STDDEV_SAMP;
        return new Scalar.Call(
                isRoot ? DecimalOperator.DEVIATION : DecimalOperator.MEAN,
                List.of(
                        isRoot
                                ? expressions.aggregate(
                                        CallSpellings.as(call, isSample ? "VAR_SAMP" : "VAR_POP", call.arguments()))
                                : exact,
                        ScalarFunctions.TIMES.of(count, isSample ? ScalarFunctions.MINUS.of(count, ONE) : count),
                        constant(2 * scale)));
    }

    private static Scalar constant(int number) {
        return new Scalar.Constant(AttributeValue.of(number));
    }
}
