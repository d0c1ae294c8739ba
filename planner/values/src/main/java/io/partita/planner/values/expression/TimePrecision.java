package io.partita.planner.values.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.planner.values.type.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.List;

/** Rounds the fraction of a second half up, as {@code TIMESTAMP(3)} and {@code TIME(0)} ask. */
public final class TimePrecision {

    /** A time has this many digits after the second. */
    private static final int MOST_DIGITS = 9;

    private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 31);

    private TimePrecision() {}

    /** Rounds the text of a time or timestamp, or a number of seconds or milliseconds since 1970. */
    public static AttributeValue round(AttributeValue value, int digits) {
        if (value instanceof NumberValue number) {
            int scale = Moments.isMilliseconds(number.value()) ? digits - 3 : digits;
            return AttributeValue.of(number.value().setScale(scale, RoundingMode.HALF_UP));
        }
        return AttributeValue.of(StoredTimeText.of(round(Moments.of(value), digits)));
    }

    /** Rounds down where the type has no later value: at the end of the day for a time, and of the year 9999 for a timestamp. */
    public static Temporal round(Temporal time, int digits) {
        long unit = BigDecimal.ONE.movePointRight(MOST_DIGITS - digits).longValueExact();
        long rest = time.getLong(ChronoField.NANO_OF_SECOND) % unit;
        boolean isLast = time.getLong(ChronoField.NANO_OF_DAY) + unit > LocalTime.MAX.toNanoOfDay()
                && (time instanceof LocalTime || LocalDate.from(time).equals(LAST_DAY));
        return time.plus(2 * rest < unit || isLast ? -rest : unit - rest, ChronoUnit.NANOS);
    }

    /** Whether a type with these arguments has fewer digits than a time can have. */
    public static boolean rounds(SqlType type, List<Integer> arguments) {
        return (type == SqlType.TIME || type.isTimestamp()) && !arguments.isEmpty() && arguments.get(0) < MOST_DIGITS;
    }
}
