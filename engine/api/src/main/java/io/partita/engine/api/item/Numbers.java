package io.partita.engine.api.item;

import java.math.BigDecimal;

/**
 * The number model: at most 38 significant digits, magnitude from 1E-130 to
 * 9.9999999999999999999999999999999999999E+125, exact.
 *
 * <p>Source: <a href="https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.NamingRulesDataTypes.html#HowItWorks.DataTypes.Number">Number</a>.
 */
public final class Numbers {
    /** The most significant digits that a number can have. */
    public static final int MAX_DIGITS = 38;

    /** So many digits always fit a long. */
    private static final int MAX_LONG_DIGITS = 18;

    /** With a scale within this, no short number leaves the magnitude of the model. */
    private static final int SAFE_SCALE = 100;

    private static final int MAX_EXPONENT = 125;
    private static final int MIN_EXPONENT = -130;

    private Numbers() {}

    /**
     * The number without trailing zeros, checked against the model.
     *
     * @throws IllegalArgumentException with the text that Amazon DynamoDB answers if the number does not fit
     */
    public static BigDecimal normalize(BigDecimal number) {
        if (number.signum() == 0) {
            return BigDecimal.ZERO;
        }
        if (isShort(number) && Math.abs((long) number.scale()) <= SAFE_SCALE && digits(number) % 10 != 0) {
            return number;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        if (stripped.precision() > MAX_DIGITS) {
            throw new IllegalArgumentException("Attempting to store more than 38 significant digits in a Number");
        }
        // The scale of a hostile number may be any int.
        long exponent = (long) stripped.precision() - stripped.scale() - 1;
        if (exponent > MAX_EXPONENT) {
            throw new IllegalArgumentException(
                    "Number overflow. Attempting to store a number with magnitude larger than supported range");
        }
        if (exponent < MIN_EXPONENT) {
            throw new IllegalArgumentException(
                    "Number underflow. Attempting to store a number with magnitude smaller than supported range");
        }
        return stripped;
    }

    /** Whether the digits of a number fit a long, as those of most numbers do. */
    public static boolean isShort(BigDecimal number) {
        return number.precision() <= MAX_LONG_DIGITS;
    }

    /** The unscaled value of a short number, without a BigInteger. */
    public static long digits(BigDecimal number) {
        return (number.scale() == 0 ? number : number.scaleByPowerOfTen(number.scale())).longValue();
    }
}
