package io.partita.planner.values.dialect;

import io.partita.engine.api.item.Numbers;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arithmetic;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Rounds inexact results as PostgreSQL 15 does. It estimates the magnitude of a result, and chooses the scale that leaves 16 significant digits.
 *
 * @param leastScale the largest scale of an operand
 */
record Decimals(int leastScale) {
    private static final int SIGNIFICANT = 16;

    /** PostgreSQL estimates in groups of so many digits. */
    private static final int GROUP = 4;

    private static final MathContext WORK = new MathContext(60);
    private static final MathContext OF_SUM = new MathContext(Numbers.MAX_DIGITS - 2);
    private static final double LOG_OF_E = Math.log10(Math.E);
    private static final BigDecimal TENTH = new BigDecimal("0.1");

    /** No stored number has a larger natural logarithm. */
    private static final int LARGEST_EXPONENT = 300;

    BigDecimal quotient(BigDecimal dividend, BigDecimal divisor) {
        Arithmetic.requireDivisor(divisor);
        int groups = group(dividend) - group(divisor) - (leading(dividend) <= leading(divisor) ? 1 : 0);
        return dividend.divide(divisor, scale(groups * GROUP), RoundingMode.HALF_UP);
    }

    /** The scale depends on the sum, which the 38 digits of the mean restore. */
    BigDecimal mean(BigDecimal exact, BigDecimal count) {
        BigDecimal sum = exact.multiply(count, OF_SUM).stripTrailingZeros();
        return sum.precision() >= OF_SUM.getPrecision() - 1
                ? exact
                : new Decimals(Math.max(leastScale, sum.scale())).quotient(sum, count);
    }

    BigDecimal deviation(BigDecimal exact, BigDecimal count) {
        BigDecimal variance = mean(exact, count);
        return rootWithScale(variance, Math.max(0, variance.scale()));
    }

    BigDecimal root(BigDecimal number) {
        requireRoot(number);
        return rootWithScale(number, scale((group(number) + 1) * GROUP / 2 - 1));
    }

    private static BigDecimal rootWithScale(BigDecimal number, int scale) {
        return new BigDecimal(
                        number.movePointRight(2 * scale + 2).toBigInteger().sqrt(), scale + 1)
                .setScale(scale, RoundingMode.HALF_UP);
    }

    BigDecimal exponential(BigDecimal exponent) {
        return rounded(exp(exponent), (int) (exponent.doubleValue() * LOG_OF_E));
    }

    BigDecimal logarithm(BigDecimal number) {
        return rounded(ln(number), magnitudeOfLogarithm(number));
    }

    BigDecimal logarithm(BigDecimal base, BigDecimal number) {
        BigDecimal dividend = ln(number);
        BigDecimal divisor = ln(base);
        Arithmetic.requireDivisor(divisor);
        return rounded(dividend.divide(divisor, WORK), magnitudeOfLogarithm(number) - magnitudeOfLogarithm(base));
    }

    BigDecimal power(BigDecimal base, BigDecimal exponent) {
        requirePower(base, exponent);
        if (base.signum() == 0) {
            return exponent.signum() == 0 ? BigDecimal.ONE : base;
        } else if (exponent.scale() > 0) {
            return exponential(ln(base).multiply(exponent, WORK));
        } else if (Math.abs(exponent.doubleValue()) <= LARGEST_EXPONENT) {
            return rounded(base.pow(exponent.intValue(), WORK), 0);
        }
        BigDecimal logarithm = ln(base.abs()).multiply(exponent, WORK);
        BigDecimal power = logarithm.doubleValue() < -LARGEST_EXPONENT ? BigDecimal.ZERO : rounded(exp(logarithm), 0);
        return base.signum() < 0 && exponent.toBigInteger().testBit(0) ? power.negate() : power;
    }

    private BigDecimal rounded(BigDecimal result, int magnitude) {
        return result.setScale(scale(magnitude), RoundingMode.HALF_UP);
    }

    private int scale(int magnitude) {
        return Math.max(leastScale, SIGNIFICANT - magnitude);
    }

    private static int magnitude(BigDecimal number) {
        return number.signum() == 0 ? 0 : number.precision() - number.scale() - 1;
    }

    private static int group(BigDecimal number) {
        return Math.floorDiv(magnitude(number), GROUP);
    }

    private static int leading(BigDecimal number) {
        return number.abs().scaleByPowerOfTen(-GROUP * group(number)).intValue();
    }

    private static int magnitudeOfLogarithm(BigDecimal number) {
        BigDecimal fromOne = number.subtract(BigDecimal.ONE).abs();
        return fromOne.compareTo(TENTH) <= 0
                ? magnitude(fromOne)
                : (int) Math.log10(Math.abs(Math.log(number.doubleValue())));
    }

    /** Sums Taylor's series for a small part of the exponent, and raises the sum to the number of parts. */
    private static BigDecimal exp(BigDecimal exponent) {
        if (Math.abs(exponent.doubleValue()) > LARGEST_EXPONENT) {
            throw outOfRange();
        }
        BigDecimal part = exponent.movePointLeft(4);
        BigDecimal sum = BigDecimal.ONE;
        BigDecimal term = part;
        for (int n = 2; term.signum() != 0 && magnitude(term) > -WORK.getPrecision(); n++) {
            sum = sum.add(term, WORK);
            term = term.multiply(part).divide(BigDecimal.valueOf(n), WORK);
        }
        return sum.pow(10_000, WORK);
    }

    /** Corrects the logarithm of the double by the series of ln(1 + x), of which each term adds 13 digits. */
    private static BigDecimal ln(BigDecimal number) {
        requireLogarithm(number);
        BigDecimal sum = BigDecimal.valueOf(Math.log(number.doubleValue()));
        BigDecimal rest = BigDecimal.ONE.subtract(number.divide(exp(sum), WORK));
        for (int n = 1; n <= 4; n++) {
            sum = sum.subtract(rest.pow(n).divide(BigDecimal.valueOf(n), WORK), WORK);
        }
        return sum;
    }

    static void requireRoot(BigDecimal number) {
        if (number.signum() < 0) {
            throw PostgresqlState.INVALID_POWER.invalid(
                    "there is no square root of a negative number: " + number.toPlainString());
        }
    }

    static void requireLogarithm(BigDecimal number) {
        if (number.signum() <= 0) {
            throw PostgresqlState.INVALID_LOGARITHM.invalid(
                    "a logarithm takes a number above 0, not " + number.toPlainString());
        }
    }

    static void requirePower(BigDecimal base, BigDecimal exponent) {
        if ((base.signum() == 0 && exponent.signum() < 0) || (base.signum() < 0 && exponent.scale() > 0)) {
            throw PostgresqlState.INVALID_POWER.invalid(
                    base.toPlainString() + " to the power of " + exponent.toPlainString() + " is not defined");
        }
    }

    static QueryException outOfRange() {
        return new QueryException(
                QueryErrorCode.NUMBER_OUT_OF_RANGE,
                "the power is out of the range of numbers, which is 1E-130 to 1E+126");
    }
}
