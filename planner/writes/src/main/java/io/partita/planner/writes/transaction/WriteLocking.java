package io.partita.planner.writes.transaction;

import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TableQueue;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.TrackedItem;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides which locks the writes of a transaction take and keep. {@link TransactionLocks} holds them. Safe to share between threads. */
public final class WriteLocking implements TableQueue.Waiter {
    /** Beside a draft, a transaction locks no further parents once it has so many locks, and its reads leave room for so many writes. */
    static final int MANY = 10_000;

    private final Transaction transaction;
    private final Supplier<TransactionLocks> owners;
    private volatile @Nullable TransactionLocks locks;

    /** The options of its last write that took locks, and that write while it runs. */
    private volatile @Nullable SessionOptions lockingOptions;

    private volatile @Nullable Execution writer;

    /** The last write that makes drafts wait for the tables on which its foreign keys depend. */
    private volatile @Nullable SessionOptions announcingOptions;

    WriteLocking(Transaction transaction, Supplier<TransactionLocks> owners) {
        this.transaction = transaction;
        this.owners = owners;
    }

    /** The owner of its locks. */
    public synchronized TransactionLocks locks() {
        TransactionLocks owner = locks;
        if (owner == null) {
            owner = owners.get();
            locks = owner;
        }
        if (transaction.hasEnded()) {
            owner.close();
        }
        return owner;
    }

    /** The owner of its locks, if a statement has asked for one. */
    public @Nullable TransactionLocks locksIfAny() {
        return locks;
    }

    /** Names the statement that is about to write. Its options say whether it takes locks, and how long it waits. */
    public void beginWrite(Execution execution) {
        if (execution.options().transactions().locksWrites()) {
            lockingOptions = execution.options();
            announcingOptions = lockingOptions;
            writer = execution;
        }
    }

    /** Makes definitions of a table wait for the transaction, as its first locked row would. */
    public void announce(String table, Execution execution) {
        announcingOptions = execution.options();
        writer = execution;
        if (!transaction.owns(table)) {
            locks().lockForWrites(List.of(new Lock(table, null, LockMode.ROW_EXCLUSIVE)), execution);
        }
    }

    /** The same for a table on which a foreign key of a write depends. A statement with auto-commit is planned again instead. */
    void announceCheck(String table) {
        SessionOptions options = announcingOptions;
        if (options != null
                && transaction.takesStatements()
                && !transaction.owns(table)
                && transaction.store().capabilities().hasGate()) {
            locks().lockIfAllowed(
                            new Lock(table, null, LockMode.ROW_SHARE),
                            Objects.requireNonNullElseGet(writer, () -> Execution.of(options)));
        }
    }

    /** Does work that may have to wait for a held table. Without locks of rows, the statement around it has all the locks. */
    public <T> T waiting(Supplier<T> work) {
        return locksWrites() ? TableQueue.as(this, work) : work.get();
    }

    @Override
    public void queueFor(String table, Execution execution) {
        TransactionLocks owner = locks;
        if (owner != null && owner.areInUse()) {
            int before = owner.mark();
            owner.lockIfAllowed(new Lock(table, null, LockMode.ROW_SHARE), execution);
            owner.releaseSince(before, lock -> true);
        }
    }

    boolean locksWrites() {
        return lockingOptions != null;
    }

    /** Takes the locks of writes, and returns those that are new. A deferred check takes them after its statement. */
    public List<Lock> lock(List<Lock> rows) {
        return locks().lockForWrites(
                        transaction.hasDraft() ? besideDraft(rows) : rows,
                        Objects.requireNonNullElseGet(
                                writer, () -> Execution.of(Objects.requireNonNull(lockingOptions))));
    }

    public boolean locksMoreParents() {
        return locksWrites() && locks().mark() <= MANY;
    }

    private List<Lock> besideDraft(List<Lock> rows) {
        Set<String> owned = transaction.owned();
        boolean hasMany = !locksMoreParents();
        return rows.stream()
                .filter(row -> !owned.contains(row.table()) && !(hasMany && row.mode() == LockMode.FOR_KEY_SHARE))
                .toList();
    }

    void releaseLocksSince(Savepoint savepoint, Predicate<Lock> which) {
        TransactionLocks owner = locks;
        if (owner != null) {
            owner.releaseSince(savepoint.locks(), which);
        }
    }

    /** A write whose condition was false has no use for its lock. */
    boolean needs(Lock lock) {
        if (transaction.hasDraft() && lock.mode() == LockMode.FOR_KEY_SHARE) {
            // The parent of a row in the draft is not tracked.
            return true;
        } else if (lock.key() == null) {
            return lock.mode() == LockMode.ROW_SHARE
                    || transaction.items().all().writes(lock.table());
        }
        TrackedItem item = transaction.items().all().get(new ItemId(lock.table(), lock.key()));
        return item != null && (lock.mode().isWeak() || !item.isOnlyRequired());
    }

    int lockCount() {
        TransactionLocks owner = locks;
        return owner == null ? 0 : owner.recordedCount();
    }

    /** Whether the running statement writes. */
    boolean isWriting() {
        return writer != null;
    }

    void endWrite() {
        writer = null;
    }
}
