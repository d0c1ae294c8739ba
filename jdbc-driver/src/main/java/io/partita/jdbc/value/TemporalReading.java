package io.partita.jdbc.value;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Moments;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.time.zone.ZoneRules;
import java.util.Calendar;
import org.jspecify.annotations.Nullable;

/**
 * Attribute values as dates and times: ISO-8601 text (a space for the T is understood), or a number that counts from
 * 1970 in UTC, in seconds if it is below 100,000,000,000 (the year 5138) and in milliseconds from there.
 *
 * <p>A text with an offset, and a number, names a moment; a text without one is what a clock on the wall shows. Each is
 * read as the other in one zone: that of the calendar, if one is given, or else that of the session.
 */
public final class TemporalReading {
    private static final Instant EARLIEST = Instant.ofEpochMilli(Long.MIN_VALUE);
    private static final Instant LATEST = Instant.ofEpochMilli(Long.MAX_VALUE);

    private final ZoneId session;

    /** Readings of a session that has this zone. */
    public TemporalReading(ZoneId session) {
        this.session = session;
    }

    /** Readings in the zone of this JVM, as it is now. */
    static TemporalReading ofThisProcess() {
        return new TemporalReading(ZoneId.systemDefault());
    }

    /** The moment. */
    public Instant instant(AttributeValue value, @Nullable Calendar calendar) throws SQLException {
        return instant(parse(value), value, calendar);
    }

    private Instant instant(Temporal temporal, AttributeValue value, @Nullable Calendar calendar) throws SQLException {
        try {
            if (temporal instanceof OffsetDateTime moment) {
                return moment.toInstant();
            }
            ZoneId zone = zone(calendar);
            return temporal instanceof LocalDate date
                    ? date.atStartOfDay(zone).toInstant()
                    : LocalDateTime.from(temporal).atZone(zone).toInstant();
        } catch (DateTimeException noMoment) {
            throw noTime(value, "a moment", noMoment);
        }
    }

    /** The moment with the offset that the text gives, or else that of the session's zone. */
    public OffsetDateTime offsetDateTime(AttributeValue value) throws SQLException {
        return parse(value) instanceof OffsetDateTime moment
                ? moment
                : OffsetDateTime.ofInstant(instant(value, null), session);
    }

    /** Date and time on the wall; a date alone is its midnight. */
    public LocalDateTime localDateTime(AttributeValue value) throws SQLException {
        Temporal temporal = wall(value, session);
        try {
            return temporal instanceof LocalDate date ? date.atStartOfDay() : LocalDateTime.from(temporal);
        } catch (DateTimeException noTime) {
            throw noTime(value, "a date and time", noTime);
        }
    }

    public LocalDate localDate(AttributeValue value) throws SQLException {
        return localDate(value, session);
    }

    private static LocalDate localDate(AttributeValue value, ZoneId zone) throws SQLException {
        try {
            return LocalDate.from(wall(value, zone));
        } catch (DateTimeException noDate) {
            throw noTime(value, "a date", noDate);
        }
    }

    public LocalTime localTime(AttributeValue value) throws SQLException {
        return localTime(value, session);
    }

    private static LocalTime localTime(AttributeValue value, ZoneId zone) throws SQLException {
        try {
            return LocalTime.from(wall(value, zone));
        } catch (DateTimeException noTime) {
            throw noTime(value, "a time", noTime);
        }
    }

    public Timestamp timestamp(AttributeValue value, @Nullable Calendar calendar) throws SQLException {
        ZoneRules rules = zone(calendar).getRules();
        long seconds = rules.isFixedOffset() && value instanceof StringValue text ? WallSeconds.of(text.value()) : -1;
        return seconds < 0
                ? timestamp(value, calendar, rules)
                : new Timestamp(
                        1_000 * (seconds - rules.getOffset(Instant.EPOCH).getTotalSeconds()));
    }

    private Timestamp timestamp(AttributeValue value, @Nullable Calendar calendar, ZoneRules rules)
            throws SQLException {
        Temporal temporal = parse(value);
        if (temporal instanceof LocalDateTime wall && isPlain(wall, rules)) {
            return Timestamp.from(wall.toInstant(rules.getOffset(wall)));
        }
        Instant instant = withinMilliseconds(value, instant(temporal, value, calendar));
        return calendar == null && !(temporal instanceof OffsetDateTime) && session.equals(ZoneId.systemDefault())
                ? Timestamp.valueOf(localDateTime(value))
                : Timestamp.from(instant);
    }

    /** Whether the old calendar of Timestamp, which is slow, surely finds the same moment for a time as java.time does. */
    private static boolean isPlain(LocalDateTime wall, ZoneRules rules) {
        return wall.getYear() >= 1970 && wall.getYear() < 2037 && rules.getTransition(wall) == null;
    }

    /** Midnight in the zone of the calendar or else, as java.sql.Date has it, of this JVM. */
    public Date date(AttributeValue value, @Nullable Calendar calendar) throws SQLException {
        LocalDate date = localDate(value, zone(calendar));
        ZoneId zone = calendar == null ? ZoneId.systemDefault() : zone(calendar);
        Instant midnight = withinMilliseconds(value, date.atStartOfDay(zone).toInstant());
        return calendar == null ? Date.valueOf(date) : new Date(midnight.toEpochMilli());
    }

    /** What the old classes can hold; they would go round silently beyond it. */
    private static Instant withinMilliseconds(AttributeValue value, Instant instant) throws SQLException {
        if (instant.isBefore(EARLIEST) || instant.isAfter(LATEST)) {
            throw noTime(value, "within the range of java.util.Date", null);
        }
        return instant;
    }

    /**
     * The time of day on 1 January 1970, with its milliseconds, in the zone of the calendar or else, as java.sql.Time has
     * it, of this JVM.
     */
    public Time time(AttributeValue value, @Nullable Calendar calendar) throws SQLException {
        LocalTime time = localTime(value, zone(calendar));
        return new Time(LocalDate.EPOCH
                .atTime(time)
                .atZone(calendar == null ? ZoneId.systemDefault() : zone(calendar))
                .toInstant()
                .toEpochMilli());
    }

    private ZoneId zone(@Nullable Calendar calendar) {
        return calendar == null ? session : calendar.getTimeZone().toZoneId();
    }

    /** A LocalDate, LocalTime or LocalDateTime: of a moment, what clocks of the zone show. */
    private static Temporal wall(AttributeValue value, ZoneId zone) throws SQLException {
        Temporal temporal = parse(value);
        return temporal instanceof OffsetDateTime moment
                ? moment.atZoneSameInstant(zone).toLocalDateTime()
                : temporal;
    }

    /** A LocalDate, LocalTime, LocalDateTime or OffsetDateTime. */
    private static Temporal parse(AttributeValue value) throws SQLException {
        if (!(value instanceof StringValue) && !(value instanceof NumberValue)) {
            throw ScalarReading.noConversion(value, "a date or time");
        }
        try {
            return Moments.of(value);
        } catch (QueryException unfit) {
            throw noTime(value, "a date or time (ISO-8601, as in 2024-05-17T09:30:00Z)", unfit);
        }
    }

    private static SQLException noTime(AttributeValue value, String what, @Nullable Exception cause) {
        return SqlErrors.of(
                SqlState.NO_DATE_OR_TIME,
                "'" + ScalarReading.shortened(ScalarReading.text(value)) + "' is not " + what,
                cause);
    }
}
