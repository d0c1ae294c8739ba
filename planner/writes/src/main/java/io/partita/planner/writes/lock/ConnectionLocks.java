package io.partita.planner.writes.lock;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.planner.queries.access.Contention;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.AdvisoryLocks;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionObserver;
import io.partita.planner.values.session.Workers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The advisory locks of one connection. No commit checks them, so they are items, which outlast a change of leader and a restart of the
 * server. Safe to share between threads.
 */
public final class ConnectionLocks implements AdvisoryLocks.OfConnection, SessionObserver.LockHolder, AutoCloseable {
    private final LockOwner items;
    private final Workers.Pause pause;

    /** Each as often as it was taken. Changes are guarded by this; every statement asks whether it is empty, without a lock. */
    private final List<Lock> held = new CopyOnWriteArrayList<>();

    public ConnectionLocks(RowLocks table, String id, Workers.Pause pause) {
        this.items = new LockOwner(
                table,
                id,
                () -> new QueryException(
                        QueryErrorCode.DEADLOCK,
                        "connections wait for each other's advisory locks; unlock those of this one, and lock in the same order everywhere"));
        this.pause = pause;
    }

    @Override
    public boolean lock(Lock lock, Duration patience, Execution execution) {
        synchronized (this) {
            if (held.size() >= LockOwner.MOST_UNCHECKED) {
                throw new QueryException(
                        QueryErrorCode.LOCK_NOT_AVAILABLE,
                        "a connection can hold " + LockOwner.MOST_UNCHECKED + " advisory locks; unlock some");
            }
        }
        execution.session().add(this);
        return items.acquireUnchecked(List.of(lock), new Contention(pause, execution, patience), this::note);
    }

    @Override
    public Stream<Lock> held() {
        return held.stream().distinct();
    }

    @Override
    public String describe(Lock lock) {
        return LockOwner.describe(lock);
    }

    /**
     * Fails once if another connection may have got one of the locks, and then gives up all of them.
     *
     * @throws QueryException LOCK_NOT_AVAILABLE, or the failure of the store
     */
    public void requireHeld() {
        try {
            if (holdsAny() && !items.holdsAll()) {
                unlockAll();
                throw new QueryException(
                        QueryErrorCode.LOCK_NOT_AVAILABLE,
                        "an advisory lock of this connection expired while it could not be renewed, and the connection has given up the others; lock again, and repeat the work that needed the lock");
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    private boolean holdsAny() {
        return !held.isEmpty();
    }

    private synchronized void note(Lock lock) {
        held.add(lock);
    }

    @Override
    public synchronized boolean unlock(Lock lock) {
        boolean wasHeld = held.remove(lock);
        if (wasHeld) {
            items.releaseUnchecked(List.of(lock));
        }
        return wasHeld;
    }

    @Override
    public synchronized void unlockAll() {
        items.releaseUnchecked(held);
        held.clear();
    }

    @Override
    public void close() {
        items.close();
    }
}
