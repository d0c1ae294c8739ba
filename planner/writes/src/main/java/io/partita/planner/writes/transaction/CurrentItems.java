package io.partita.planner.writes.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.memory.HeapSize;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.Requirement;
import io.partita.planner.writes.transaction.item.SeenAttributes;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import io.partita.planner.writes.transaction.item.StoredItems;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.TrackedItems;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items of a transaction with all its writes, those of the running statement included. A read makes the commit depend on
 * nothing; the caller says what it depends on. For one statement and one thread.
 */
public class CurrentItems {
    private final ItemStore store;
    private final Transaction transaction;
    private final StatementWrites writes;
    private final StoredItems stored;
    private Consumed queried = Consumed.NOTHING;

    public CurrentItems(ItemStore store, Transaction transaction, StatementOrigin origin) {
        this.store = store;
        this.transaction = transaction;
        this.writes = new StatementWrites(transaction, origin, false);
        this.stored = transaction.reads().stored();
    }

    public boolean locksWrites() {
        return transaction.locking().locksWrites();
    }

    /** Takes locks if the session says so, and returns whether one is new. Its item is then read again. */
    public boolean lock(Stream<Lock> locks) {
        if (!transaction.locking().locksWrites()) {
            return false;
        }
        List<Lock> taken = transaction.locking().lock(locks.toList());
        taken.forEach(lock -> stored.forget(new ItemId(lock.table(), Objects.requireNonNull(lock.key()))));
        return !taken.isEmpty();
    }

    public void lock(ItemId id, LockMode mode) {
        if (transaction.locking().locksWrites()) {
            lock(Stream.of(id.lock(mode)));
        }
    }

    /** Makes a draft wait for the transaction before it takes a table on which a foreign key depends. */
    public void announce(String table) {
        transaction.locking().announceCheck(table);
    }

    /** Whether the parents of a table's new rows stay without a check at the commit. {@code PartsStore} says why. */
    public boolean keepsParentsOf(String child) {
        return transaction.owns(child);
    }

    /**
     * Searches for a row, takes the locks that keep the answer true, and searches again if one was new.
     *
     * @param search is given the reader of items
     * @param locks for the row that was found, or for null
     */
    public @Nullable Item findLocked(
            Function<Function<ItemId, @Nullable Item>, @Nullable Item> search,
            Function<@Nullable Item, List<Lock>> locks) {
        Item found = search.apply(this::read);
        if (!transaction.locking().locksWrites()) {
            return found;
        }
        Savepoint before = transaction.save();
        List<Lock> needed = locks.apply(found);
        while (lock(needed.stream())) {
            found = search.apply(id -> {
                stored.forget(id);
                return read(id);
            });
            needed = locks.apply(found);
            transaction
                    .locking()
                    .releaseLocksSince(
                            before, Predicate.<Lock>not(needed::contains).and(lock -> lock.key() != null));
        }
        return found;
    }

    /** Reads items together that are about to be asked for. */
    public void fetch(String table, KeySchema schema, Collection<PrimaryKey> keys) {
        if (keys.size() > 1) {
            stored.fetch(
                    table,
                    schema,
                    keys.stream()
                            .distinct()
                            .filter(key -> isUnknown(new ItemId(table, key)))
                            .toList());
        }
    }

    private boolean isUnknown(ItemId id) {
        return !stored.has(id) && transaction.items().tracked(id) == null;
    }

    /** The item, or null if there is none. */
    public @Nullable Item read(ItemId id) {
        TrackedItem known = transaction.items().tracked(id);
        return known == null ? stored.peek(id) : known.after();
    }

    /** Evaluates a write, and keeps it for the commit. */
    public WriteResponse write(WriteRequest request) {
        return writes.write(request, stored);
    }

    /** Makes the commit fail if another client creates or deletes the item, or changes one of these attributes. */
    public void depend(ItemId id, Set<String> attributes) {
        depend(id, SeenAttributes.of(attributes));
    }

    /** The same for all its attributes. */
    public void dependOnAll(ItemId id) {
        depend(id, SeenAttributes.ALL);
    }

    /** Does what {@link #depend} does, unless the transaction needs the room for other items. */
    public void dependIfRoom(ItemId id, Set<String> attributes) {
        if (transaction.items().tracked(id) == null) {
            transaction
                    .items()
                    .checkIfRoom(TrackedItem.read(id, stored.take(id)).showing(SeenAttributes.of(attributes)));
        } else {
            depend(id, attributes);
        }
    }

    private void depend(ItemId id, SeenAttributes attributes) {
        TrackedItem known = transaction.items().tracked(id);
        TrackedItem read = known == null
                ? TrackedItem.read(id, stored.take(id))
                : known.isRead() ? known : known.readAs(stored.take(id));
        transaction.items().track(read.showing(attributes));
    }

    /**
     * Makes the commit fail with a violation unless the stored item meets a condition. Unlike {@link #depend}, it leaves later
     * statements free to read the item again. For an item that the transaction has written, it only depends on the attributes.
     */
    public void require(ItemId id, Condition condition, long schemaVersion, Supplier<QueryException> violation) {
        TrackedItem known = transaction.items().tracked(id);
        if (known == null || !known.isWritten() || (known.before() != null && condition.test(known.before()))) {
            transaction.items().require(id, new Requirement(condition, violation), schemaVersion);
        } else {
            transaction.items().show(id, SeenAttributes.of(NamedAttributes.of(condition)));
        }
    }

    /** Says what it means if another client creates an item first that the transaction creates. */
    public void explain(ItemId id, Supplier<QueryException> violation) {
        transaction.items().require(id, new Requirement(null, violation), 0);
    }

    /** Passes on the items of a range of a table, read strongly, until the visitor returns false. */
    public void forEach(String table, KeySchema schema, KeyCondition range, Predicate<Item> visitor) {
        TrackedItems own = transaction.save().items();
        for (TrackedItem item : own.written(table, null, range.partition())) {
            if (item.after() != null && range.matches(schema, item.after()) && !visitor.test(item.after())) {
                return;
            }
        }
        forEachStored(
                table, schema, range, id -> own.get(id) != null && own.get(id).isWritten(), visitor);
    }

    public final void forEachStored(
            String table, KeySchema schema, KeyCondition range, Predicate<ItemId> isWritten, Predicate<Item> visitor) {
        Item start = null;
        do {
            Page page = store.query(new QueryRequest(
                    table,
                    null,
                    range,
                    true,
                    ReadOptions.DEFAULT
                            .withConsistent(true)
                            .withLimit(start == null ? BatchGetRequest.MAX_KEYS : 0)
                            .startingAfter(start)));
            queried = queried.plus(page.consumed());
            for (Item item : page.items()) {
                if (!isWritten.test(new ItemId(table, KeyValues.of(schema, item))) && !visitor.test(item)) {
                    return;
                }
            }
            start = page.lastKey();
        } while (start != null);
    }

    /** Lets a failed check of a row run again at the commit, or after the last part of its statement. Returns false if it cannot wait. */
    public boolean defer(DeferredCheck check, Item row) {
        return transaction.defer(check, HeapSize.of(new ItemRow(row)));
    }

    /** Whether the transaction writes a part of a statement into a draft. */
    public boolean arePart() {
        return transaction.isPart();
    }

    /** How many items the transaction can have. */
    public int limit() {
        return transaction.items().limit().items();
    }

    /** What reading has cost since this was asked last. */
    public Consumed takeConsumed() {
        Consumed taken = queried.plus(stored.takeConsumed());
        queried = Consumed.NOTHING;
        return taken;
    }

    /** Whether another transaction has changed an item since this one read it. */
    public boolean isOutdated(ItemId id) {
        TrackedItem known = transaction.items().tracked(id);
        return known != null && known.isRead() && !Objects.equals(known.before(), new StoredItems(store).take(id));
    }
}
