package io.partita.planner.writes.transaction.atomic;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.KeyCondition;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import io.partita.planner.writes.transaction.item.WriteEvaluation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items of some rows of a large statement. Its draft owns their tables and undoes a failure, so they need neither locks nor a commit that
 * checks them. The caller sends the {@link #writes}. For one thread.
 */
public final class OwnedItems extends CurrentItems {
    private final Transaction part;
    private final Transaction outer;
    private final Map<ItemId, LastWrite> written = new HashMap<>();
    private final Map<String, List<WriteRequest>> requests = new LinkedHashMap<>();

    /** The written items that have a sort key, by table and partition key. */
    private final Map<ItemId, List<ItemId>> collections = new HashMap<>();

    private long bytes;

    private record LastWrite(WriteRequest last, @Nullable Item after) {}

    /** Says that the rows depend on a table that other clients may still write, or entail too many writes. */
    public static final class NeedsTransaction extends RuntimeException {
        private static final long serialVersionUID = 1;

        private NeedsTransaction() {
            super(null, null, false, false);
        }
    }

    /** @param part a transaction without items, which never commits */
    OwnedItems(Transaction part, Transaction outer) {
        super(part.store(), part, new StatementOrigin(1, "", false));
        this.part = part;
        this.outer = outer;
    }

    /** The writes of each table in their order. */
    public Collection<List<WriteRequest>> writes() {
        return requests.values();
    }

    /** The size of the items that it has written or replaced. */
    public long bytes() {
        return bytes;
    }

    private void requireOwned(String table) {
        if (!requests.containsKey(table) && !outer.owns(table)) {
            throw new NeedsTransaction();
        }
    }

    @Override
    public @Nullable Item read(ItemId id) {
        LastWrite known = written.get(id);
        return known == null ? super.read(id) : known.after();
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        requireOwned(request.table());
        WriteEvaluation evaluation = new WriteEvaluation(part.items().tables().current(request.table()), request);
        ItemId id = new ItemId(request.table(), evaluation.key());
        Item before = evaluation.needsItem() ? read(id) : null;
        if (!evaluation.isConditionTrue(before)) {
            throw StoreException.conditionFailed(request.options().returnItemOnFailure() ? before : null);
        }
        Item after = evaluation.after(before);
        LastWrite earlier = written.put(id, new LastWrite(request, after));
        if (earlier == null && id.key().sort() != null) {
            collections
                    .computeIfAbsent(collection(id.table(), id.key().partition()), first -> new ArrayList<>(1))
                    .add(id);
        }
        // All children of a parent write the same stamp.
        if (earlier == null || evaluation.needsItem() || !earlier.last().equals(request)) {
            requests.computeIfAbsent(id.table(), first -> new ArrayList<>()).add(request);
            bytes += Math.max(before == null ? 0 : before.sizeBytes(), after == null ? 0 : after.sizeBytes());
        }
        if (written.size() > limit() || bytes > TransactionLimit.PARTITA.bytes()) {
            throw new NeedsTransaction();
        }
        return new WriteResponse(evaluation.returned(before, after), Consumed.NOTHING);
    }

    private static ItemId collection(String table, AttributeValue partition) {
        return new ItemId(table, PrimaryKey.of(partition));
    }

    @Override
    public void forEach(String table, KeySchema schema, KeyCondition range, Predicate<Item> visitor) {
        requireOwned(table);
        ItemId collection = collection(table, range.partition());
        Set<ItemId> own = new LinkedHashSet<>(
                written.containsKey(collection)
                        ? List.of(collection)
                        : collections.getOrDefault(collection, List.of()));
        List<Item> items = own.stream()
                .map(this::read)
                .filter(item -> item != null && range.matches(schema, item))
                .toList();
        if (items.stream().allMatch(visitor)) {
            forEachStored(table, schema, range, own::contains, visitor);
        }
    }

    /** A new child waits for the lock of its parent. That row cannot go meanwhile, so it is not read again. */
    @Override
    public boolean lock(Stream<Lock> locks) {
        if (outer.locking().locksMoreParents()) {
            List<Lock> parents =
                    locks.filter(lock -> lock.mode() == LockMode.FOR_KEY_SHARE).toList();
            if (!parents.isEmpty()) {
                outer.locking().lock(parents);
            }
        }
        return false;
    }

    @Override
    public @Nullable Item findLocked(
            Function<Function<ItemId, @Nullable Item>, @Nullable Item> search,
            Function<@Nullable Item, List<Lock>> locks) {
        Item found = search.apply(this::read);
        if (found != null && outer.locking().locksMoreParents()) {
            lock(locks.apply(found).stream());
        }
        return found;
    }

    @Override
    public void depend(ItemId id, Set<String> attributes) {
        requireOwned(id.table());
    }

    @Override
    public void dependOnAll(ItemId id) {
        requireOwned(id.table());
    }

    @Override
    public void dependIfRoom(ItemId id, Set<String> attributes) {
        requireOwned(id.table());
    }

    @Override
    public boolean keepsParentsOf(String child) {
        return outer.owns(child);
    }

    @Override
    public void require(ItemId id, Condition condition, long schemaVersion, Supplier<QueryException> violation) {
        requireOwned(id.table());
    }

    @Override
    public void explain(ItemId id, Supplier<QueryException> violation) {
        requireOwned(id.table());
    }

    @Override
    public int limit() {
        return TransactionLimit.PARTITA.items();
    }
}
