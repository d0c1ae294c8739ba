package io.partita.planner.values.expression;

import com.fasterxml.jackson.core.io.NumberOutput;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.type.IntegerRange;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * What a type says beside its kind: {@code VARCHAR(3)} cuts a text off, {@code DECIMAL(5, 2)} rounds a number, half away
 * from zero, and refuses one that is too large, {@code SMALLINT} has a narrower range than other integers, and
 * {@code REAL} fewer digits than {@code DOUBLE}.
 */
public final class TypeBounds {
    /** No number of the model has more digits than this behind the point. */
    private static final int MAX_SCALE = 200;

    private TypeBounds() {}

    /** A number with so many digits, of which so many stand behind the point. */
    public static BigDecimal decimal(BigDecimal number, int precision, int scale) {
        BigDecimal rounded = number.setScale(Math.min(scale, MAX_SCALE), RoundingMode.HALF_UP);
        if (rounded.signum() != 0 && rounded.precision() - rounded.scale() > precision - scale) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    rounded.toPlainString() + " has more than " + (precision - scale)
                            + " digits before the point, so it is no NUMBER(" + precision + ", " + scale + ")");
        }
        return rounded;
    }

    /** The integer that is nearest, the one away from zero of two. */
    public static BigDecimal integer(BigDecimal number, IntegerRange range) {
        BigDecimal integer = Arithmetic.toInteger(number, RoundingMode.HALF_UP);
        if (!range.contains(integer)) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    integer.toPlainString() + " is not between " + range.min() + " and " + range.max()
                            + ", so it is no " + range);
        }
        return integer;
    }

    /** The first characters of a text (SQL:2016, 6.13). */
    public static String text(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length));
    }

    /** The digits that a double, or a float, has of a number. */
    static BigDecimal floating(BigDecimal number, boolean single) {
        float nearest = number.floatValue();
        if (single && Float.isInfinite(nearest)) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE, number.toPlainString() + " is too large, so it is no REAL");
        }
        return single ? new BigDecimal(Float.toString(nearest)) : BigDecimal.valueOf(number.doubleValue());
    }

    /** The fewest digits that name the nearest double, or float. Java 17 prints more for some, such as 2e23. */
    public static BigDecimal shortest(double number, boolean single) {
        if (!Double.isFinite(single ? (float) number : number) || (single && number != 0 && (float) number == 0)) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    "the value is out of the range of " + (single ? "REAL" : "DOUBLE PRECISION"));
        }
        return new BigDecimal(
                single ? NumberOutput.toString((float) number, true) : NumberOutput.toString(number, true));
    }

    /** The converted value of a CAST within the bounds that follow the name of the type. */
    static AttributeValue applied(AttributeValue converted, int first, int second) {
        return converted instanceof NumberValue number
                ? Arithmetic.number(decimal(number.value(), first, second))
                : AttributeValue.of(text(((StringValue) converted).value(), first));
    }
}
