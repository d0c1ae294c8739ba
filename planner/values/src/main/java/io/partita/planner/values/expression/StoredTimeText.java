package io.partita.planner.values.expression;

import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.text.TemporalParser;
import io.partita.planner.values.type.SqlType;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;

/**
 * Dates and times as the ISO-8601 text in which they are written: {@code 2024-05-17}, {@code 09:30:00}, {@code
 * 2024-05-17T09:30:00} of a clock on the wall, and {@code 2024-05-17T09:30:00.000Z} of a moment. Years are those of four
 * digits, so that texts of one kind sort by time.
 */
public final class StoredTimeText {
    private static final int LAST_YEAR = 9999;

    /** Of a moment, as the driver writes them: a fraction always, because "05Z" sorts behind "05.1Z". */
    private static final int LEAST_DIGITS = 3;

    private StoredTimeText() {}

    /**
     * The LocalDate, LocalTime, LocalDateTime or OffsetDateTime of a text.
     *
     * @throws QueryException INVALID_VALUE if it is none
     */
    public static Temporal parse(String text) {
        return parse(text, SqlType.TIMESTAMP);
    }

    /** The same, with the type that a failure names. */
    static Temporal parse(String text, SqlType type) {
        if (type != SqlType.TIME && text.equalsIgnoreCase("epoch")) {
            return type == SqlType.TIMESTAMPTZ
                    ? Instant.EPOCH.atOffset(ZoneOffset.UTC)
                    : LocalDate.EPOCH.atStartOfDay();
        }
        try {
            return TemporalParser.parse(text);
        } catch (DateTimeException noDate) {
            throw Conversions.invalid(text, type).inPostgresql(TemporalParser.stateOf(noDate));
        }
    }

    /**
     * The text of a literal in the form of its type; a timestamp gives its date or its time, as they are written, and a
     * date the timestamp that it begins with.
     *
     * @throws QueryException INVALID_VALUE if it is no such text
     */
    public static String convert(String text, SqlType type) {
        Temporal temporal = parse(text, type);
        try {
            return of(temporal, type);
        } catch (DateTimeException unfit) {
            throw Conversions.invalid(text, type);
        }
    }

    /**
     * A date or time in the form of a type.
     *
     * @throws DateTimeException if it has no date, or no time, and the type has
     */
    static String of(Temporal temporal, SqlType type) {
        return of(
                switch (type) {
                    case DATE -> LocalDate.from(temporal);
                    case TIME -> LocalTime.from(temporal);
                    default -> {
                        LocalDate date = LocalDate.from(temporal);
                        yield temporal instanceof LocalDate ? date.atStartOfDay() : temporal;
                    }
                });
    }

    /**
     * The text of a date or time.
     *
     * @throws QueryException INVALID_VALUE if its year has not four digits
     */
    public static String of(Temporal temporal) {
        if (temporal instanceof OffsetDateTime moment) {
            return moment(moment.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime());
        } else if (temporal instanceof ZonedDateTime moment) {
            return moment(moment.withZoneSameInstant(ZoneOffset.UTC).toLocalDateTime());
        } else if (temporal instanceof LocalDateTime wall) {
            return append(wall, 0).toString();
        } else if (temporal instanceof LocalTime time) {
            return append(new StringBuilder(18), time, 0).toString();
        }
        return requireYear(temporal).toString();
    }

    private static String moment(LocalDateTime inUtc) {
        return append(inUtc, LEAST_DIGITS).append('Z').toString();
    }

    private static StringBuilder append(LocalDateTime wall, int leastDigits) {
        requireYear(wall);
        StringBuilder text = new StringBuilder(30).append(wall.toLocalDate()).append('T');
        return append(text, wall.toLocalTime(), leastDigits);
    }

    private static Temporal requireYear(Temporal temporal) {
        int year = temporal.get(ChronoField.YEAR);
        if (year < 0 || year > LAST_YEAR) {
            throw PostgresqlState.TIME_OUT_OF_RANGE.invalid("a date of the year " + year + " is beyond 0000 to 9999");
        }
        return temporal;
    }

    /** With seconds always, and a fraction without the zeros at its end: the order of such texts is that of the times. */
    private static StringBuilder append(StringBuilder text, LocalTime time, int leastDigits) {
        two(text, time.getHour()).append(':');
        two(text, time.getMinute()).append(':');
        two(text, time.getSecond());
        int nanoseconds = time.getNano();
        if (nanoseconds > 0 || leastDigits > 0) {
            text.append('.');
            int least = leastDigits;
            for (int digit = 100_000_000; nanoseconds > 0 || least > 0; digit /= 10) {
                text.append((char) ('0' + nanoseconds / digit));
                nanoseconds %= digit;
                least--;
            }
        }
        return text;
    }

    private static StringBuilder two(StringBuilder text, int number) {
        return text.append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
    }
}
