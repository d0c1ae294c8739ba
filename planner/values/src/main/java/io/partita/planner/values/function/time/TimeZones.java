package io.partita.planner.values.function.time;

import io.partita.engine.api.item.AttributeValue;
import io.partita.planner.values.function.declaration.Inputs;
import io.partita.planner.values.session.NamedZones;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.Temporal;

/** Converts between moments and the clocks of a zone. */
public final class TimeZones {

    private TimeZones() {}

    /** A moment becomes the clock of the zone, and a clock the moment at which the zone has it. A date is its midnight in the session. */
    static AttributeValue converted(Inputs in, int timePlace, int zonePlace) {
        Temporal time = in.moment(timePlace);
        ZoneId zone = NamedZones.zone(in.text(zonePlace));
        return TimeFunctions.text(
                time instanceof LocalDateTime wall
                        ? wall.atZone(zone).withLaterOffsetAtOverlap()
                        : TimeShifts.zoned(time, in).withZoneSameInstant(zone).toLocalDateTime());
    }

    static AttributeValue truncated(Inputs in) {
        Temporal there = TimeShifts.zoned(in.moment(1), in).withZoneSameInstant(NamedZones.zone(in.text(2)));
        return TimeFunctions.text(TimeShifts.truncated(there, TimeUnit.valueOf(in.text(0))));
    }
}
