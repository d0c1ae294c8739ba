package io.partita.planner.writes.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.GrantedRows;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.commit.ReadValidation;
import io.partita.planner.writes.transaction.commit.UsedTables;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.TrackedItems;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of several statements. Each statement is executed on a store of its own ({@link StatementStore}), which shows the items
 * as the transaction has left them and keeps what the statement writes; {@link #end} makes one request of everything. Until then
 * nothing is sent to the store but reads, and the locks that statements ask for. Its parts are the {@link WorkingSet}, the {@link ReadIsolation},
 * the {@link WriteLocking} and the {@link WaitingChecks}.
 *
 * <p>Safe to share between threads; one statement at a time is executed.
 */
public final class Transaction {

    /** The store of all clients. */
    private final ItemStore shared;

    private @Nullable Instant start;
    private volatile ItemStore store;
    private final Supplier<TransactionLocks> owners;
    private final WorkingSet items;
    private final ReadIsolation reads;
    private final WriteLocking locking;
    private final WaitingChecks checks = new WaitingChecks(this);
    private final ReentrantLock statement = new ReentrantLock();

    private volatile int statements;
    private volatile StatementOrigin latest = new StatementOrigin(0, "", false);
    private volatile boolean takesStatements;
    private volatile boolean ended;

    /** Null until it has a draft. */
    private volatile @Nullable OwnedTables draft;

    private volatile @Nullable Parts parts;

    /** The transaction of the draft in which this one writes a part of a statement. */
    private @Nullable Transaction outer;

    /**
     * How a statement that goes straight into the draft reads the other tables.
     *
     * @param owned by the draft when the statement began
     * @param forQueries reads as any statement of the transaction does
     * @param forChecks shows the latest rows with the transaction's own, and makes the commit depend on nothing
     * @param isBatch whether each row is a statement, whose checks cannot wait for later rows
     */
    public record Parts(Set<String> owned, ItemStore forQueries, ItemStore forChecks, boolean isBatch) {}

    /**
     * A transaction without writes.
     *
     * @param catalog the tables by their names
     * @param owners makes the owner of its locks, when the first statement asks for one
     */
    public Transaction(
            ItemStore store,
            Function<String, TableDescription> catalog,
            Supplier<TransactionLocks> owners,
            Isolation isolation) {
        this.store = store;
        this.shared = store;
        this.owners = owners;
        this.items = new WorkingSet(this, new UsedTables(catalog));
        this.reads = new ReadIsolation(this, store, isolation);
        this.locking = new WriteLocking(this, owners);
    }

    public WorkingSet items() {
        return items;
    }

    public ReadIsolation reads() {
        return reads;
    }

    public WriteLocking locking() {
        return locking;
    }

    public WaitingChecks checks() {
        return checks;
    }

    /**
     * Executes a statement. One that fails leaves nothing behind.
     *
     * @param text of the statement, for the messages of a failed commit
     * @param isInsert whether an item that is there already is a duplicate to it
     * @param execution is given the store on which to execute it
     */
    public <T> T execute(String text, boolean isInsert, TransactionOptions options, Function<ItemStore, T> execution) {
        statement.lock();
        try {
            takesStatements = true;
            StatementOrigin origin = new StatementOrigin(statements + 1, text, isInsert);
            Supplier<T> work = () -> execution.apply(begin(origin, false, options));
            Savepoint before = save();
            try {
                boolean hasLeaders = draft == null
                        && !reads.checksReads()
                        && store.capabilities().snapshots() == Snapshot.Support.DISTRIBUTED;
                T result = hasLeaders && options.locksWrites() ? withGrantedRows(before, work) : work.get();
                if (locking.isWriting() && locking.locksWrites()) {
                    locking.releaseLocksSince(before, lock -> !locking.needs(lock));
                }
                return result;
            } catch (RuntimeException | Error failure) {
                restore(before);
                throw failure;
            }
        } finally {
            locking.endWrite();
            statement.unlock();
        }
    }

    /** Only the commit relies on the rows that a statement writes. Any other outcome has to be confirmed, or else the statement runs again. */
    private <T> T withGrantedRows(Savepoint before, Supplier<T> work) {
        try (GrantedRows rows = GrantedRows.open()) {
            try {
                T result = work.get();
                if (locking.locksIfAny() == null
                        || (locking.isWriting()
                                && locking.locks().rowsSince(before.locks()).stream()
                                        .allMatch(locking::needs))
                        || rows.areCurrent()) {
                    return result;
                }
            } catch (QueryException failure) {
                if (!(failure.isOfRow() || failure.code().sqlState().startsWith("2")) || rows.areCurrent()) {
                    throw failure;
                }
            }
        }
        restore(before);
        return work.get();
    }

    /**
     * The store of the next statement.
     *
     * @param isOptimistic whether writes leave their conditions to the commit, and so read nothing
     */
    public StatementStore begin(StatementOrigin origin, boolean isOptimistic, TransactionOptions options) {
        statements = origin.number();
        latest = origin;
        items.setLimit(options.limit(store.capabilities()));
        reads.begin(options);
        return new StatementStore(store, this, save(), new StatementWrites(this, origin, isOptimistic));
    }

    /** The state to which {@link #restore} returns. */
    public Savepoint save() {
        TransactionLocks owner = locking.locksIfAny();
        return items.save(checks.deferred(), owner == null ? 0 : owner.mark());
    }

    /** Takes back what was written since, with its locks. Recorded locks stay held, and what the commit has to check of reads stays. */
    public void restore(Savepoint savepoint) {
        items.restore(savepoint);
        checks.restore(savepoint);
        locking.releaseLocksSince(savepoint, lock -> true);
    }

    boolean takesStatements() {
        return takesStatements;
    }

    boolean hasEnded() {
        return ended;
    }

    boolean hasDraft() {
        return draft != null;
    }

    /** Whether a statement has been executed in it. */
    public boolean hasBegun() {
        return statements > 0;
    }

    /**
     * Ends the transaction. Its locks end with the commit that is returned.
     *
     * @param token names the request, so that it can be sent again; from 1 to 36 characters that no other request has. Null if
     *     the commit is sent once and never resolved
     * @return what is to be sent, or null if there is nothing to write or check
     */
    public @Nullable Commit end(@Nullable String token) {
        statement.lock();
        try {
            checks.checkDeferred();
            stop();
            if (items.size() + locking.lockCount() == 0 || (hasOnlyReadItsSnapshot() && !items.writes(table -> true))) {
                discard();
                return null;
            }
            return commit(token, !hasOnlyReadItsSnapshot());
        } catch (RuntimeException failure) {
            discard();
            throw failure;
        } finally {
            statement.unlock();
        }
    }

    /**
     * Ends the transaction after a {@link WorkingSet#flush}, and returns what has to be committed together with its draft. The draft first takes the tables of which it has read more
     * than a commit can check.
     *
     * @param isPrivate whether the draft has changed only temporary objects
     */
    public Commit decision(RequestToken token, boolean isPrivate) {
        boolean isChecked = !isPrivate || !hasOnlyReadItsSnapshot();
        TransactionSnapshot own = reads.snapshot();
        OwnedTables owned = Objects.requireNonNull(draft);
        if (isChecked && own != null) {
            Stream.generate(() -> own.beyondCommit(owned()).filter(owned::mayTake))
                    .takeWhile(Optional::isPresent)
                    .forEach(table -> owned.take(table.orElseThrow()));
        }
        stop();
        List<TrackedItem> read = items.all().of(table -> !isTemporary(table));
        if (isChecked && isPrivate && !read.isEmpty() && hasOnlyRead() && ReadValidation.fits(read)) {
            // This needs no permission to write.
            new Commit(read, items.tables(), null, null, null, null, store.capabilities()).send(shared, () -> false);
            isChecked = false;
        }
        return commit(token.text(), isChecked);
    }

    /** Takes no more statements, and fails if the transaction cannot commit. */
    private void stop() {
        ended = true;
        TransactionLocks owner = locking.locksIfAny();
        if (owner != null) {
            owner.checkBeforeCommit();
        }
        reads.checkBeforeCommit();
    }

    /** @param isChecked false leaves out all but the items of temporary tables */
    private Commit commit(@Nullable String token, boolean isChecked) {
        TransactionSnapshot own = reads.snapshot();
        RangeReads ranges = own != null && isChecked ? own.reads(owned()) : null;
        Function<TrackedItems, Commit> commit = all -> new Commit(
                isChecked ? all.all() : all.of(Transaction::isTemporary),
                items.tables(),
                locking.locksIfAny(),
                this::release,
                ranges,
                token,
                store.capabilities());
        return commit.apply(items.withSpareChecks())
                .ifDenied(takesStatements && items.hasSpareChecks() ? () -> commit.apply(items.all()) : null);
    }

    /** Ends the transaction without writing anything; may be called while a statement is executed. */
    public void discard() {
        ended = true;
        release();
        TransactionLocks owner = locking.locksIfAny();
        if (owner != null) {
            owner.close();
        }
    }

    private void release() {
        reads.release();
        items.release();
    }

    /** Whether it has written, locked or read anything that its commit depends on. */
    public boolean hasWork() {
        TransactionSnapshot own = reads.snapshot();
        TransactionLocks owner = locking.locksIfAny();
        return draft != null
                || items.size() > 0
                || (owner != null && owner.areInUse())
                || (own != null && own.hasPages());
    }

    private boolean hasOnlyReadItsSnapshot() {
        return reads.isCompared() && hasOnlyRead();
    }

    private static boolean isTemporary(String table) {
        return TemporarySchema.in(table) != null;
    }

    /** Whether its commit would change an item. */
    public boolean hasWrites() {
        return draft != null || items.writes(table -> true);
    }

    Transaction within(@Nullable Transaction ofDraft) {
        outer = ofDraft;
        return this;
    }

    /** Whether it writes a part of a statement into a draft. */
    boolean isPart() {
        return outer != null;
    }

    /** Lets it read through the store of a draft from now on. Its isolation, snapshot and locks stay. */
    public void attach(ItemStore ofDraft, Function<String, TableDescription> catalog, OwnedTables owned) {
        store = ofDraft;
        items.use(catalog);
        draft = owned;
    }

    Set<String> owned() {
        OwnedTables own = draft;
        return own == null ? Set.of() : own.names();
    }

    /** Whether its draft has created, redefined or dropped a table, or has taken it for very many rows. */
    public boolean owns(String table) {
        return draft != null && owned().contains(table);
    }

    /** Begins a statement that goes straight into its draft. */
    public void beginParts(String text, boolean isBatch, Execution execution) {
        TransactionOptions options = execution.options().transactions();
        takesStatements = true;
        items.limitHeap(execution.options());
        locking.beginWrite(execution);
        StatementStore forQueries = begin(new StatementOrigin(statements + 1, text, false), false, options);
        Transaction onlooker = new Transaction(store, store::describeTable, owners, Isolation.READ_COMMITTED);
        onlooker.items.mirror(items);
        onlooker.ended = true;
        parts = new Parts(owned(), forQueries, onlooker.begin(latest, false, options), isBatch);
    }

    /** Comes after such a statement, whether it has failed or not. */
    public void endParts() {
        parts = null;
        locking.endWrite();
    }

    /**
     * Puts off a check if its key is deferred, or until the last part of its statement. Only a statement of {@link #execute} can be
     * followed by another one that mends the rows.
     *
     * @param bytes the heap that the check takes
     */
    boolean defer(DeferredCheck check, long bytes) {
        Transaction keeper = Objects.requireNonNullElse(outer, this);
        Parts running = keeper.parts;
        DeferredChecks deferred = keeper.checks.deferred();
        boolean canWait = (outer == null || (running != null && running.isBatch()))
                ? keeper.takesStatements && deferred.defers(check.key())
                : deferred.bytes() < keeper.items.maxHeapBytes();
        if (canWait) {
            keeper.checks.putOff(new DeferredChecks.Check(check, keeper.latest, bytes));
        }
        return canWait;
    }

    public @Nullable Parts parts() {
        return parts;
    }

    /** Returns the store on which the queries of such statements run, over their {@code PartsStore}. */
    public ItemStore forQueries(ItemStore below) {
        return new RoutedReads(below) {
            @Override
            protected @Nullable ItemStore route(String table, @Nullable Item start) {
                Parts running = parts;
                return running == null || running.owned().contains(table) || SystemTable.isShared(table)
                        ? null
                        : running.forQueries();
            }
        };
    }

    void relieve() {
        OwnedTables own = draft;
        if (own != null) {
            own.relieve();
        }
    }

    /** No other client sees a temporary table, so its writes do not count. */
    private boolean hasOnlyRead() {
        return locking.lockCount() == 0 && !items.writes(table -> !isTemporary(table));
    }

    /** The items as the running statement has left them so far, for its constraints. */
    public CurrentItems current() {
        return new CurrentItems(store, this, latest);
    }

    ItemStore shared() {
        return shared;
    }

    /** The store below its items. */
    public ItemStore store() {
        return store;
    }

    /** When its first statement began, given when the present one did. */
    public Instant start(Instant ofStatement) {
        start = start == null ? ofStatement : start;
        return start;
    }
}
