package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.ArithmeticOperator;
import io.partita.parser.syntax.Expression.FunctionCall;
import io.partita.parser.syntax.Expression.IntervalLiteral;
import io.partita.parser.syntax.Expression.PathExpression;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Identifier;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.values.dialect.CheckedNumber;
import io.partita.planner.values.dialect.TypedInput;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Conversions;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.function.FunctionLibrary;
import io.partita.planner.values.function.time.IntervalOperator;
import io.partita.planner.values.function.time.TimeParts;
import io.partita.planner.values.function.time.TimeUnit;
import io.partita.planner.values.interval.IntervalText;
import io.partita.planner.values.type.SqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the language says of dates and times otherwise than by calls: units, intervals, EXTRACT, sums of dates. */
final class TimeBinder {
    private final ExpressionBinder expressions;
    private final FunctionBinder functions;
    private final ScalarTypes types;

    TimeBinder(ExpressionBinder expressions, FunctionBinder functions, ScalarTypes types) {
        this.expressions = expressions;
        this.functions = functions;
        this.types = types;
    }

    Scalar now(Expression.CurrentTime now) {
        SqlType type = SqlType.valueOf(now.kind().name());
        return now.precision().map(digits -> new Scalar.Now(type, digits)).orElseGet(() -> new Scalar.Now(type));
    }

    /** The current time in microseconds, which a precision rounds. */
    static Scalar rounded(Expression.CurrentTime now) {
        SqlType type = SqlType.valueOf(now.kind().name());
        Scalar exact = type == SqlType.DATE ? new Scalar.Now(type) : new Scalar.Now(type, TypedInput.DIGITS);
        return now.precision()
                .filter(digits -> type != SqlType.DATE && digits < TypedInput.DIGITS)
                .map(digits -> ScalarFunctions.CAST.of(
                        exact, DocumentOperands.name(type), new Scalar.Constant(AttributeValue.of(digits))))
                .orElse(exact);
    }

    Scalar extract(Expression.Extract extract) {
        StringLiteral part = new StringLiteral(extract.part(), extract.position());
        return functions.datePart(part, extract.operand());
    }

    /** Requires that a text, if it is a literal, names a part of dates or times. */
    static void requirePart(Expression part) {
        if (part instanceof StringLiteral text) {
            try {
                TimeParts.require(text.value());
            } catch (QueryException unknown) {
                throw new QueryException(unknown.code(), unknown.getMessage(), part.position());
            }
        }
    }

    /** A unit of time: a word, or a constant text. */
    static Scalar unit(Expression expression) {
        String name = expression instanceof PathExpression path && path.steps().isEmpty()
                ? path.root().text()
                : expression instanceof StringLiteral text ? text.value() : "";
        TimeUnit unit = TimeUnit.find(name);
        if (unit == null) {
            throw BindingRefusals.invalid(
                    "a unit of time is expected here, one of " + Arrays.toString(TimeUnit.values()),
                    expression.position());
        }
        return new Scalar.Constant(AttributeValue.of(unit.name()));
    }

    /** The name of the function that a call means. */
    static String function(FunctionCall call) {
        String name = call.name().text();
        if (name.equalsIgnoreCase("DECODE") && call.arguments().size() == 2) {
            return "DECODE_BYTES";
        }
        return name.equalsIgnoreCase("DATE_TRUNC") && call.arguments().size() == 3 ? "TRUNC_IN_ZONE" : name;
    }

    /** The arguments of a call, of which the unit may be an INTERVAL or left out: then it is days. */
    static List<Expression> arguments(FunctionCall call) {
        List<Expression> given = call.arguments();
        if (given.size() != 2) {
            return given;
        }
        return switch (call.name().text().toUpperCase(Locale.ROOT)) {
            case "DATE_ADD", "DATE_SUB" ->
                given.get(1) instanceof IntervalLiteral interval
                        ? shift(call.name(), given.get(0), IntervalSteps.of(interval, false))
                        : given;
            case "DATEDIFF" -> List.of(new StringLiteral("DAY", call.position()), given.get(1), given.get(0));
            default -> given;
        };
    }

    /** The arguments of a call for the last step; those before it are calls of the same function among them. */
    private static List<Expression> shift(Identifier function, Expression moment, List<IntervalSteps.Step> steps) {
        Expression shifted = moment;
        for (IntervalSteps.Step step : steps.subList(0, steps.size() - 1)) {
            shifted = new FunctionCall(
                    function,
                    false,
                    false,
                    step.of(shifted),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    moment.position());
        }
        return steps.get(steps.size() - 1).of(shifted);
    }

    /** Returns null if the other operand is an interval, too. */
    private @Nullable Scalar added(Expression written, Scalar moment, IntervalLiteral interval, boolean backwards) {
        if (types.of(moment) == SqlType.INTERVAL
                || (written instanceof StringLiteral text
                        && !text.value().contains(":")
                        && IntervalText.tryParse(text.value()) != null)) {
            return null;
        }
        Scalar shifted = functions.argument(FunctionLibrary.get("DATE_ADD").signature(), 2, written, moment);
        for (IntervalSteps.Step step : IntervalSteps.of(interval, backwards)) {
            shifted = step.of(shifted);
        }
        return shifted;
    }

    /** The sum or difference of what are dates by the text or by declaration; null if it is one of numbers. */
    @Nullable
    Scalar sum(Arithmetic sum, Scalar left, Scalar right) {
        boolean minus = sum.operator() == ArithmeticOperator.MINUS;
        if (sum.operator() != ArithmeticOperator.PLUS && !minus) {
            return null;
        }
        SqlType leftType = types.of(left);
        SqlType rightType = types.of(right);
        // In a difference, a literal in quotes is of the type of the other side, as in PostgreSQL.
        // So is an operand without a type, unless it may be the days to take from a date.
        if (minus
                && rightType.isTemporal()
                && (sum.left() instanceof StringLiteral || (leftType == SqlType.ANY && isComputed(right)))) {
            leftType = rightType;
        } else if (minus
                && leftType.isTemporal()
                && (sum.right() instanceof StringLiteral
                        || (rightType == SqlType.ANY && leftType != SqlType.DATE && isComputed(left)))) {
            rightType = leftType;
        }
        if (leftType == SqlType.DATE && rightType == SqlType.DATE && minus) {
            return expressions.numbers().asInteger(inDays("DATEDIFF", sum.right(), right, sum.left(), left));
        } else if (leftType == SqlType.DATE && mayBeNumber(rightType)) {
            return inDays(minus ? "DATE_SUB" : "DATE_ADD", sum.right(), days(sum.right(), right), sum.left(), left);
        } else if (mayBeNumber(leftType) && rightType == SqlType.DATE && !minus) {
            return inDays("DATE_ADD", sum.left(), days(sum.left(), left), sum.right(), right);
        } else if (!minus && List.of(leftType, rightType).containsAll(List.of(SqlType.DATE, SqlType.TIME))) {
            boolean isDateFirst = leftType == SqlType.DATE;
            return IntervalOperator.SHIFT_TIMESTAMP.of(
                    Conversions.castOf(isDateFirst ? left : right, SqlType.TIMESTAMP), isDateFirst ? right : left);
        } else if (leftType.isTemporal() && rightType.isTemporal()) {
            if (minus) {
                return functions.call("INTERVAL_BETWEEN", List.of(sum.right(), sum.left()), List.of(right, left));
            }
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "dates and times cannot be added; add an INTERVAL to one",
                    sum.position());
        }
        return null;
    }

    /** {@code x + INTERVAL '1' DAY}, {@code x - INTERVAL '1' DAY} or {@code INTERVAL '1' DAY + x}; null for other sums. */
    @Nullable
    Scalar interval(Arithmetic sum, Scalar left, Scalar right) {
        boolean minus = sum.operator() == ArithmeticOperator.MINUS;
        if (sum.operator() != ArithmeticOperator.PLUS && !minus) {
            return null;
        } else if (sum.right() instanceof IntervalLiteral interval) {
            return added(sum.left(), left, interval, minus);
        }
        return sum.left() instanceof IntervalLiteral interval && !minus
                ? added(sum.right(), right, interval, false)
                : null;
    }

    /** A declared column may hold seconds since 1970, from which a number can be subtracted. A computed time is text. */
    private static boolean isComputed(Scalar time) {
        return ScalarTypes.certain(time).isTemporal();
    }

    private Scalar inDays(
            String function, Expression writtenFirst, Scalar first, Expression writtenSecond, Scalar second) {
        Expression days = new StringLiteral("DAY", writtenFirst.position());
        return functions.call(function, List.of(days, writtenFirst, writtenSecond), List.of(unit(days), first, second));
    }

    /** The days beside a date, which fail if they have a fraction. */
    private Scalar days(Expression written, Scalar count) {
        return types.forms().of(count).isWhole()
                        || expressions.binding().options().hasDocumentRules()
                ? count
                : new Scalar.Call(
                        CheckedNumber.WHOLE_DAYS,
                        List.of(expressions.arithmetic().number(written, count)));
    }

    private static boolean mayBeNumber(SqlType type) {
        return type == SqlType.ANY || type == SqlType.NUMBER || type == SqlType.INTEGER || type == SqlType.BIGINT;
    }
}
