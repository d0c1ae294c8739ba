package io.partita.jdbc.statement;

import io.partita.planner.model.session.Execution.Deadline;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A number of seconds from when it was made, by a clock that is handed in. */
public final class QueryDeadline implements Deadline {
    private final LongSupplier nanoClock;
    private final long end;

    /** The deadline so many seconds from now; 0 is never. */
    public static Deadline after(LongSupplier nanoClock, long seconds) {
        return seconds == 0 ? Deadline.NEVER : new QueryDeadline(nanoClock, seconds);
    }

    public QueryDeadline(LongSupplier nanoClock, long seconds) {
        this.nanoClock = nanoClock;
        this.end = nanoClock.getAsLong() + TimeUnit.SECONDS.toNanos(seconds);
    }

    @Override
    public boolean hasPassed() {
        return nanoClock.getAsLong() - end >= 0;
    }
}
