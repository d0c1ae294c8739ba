package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.interval.Interval;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;

/** How far two dates or times are apart. One that names no moment is one of the session's zone if the other does. */
final class TimeDistances {
    private TimeDistances() {}

    /** Whole units, as TIMESTAMPDIFF of JDBC. */
    static AttributeValue whole(Inputs in) {
        Temporal since = comparable(in.moment(1), in.moment(2), in);
        Temporal until = comparable(in.moment(2), in.moment(1), in);
        TimeUnit unit = TimeUnit.valueOf(in.text(0));
        if (unit.isOfDates()) {
            TimeShifts.requireDate(since);
        }
        return between(since, until, unit);
    }

    /** Beginnings of units, as DATEDIFF of most databases: from 23:59 to 00:01 it is a day. */
    static AttributeValue begun(Inputs in) {
        TimeUnit unit = TimeUnit.valueOf(in.text(0));
        Temporal since = comparable(in.moment(1), in.moment(2), in);
        Temporal until = comparable(in.moment(2), in.moment(1), in);
        return between(TimeShifts.truncated(since, unit), TimeShifts.truncated(until, unit), unit);
    }

    /** Days and the time of a clock, each with its sign, as PostgreSQL writes an interval. */
    static AttributeValue interval(Inputs in) {
        Temporal since = comparable(in.moment(0), in.moment(1), in);
        Temporal until = comparable(in.moment(1), in.moment(0), in);
        Duration length = Duration.between(since, until);
        return Interval.ofSeconds(BigDecimal.valueOf(length.getSeconds()).add(BigDecimal.valueOf(length.getNano(), 9)))
                .normalized()
                .value();
    }

    private static AttributeValue between(Temporal since, Temporal until, TimeUnit unit) {
        return AttributeValue.of(unit.unit().between(since, until));
    }

    /** In the form that both have: times of day, timestamps, or moments. */
    private static Temporal comparable(Temporal moment, Temporal other, Inputs in) {
        if (moment instanceof LocalTime != other instanceof LocalTime) {
            throw new QueryException(
                    QueryErrorCode.INVALID_VALUE, "there is no distance between a time of day and a date");
        } else if (moment instanceof LocalTime) {
            return moment;
        }
        Temporal timestamp = TimeShifts.timestamp(moment);
        return other instanceof ZonedDateTime ? TimeShifts.zoned(timestamp, in) : timestamp;
    }
}
