package io.partita.planner.writes.schema.change;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.writes.lock.TransactionLocks;
import java.util.List;

/**
 * One lock that stands for the leases of all tables of a draft. The owners of these leases begin with the id of the lock, and a client that finds
 * one of them unrenewed asks for the lock before it takes the table over. The caller guards it against other threads.
 */
public final class DraftHeartbeat implements AutoCloseable {
    private static final String SEPARATOR = "/";

    private final String id;
    private final TransactionLocks locks;
    private final boolean isLocked;
    private int leases;

    DraftHeartbeat(String id, TransactionLocks locks, Contention waiting) {
        this.id = id;
        this.locks = locks;
        try {
            this.isLocked =
                    locks.lockIfOffered(List.of(Lock.ofDraft(id, LockMode.FOR_UPDATE)), waiting) && locks.mark() > 0;
        } catch (RuntimeException failure) {
            locks.close();
            throw failure;
        }
    }

    /** Whether the store has granted the lock. Otherwise each lease has to be renewed. */
    boolean standsForLeases() {
        return isLocked;
    }

    String nextOwner() {
        return id + SEPARATOR + leases++;
    }

    /** Whether a change belongs to a draft that is alive, or that may still reclaim its lock from a new leader. */
    public static boolean keeps(PendingChange change, ItemStore store, String prefix) {
        int end = change.owner().indexOf(SEPARATOR);
        if (end < 0 || change.renewed() == PendingChange.RELEASED) {
            return false;
        }
        Lock lock = Lock.ofDraft(change.owner().substring(0, end), LockMode.FOR_KEY_SHARE)
                .on(prefix + Lock.NAMES);
        try {
            // All who ask share this owner. A lock that it gets is that of a dead draft, and ends with its lease.
            LockAnswer.Obstacle obstacle = store.lock(
                            new LockRequest(LockRequest.Step.TRY, change.owner(), List.of(lock), List.of()))
                    .obstacle();
            return obstacle == LockAnswer.Obstacle.TAKEN || obstacle == LockAnswer.Obstacle.RECOVERING;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED && failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            return false;
        }
    }

    @Override
    public void close() {
        locks.close();
    }
}
