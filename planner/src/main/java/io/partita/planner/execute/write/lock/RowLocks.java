package io.partita.planner.execute.write.lock;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/**
 * The table of locks, as one query engine uses it. While its transactions hold locks, it renews their leases, and from
 * time to time deletes the items that dead clients have left. Safe to share between threads.
 */
public final class RowLocks {
    /** How long the lock of a dead client is waited for. */
    static final Duration LEASE = LockRequest.LEASE;

    private static final Duration RENEWAL = Duration.ofSeconds(3);
    private static final Duration SWEEP = Duration.ofMinutes(1);

    private final ItemStore store;
    private final InstantSource clock;
    private final BiConsumer<Duration, Runnable> timer;
    private final Set<Runnable> owners = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile boolean hasWritten;
    private volatile long nextSweep = Long.MIN_VALUE;

    /**
     * The locks of a store.
     *
     * @param timer runs a task after a delay
     */
    public RowLocks(ItemStore store, InstantSource clock, BiConsumer<Duration, Runnable> timer) {
        this.store = store;
        this.clock = clock;
        this.timer = timer;
    }

    /**
     * An owner without locks. After a deadlock, the caller closes it.
     *
     * @param id that no other owner has
     */
    public LockOwner owner(String id) {
        return new LockOwner(this, id, LockOwner::deadlock);
    }

    ItemStore store() {
        return store;
    }

    long now() {
        return clock.millis();
    }

    /** The lock as it is now. */
    LockItem read(String id) {
        Item item = store.get(LockItem.read(id)).item();
        return item == null ? LockItem.free(id) : LockItem.of(item);
    }

    /** Returns false if the write has to be made anew, because another owner came first or the table was not there. */
    boolean tryWrite(WriteRequest write) {
        hasWritten = true;
        try {
            store.write(write);
            return true;
        } catch (StoreException failure) {
            switch (failure.code()) {
                case CONDITIONAL_CHECK_FAILED, TRANSACTION_CONFLICT -> {}
                case RESOURCE_NOT_FOUND -> SystemTable.ROW_LOCKS.create(store::createTable);
                default -> throw failure;
            }
            return false;
        }
    }

    /** Makes writes whose failure only leaves a lease to expire. */
    void writeQuietly(List<WriteRequest> writes) {
        if (!writes.isEmpty()) {
            List<WriteOutcome> unused = store.writeEach(writes);
        }
    }

    /** Renews the leases of an owner from now on. */
    public void watch(Runnable renewal) {
        owners.add(renewal);
        schedule();
    }

    public void forget(Runnable renewal) {
        owners.remove(renewal);
    }

    private void schedule() {
        if (!owners.isEmpty() && isScheduled.compareAndSet(false, true)) {
            timer.accept(RENEWAL, this::tend);
        }
    }

    private void tend() {
        try {
            owners.forEach(Runnable::run);
            if (hasWritten && now() >= nextSweep) {
                nextSweep = now() + SWEEP.toMillis();
                sweep();
            }
        } finally {
            isScheduled.set(false);
            schedule();
        }
    }

    /** Reads one page, so that renewals are not delayed for long. The next sweep finds what is left. */
    private void sweep() {
        try {
            long now = now();
            writeQuietly(store.scan(new ScanRequest(LockItem.TABLE, null, 0, 1, ReadOptions.DEFAULT)).items().stream()
                    .map(LockItem::of)
                    .filter(lock -> lock.rivals("", now).isEmpty())
                    .map(LockItem::sweep)
                    .toList());
        } catch (StoreException notAllowed) {
            // An expired item blocks no transaction, and another client may be allowed to delete it.
        }
    }
}
