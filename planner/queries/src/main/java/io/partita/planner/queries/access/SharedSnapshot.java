package io.partita.planner.queries.access;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that is opened when the first read needs it, and released when its last user ends: a statement, or a transaction and the cursors
 * that outlast it. Safe for any number of threads.
 */
public final class SharedSnapshot {

    private final ItemStore store;
    private final Supplier<SnapshotRequest> request;

    /** Held while the snapshot is opened, which a cursor that closes must not wait for. */
    private final ReentrantLock opening = new ReentrantLock();

    private volatile @Nullable Snapshot snapshot;
    private volatile boolean isRefused;
    private int users = 1;

    /** The snapshot before {@link #advance}, which a request under way may still name. */
    private @Nullable Snapshot former;

    /** A snapshot with one user. */
    public SharedSnapshot(ItemStore store, Supplier<SnapshotRequest> request) {
        this.store = store;
        this.request = request;
    }

    /**
     * The snapshot, or null if the store has none for this user now.
     *
     * @throws StoreException if it cannot be opened
     */
    public @Nullable Snapshot get() {
        if (snapshot == null && !isRefused) {
            opening.lock();
            try {
                if (snapshot == null && !isRefused) {
                    open();
                }
            } finally {
                opening.unlock();
            }
        }
        return snapshot;
    }

    private void open() {
        try {
            keep(store.openSnapshot(request.get()));
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.NOT_SUPPORTED && failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
            isRefused = true;
        }
    }

    private synchronized void keep(Snapshot opened) {
        snapshot = opened;
        if (users == 0) {
            store.release(opened);
        }
    }

    /** The snapshot if a read has opened it. */
    public @Nullable Snapshot ifOpen() {
        return snapshot;
    }

    /** Whether a read has opened it, or has found that the store has none. */
    boolean wasAskedFor() {
        return snapshot != null || isRefused;
    }

    /** Whether the store has none for this user, so that reads see the current state. */
    public boolean isRefused() {
        return isRefused;
    }

    /** Lets all users go on in the current state, unless the check of that state throws. */
    public void advance(Consumer<Snapshot> check) {
        Snapshot spare = store.openSnapshot(request.get());
        try {
            check.accept(spare);
            spare = replace(spare);
        } finally {
            if (spare != null) {
                store.release(spare);
            }
        }
    }

    /** Returns the snapshot that has to be released. */
    private synchronized @Nullable Snapshot replace(Snapshot next) {
        if (users == 0) {
            return next;
        }
        Snapshot oldest = former;
        former = snapshot;
        snapshot = next;
        return oldest;
    }

    SharedSnapshot another() {
        return new SharedSnapshot(store, request);
    }

    /** Adds a user. */
    public synchronized SharedSnapshot retained() {
        users++;
        return this;
    }

    /** Called once by each user. */
    public synchronized void release() {
        Snapshot open = snapshot;
        if (--users == 0 && open != null) {
            store.release(open);
            if (former != null) {
                store.release(former);
            }
        }
    }
}
