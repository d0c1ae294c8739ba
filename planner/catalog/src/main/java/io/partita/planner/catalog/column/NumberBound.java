package io.partita.planner.catalog.column;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The range of a number, both ends included, and its digits behind the point, to which it is rounded, half up.
 *
 * @param type as it was declared
 */
public record NumberBound(String type, BigDecimal min, BigDecimal max, int scale) implements Bound {

    /** The bound of DECIMAL(precision, scale). */
    static NumberBound of(String type, int precision, int scale) {
        BigDecimal max = BigDecimal.ONE
                .movePointRight(precision)
                .subtract(BigDecimal.ONE)
                .movePointLeft(scale);
        return new NumberBound(type, max.negate(), max, scale);
    }

    /** Whether a number is taken as it is. */
    public boolean holds(BigDecimal number) {
        return number.scale() <= scale && number.compareTo(min) >= 0 && number.compareTo(max) <= 0;
    }

    @Override
    public AttributeValue fit(AttributeValue value) {
        BigDecimal number = ((NumberValue) value).value();
        if (holds(number)) {
            return value;
        }
        BigDecimal rounded = number.scale() <= scale ? number : number.setScale(scale, RoundingMode.HALF_UP);
        if (!holds(rounded)) {
            throw new QueryException(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    "it is not between " + min.toPlainString() + " and " + max.toPlainString());
        }
        return AttributeValue.of(rounded);
    }
}
