package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.PostgresqlState;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.interval.Interval;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.function.Supplier;

/** Dates and times that are made of their fields, put into bins, or subtracted field by field. */
final class Calendars {
    private Calendars() {}

    static AttributeValue date(Inputs in) {
        return made(() -> dateOf(in));
    }

    static AttributeValue time(Inputs in) {
        return made(() -> timeAt(in, 0));
    }

    static AttributeValue timestamp(Inputs in) {
        return made(() -> dateOf(in).atTime(timeAt(in, 3)));
    }

    private static LocalDate dateOf(Inputs in) {
        if (in.integer(0) == 0) {
            throw new DateTimeException("years count from 1");
        }
        return LocalDate.of(in.integer(0), in.integer(1), in.integer(2));
    }

    private static LocalTime timeAt(Inputs in, int hour) {
        return LocalTime.of(
                in.integer(hour),
                in.integer(hour + 1),
                in.integer(hour + 2),
                in.number(hour + 2).remainder(BigDecimal.ONE).movePointRight(9).intValue());
    }

    private static AttributeValue made(Supplier<Temporal> fields) {
        try {
            return TimeFunctions.text(fields.get());
        } catch (DateTimeException impossible) {
            throw QueryException.of(
                            QueryErrorCode.INVALID_VALUE,
                            "there is no such date or time: " + impossible.getMessage(),
                            impossible)
                    .inPostgresql(PostgresqlState.TIME_OUT_OF_RANGE);
        }
    }

    /** As in PostgreSQL, a month that is borrowed has the days of the month of the earlier time. */
    static AttributeValue age(Inputs in) {
        LocalDateTime until = in.has(1) ? wall(in.moment(0)) : in.today().atStartOfDay();
        LocalDateTime since = wall(in.moment(in.count() - 1));
        return (until.isBefore(since) ? Interval.ZERO.minus(age(until, since)) : age(since, until)).value();
    }

    private static Interval age(LocalDateTime since, LocalDateTime until) {
        long nanoseconds =
                until.toLocalTime().toNanoOfDay() - since.toLocalTime().toNanoOfDay();
        long days = until.getDayOfMonth() - since.getDayOfMonth() - (nanoseconds < 0 ? 1L : 0);
        long months = until.getLong(ChronoField.PROLEPTIC_MONTH)
                - since.getLong(ChronoField.PROLEPTIC_MONTH)
                - (days < 0 ? 1 : 0);
        return new Interval(
                BigDecimal.valueOf(months),
                BigDecimal.valueOf(days < 0 ? days + since.toLocalDate().lengthOfMonth() : days),
                BigDecimal.valueOf(Math.floorMod(nanoseconds, Duration.ofDays(1).toNanos()), 9));
    }

    private static LocalDateTime wall(Temporal moment) {
        return LocalDateTime.from(TimeShifts.timestamp(moment));
    }

    static AttributeValue bin(Inputs in) {
        Interval stride = in.interval(0);
        if (stride.months().signum() != 0 || stride.length().signum() <= 0) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE,
                    "the stride of DATE_BIN is longer than 0, and has no months or years; for those, use DATE_TRUNC");
        }
        Temporal moment = TimeShifts.timestamp(in.moment(1));
        Temporal origin = in.has(2) ? in.moment(2) : LocalDate.of(2001, 1, 1);
        Duration passed =
                Duration.between(moment instanceof ZonedDateTime ? TimeShifts.zoned(origin, in) : wall(origin), moment);
        BigDecimal rest = BigDecimal.valueOf(passed.getSeconds())
                .add(BigDecimal.valueOf(passed.getNano(), 9))
                .remainder(stride.length());
        return TimeShifts.shifted(
                moment, Interval.ofSeconds((rest.signum() < 0 ? rest.add(stride.length()) : rest).negate()));
    }
}
