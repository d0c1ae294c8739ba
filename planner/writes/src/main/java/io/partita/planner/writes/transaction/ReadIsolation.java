package io.partita.planner.writes.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.Snapshot;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.access.TableHandle;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.transaction.commit.CommitFailures;
import io.partita.planner.writes.transaction.commit.ReadValidation;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The state that a transaction reads: the latest one, or a snapshot that its commit has to check. Safe to share between threads. */
public final class ReadIsolation {
    private final Transaction transaction;
    private final ItemStore shared;
    private final SeenLayouts layouts = new SeenLayouts();

    /** The owned tables that it has read under SERIALIZABLE. */
    private final Set<String> readWhileOwned = ConcurrentHashMap.newKeySet();

    private volatile @Nullable TransactionSnapshot snapshot;

    /** Whether the items that were read before the snapshot have been compared with it, and one that differed. */
    private volatile boolean isCompared;

    private volatile @Nullable ItemId changedItem;
    private volatile boolean isReadOnly;
    private volatile boolean readsKeysInSnapshot;
    private volatile boolean checksRanges;
    private volatile Isolation isolation;

    /** @param shared the store of all clients */
    ReadIsolation(Transaction transaction, ItemStore shared, Isolation isolation) {
        this.transaction = transaction;
        this.shared = shared;
        this.isolation = isolation;
    }

    /** Only before the first statement. */
    public void setIsolation(Isolation level) {
        isolation = level;
    }

    /** Says whether the next statements are those of a read-only transaction, which all read one snapshot. */
    public void setReadOnly(boolean readOnly) {
        isReadOnly = readOnly;
    }

    /** Lets a SERIALIZABLE transaction open its snapshot with its first read of any kind. */
    public void readKeysInSnapshot() {
        readsKeysInSnapshot = true;
    }

    /** Whether a cache may answer. A read-only transaction without a snapshot has no state that a cached page could break. */
    public boolean mayReadStale() {
        return isReadOnly
                && !checksReads()
                && !transaction.hasWrites()
                && shared.capabilities().snapshots() == Snapshot.Support.NONE;
    }

    private boolean opensSnapshotAtOnce() {
        return isReadOnly || readsKeysInSnapshot;
    }

    /**
     * The state that a statement shares with the transaction, or null if it has its own.
     *
     * @param isNeeded whether the statement has to see one state
     */
    public @Nullable ReadState sharedState(boolean isNeeded) {
        TransactionSnapshot own = snapshot;
        return own != null && (checksReads() || (isReadOnly && isNeeded))
                ? ReadState.ofTransaction(own.shared(), !checksReads())
                : null;
    }

    /**
     * Checks that the rows which a statement reads in the state of the transaction have the columns of its plan.
     *
     * @throws QueryException if the table was altered in between
     */
    public void checkColumns(AccessPath.Target planned, SqlCatalog catalog, Execution execution) {
        if (transaction.owns(planned.table().name())) {
            readWhileOwned.add(planned.table().name());
            return;
        }
        TransactionSnapshot own = snapshot;
        try {

            Snapshot state = own == null
                    ? null
                    : opensSnapshotAtOnce()
                            ? execution.apply(own.shared()::get)
                            : own.shared().ifOpen();
            layouts.check(planned.table(), state, catalog);
            if (planned.readsGuards() && state != null) {
                SeenLayouts.checkGuards(planned.table(), state, catalog);
            }
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
    }

    /** Whether a statement may see rows as they were before it began. The parameter is that of {@link #sharedState}. */
    public boolean readsEarlierState(boolean isNeeded) {
        TransactionSnapshot own = snapshot;
        return checksReads()
                || (isReadOnly && isNeeded && own != null && !own.shared().isRefused());
    }

    /**
     * Comes after its draft has taken a table, which it then reads with all commits so far. A SERIALIZABLE transaction still has to see one state, so its
     * snapshot advances. If that changes what it has read, its commit would fail too.
     *
     * @param before the tables that the draft owned until then
     * @throws QueryException TRANSACTION_CONFLICT
     */
    public void catchUp(Set<String> before) {
        TransactionSnapshot own = snapshot;
        if (own != null && checksReads() && own.shared().ifOpen() != null) {
            own.advance(before, now -> {
                ItemId changed = changedIn(now, before);
                if (changed != null) {
                    throw changedBeforeSnapshot(changed);
                }
            });
        }
    }

    /** Comes before a rollback gives a held table back. What a SERIALIZABLE transaction has read of it needs a check again. */
    public void giveBack(String table) {
        TransactionSnapshot own = snapshot;
        if (readWhileOwned.remove(table)
                && own != null
                && checksReads()
                && own.shared().get() != null) {
            own.dependOn(table);
        }
    }

    /** Reads the items that it does not know yet, in the state that its isolation asks for. */
    StoredItems stored() {
        Snapshot state = snapshotOfKeys();
        return state == null
                ? new StoredItems(transaction.store())
                : new StoredItems(table -> transaction.owns(table)
                        ? TableHandle.open(transaction.store(), table, null)
                        : TableHandle.open(shared, table, state));
    }

    boolean hasSnapshot(@Nullable Snapshot state) {
        TransactionSnapshot own = snapshot;
        return state != null && own != null && state.equals(own.shared().ifOpen());
    }

    /** Whether a SERIALIZABLE transaction keeps the next item that it reads by key. Otherwise it reads the item in its snapshot. */
    boolean keepsReadsOf(String table) {
        TransactionSnapshot own = snapshot;
        if (transaction.hasEnded() || transaction.owns(table)) {
            return false;
        } else if (transaction.hasDraft()
                && own != null
                && (transaction.items().all().size()
                                > transaction.items().limit().items() - WriteLocking.MANY
                        || transaction.items().all().bytes()
                                > transaction.items().limit().bytes() / 2)
                && open(own) != null) {
            own.dependOn(table);
            return false;
        }
        return true;
    }

    public boolean checksReads() {
        return isolation == Isolation.SERIALIZABLE;
    }

    /**
     * The snapshot in which a SERIALIZABLE transaction reads items by key, or null for the current state. One that may write reads the current
     * state until it reads a range.
     */
    @Nullable
    Snapshot snapshotOfKeys() {
        TransactionSnapshot own = snapshot;
        return own != null && checksReads() && (isCompared || (opensSnapshotAtOnce() && !transaction.hasEnded()))
                ? open(own)
                : null;
    }

    /**
     * The snapshot in which a SERIALIZABLE transaction reads a range of a table.
     *
     * @throws StoreException if the commit could not check the range
     */
    TransactionSnapshot snapshotOfRanges(String table) {
        TransactionSnapshot own = snapshot;
        if (own == null || !checksRanges || open(own) == null) {
            throw TransactionRefusals.notPossible(
                    "a SERIALIZABLE transaction reads items by their whole key only, because those can be"
                            + " checked when it commits, and this statement reads more of table \"" + table
                            + "\": give the whole key in WHERE, or take READ_COMMITTED");
        }
        return own;
    }

    /** All that the transaction sees has to be one state, so the items that it has read before must be the same in the snapshot. */
    private @Nullable Snapshot open(TransactionSnapshot own) {
        Snapshot opened = own.shared().get();
        if (opened != null && !isCompared) {
            changedItem = changedIn(opened, transaction.owned());
            isCompared = true;
        }
        ItemId changed = changedItem;
        if (changed != null) {
            QueryException conflict = changedBeforeSnapshot(changed);
            throw new StoreException(ErrorCode.TRANSACTION_CONFLICT, String.valueOf(conflict.getMessage()), conflict);
        }
        return opened;
    }

    private @Nullable ItemId changedIn(Snapshot state, Set<String> owned) {
        return new ReadValidation(transaction.items().all().of(table -> !owned.contains(table)).stream()
                        .filter(item -> item.isRead() && item.onlyWrite() == null)
                        .toList())
                .changedIn(new StoredItems(shared, state), transaction.items().tables());
    }

    private QueryException changedBeforeSnapshot(ItemId id) {
        return new QueryException(
                QueryErrorCode.TRANSACTION_CONFLICT,
                "the item "
                        + id.text(transaction.items().tables().used(id.table()).key())
                        + ", which the transaction has read, was changed by another" + CommitFailures.AGAIN);
    }

    /** Comes before each statement. */
    void begin(TransactionOptions options) {
        checksRanges = !options.hasAmazonLimits();
        if (snapshot == null
                && (isReadOnly || checksReads())
                && options.hasSnapshots(transaction.store().capabilities())) {
            snapshot = new TransactionSnapshot(shared, options.snapshotAge());
        }
    }

    @Nullable
    TransactionSnapshot snapshot() {
        return snapshot;
    }

    /** Whether all that it has read is known to be of its snapshot. */
    boolean isCompared() {
        return isCompared;
    }

    /** Notes tables of the draft that it has read. */
    void noteOwned(Set<String> tables) {
        readWhileOwned.addAll(tables);
    }

    /** Fails if an item had changed when the snapshot began. */
    void checkBeforeCommit() {
        ItemId changed = changedItem;
        if (changed != null) {
            throw changedBeforeSnapshot(changed);
        }
    }

    void release() {
        TransactionSnapshot own = snapshot;
        if (own != null) {
            own.release();
        }
    }
}
