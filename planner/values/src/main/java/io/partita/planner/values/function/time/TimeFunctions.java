package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.expression.Moments;
import io.partita.planner.values.expression.StoredTimeText;
import io.partita.planner.values.function.declaration.LibraryFunction.Body;
import io.partita.planner.values.function.declaration.NamedFunction;
import io.partita.planner.values.function.declaration.Theme;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalField;
import java.util.List;

/**
 * Dates and times: ISO-8601 text, or numbers that count seconds (milliseconds from 100,000,000,000 on) since 1970. What
 * names a moment, by an offset or as a number, is read in the zone of the session. Weeks are those of ISO-8601.
 */
public final class TimeFunctions {
    public static final List<NamedFunction> ALL = List.of(
            now("CURRENT_DATE() DATE", "the day when the statement began", "CURDATE"),
            now("CURRENT_TIME() TIME", "the time of day when the statement began", "CURTIME"),
            now(
                    "CURRENT_TIMESTAMP() TIMESTAMP",
                    "when the statement began",
                    "NOW",
                    "UTC_TIMESTAMP",
                    "LOCALTIMESTAMP",
                    "STATEMENT_TIMESTAMP",
                    "TRANSACTION_TIMESTAMP",
                    "CLOCK_TIMESTAMP"),
            strict(
                    "MAKE_INTERVAL([years NUMBER, months NUMBER, weeks NUMBER, days NUMBER, hours NUMBER, mins NUMBER, secs NUMBER]) INTERVAL",
                    "their sum; they can be named, as in MAKE_INTERVAL(days => 2)",
                    Durations::made),
            strict(
                    "INTERVAL_TO_CHAR(interval INTERVAL, pattern STRING) STRING",
                    "an interval as by 'DD HH24:MI:SS', also TO_CHAR(interval, pattern)",
                    in -> {
                        Templates.requireLength(in.text(1));
                        return AttributeValue.of(Durations.fill(in.text(1), in.interval(0)));
                    }),
            field("YEAR", "the year", ChronoField.YEAR),
            field("QUARTER", "the quarter of the year", IsoFields.QUARTER_OF_YEAR),
            field("MONTH", "the month, 1 to 12", ChronoField.MONTH_OF_YEAR),
            field("WEEK", "the week of the year, 1 to 53", IsoFields.WEEK_OF_WEEK_BASED_YEAR, "WEEKOFYEAR", "ISO_WEEK"),
            field("DAY", "the day of the month", ChronoField.DAY_OF_MONTH, "DAYOFMONTH"),
            field("DAYOFYEAR", "the day of the year", ChronoField.DAY_OF_YEAR),
            strict(
                    "DAYOFWEEK(moment TIMESTAMP) BIGINT",
                    "the day of the week from 1, Sunday",
                    in -> AttributeValue.of(TimeParts.dayFromSunday(in) + 1)),
            field("ISO_DAYOFWEEK", "the day of the week from 1, Monday", ChronoField.DAY_OF_WEEK),
            field("HOUR", "the hour, 0 to 23", ChronoField.HOUR_OF_DAY),
            field("MINUTE", "the minute", ChronoField.MINUTE_OF_HOUR),
            strict("SECOND(moment TIMESTAMP) NUMBER", "the second with its fraction", TimeParts::second),
            strict("DAYNAME(moment TIMESTAMP) STRING", "the day of the week in English", TimeParts::dayName),
            strict("MONTHNAME(moment TIMESTAMP) STRING", "the month in English", TimeParts::monthName),
            strict(
                    "DATE_PART(part STRING, moment TIMESTAMP) NUMBER",
                    "a part by its name, also EXTRACT(part FROM moment)",
                    TimeParts::named),
            strict(
                    "DATE_TRUNC(unit UNIT, moment TIMESTAMP) TIMESTAMP",
                    "the beginning of its year, month, week, day, hour, ...",
                    TimeShifts::truncated),
            strict(
                    "TRUNC_IN_ZONE(unit UNIT, moment TIMESTAMP, zone STRING) TIMESTAMP",
                    "the instant at which its unit begins in a zone, also DATE_TRUNC(unit, moment, zone)",
                    TimeZones::truncated),
            strict(
                    "DATE_ADD(unit UNIT, count NUMBER, moment TIMESTAMP) TIMESTAMP",
                    "so many units later, also DATE_ADD(moment, INTERVAL 'count' unit) and moment + INTERVAL 'count'"
                            + " unit",
                    TimeShifts::added,
                    "DATEADD",
                    "TIMESTAMPADD"),
            strict(
                    "DATE_SUB(unit UNIT, count NUMBER, moment TIMESTAMP) TIMESTAMP",
                    "so many units earlier",
                    TimeShifts::subtracted,
                    "TIMESTAMPSUB"),
            strict(
                    "ADD_MONTHS(moment TIMESTAMP, count NUMBER) TIMESTAMP",
                    "so many months later",
                    TimeShifts::addedMonths),
            strict(
                    "DATEDIFF(unit UNIT, since TIMESTAMP, until TIMESTAMP) BIGINT",
                    "the number of unit boundaries between two times, also DATEDIFF(until, since) in days",
                    TimeDistances::begun,
                    "DATE_DIFF"),
            strict(
                    "TIMESTAMPDIFF(unit UNIT, since TIMESTAMP, until TIMESTAMP) BIGINT",
                    "how many whole units lie between two",
                    TimeDistances::whole),
            strict(
                    "INTERVAL_BETWEEN(since TIMESTAMP, until TIMESTAMP) INTERVAL",
                    "how long it is between two, as in 1 day 02:30:00, also until - since",
                    TimeDistances::interval),
            strict(
                    "AGE(until TIMESTAMP [, since TIMESTAMP]) INTERVAL",
                    "the years, months, days and time between two; of one, until the beginning of today",
                    Calendars::age),
            strict(
                    "DATE_BIN(stride INTERVAL, moment TIMESTAMP [, origin TIMESTAMP]) TIMESTAMP",
                    "the beginning of its bin; bins begin at the origin, by default 2001-01-01",
                    Calendars::bin),
            strict(
                    "MAKE_DATE(year NUMBER, month NUMBER, day NUMBER) DATE",
                    "the date of these fields",
                    Calendars::date),
            strict(
                    "MAKE_TIME(hour NUMBER, minute NUMBER, second NUMBER) TIME",
                    "the time of day of these fields",
                    Calendars::time),
            strict(
                    "MAKE_TIMESTAMP(year NUMBER, month NUMBER, day NUMBER, hour NUMBER, minute NUMBER, second NUMBER) TIMESTAMP",
                    "the timestamp of these fields",
                    Calendars::timestamp),
            strict(
                    "AT_TIME_ZONE(moment TIMESTAMP, zone STRING) TIMESTAMP",
                    "the clock of a zone at a moment, or the moment of such a clock, also moment AT TIME ZONE zone",
                    in -> TimeZones.converted(in, 0, 1)),
            strict(
                    "TIMEZONE(zone STRING, moment TIMESTAMP) TIMESTAMP",
                    "as AT_TIME_ZONE",
                    in -> TimeZones.converted(in, 1, 0)),
            strict(
                    "TO_TIMESTAMP_TZ(moment TIMESTAMP) TIMESTAMP",
                    "the moment, without an offset in the zone of the session, also TIMESTAMP WITH TIME ZONE 'text'",
                    in -> text(TimeShifts.zoned(in.moment(0), in))),
            strict("LAST_DAY(moment TIMESTAMP) DATE", "the last day of its month", TimeShifts::lastDay),
            strict(
                    "DATE(moment TIMESTAMP) DATE",
                    "the day, as CAST(moment AS DATE)",
                    in -> text(TimeShifts.date(in.moment(0)))),
            strict(
                    "TO_DATE(moment TIMESTAMP [, pattern STRING]) DATE",
                    "the day, or the one that a text says by a pattern as that of TO_CHAR",
                    in -> text(TimeShifts.date(in.has(1) ? DateReader.read(in) : in.moment(0)))),
            strict(
                    "TIME(moment TIMESTAMP) TIME",
                    "the time of day, as CAST(moment AS TIME)",
                    in -> text(TimeShifts.time(in.moment(0)))),
            strict(
                    "TIMESTAMP(moment TIMESTAMP) TIMESTAMP",
                    "the timestamp of a text, or of a number of seconds or milliseconds",
                    in -> text(TimeShifts.timestamp(in.moment(0)))),
            strict(
                    "TO_TIMESTAMP(moment TIMESTAMP [, pattern STRING]) TIMESTAMP",
                    "the timestamp, or the one that a text says by a pattern as that of TO_CHAR",
                    in -> text(in.has(1) ? DateReader.read(in) : TimeShifts.timestamp(in.moment(0)))),
            strict(
                    "FROM_UNIXTIME(seconds NUMBER) TIMESTAMP",
                    "the moment so many seconds after the beginning of 1970 in UTC",
                    in -> text(Moments.ofEpochSeconds(in.number(0)))),
            strict(
                    "UNIX_TIMESTAMP([moment TIMESTAMP]) NUMBER",
                    "the seconds since the beginning of 1970 in UTC; of now without an argument",
                    in -> TimeParts.epoch(in, 0),
                    "EPOCH"));

    private TimeFunctions() {}

    public static AttributeValue text(Temporal temporal) {
        return AttributeValue.of(StoredTimeText.of(temporal));
    }

    /** The binder makes the current time of it, which takes no part in evaluation. */
    private static NamedFunction now(String signature, String description, String... aliases) {
        return NamedFunction.now(signature, description, aliases);
    }

    private static NamedFunction field(String name, String description, TemporalField field, String... aliases) {
        return strict(
                name + "(moment TIMESTAMP) BIGINT",
                description,
                in -> AttributeValue.of(TimeParts.of(in.moment(0), field)),
                aliases);
    }

    private static NamedFunction strict(String signature, String description, Body body, String... aliases) {
        return NamedFunction.strict(Theme.TIME, signature, description, body, aliases);
    }
}
