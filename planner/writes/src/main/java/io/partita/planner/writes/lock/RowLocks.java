package io.partita.planner.writes.lock;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.CatalogWatch;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The table of locks, as one query engine uses it. While its transactions hold locks, it renews their leases, and from
 * time to time deletes the items that dead clients have left. Safe to share between threads.
 */
public final class RowLocks {
    /** How long the lock of a dead client is waited for. */
    static final Duration LEASE = LockRequest.LEASE;

    private static final Duration RENEWAL = Duration.ofSeconds(3);
    /** The holder of a kept lock has to notice a new leader within the grace period. */
    private static final Duration RECLAIMING = LockRequest.GRACE.dividedBy(4);

    private static final Duration SWEEP = Duration.ofMinutes(1);

    private final ItemStore store;
    private final CatalogWatch watch;
    private final InstantSource clock;
    private final Renewals leases;
    private final Renewals reclaims;
    private volatile boolean hasWritten;
    private volatile @Nullable Object stateAfterCreation;
    private volatile long checkedVersion = -1;
    private volatile long nextSweep = Long.MIN_VALUE;

    /**
     * The locks of a store.
     *
     * @param timer runs a task after a delay
     */
    public RowLocks(ItemStore store, InstantSource clock, BiConsumer<Duration, Runnable> timer) {
        this.store = store;
        this.watch = store.catalogWatch();
        this.clock = clock;
        this.leases = new Renewals(RENEWAL, timer, this::sweepIfDue);
        this.reclaims = new Renewals(RECLAIMING, timer, () -> {});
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

    /** A kept lock has no item, but programs may read the table after a locking query. */
    void createIfMissing() {
        long version = watch.version();
        if (version != checkedVersion) {
            if (!watch.stateOf(LockItem.TABLE).equals(stateAfterCreation)) {
                createIfAllowed();
            }
            checkedVersion = version;
        }
    }

    private void createIfAllowed() {
        try {
            if (store.knownDefinition(LockItem.TABLE) == null) {
                SystemTable.ROW_LOCKS.create(store::createTable);
            }
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.ACCESS_DENIED) {
                throw failure;
            }
        }
        stateAfterCreation = watch.stateOf(LockItem.TABLE);
    }

    /** Makes writes whose failure only leaves a lease to expire. */
    void writeQuietly(List<WriteRequest> writes) {
        if (!writes.isEmpty()) {
            List<WriteOutcome> unused = store.writeEach(writes);
        }
    }

    /** Renews the leases of an owner from now on. */
    public void watch(Runnable renewal) {
        leases.add(renewal);
    }

    /** As {@link #watch}, for an owner of kept locks. */
    void watchClosely(Runnable renewal) {
        reclaims.add(renewal);
    }

    public void forget(Runnable renewal) {
        leases.remove(renewal);
        reclaims.remove(renewal);
    }

    private void sweepIfDue() {
        if (hasWritten && now() >= nextSweep) {
            nextSweep = now() + SWEEP.toMillis();
            sweep();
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
