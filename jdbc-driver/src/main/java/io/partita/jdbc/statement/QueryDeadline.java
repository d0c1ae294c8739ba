package io.partita.jdbc.statement;

import io.partita.planner.values.session.Execution.Deadline;
import java.time.Duration;
import java.util.function.LongSupplier;

/** A time from when it was made, by a clock that is handed in. */
public final class QueryDeadline implements Deadline {
    private final LongSupplier nanoClock;
    private final long end;

    /** The deadline so many seconds from now; 0 is never. */
    public static Deadline after(LongSupplier nanoClock, long seconds) {
        return after(nanoClock, Duration.ofSeconds(seconds));
    }

    public static Deadline after(LongSupplier nanoClock, Duration time) {
        return time.isZero() ? Deadline.NEVER : new QueryDeadline(nanoClock, time);
    }

    private QueryDeadline(LongSupplier nanoClock, Duration time) {
        this.nanoClock = nanoClock;
        this.end = nanoClock.getAsLong() + time.toNanos();
    }

    @Override
    public boolean hasPassed() {
        return nanoClock.getAsLong() - end >= 0;
    }
}
