package io.partita.planner.values.interval;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * A duration. Months, days and seconds are kept apart, because their lengths depend on the date that they are added to.
 * Rows hold an interval as its {@linkplain IntervalText text}.
 *
 * @param months a whole number
 * @param days a whole number
 * @param seconds rounded to nanoseconds
 */
public record Interval(BigDecimal months, BigDecimal days, BigDecimal seconds) {
    static final BigDecimal YEAR_MONTHS = BigDecimal.valueOf(12);
    static final BigDecimal MINUTE_SECONDS = BigDecimal.valueOf(60);
    static final BigDecimal HOUR_SECONDS = BigDecimal.valueOf(3_600);
    private static final BigDecimal DAY_SECONDS = BigDecimal.valueOf(86_400);
    private static final BigDecimal MONTH_DAYS = BigDecimal.valueOf(30);
    private static final BigDecimal MAX_FIELD = new BigDecimal("1E20");
    private static final int MICROSECOND_DIGITS = 6;
    private static final int NANOSECOND_DIGITS = 9;

    public static final Interval ZERO = ofSeconds(BigDecimal.ZERO);

    public Interval {
        if (months.abs().max(days.abs()).max(seconds.abs()).compareTo(MAX_FIELD) >= 0) {
            throw PostgresqlState.TIME_OUT_OF_RANGE.invalid(
                    "the interval is too long; its months, days and seconds have at most 20 digits");
        }
        months = months.setScale(0, RoundingMode.HALF_EVEN);
        days = days.setScale(0, RoundingMode.HALF_EVEN);
        seconds = seconds.setScale(NANOSECOND_DIGITS, RoundingMode.HALF_EVEN);
    }

    public static Interval ofSeconds(BigDecimal seconds) {
        return new Interval(BigDecimal.ZERO, BigDecimal.ZERO, seconds);
    }

    /**
     * Reads the interval that a row holds.
     *
     * @throws QueryException INVALID_VALUE or TYPE_MISMATCH if the value is not the text of an interval
     */
    public static Interval of(AttributeValue value) {
        if (value instanceof StringValue text) {
            return IntervalText.parse(text.value());
        }
        throw new QueryException(
                QueryErrorCode.TYPE_MISMATCH,
                "a " + value.type().words()
                        + " is not an interval; write one as text, such as '2 days', or as n * INTERVAL '1 day'");
    }

    /** Returns the value that a row holds. */
    public AttributeValue value() {
        return AttributeValue.of(IntervalText.format(this));
    }

    /** Returns the seconds by which intervals are compared. A month counts as 30 days, and a day as 24 hours. */
    public BigDecimal length() {
        return months.multiply(MONTH_DAYS).add(days).multiply(DAY_SECONDS).add(seconds);
    }

    /** Carries every 24 hours over to the days, and gives days and seconds the same sign. */
    public Interval normalized() {
        BigDecimal[] split = days.multiply(DAY_SECONDS).add(seconds).divideAndRemainder(DAY_SECONDS);
        return new Interval(months, split[0], split[1]);
    }

    public Interval plus(Interval other) {
        return new Interval(months.add(other.months), days.add(other.days), seconds.add(other.seconds));
    }

    public Interval minus(Interval other) {
        return plus(other.times(BigDecimal.ONE.negate()));
    }

    public Interval times(BigDecimal factor) {
        return scaled(factor, BigDecimal.ONE);
    }

    /**
     * Divides the interval.
     *
     * @throws QueryException DIVISION_BY_ZERO
     */
    public Interval dividedBy(BigDecimal divisor) {
        if (divisor.signum() == 0) {
            throw new QueryException(QueryErrorCode.DIVISION_BY_ZERO, "division by zero");
        }
        return scaled(BigDecimal.ONE, divisor);
    }

    /** Fractions of months become millionths of days, and fractions of days become seconds, as in PostgreSQL. */
    private Interval scaled(BigDecimal factor, BigDecimal divisor) {
        int digits = Math.max(MICROSECOND_DIGITS, seconds.stripTrailingZeros().scale());
        BigDecimal[] newMonths = months.multiply(factor).divideAndRemainder(divisor);
        BigDecimal[] daysOfMonths = newMonths[1]
                .multiply(MONTH_DAYS)
                .divide(divisor, MICROSECOND_DIGITS, RoundingMode.HALF_EVEN)
                .divideAndRemainder(BigDecimal.ONE);
        BigDecimal[] newDays = days.multiply(factor).divideAndRemainder(divisor);
        Interval rest = ofSeconds(newDays[1]
                .add(daysOfMonths[1].multiply(divisor))
                .multiply(DAY_SECONDS)
                .divide(divisor, digits, RoundingMode.HALF_EVEN));
        return new Interval(
                        newMonths[0],
                        newDays[0].add(daysOfMonths[0]),
                        seconds.multiply(factor).divide(divisor, digits, RoundingMode.HALF_EVEN))
                .plus(rest.normalized());
    }

    /**
     * Returns a field as EXTRACT does.
     *
     * @throws QueryException INVALID_STATEMENT if intervals have no such field
     */
    public BigDecimal part(String name) {
        BigDecimal years = months.divideToIntegralValue(YEAR_MONTHS);
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "YEAR", "YEARS" -> years;
            case "QUARTER" -> BigDecimal.valueOf(months.remainder(YEAR_MONTHS).longValue() / 3 + 1);
            case "MONTH", "MONTHS" -> months.remainder(YEAR_MONTHS);
            case "DAY", "DAYS" -> days;
            case "HOUR", "HOURS" -> seconds.divideToIntegralValue(HOUR_SECONDS);
            case "MINUTE", "MINUTES" -> seconds.remainder(HOUR_SECONDS).divideToIntegralValue(MINUTE_SECONDS);
            case "SECOND", "SECONDS" -> seconds.remainder(MINUTE_SECONDS);
            case "MILLISECOND", "MILLISECONDS" ->
                seconds.remainder(MINUTE_SECONDS).movePointRight(3);
            case "MICROSECOND", "MICROSECONDS" ->
                seconds.remainder(MINUTE_SECONDS).movePointRight(6);
            // Here a year has 365.25 days instead of 360.
            case "EPOCH" -> length().add(years.multiply(new BigDecimal("5.25")).multiply(DAY_SECONDS));
            default ->
                throw new QueryException(
                        QueryErrorCode.INVALID_STATEMENT,
                        "an interval has no part " + name + "; it has YEAR, QUARTER, MONTH, DAY, HOUR, MINUTE, SECOND,"
                                + " MILLISECOND, MICROSECOND and EPOCH, which is all of it in seconds");
        };
    }
}
