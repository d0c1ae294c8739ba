package io.partita.planner.queries.access;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.pace.GrowingPause;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Workers;
import java.time.Duration;

/**
 * The pauses before what a store has left unprocessed is sent again. They grow while the store leaves items, and
 * shrink while it takes all. For one thread.
 */
public final class BatchBackoff {
    private static final GrowingPause PAUSE = GrowingPause.ofMillis(20, 2_560);
    private static final int MOST_IDLE_ROUNDS = 9;

    private final Workers.Pause pause;
    private final Execution execution;
    private int doublings;
    private int idleRounds;

    public BatchBackoff(Workers.Pause pause, Execution execution) {
        this.pause = pause;
        this.execution = execution;
    }

    /**
     * Waits after a batch if the store has left a part of it.
     *
     * @throws QueryException if the store has taken nothing several times in a row, or the execution has to stop
     */
    public void after(int sent, int unprocessed) {
        idleRounds = unprocessed < sent ? 0 : idleRounds + 1;
        if (unprocessed == 0) {
            doublings = Math.max(0, doublings - 1);
            return;
        } else if (idleRounds >= MOST_IDLE_ROUNDS) {
            throw QueryException.of(new StoreException(
                    ErrorCode.THROTTLED,
                    "the store left " + unprocessed + " keys of a batch unprocessed " + idleRounds
                            + " times; try again later, or raise the capacity of the table"));
        }
        Duration next = PAUSE.after(doublings + 1L);
        pause.inSteps(next, execution);
        if (!next.equals(PAUSE.longest())) {
            doublings++;
        }
    }
}
