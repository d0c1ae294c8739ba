package io.partita.planner.queries.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.LockHolders;
import io.partita.planner.values.session.SessionObserver;
import io.partita.planner.values.session.Workers;
import java.time.Duration;
import java.util.List;

/** The growing pauses of a statement that waits for other writers, up to the session's lock time-out. For one thread. */
public final class Contention {
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(2, 64);

    private final Workers.Pause pause;
    private final Execution execution;
    private final Duration patience;
    private Duration waited = Duration.ZERO;
    private int failures;

    public Contention(Workers.Pause pause, Execution execution) {
        this(pause, execution, execution.options().transactions().lockTimeout());
    }

    /** The same with another time-out. */
    public Contention(Workers.Pause pause, Execution execution, Duration patience) {
        this.pause = pause;
        this.execution = execution;
        this.patience = patience;
    }

    /**
     * Waits before the next attempt. Returns false, without waiting, if the time is up.
     *
     * @throws io.partita.planner.values.error.QueryException CANCELLED or TIMED_OUT
     */
    public boolean pause() {
        if (!hasTime()) {
            return false;
        }
        pauseFor(pause.spread(PAUSE.after(++failures)));
        return true;
    }

    public boolean hasTime() {
        return waited.compareTo(patience) < 0;
    }

    public void pauseFor(Duration time) {
        pause.inSteps(time, execution);
        spend(time);
    }

    /** Waits for another reason than a rival, so the time-out does not come nearer. */
    public void pauseUncounted(Duration time) {
        pause.inSteps(time, execution);
    }

    /** Counts the time of a failed attempt towards the time-out. */
    public void spend(Duration time) {
        waited = waited.plus(time.abs());
    }

    public SessionObserver session() {
        return execution.session();
    }

    /** Names the sessions that hold a lock, in parentheses after a blank. The text is empty if none is known, and without a wait, which has to fail quickly. */
    public String holders(ItemStore store, Lock lock) {
        return waited.isZero() ? "" : LockHolders.text(session(), store, List.of(lock));
    }

    public Duration waited() {
        return waited;
    }
}
