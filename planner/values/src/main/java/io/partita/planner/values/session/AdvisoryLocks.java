package io.partita.planner.values.session;

import io.partita.engine.api.lock.Lock;
import java.time.Duration;

/** Holds locks of numbers, whose meaning is the program's: for a connection, or for a transaction. */
public interface AdvisoryLocks {
    /** Returns false if another holder is still in the way after that time. */
    boolean lock(Lock lock, Duration patience, Execution execution);

    /** The locks of a connection, which it ends by itself. */
    interface OfConnection extends AdvisoryLocks {
        /** Takes back one call of {@link #lock}, and returns false if there was none. */
        boolean unlock(Lock lock);

        void unlockAll();
    }
}
