package io.partita.planner.writes.transaction;

import com.google.common.collect.Sets;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.queries.access.ReadState;
import io.partita.planner.values.session.SessionOptions;
import io.partita.planner.writes.transaction.commit.Commit;
import io.partita.planner.writes.transaction.commit.UsedTables;
import io.partita.planner.writes.transaction.item.ImageSpill;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.Requirement;
import io.partita.planner.writes.transaction.item.SeenAttributes;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.TrackedItems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;

/** The items that a transaction has read or written, within its limits. Safe to share between threads. */
public final class WorkingSet {
    private final Transaction transaction;

    /** The items of which the commit checks what was read, whatever is taken back; again after each new attribute. Null for one that was flushed. */
    private final List<@Nullable ItemId> keptReads = new ArrayList<>();

    private final Set<ItemId> lockedItems = new HashSet<>();

    /** The items that were written once, by a write that the store evaluates again, with no read since. */
    private PStack<ItemId> blindWrites = ConsPStack.empty();

    /** The reads that the commit checks as far as its limits leave room. */
    private PStack<TrackedItem> spareChecks = ConsPStack.empty();

    private volatile UsedTables tables;
    private volatile TrackedItems items = TrackedItems.NONE;
    private volatile TransactionLimit limit = TransactionLimit.AMAZON;
    private volatile long maxHeapBytes = Long.MAX_VALUE;
    private volatile @Nullable ImageSpill spill;

    WorkingSet(Transaction transaction, UsedTables tables) {
        this.transaction = transaction;
        this.tables = tables;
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

    boolean writes(Predicate<String> ofTables) {
        return items.all().stream()
                .anyMatch(item -> !item.isUnchanged() && ofTables.test(item.id().table()));
    }

    public boolean writes(String table) {
        return items.writes(table);
    }

    /** The number of its items that wait for a {@link #flush}. */
    public int buffered() {
        return Sets.intersection(items.tables().keySet(), transaction.owned()).stream()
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

    synchronized TrackedItems withSpareChecks() {
        TrackedItems all = items;
        for (TrackedItem check : spareChecks) {
            if (all.get(check.id()) == null) {
                TrackedItems next = all.with(check, tables.indexed(check.id().table()));
                if ((spill == null ? limits() : limits().withAnyHeap())
                                .excess(next, transaction.locking().lockCount())
                        != null) {
                    break;
                }
                all = next;
            }
        }
        return all;
    }

    private TransactionLimits limits() {
        return new TransactionLimits(transaction.store().capabilities(), limit, maxHeapBytes, tables);
    }

    /**
     * Checks that the commit has room for more locked rows, each of which takes two items.
     *
     * @throws StoreException if the transaction would become too large
     */
    public void requireRoomForLocks(int rows) {
        TransactionLimits.checkLocks(
                transaction.store().capabilities(),
                limit,
                items.size() + transaction.locking().lockCount() + 2L * rows);
    }

    /**
     * Makes the commit depend on the whole of a locked item.
     *
     * @param item as it was read after the lock was taken, or null if there was none
     */
    public synchronized void keepLocked(ItemId id, @Nullable Item item) {
        if (transaction.owns(id.table())) {
            return;
        }
        lockedItems.add(id);
        TrackedItem known = tracked(id);
        track((known == null ? TrackedItem.read(id, item) : known).showing(SeenAttributes.ALL));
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
        boolean isKept =
                (transaction.reads().checksReads() || lockedItems.contains(id)) && !transaction.owns(id.table());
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
            if (transaction.owns(table)) {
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
        limits.check(next, transaction.locking().lockCount(), item);
        return next;
    }

    /** Notes that the program was shown attributes of an item; a cursor may do so when the transaction is over. */
    @SuppressWarnings("ReferenceEquality") // the same object where all of them were known
    synchronized void show(ItemId id, SeenAttributes attributes) {
        TrackedItem item = items.get(id);
        if (item != null && !transaction.hasEnded()) {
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

    TrackedItems all() {
        return items;
    }

    TransactionLimit limit() {
        return limit;
    }

    void setLimit(TransactionLimit ofCommit) {
        limit = ofCommit;
    }

    long maxHeapBytes() {
        return maxHeapBytes;
    }

    boolean hasSpareChecks() {
        return !spareChecks.isEmpty();
    }

    /** Finds its tables in the catalog of a draft from now on. */
    void use(Function<String, TableDescription> catalog) {
        tables = tables.in(catalog);
    }

    /** Shows the items that another transaction has now. */
    void mirror(WorkingSet other) {
        tables = other.tables;
        items = other.items;
    }

    synchronized Savepoint save(DeferredChecks deferred, int locks) {
        return new Savepoint(items, keptReads.size(), blindWrites, spareChecks, deferred, locks, tables);
    }

    /** Takes back what was written since. What the commit has to check of reads stays. */
    synchronized void restore(Savepoint savepoint) {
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
    }

    /** Commits the items of the tables that the draft owns into the draft, and goes on without them. */
    public void flush(Consumer<Commit> send) {
        Set<String> owned = transaction.owned();
        List<TrackedItem> leaving = withSpareChecks().of(owned::contains);
        if (!leaving.isEmpty()) {
            send.accept(new Commit(
                    leaving, tables, null, null, null, null, transaction.store().capabilities()));
        }
        synchronized (this) {
            tables = tables.flushed(owned);
            spareChecks = ConsPStack.from(spareChecks.stream()
                    .filter(check -> !owned.contains(check.id().table()))
                    .toList());
            if (!leaving.isEmpty()) {
                transaction.reads().noteOwned(Sets.intersection(items.tables().keySet(), owned));
                items = items.without(owned);
                blindWrites = ConsPStack.from(blindWrites.stream()
                        .filter(id -> !owned.contains(id.table()))
                        .toList());
                keptReads.replaceAll(id -> id == null || owned.contains(id.table()) ? null : id);
            }
        }
    }

    void release() {
        ImageSpill images = spill;
        if (images != null) {
            images.release();
        }
    }
}
