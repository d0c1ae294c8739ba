package io.partita.planner.writes.transaction;

import com.google.common.collect.Sets;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.GrantedRows;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.RangeReads;
import io.partita.engine.api.request.RequestToken;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.catalog.SqlCatalog;
import io.partita.planner.plans.Plan;
import io.partita.planner.plans.path.AccessPath;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.queries.access.TableHandle;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import io.partita.planner.values.session.Isolation;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.values.session.TableQueue;
import io.partita.planner.values.session.TransactionOptions;
import io.partita.planner.writes.lock.TransactionLocks;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.commit.CommitFailures;
import io.partita.planner.writes.transaction.commit.ReadValidation;
import io.partita.planner.writes.transaction.commit.UsedTables;
import io.partita.planner.writes.transaction.item.ImageSpill;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.Requirement;
import io.partita.planner.writes.transaction.item.SeenAttributes;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import io.partita.planner.writes.transaction.item.StoredItems;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.TrackedItems;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;

/**
 * A transaction of several statements. Each statement is executed on a store of its own ({@link StatementStore}), which shows the items
 * as the transaction has left them and keeps what the statement writes; {@link #end} makes one request of everything. Until then
 * nothing is sent to the store but reads, and the locks that statements ask for.
 *
 * <p>Safe to share between threads; one statement at a time is executed.
 */
public final class Transaction implements TableQueue.Waiter {
    /** Beside a draft, a transaction locks no further parents once it has so many locks, and its reads leave room for so many writes. */
    private static final int MANY = 10_000;

    /** The store of all clients. */
    private final ItemStore shared;

    private @Nullable Instant start;
    private volatile ItemStore store;
    private volatile UsedTables tables;
    private final Supplier<TransactionLocks> owners;
    private final SeenLayouts layouts = new SeenLayouts();
    private final ReentrantLock statement = new ReentrantLock();

    /** The items of which the commit checks what was read, whatever is taken back; again after each new attribute. Null for one that was flushed. */
    private final List<@Nullable ItemId> keptReads = new ArrayList<>();

    private final Set<ItemId> lockedItems = new HashSet<>();

    /** The items that were written once, by a write that the store evaluates again, with no read since. */
    private PStack<ItemId> blindWrites = ConsPStack.empty();

    /** The reads that the commit checks as far as its limits leave room. */
    private PStack<TrackedItem> spareChecks = ConsPStack.empty();

    private volatile DeferredChecks deferred = DeferredChecks.NONE;
    private volatile TrackedItems items = TrackedItems.NONE;
    private volatile @Nullable TransactionLocks locks;

    /** The options of its last write that took locks, and that write while it runs. */
    private volatile @Nullable SessionOptions lockingOptions;

    private volatile @Nullable Execution writer;
    private volatile @Nullable TransactionSnapshot snapshot;

    /** Whether the items that were read before the snapshot have been compared with it, and one that differed. */
    private volatile boolean isCompared;

    private volatile @Nullable ItemId changedItem;
    private volatile boolean isReadOnly;
    private volatile boolean readsKeysInSnapshot;
    private volatile boolean checksRanges;
    private volatile Isolation isolation;
    private volatile TransactionLimit limit = TransactionLimit.AMAZON;
    private volatile long maxHeapBytes = Long.MAX_VALUE;
    private volatile int statements;
    private volatile StatementOrigin latest = new StatementOrigin(0, "", false);
    private volatile boolean takesStatements;
    private volatile boolean ended;

    /** Null until it has a draft. */
    private volatile @Nullable OwnedTables draft;

    /** The owned tables that it has read under SERIALIZABLE. */
    private final Set<String> readWhileOwned = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Parts parts;
    private volatile @Nullable ImageSpill spill;

    /** The last write that makes drafts wait for the tables on which its foreign keys depend. */
    private volatile @Nullable SessionOptions announcingOptions;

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
        this.tables = new UsedTables(catalog);
        this.owners = owners;
        this.isolation = isolation;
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
                        && !checksReads()
                        && store.capabilities().snapshots() == Snapshot.Support.DISTRIBUTED;
                T result = hasLeaders && options.locksWrites() ? withGrantedRows(before, work) : work.get();
                if (writer != null && locksWrites()) {
                    releaseLocksSince(before, lock -> !needs(lock));
                }
                return result;
            } catch (RuntimeException | Error failure) {
                restore(before);
                throw failure;
            }
        } finally {
            writer = null;
            statement.unlock();
        }
    }

    /** Only the commit relies on the rows that a statement writes. Any other outcome has to be confirmed, or else the statement runs again. */
    private <T> T withGrantedRows(Savepoint before, Supplier<T> work) {
        try (GrantedRows rows = GrantedRows.open()) {
            try {
                T result = work.get();
                if (locks == null
                        || (writer != null
                                && locks().rowsSince(before.locks()).stream().allMatch(this::needs))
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
        limit = options.limit(store.capabilities());
        checksRanges = !options.hasAmazonLimits();
        if (snapshot == null && (isReadOnly || checksReads()) && options.hasSnapshots(store.capabilities())) {
            snapshot = new TransactionSnapshot(shared, options.snapshotAge());
        }
        return new StatementStore(store, this, save(), new StatementWrites(this, origin, isOptimistic));
    }

    /** Replaces the limits of a transaction of one statement, after that has begun. */
    public void limitTo(TransactionLimit ofItems, long heapBytes) {
        limit = ofItems;
        maxHeapBytes = heapBytes;
    }

    /** An estimate of the heap that its items take. */
    public long heapBytes() {
        return items.heapBytes();
    }

    /** At most this much heap is kept by the savepoints from one to a later one. */
    public static long heapBytesBetween(Savepoint first, Savepoint last) {
        return Math.max(0, last.items().replacedBytes() - first.items().replacedBytes());
    }

    /** Forgets the definitions of the tables of which it has no items, because one of them has changed. */
    public void forgetIdleTables() {
        tables.retain(items.tables().keySet());
    }

    /** Whether a statement has been executed in it. */
    public boolean hasBegun() {
        return statements > 0;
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
        if (owns(planned.table().name())) {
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

    /** The state to which {@link #restore} returns. */
    public synchronized Savepoint save() {
        TransactionLocks owner = locks;
        return new Savepoint(
                items, keptReads.size(), blindWrites, spareChecks, deferred, owner == null ? 0 : owner.mark(), tables);
    }

    /** Takes back what was written since, with its locks. Recorded locks stay held, and what the commit has to check of reads stays. */
    public synchronized void restore(Savepoint savepoint) {
        if (tables.wereFlushedSince(savepoint.tables())) {
            tables = tables.backTo(savepoint.tables());
        }
        TrackedItems restored = savepoint.items();
        for (ItemId id : keptReads.subList(savepoint.keptReads(), keptReads.size())) {
            if (id == null) {
                continue;
            }
            TrackedItem then = restored.get(id);
            TrackedItem now = items.get(id);
            if (now != null && ((then != null && !then.isOnlyRequired()) || now.isRead())) {
                restored = restored.with(
                        then == null || then.isOnlyRequired() ? now.unwritten() : then.showing(now.seen()),
                        tables.indexed(id.table()));
            }
        }
        items = restored;
        blindWrites = savepoint.blindWrites();
        spareChecks = savepoint.spareChecks();
        deferred = savepoint.deferred();
        releaseLocksSince(savepoint, lock -> true);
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
            checkDeferred();
            stop();
            if (items.size() + lockCount() == 0 || (hasOnlyReadItsSnapshot() && !writes(table -> true))) {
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

    /** Takes no more statements, and fails if the transaction cannot commit. */
    private void stop() {
        ended = true;
        TransactionLocks owner = locks;
        if (owner != null) {
            owner.checkBeforeCommit();
        }
        ItemId changed = changedItem;
        if (changed != null) {
            throw changedBeforeSnapshot(changed);
        }
    }

    /** @param isChecked false leaves out all but the items of temporary tables */
    private Commit commit(@Nullable String token, boolean isChecked) {
        TransactionSnapshot own = snapshot;
        RangeReads reads = own != null && isChecked ? own.reads(owned()) : null;
        Function<TrackedItems, Commit> commit = all -> new Commit(
                isChecked ? all.all() : all.of(Transaction::isTemporary),
                tables,
                locks,
                this::release,
                reads,
                token,
                store.capabilities());
        return commit.apply(withSpareChecks())
                .ifDenied(takesStatements && !spareChecks.isEmpty() ? () -> commit.apply(items) : null);
    }

    private static boolean isTemporary(String table) {
        return TemporarySchema.in(table) != null;
    }

    /** Keeps its items within the memory of a statement. Further ones go into a file; a write of very many rows fails as too large instead. */
    public void limitHeap(SessionOptions options) {
        maxHeapBytes = options.maxIntermediateBytes();
        if (spill == null) {
            spill = new ImageSpill(options);
        }
    }

    public long spilledBytes() {
        ImageSpill images = spill;
        return images == null ? 0 : images.bytes();
    }

    /** Returns the state of a cursor, which then keeps the items readable after the end of the transaction. */
    public ReadState keepingItems(ReadState state) {
        ImageSpill images = spill;
        return images == null ? state : images.keptBy(state);
    }

    /** No more rows than this fit a transaction with such a heap. */
    public static int mostRows(long heapBytes) {
        return TransactionLimits.mostRows(heapBytes);
    }

    public int mostRows() {
        return mostRows(maxHeapBytes);
    }

    public int size() {
        return items.size();
    }

    /** Whether its commit would change an item. */
    public boolean hasWrites() {
        return draft != null || writes(table -> true);
    }

    private boolean writes(Predicate<String> ofTables) {
        return items.all().stream()
                .anyMatch(item -> !item.isUnchanged() && ofTables.test(item.id().table()));
    }

    public boolean writes(String table) {
        return items.writes(table);
    }

    Transaction within(@Nullable Transaction ofDraft) {
        outer = ofDraft;
        return this;
    }

    /** Whether it writes a part of a statement into a draft. */
    boolean isPart() {
        return outer != null;
    }

    int mostItems() {
        return limit.items();
    }

    /** Lets it read through the store of a draft from now on. Its isolation, snapshot and locks stay. */
    public void attach(ItemStore ofDraft, Function<String, TableDescription> catalog, OwnedTables owned) {
        store = ofDraft;
        tables = tables.in(catalog);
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

    /** The number of its items that wait for a {@link #flush}. */
    public int buffered() {
        return Sets.intersection(items.tables().keySet(), owned()).stream()
                .mapToInt(table -> items.share(table).size())
                .sum();
    }

    /** Returns the written table with the most items or bytes, if the transaction has used half of what one commit takes. */
    public Optional<String> crowdedTable() {
        TrackedItems now = items;
        boolean hasMany = now.size() > limit.items() / 2;
        return hasMany || now.bytes() > limit.bytes() / 2
                ? now.tables().keySet().stream()
                        .filter(now::writes)
                        .max(Comparator.comparingLong(table -> hasMany
                                ? now.share(table).size()
                                : now.share(table).bytes()))
                : Optional.empty();
    }

    /** Commits the items of the tables that its draft owns into the draft, and goes on without them. */
    public void flush(Consumer<Commit> send) {
        Set<String> owned = owned();
        List<TrackedItem> leaving = withSpareChecks().of(owned::contains);
        if (!leaving.isEmpty()) {
            send.accept(new Commit(leaving, tables, null, null, null, null, store.capabilities()));
        }
        synchronized (this) {
            tables = tables.flushed(owned);
            spareChecks = ConsPStack.from(spareChecks.stream()
                    .filter(check -> !owned.contains(check.id().table()))
                    .toList());
            if (!leaving.isEmpty()) {
                readWhileOwned.addAll(Sets.intersection(items.tables().keySet(), owned));
                items = items.without(owned);
                blindWrites = ConsPStack.from(blindWrites.stream()
                        .filter(id -> !owned.contains(id.table()))
                        .toList());
                keptReads.replaceAll(id -> id == null || owned.contains(id.table()) ? null : id);
            }
        }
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

    /**
     * Ends the transaction after a {@link #flush}, and returns what has to be committed together with its draft. The draft first takes the tables of which it has read more
     * than a commit can check.
     *
     * @param isPrivate whether the draft has changed only temporary objects
     */
    public Commit decision(RequestToken token, boolean isPrivate) {
        boolean isChecked = !isPrivate || !hasOnlyReadItsSnapshot();
        TransactionSnapshot own = snapshot;
        OwnedTables owned = Objects.requireNonNull(draft);
        if (isChecked && own != null) {
            Stream.generate(() -> own.beyondCommit(owned()).filter(owned::mayTake))
                    .takeWhile(Optional::isPresent)
                    .forEach(table -> owned.take(table.orElseThrow()));
        }
        stop();
        List<TrackedItem> read = items.of(table -> !isTemporary(table));
        if (isChecked && isPrivate && !read.isEmpty() && hasOnlyRead() && ReadValidation.fits(read)) {
            // This needs no permission to write.
            new Commit(read, tables, null, null, null, null, store.capabilities()).send(shared, () -> false);
            isChecked = false;
        }
        return commit(token.text(), isChecked);
    }

    /** Runs the checks that have waited for the commit. */
    public void checkDeferred() {
        try {
            if (!deferred.waiting().isEmpty()) {
                check(deferred.setting(Set.of(), false), this::relieve);
            }
        } catch (QueryException failure) {
            throw failure.code() != QueryErrorCode.FOREIGN_KEY_VIOLATION
                    ? failure
                    : QueryException.of(
                            failure.code(), failure.getMessage() + "; the transaction has written nothing", failure);
        }
    }

    /**
     * Says which deferrable foreign keys wait for the commit from now on, and runs the checks that no longer wait.
     *
     * @param names none for all
     * @throws QueryException FOREIGN_KEY_VIOLATION
     */
    public void setConstraints(Set<String> names, boolean defers) {
        check(deferred.setting(names, defers), () -> {});
    }

    /** Begins a statement that goes straight into its draft. */
    public void beginParts(String text, boolean isBatch, Execution execution) {
        TransactionOptions options = execution.options().transactions();
        takesStatements = true;
        limitHeap(execution.options());
        beginWrite(execution);
        StatementStore forQueries = begin(new StatementOrigin(statements + 1, text, false), false, options);
        Transaction onlooker = new Transaction(store, store::describeTable, owners, Isolation.READ_COMMITTED);
        onlooker.tables = tables;
        onlooker.items = items;
        onlooker.ended = true;
        parts = new Parts(owned(), forQueries, onlooker.begin(latest, false, options), isBatch);
    }

    /** Comes after such a statement, whether it has failed or not. */
    public void endParts() {
        parts = null;
        writer = null;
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

    /** Lets the checks that it has put off follow a definition that its draft has just executed. */
    public synchronized void follow(Plan.Defining definition, SqlCatalog catalog) {
        deferred = deferred.after(new KeySuccession(definition, catalog));
    }

    /** Ends a statement that was written in parts, with the checks that a part could not pass alone. */
    public void checkParts() {
        check(deferred, this::relieve);
    }

    private void relieve() {
        OwnedTables own = draft;
        if (own != null) {
            own.relieve();
        }
    }

    private void check(DeferredChecks checks, Runnable between) {
        try {
            deferred = checks.afterDue(() -> {
                between.run();
                return current();
            });
        } catch (StoreException failure) {
            throw QueryException.of(failure);
        }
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
        boolean canWait = (outer == null || (running != null && running.isBatch()))
                ? keeper.takesStatements && keeper.deferred.defers(check.key())
                : keeper.deferred.bytes() < keeper.maxHeapBytes;
        if (canWait) {
            keeper.putOff(check, bytes);
        }
        return canWait;
    }

    private synchronized void putOff(DeferredCheck check, long bytes) {
        deferred = deferred.with(new DeferredChecks.Check(check, latest, bytes));
    }

    private synchronized TrackedItems withSpareChecks() {
        TrackedItems all = items;
        for (TrackedItem check : spareChecks) {
            if (all.get(check.id()) == null) {
                TrackedItems next = all.with(check, tables.indexed(check.id().table()));
                if ((spill == null ? limits() : limits().withAnyHeap()).excess(next, lockCount()) != null) {
                    break;
                }
                all = next;
            }
        }
        return all;
    }

    private TransactionLimits limits() {
        return new TransactionLimits(store.capabilities(), limit, maxHeapBytes, tables);
    }

    private boolean hasOnlyReadItsSnapshot() {
        return isCompared && hasOnlyRead();
    }

    /** No other client sees a temporary table, so its writes do not count. */
    private boolean hasOnlyRead() {
        return lockCount() == 0 && !writes(table -> !isTemporary(table));
    }

    private void release() {
        TransactionSnapshot own = snapshot;
        if (own != null) {
            own.release();
        }
        ImageSpill images = spill;
        if (images != null) {
            images.release();
        }
    }

    /** Ends the transaction without writing anything; may be called while a statement is executed. */
    public void discard() {
        ended = true;
        release();
        TransactionLocks owner = locks;
        if (owner != null) {
            owner.close();
        }
    }

    /** Whether it has written, locked or read anything that its commit depends on. */
    public boolean hasWork() {
        TransactionSnapshot own = snapshot;
        TransactionLocks owner = locks;
        return draft != null
                || items.size() > 0
                || (owner != null && owner.areInUse())
                || (own != null && own.hasPages());
    }

    /** The items as the running statement has left them so far, for its constraints. */
    public CurrentItems current() {
        return new CurrentItems(store, this, latest);
    }

    // ---- for statements that lock rows ----

    /** The owner of its locks. */
    public synchronized TransactionLocks locks() {
        TransactionLocks owner = locks;
        if (owner == null) {
            owner = owners.get();
            locks = owner;
        }
        if (ended) {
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
        if (!owns(table)) {
            locks().lockForWrites(List.of(new Lock(table, null, LockMode.ROW_EXCLUSIVE)), execution);
        }
    }

    /** The same for a table on which a foreign key of a write depends. A statement with auto-commit is planned again instead. */
    void announceCheck(String table) {
        SessionOptions options = announcingOptions;
        if (options != null
                && takesStatements
                && !owns(table)
                && store.capabilities().hasGate()) {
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
                        draft == null ? rows : besideDraft(rows),
                        Objects.requireNonNullElseGet(
                                writer, () -> Execution.of(Objects.requireNonNull(lockingOptions))));
    }

    public boolean locksMoreParents() {
        return locksWrites() && locks().mark() <= MANY;
    }

    private List<Lock> besideDraft(List<Lock> rows) {
        Set<String> owned = owned();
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
    private boolean needs(Lock lock) {
        if (draft != null && lock.mode() == LockMode.FOR_KEY_SHARE) {
            // The parent of a row in the draft is not tracked.
            return true;
        } else if (lock.key() == null) {
            return lock.mode() == LockMode.ROW_SHARE || items.writes(lock.table());
        }
        TrackedItem item = items.get(new ItemId(lock.table(), lock.key()));
        return item != null && (lock.mode().isWeak() || !item.isOnlyRequired());
    }

    private int lockCount() {
        TransactionLocks owner = locks;
        return owner == null ? 0 : owner.recordedCount();
    }

    /**
     * Checks that the commit has room for more locked rows, each of which takes two items.
     *
     * @throws StoreException if the transaction would become too large
     */
    public void requireRoomForLocks(int rows) {
        TransactionLimits.checkLocks(store.capabilities(), limit, items.size() + lockCount() + 2L * rows);
    }

    /**
     * Makes the commit depend on the whole of a locked item.
     *
     * @param item as it was read after the lock was taken, or null if there was none
     */
    public synchronized void keepLocked(ItemId id, @Nullable Item item) {
        if (owns(id.table())) {
            return;
        }
        lockedItems.add(id);
        TrackedItem known = tracked(id);
        track((known == null ? TrackedItem.read(id, item) : known).showing(SeenAttributes.ALL));
    }

    // ---- for the stores of its statements ----

    ItemStore shared() {
        return shared;
    }

    /** The store below its items. */
    public ItemStore store() {
        return store;
    }

    /** Reads the items that it does not know yet, in the state that its isolation asks for. */
    StoredItems stored() {
        Snapshot state = snapshotOfKeys();
        return state == null
                ? new StoredItems(store)
                : new StoredItems(table ->
                        owns(table) ? TableHandle.open(store, table, null) : TableHandle.open(shared, table, state));
    }

    boolean hasSnapshot(@Nullable Snapshot state) {
        TransactionSnapshot own = snapshot;
        return state != null && own != null && state.equals(own.shared().ifOpen());
    }

    /** Whether a SERIALIZABLE transaction keeps the next item that it reads by key. Otherwise it reads the item in its snapshot. */
    boolean keepsReadsOf(String table) {
        TransactionSnapshot own = snapshot;
        if (ended || owns(table)) {
            return false;
        } else if (draft != null
                && own != null
                && (items.size() > limit.items() - MANY || items.bytes() > limit.bytes() / 2)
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
        return own != null && checksReads() && (isCompared || (opensSnapshotAtOnce() && !ended)) ? open(own) : null;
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
            changedItem = changedIn(opened, owned());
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
        return new ReadValidation(items.of(table -> !owned.contains(table)).stream()
                        .filter(item -> item.isRead() && item.onlyWrite() == null)
                        .toList())
                .changedIn(new StoredItems(shared, state), tables);
    }

    private QueryException changedBeforeSnapshot(ItemId id) {
        return new QueryException(
                QueryErrorCode.TRANSACTION_CONFLICT,
                "the item " + id.text(tables.used(id.table()).key())
                        + ", which the transaction has read, was changed by another" + CommitFailures.AGAIN);
    }

    public UsedTables tables() {
        return tables;
    }

    /** The item if the transaction has read or written it. */
    @Nullable
    TrackedItem tracked(ItemId id) {
        TrackedItem item = items.get(id);
        return item == null || item.isOnlyRequired() ? null : item.loaded();
    }

    synchronized void require(ItemId id, Requirement requirement, long schemaVersion) {
        TrackedItem known = items.get(id);
        TrackedItem next = (known == null ? TrackedItem.unread(id) : known).requiring(requirement, schemaVersion);
        if (known == null
                || known.required() == null
                || !Objects.equals(
                        known.required().condition(),
                        Objects.requireNonNull(next.required()).condition())) {
            track(next);
        }
    }

    synchronized void checkIfRoom(TrackedItem read) {
        spareChecks = spareChecks.plus(read);
    }

    /** Keeps an item that was read, unless another thread has done so before; returns the one that is kept. */
    synchronized TrackedItem trackRead(TrackedItem read) {
        TrackedItem known = tracked(read.id());
        if (known != null) {
            return known;
        }
        track(read);
        return read;
    }

    /**
     * Keeps the new state of an item.
     *
     * @throws StoreException if the transaction would become too large
     */
    synchronized void track(TrackedItem item) {
        ItemId id = item.id();
        boolean isKept = (checksReads() || lockedItems.contains(id)) && !owns(id.table());
        TrackedItem old = isKept ? items.get(id) : null;
        items = with(item);
        if (isKept && (old == null || !old.seen().equals(item.seen()))) {
            keptReads.add(id);
        }
        if (item.onlyWrite() != null && item.isRead()) {
            blindWrites = blindWrites.plus(id);
        }
    }

    private TrackedItems with(TrackedItem item) {
        String table = item.id().table();
        TransactionLimits limits = limits();
        TrackedItems next = items.with(item, tables.indexed(table));
        ImageSpill images = spill;
        if (images != null && (images.hasBegun() || limits.isHeapFull(next))) {
            TrackedItem old = items.get(item.id());
            // Only a write can make the draft take its table or its buffer.
            boolean isWrite = item.isWritten() && (old == null || !Objects.equals(old.writer(), item.writer()));
            if (owns(table)) {
                limits = isWrite && next.share(table).size() > TransactWriteRequest.MAX_WRITES
                        ? limits
                        : limits.withAnyHeap();
            } else if (!isWrite || !limits.isOneOfMany(next, item)) {
                TrackedItem filed = images.add(item, old, tables.keyNames(table));
                if (filed != null) {
                    next = items.with(filed, tables.indexed(table));
                    limits = limits.withAnyHeap();
                }
            }
        }
        limits.check(next, lockCount(), item);
        return next;
    }

    /** Notes that the program was shown attributes of an item; a cursor may do so when the transaction is over. */
    @SuppressWarnings("ReferenceEquality") // the same object where all of them were known
    synchronized void show(ItemId id, SeenAttributes attributes) {
        TrackedItem item = items.get(id);
        if (item != null && !ended) {
            TrackedItem shown = item.showing(attributes);
            if (shown != item) {
                track(shown);
            }
        }
    }

    /**
     * Makes the writes before a statement that reads conflict with other writers of their items. Programs write a row in
     * order to lock it, and rely on what they read after that.
     */
    synchronized void pinWritesBefore(Savepoint statementBegin) {
        PStack<ItemId> earlier = statementBegin.blindWrites();
        earlier.forEach(id -> show(id, SeenAttributes.NONE));
        // The list is longer if a cursor reads after later statements. Pinning an item again does no harm.
        if (blindWrites.equals(earlier)) {
            blindWrites = ConsPStack.empty();
        }
    }

    /** When its first statement began, given when the present one did. */
    public Instant start(Instant ofStatement) {
        start = start == null ? ofStatement : start;
        return start;
    }
}
