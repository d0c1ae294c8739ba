package io.partita.planner.binder.expression;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.parser.syntax.Expression;
import io.partita.parser.syntax.Expression.Arithmetic;
import io.partita.parser.syntax.Expression.IntervalLiteral;
import io.partita.parser.syntax.Expression.NumberLiteral;
import io.partita.parser.syntax.Expression.StringLiteral;
import io.partita.parser.syntax.Position;
import io.partita.planner.binder.context.BindingRefusals;
import io.partita.planner.binder.syntax.QuotedValues;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.ScalarFunctions;
import io.partita.planner.values.expression.SourceName;
import io.partita.planner.values.function.time.IntervalOperator;
import io.partita.planner.values.implicit.IdleCast;
import io.partita.planner.values.interval.Interval;
import io.partita.planner.values.interval.IntervalText;
import io.partita.planner.values.type.SqlType;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** Binds interval literals, and arithmetic in which an operand is an interval. */
public final class IntervalBinder {
    private static final Scalar ONE_DAY = constant(IntervalText.parse("1 day"));

    private final ExpressionBinder expressions;
    private final ScalarTypes types;

    IntervalBinder(ExpressionBinder expressions, ScalarTypes types) {
        this.expressions = expressions;
        this.types = types;
    }

    static Scalar constant(Interval interval) {
        return new Scalar.Constant(interval.value(), SqlType.INTERVAL);
    }

    /** Reads a literal. With a field, as in {@code INTERVAL '1.5' DAY}, only seconds keep their fraction. */
    static Interval value(IntervalLiteral literal) {
        if (literal.field().isEmpty()) {
            return parse(literal.text(), literal.position());
        }
        String unit = literal.field().get().name();
        if (QuotedValues.read(new StringLiteral(literal.text(), literal.position()), SqlType.NUMBER)
                instanceof NumberLiteral count) {
            return parse(
                    count.value()
                                    .setScale(unit.equals("SECOND") ? 9 : 0, RoundingMode.DOWN)
                                    .toPlainString() + " " + unit,
                    literal.position());
        }
        throw new QueryException(
                QueryErrorCode.INVALID_VALUE,
                "an interval is a number of its unit, as INTERVAL '3' DAY, and '" + literal.text() + "' is none",
                literal.position());
    }

    static Interval parse(String text, Position position) {
        try {
            return IntervalText.parse(text);
        } catch (QueryException refused) {
            throw BindingRefusals.at(refused, position);
        }
    }

    public static Scalar negated(Scalar interval) {
        return interval instanceof Scalar.Constant constant
                ? constant(Interval.ZERO.minus(Interval.of(constant.value())))
                : IntervalOperator.MINUS.of(constant(Interval.ZERO), interval);
    }

    /** Turns the days between two dates into an interval, and returns any other scalar unchanged. */
    static Scalar ofDateDifference(Scalar scalar) {
        Scalar count = IdleCast.is(scalar) ? ((Scalar.Call) scalar).operands().get(0) : scalar;
        boolean countsDays = count instanceof Scalar.Call call
                && call.function().symbol().equals("DATEDIFF")
                && call.operands().get(0).equals(new Scalar.Constant(AttributeValue.of("DAY")));
        return countsDays ? IntervalOperator.TIMES.of(ONE_DAY, scalar) : scalar;
    }

    /** Returns null if neither operand is an interval. */
    @Nullable
    Scalar arithmetic(Arithmetic written, Scalar left, Scalar right) {
        Scalar first = quoted(written.left(), left, right);
        Scalar second = quoted(written.right(), right, left);
        if (!isInterval(first) && !isInterval(second)) {
            return null;
        }
        Scalar result = switch (written.operator()) {
            case PLUS -> isInterval(second) ? plus(first, second) : plus(second, first);
            case MINUS -> minus(first, second);
            case TIMES ->
                isInterval(first)
                        ? scaled(IntervalOperator.TIMES, first, written.right(), second)
                        : scaled(IntervalOperator.TIMES, second, written.left(), first);
            case DIVIDE -> scaled(IntervalOperator.DIVIDE, first, written.right(), second);
            default -> null;
        };
        if (result == null) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "there is no operator " + types.of(first).sqlName() + " "
                            + written.operator().symbol() + " "
                            + types.of(second).sqlName()
                            + "; add an interval to a time or to an interval, or multiply or divide it by a number."
                            + " EXTRACT(EPOCH FROM …) gives its seconds",
                    written.position());
        }
        return result;
    }

    /** Reads {@code '1 day'} as an interval beside an interval, a date or a timestamp. */
    private Scalar quoted(Expression written, Scalar operand, Scalar other) {
        if (written instanceof StringLiteral text
                && QuotedValues.read(text, SqlType.NUMBER).equals(text)
                && TimeComparison.hasOwnOrder(types.of(other))
                && (types.of(other) != SqlType.TIME || !text.value().contains(":"))) {
            Interval interval = IntervalText.tryParse(text.value());
            return interval == null ? operand : constant(interval);
        }
        return operand;
    }

    private @Nullable Scalar minus(Scalar left, Scalar right) {
        if (!isInterval(left)) {
            return plus(left, negated(right));
        }
        return isInterval(right) || types.of(right) == SqlType.ANY ? IntervalOperator.MINUS.of(left, right) : null;
    }

    private @Nullable Scalar plus(Scalar other, Scalar interval) {
        return switch (types.of(other).general()) {
            case INTERVAL -> IntervalOperator.PLUS.of(other, interval);
            case TIME -> IntervalOperator.SHIFT_TIME.of(other, interval);
            case DATE ->
                (isWholeDays(interval) ? IntervalOperator.SHIFT_DATE : IntervalOperator.SHIFT_TIMESTAMP)
                        .of(other, interval);
            case TIMESTAMP, STRING, ANY -> IntervalOperator.SHIFT_TIMESTAMP.of(other, interval);
            // A column may hold seconds since 1970, but a constant is a count whose unit is missing.
            case NUMBER, INTEGER, BIGINT, DOUBLE ->
                other.isConstant() ? null : IntervalOperator.SHIFT_TIMESTAMP.of(other, interval);
            default -> null;
        };
    }

    private @Nullable Scalar scaled(IntervalOperator operator, Scalar interval, Expression written, Scalar bound) {
        expressions.binding().parameters().expect(written, SqlType.NUMBER, null);
        Scalar factor =
                expressions.numbers().converted(expressions.arithmetic().number(written, bound), SqlType.DOUBLE);
        SqlType type = types.of(factor);
        return type == SqlType.ANY || type.stored() == AttributeType.N ? operator.of(interval, factor) : null;
    }

    private boolean isInterval(Scalar scalar) {
        return types.of(scalar) == SqlType.INTERVAL;
    }

    /** Tests whether an interval has no time of day in any row, so that a date stays a date. */
    private boolean isWholeDays(Scalar interval) {
        if (interval instanceof Scalar.Constant constant) {
            return constant.type() == SqlType.INTERVAL
                    && Interval.of(constant.value()).seconds().signum() == 0;
        } else if (interval instanceof Scalar.Call call && call.function() instanceof IntervalOperator operator) {
            return switch (operator) {
                case PLUS, MINUS -> call.operands().stream().allMatch(this::isWholeDays);
                case TIMES ->
                    isWholeDays(call.operands().get(0))
                            && isWhole(call.operands().get(1));
                default -> false;
            };
        }
        return false;
    }

    private boolean isWhole(Scalar factor) {
        Scalar number = SourceName.strip(factor);
        if (number instanceof Scalar.Constant constant) {
            return constant.value() instanceof NumberValue value
                    && value.value().stripTrailingZeros().scale() <= 0;
        } else if (types.of(number) == SqlType.INTEGER || types.of(number) == SqlType.BIGINT) {
            return true;
        }
        return number instanceof Scalar.Call call
                && call.function() instanceof ScalarFunctions function
                && switch (function) {
                    case PLUS, MINUS, TIMES, REMAINDER, NEGATE, COALESCE ->
                        call.operands().stream().allMatch(this::isWhole);
                    default -> false;
                };
    }
}
