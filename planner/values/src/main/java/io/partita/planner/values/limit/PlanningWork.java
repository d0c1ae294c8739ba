package io.partita.planner.values.limit;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.error.StoreException;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;

/**
 * Counts the parts that one phase of planning makes. A short text can stand for very many, because views, common tables and some
 * operators repeat what they read. For one thread.
 */
public final class PlanningWork {
    /** Whatever the heap, one walk over so many parts must not delay a time-out for long. */
    private static final long MOST_PARTS = 1 << 22;

    private static final int PARTS_BETWEEN_CHECKS = 32;

    private final long most;
    private long parts;
    private long checked;

    /** @param partBytes the heap that a part needs until the plan is complete, with its copies */
    public PlanningWork(int partBytes) {
        this.most = Math.min(MOST_PARTS, Runtime.getRuntime().maxMemory() / partBytes);
    }

    public long parts() {
        return parts;
    }

    /**
     * Counts more parts.
     *
     * @throws QueryException TOO_COMPLEX, or as {@link #checkRunning}
     */
    public void add(long more) {
        parts += more;
        if (parts > most) {
            throw new QueryException(
                    QueryErrorCode.TOO_COMPLEX,
                    "the statement has more than " + most
                            + " parts once its views, common tables and repeated operands are written out; split it"
                            + (most < MOST_PARTS ? ", or give Java more heap" : ""));
        } else if (parts - checked >= PARTS_BETWEEN_CHECKS) {
            checked = parts;
            checkRunning();
        }
    }

    /**
     * For the loops of planning whose time grows faster than the statement.
     *
     * @throws QueryException if the {@link CallLimit} of this thread says to stop
     */
    public static void checkRunning() {
        try {
            CallLimit.current().check();
        } catch (StoreException stopped) {
            throw QueryException.of(stopped);
        }
    }
}
