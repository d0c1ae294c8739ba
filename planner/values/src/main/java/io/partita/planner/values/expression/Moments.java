package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Dates and times of values: ISO-8601 text, or a number that counts seconds since 1970 in UTC, or milliseconds from
 * 100,000,000,000 on.
 */
public final class Moments {
    /** From this magnitude on, a number counts milliseconds instead of seconds. */
    public static final BigDecimal LEAST_MILLISECONDS = new BigDecimal("1E11");

    private static final Pattern DATE_DIGITS = Pattern.compile("(19|20)\\d{6}");

    private Moments() {}

    /**
     * The date, time, timestamp or timestamp with an offset of a value.
     *
     * @throws QueryException INVALID_VALUE if it is none
     */
    public static Temporal of(AttributeValue value) {
        if (value instanceof StringValue text) {
            return StoredTimeText.parse(text.value());
        } else if (value instanceof NumberValue number) {
            return ofEpoch(number.value());
        }
        throw new QueryException(
                QueryErrorCode.INVALID_VALUE, "a " + value.type().words() + " is no date or time");
    }

    /** The same; what names a moment comes as a ZonedDateTime in the zone of the session. */
    public static Temporal of(AttributeValue value, Arguments arguments) {
        if (value instanceof AttributeValue.NumberValue number) {
            warnIfAmbiguous(number, arguments);
        }
        return inSessionZone(of(value), arguments);
    }

    /** Warns of a number that counts as seconds, but is more likely the milliseconds of a day near 1970. */
    public static void warnIfAmbiguous(AttributeValue.NumberValue number, Arguments arguments) {
        if (arguments.execution() != null
                && !isMilliseconds(number.value())
                && isMilliseconds(number.value().movePointRight(1))) {
            arguments
                    .execution()
                    .warn(
                            new Execution.Warning(
                                    Execution.Warning.OTHER_TYPE,
                                    "a number of eleven digits counts as seconds since 1970, which is centuries away; if it is milliseconds, read FROM_UNIXTIME(x / 1000.0), and write UNIX_TIMESTAMP(…) * 1000"));
        }
    }

    static Temporal inSessionZone(Temporal temporal, Arguments arguments) {
        return temporal instanceof OffsetDateTime moment ? moment.atZoneSameInstant(arguments.timeZone()) : temporal;
    }

    /**
     * The moment of a clause's value. A date or a time without a zone is in the zone of the session.
     *
     * @throws QueryException if it is NULL, or a time of day
     */
    public static Instant instant(@Nullable AttributeValue value, Arguments arguments, String clause) {
        Temporal time = value == null || value instanceof AttributeValue.NullValue ? null : of(value, arguments);
        if (time instanceof ZonedDateTime moment) {
            return moment.toInstant();
        } else if (time instanceof LocalDateTime wall) {
            return wall.atZone(arguments.timeZone()).toInstant();
        } else if (time instanceof LocalDate day) {
            return day.atStartOfDay(arguments.timeZone()).toInstant();
        }
        throw new QueryException(
                QueryErrorCode.INVALID_VALUE,
                clause + " takes a timestamp, such as TIMESTAMP '2026-05-17 09:30:00' or NOW() - INTERVAL '5' MINUTE");
    }

    /** The date that a number such as 20240501 spells, or null. As seconds, it would be a day of 1970. */
    public static @Nullable LocalDate ofDigits(AttributeValue value) {
        try {
            return value instanceof NumberValue number
                            && number.value().precision() - number.value().scale() == 8
                            && DATE_DIGITS.matcher(number.text()).matches()
                    ? LocalDate.parse(number.text(), DateTimeFormatter.BASIC_ISO_DATE)
                    : null;
        } catch (DateTimeException noDate) {
            return null;
        }
    }

    /** Whether a number counts milliseconds since 1970, and not seconds. */
    public static boolean isMilliseconds(BigDecimal number) {
        return number.abs().compareTo(LEAST_MILLISECONDS) >= 0;
    }

    static OffsetDateTime ofEpoch(BigDecimal number) {
        boolean milliseconds = isMilliseconds(number);
        return ofEpochSeconds(milliseconds ? number.movePointLeft(3) : number);
    }

    /** The moment so many seconds after the beginning of 1970 in UTC. */
    public static OffsetDateTime ofEpochSeconds(BigDecimal seconds) {
        BigDecimal whole = Arithmetic.toInteger(seconds, RoundingMode.FLOOR);
        try {
            Instant instant = Instant.ofEpochSecond(
                    whole.longValueExact(),
                    seconds.subtract(whole).movePointRight(9).longValue());
            return instant.atOffset(ZoneOffset.UTC);
        } catch (ArithmeticException | DateTimeException outOfRange) {
            throw QueryException.of(
                    QueryErrorCode.INVALID_VALUE,
                    seconds.toPlainString() + " seconds since 1970 are beyond the dates that there are",
                    outOfRange);
        }
    }
}
