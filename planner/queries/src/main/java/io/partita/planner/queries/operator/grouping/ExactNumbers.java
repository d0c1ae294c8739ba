package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Numbers;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.stream.Stream;

/**
 * Results of exact arithmetic as values. What is summed is exact, however many digits that takes, so that the order of
 * the rows does not matter; the result has 38 digits, half even.
 */
final class ExactNumbers {
    static final MathContext PRECISION = new MathContext(Numbers.MAX_DIGITS, RoundingMode.HALF_EVEN);

    /** For a step with a root, so that the result has as many digits as a number can have. */
    static final MathContext BEFORE_ROUNDING = new MathContext(2 * PRECISION.getPrecision());

    private ExactNumbers() {}

    /**
     * The value of a number.
     *
     * @throws QueryException NUMBER_OUT_OF_RANGE beyond the magnitude of the data model
     */
    static AttributeValue value(BigDecimal number, String function) {
        try {
            return AttributeValue.of(number.round(PRECISION));
        } catch (IllegalArgumentException outOfRange) {
            throw QueryException.of(
                    QueryErrorCode.NUMBER_OUT_OF_RANGE,
                    "the result of " + function + " is out of range: " + outOfRange.getMessage(),
                    outOfRange);
        }
    }

    static AttributeValue quotient(BigDecimal dividend, long divisor, String function) {
        return value(dividend.divide(BigDecimal.valueOf(divisor), PRECISION), function);
    }

    /** Exact numbers as the state of an accumulator: a list of their texts, because they may have more than 38 digits. */
    static AttributeValue state(BigDecimal... numbers) {
        return AttributeValue.of(Stream.of(numbers)
                .map(number -> AttributeValue.of(number.toString()))
                .toList());
    }

    static BigDecimal ofState(AttributeValue state, int place) {
        return new BigDecimal(((AttributeValue.StringValue)
                        ((AttributeValue.ListValue) state).elements().get(place))
                .value());
    }
}
