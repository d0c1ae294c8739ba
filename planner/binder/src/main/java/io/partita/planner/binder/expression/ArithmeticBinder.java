package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.LongSum;
import io.partita.planner.binder.context.Binding;
import io.partita.planner.binder.syntax.QuotedValues;
import io.partita.planner.values.aggregate.RunningSum;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.TextReadings;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.session.Meaning;
import io.partita.planner.values.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Binds the operators of numbers, times and intervals, and the minus of JSON. */
public final class ArithmeticBinder {
    private final ExpressionBinder expressions;
    private final Binding binding;
    private final ScalarTypes types;
    private final FunctionBinder functions;
    private final TimeBinder times;
    private final IntervalBinder intervals;

    ArithmeticBinder(ExpressionBinder expressions, FunctionBinder functions, TimeBinder times) {
        this.expressions = expressions;
        this.binding = expressions.binding();
        this.types = expressions.types();
        this.functions = functions;
        this.times = times;
        this.intervals = new IntervalBinder(expressions, types);
    }

    /** Whether a sum or difference is one of a date or time. */
    public boolean isOfTimes(Arithmetic sum) {
        return sum.left() instanceof Expression.IntervalLiteral
                || sum.right() instanceof Expression.IntervalLiteral
                || isOfTime(sum.left())
                || isOfTime(sum.right());
    }

    /** Functions that only SET has are of numbers and lists. */
    private boolean isOfTime(Expression operand) {
        return !(operand instanceof Expression.FunctionCall call
                        && FunctionLibrary.find(call.name().text()) == null)
                && expressions.comparison().isTime(expressions.bind(operand));
    }

    Scalar negated(Expression written) {
        Scalar operand = expressions.bind(written);
        return types.of(operand) == SqlType.INTERVAL
                ? IntervalBinder.negated(operand)
                : expressions.numbers().typed(ScalarFunctions.NEGATE.of(number(written, operand)));
    }

    Scalar of(Arithmetic arithmetic) {
        return arithmetic.operator() == Expression.ArithmeticOperator.CONCATENATE
                ? new ConcatenationBinder(expressions).bind(arithmetic)
                : of(arithmetic, expressions.bind(arithmetic.left()), expressions.bind(arithmetic.right()));
    }

    /** Binds each step of a long sum as if the sum so far were its left operand. */
    Scalar longSum(List<Expression> terms) {
        List<Scalar> steps = new ArrayList<>(List.of(expressions.bind(terms.get(0))));
        for (int place = 1; place < terms.size(); place++) {
            Arithmetic step = LongSum.step(terms, place);
            steps.add(of(step, new Scalar.Call(sumOf(steps, false), List.of()), expressions.bind(step.right())));
        }
        return new Scalar.Call(sumOf(steps, true), steps);
    }

    private RunningSum sumOf(List<Scalar> steps, boolean isComplete) {
        Scalar last = steps.get(steps.size() - 1);
        return new RunningSum(types.of(last), types.forms().of(last), isComplete);
    }

    Scalar of(Arithmetic arithmetic, Scalar left, Scalar right) {
        ScalarFunctions function = switch (arithmetic.operator()) {
            case PLUS -> ScalarFunctions.PLUS;
            case MINUS -> ScalarFunctions.MINUS;
            case TIMES -> ScalarFunctions.TIMES;
            case DIVIDE -> ScalarFunctions.DIVIDE;
            case REMAINDER -> ScalarFunctions.REMAINDER;
            case CONCATENATE -> ScalarFunctions.CONCATENATE;
        };

        types.texts().refuseArithmetic(List.of(left, right), arithmetic.position());
        if (function == ScalarFunctions.MINUS && deletesKey(left, arithmetic.right(), right)) {
            return functions.call("JSONB_DELETE", List.of(arithmetic.left(), arithmetic.right()), List.of(left, right));
        }
        Scalar temporal = temporal(
                arithmetic,
                binding.parameters().typed(left),
                binding.parameters().typed(right));
        if (temporal != null) {
            return expressions.dialect().interval(temporal);
        } else if (function == ScalarFunctions.MINUS && deletesFromAttribute(left, arithmetic.right(), right)) {
            return functions.call("JSONB_DELETE", List.of(arithmetic.left(), arithmetic.right()), List.of(left, right));
        }
        if (function == ScalarFunctions.MINUS && expressions.matched().awaitsTime(arithmetic, left, right)) {
            return new Scalar.Constant(AttributeValue.nullValue());
        }
        expressions.strict().requireFit(arithmetic.left(), right);
        expressions.strict().requireFit(arithmetic.right(), left);
        Scalar first = operand(arithmetic, arithmetic.left(), left);
        Scalar second = operand(arithmetic, arithmetic.right(), right);
        return expressions
                .numbers()
                .typed(function.of(
                        expressions.numbers().quoted(arithmetic.left(), first, second),
                        expressions.numbers().quoted(arithmetic.right(), second, first)));
    }

    /** In the dialect {@code sql}, a number is subtracted from JSON, and is no place in an array. */
    private boolean deletesKey(Scalar document, Expression written, Scalar key) {
        if (types.of(document) == SqlType.JSON && binding.has(Meaning.JSON_VALUES)) {
            return true;
        }
        return types.holdsJson(document)
                && (written instanceof StringLiteral text
                        ? TextReadings.number(text.value()) == null
                        : types.of(key) == SqlType.LIST
                                || (types.of(key) == SqlType.STRING && types.of(document) == SqlType.JSON));
    }

    /** The catalog of the dialect {@code postgresql} calls maps, lists and sets JSON, whether or not they are declared. */
    private boolean deletesFromAttribute(Scalar document, Expression written, Scalar key) {
        boolean mayBeDocument = switch (types.of(document)) {
            case ANY, MAP, STRING_SET, NUMBER_SET, BINARY_SET -> !document.isConstant();
            default -> false;
        };
        return mayBeDocument
                && binding.has(Meaning.JSON_VALUES)
                && (written instanceof StringLiteral text
                        ? TextReadings.number(text.value()) == null
                        : types.of(key) == SqlType.LIST);
    }

    /** Binds arithmetic on dates, times and intervals. Returns null for arithmetic on numbers. */
    private @Nullable Scalar temporal(Arithmetic arithmetic, Scalar left, Scalar right) {
        // The steps of a literal would keep the nanoseconds that the dialect has rounded away.
        Scalar result = isRounded(arithmetic.left(), left) || isRounded(arithmetic.right(), right)
                ? null
                : times.interval(arithmetic, left, right);
        if (result == null) {
            result = intervals.arithmetic(arithmetic, left, right);
        }
        return result == null
                ? times.sum(arithmetic, left, right)
                : expressions.dialect().widened(result, SqlType.TIMESTAMP);
    }

    private static boolean isRounded(Expression written, Scalar bound) {
        return written instanceof Expression.IntervalLiteral interval
                && !bound.equals(IntervalBinder.constant(IntervalBinder.value(interval)));
    }

    private Scalar operand(Arithmetic arithmetic, Expression written, Scalar bound) {
        Scalar operand = number(written, bound);
        checkOperand(arithmetic, written, operand);
        binding.parameters().expect(written, SqlType.NUMBER, null);
        return operand;
    }

    /** {@code '5' + 3} is 8: there is nothing but numbers that a literal in quotes could mean. */
    public Scalar number(Expression written, Scalar operand) {
        Expression number = QuotedValues.read(written, SqlType.NUMBER);
        return number == written ? expressions.coercion().number(written, operand) : expressions.bind(number);
    }

    /** What cannot be a number, whatever the items hold, is a mistake. */
    private void checkOperand(Arithmetic arithmetic, Expression expression, Scalar operand) {
        if (new ScalarTypes(null).of(operand) == SqlType.JSON) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "an operand of " + arithmetic.operator().symbol() + " is a number, not JSON; cast it to a number",
                    expression.position());
        }
        AttributeType type = ScalarTypes.certain(operand).stored();

        if (type == null || type == AttributeType.N) {
            return;
        }
        throw new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                "an operand of " + arithmetic.operator().symbol() + " is a number, not a " + type.words(),
                expression.position());
    }
}
