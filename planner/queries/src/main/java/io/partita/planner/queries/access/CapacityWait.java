package io.partita.planner.queries.access;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.RefusalReason;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.ThrottleOptions;
import io.partita.planner.values.session.Workers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The growing pauses of a request that was refused for lack of capacity. For one thread. */
public final class CapacityWait {
    /** The longest pause is shorter than the second for which an on-demand table keeps unused units. */
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(30, 480);

    private final Workers.Pause pause;
    private final Execution execution;
    private final Duration patience;
    private Duration waited = Duration.ZERO;
    private int failures;

    /** @param isOfMany whether the request is about many items */
    public CapacityWait(Workers.Pause pause, Execution execution, boolean isOfMany) {
        ThrottleOptions options = execution.options().throttling();
        this.pause = pause;
        this.execution = execution;
        this.patience = isOfMany || execution.tally().requests() > 0 ? options.ofMany() : options.ofSingle();
    }

    /** Whether nothing has happened, and the same request may pass when the table has units again. */
    public static boolean mayCure(StoreException failure) {
        if (failure.code() == ErrorCode.TRANSACTION_CANCELED) {
            List<StoreException> reasons = failure.reasons().stream()
                    .map(StoreException.Reason::failure)
                    .filter(Objects::nonNull)
                    .toList();
            return !reasons.isEmpty() && reasons.stream().allMatch(CapacityWait::mayCure);
        }
        return failure.code() == ErrorCode.THROTTLED
                && !isBeyondCapacity(failure)
                && !(failure.getCause() instanceof QueryException);
    }

    /** Whether a transaction was refused because it needs more units than its table has at hand. */
    public static boolean isBeyondCapacity(StoreException failure) {
        return failure.refusalReason() == RefusalReason.BEYOND_CAPACITY;
    }

    /**
     * Waits before the next attempt. Returns false, without waiting, if the time is up.
     *
     * @throws QueryException CANCELLED or TIMED_OUT
     */
    public boolean pause(String table) {
        if (waited.compareTo(patience) >= 0) {
            return false;
        }
        execution.warn(new Execution.Warning(
                Execution.Warning.THROTTLED,
                "the statement has waited for the capacity of \"" + table
                        + "\"; SHOW CAPACITY and SHOW HOT KEYS say why"));
        Duration next = pause.spread(PAUSE.after(++failures));
        pause.inSteps(next, execution);
        waited = waited.plus(next);
        return true;
    }

    /** A part of the request has passed, so the time starts again. */
    public void progressed() {
        waited = Duration.ZERO;
    }
}
