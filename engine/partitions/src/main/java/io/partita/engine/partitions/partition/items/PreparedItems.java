package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.KeyRanges;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items of a replica that transactions have locked: between the preparation of a transaction and its end, no other write
 * changes them. One thread stages changes; everything public may be called by any number of threads and answers from what is committed.
 */
public final class PreparedItems {
    /** More are refused, so that lost coordinators cannot fill the memory. */
    public static final int MOST = 300_000;

    /** The limit for transactions of the ledger. It must stay, because all replicas have to apply old logs alike. */
    public static final int MOST_OF_LEDGER = 100_000;

    private static final byte[] PREFIX = {(byte) Space.PREPARED.code()};

    private final OrderedStore store;
    private final Map<ByteBuffer, TransactionId> committed = new ConcurrentHashMap<>();

    /** What takes the place of what is committed; empty where an item is unlocked. */
    private final Map<ByteBuffer, Optional<TransactionId>> staged = new HashMap<>();

    /** How many more items are locked with what is staged. */
    private int growth;

    private final SharedLocks shared = new SharedLocks();
    private final AtomicLong lockings = new AtomicLong();

    private PreparedItems(OrderedStore store) {
        this.store = store;
    }

    public static PreparedItems read(OrderedStore store) {
        PreparedItems items = new PreparedItems(store);
        KeyRange all = KeyRange.ofPrefix(PREFIX);
        try (OrderedStore.Entries rows = store.range(all.from(), all.to(), false)) {
            while (rows.next()) {
                byte[] key = rows.key();
                byte[] lockKey = Arrays.copyOfRange(key, PREFIX.length, key.length);
                PreparedItem lock = PreparedItem.decode(rows.value());
                items.committed.put(ByteBuffer.wrap(lockKey), lock.transaction());
                items.shared.add(lockKey, lock, 1);
            }
        }
        items.shared.publish();
        items.lockings.set(items.committed.isEmpty() ? 0 : 1);
        return items;
    }

    /** How many items are locked. */
    public int count() {
        return committed.size();
    }

    /** A number that is odd from before an item is locked in the store until no item is locked any more, and never comes back. */
    public long lockings() {
        return lockings.get();
    }

    /** The transactions that have locked items. */
    public Set<TransactionId> transactions() {
        return new HashSet<>(committed.values());
    }

    /** What a transaction is going to make of an item, or null if it is not locked. */
    public @Nullable PreparedItem get(byte[] storageKey) {
        if (committed.isEmpty() || !committed.containsKey(ByteBuffer.wrap(storageKey))) {
            return null;
        }
        byte[] row = store.get(row(storageKey));
        return row == null ? null : PreparedItem.decode(row);
    }

    /** Whether an item is locked in a state of the store. */
    public static boolean isLockedIn(OrderedReads state, byte[] storageKey) {
        return state.get(row(storageKey)) != null;
    }

    /** Whether any locked item fulfils a condition, by its storage key. */
    @SuppressWarnings("ByteBufferBackingArray") // keys are wrapped arrays
    public boolean has(Predicate<byte[]> condition) {
        return !committed.isEmpty() && committed.keySet().stream().anyMatch(key -> condition.test(key.array()));
    }

    /** The storage keys of the locked items that fulfil a condition, by their transactions. */
    @SuppressWarnings("ByteBufferBackingArray") // keys are wrapped arrays
    public Map<TransactionId, List<byte[]>> matching(Predicate<byte[]> condition) {
        Map<TransactionId, List<byte[]>> items = new HashMap<>();
        committed.forEach((key, id) -> {
            if (condition.test(key.array())) {
                items.computeIfAbsent(id, transaction -> new ArrayList<>()).add(key.array());
            }
        });
        return items;
    }

    /** Which transaction has locked an item, with what is staged; null if none has. */
    public @Nullable TransactionId holder(byte[] storageKey) {
        if (committed.isEmpty() && staged.isEmpty()) {
            return null;
        }
        ByteBuffer key = ByteBuffer.wrap(storageKey);
        Optional<TransactionId> change = staged.get(key);
        return change == null ? committed.get(key) : change.orElse(null);
    }

    /** Whether an item has {@link SharedLocks}, with what is staged. They have no {@link #holder}. */
    boolean isShared(byte[] storageKey) {
        return shared.has(storageKey);
    }

    /** Whether an item that has a holder exists, and does so afterwards whatever becomes of the holder. */
    static boolean outlastsHolder(StagedWrites writes, byte[] storageKey) {
        PreparedItem lock = PreparedItem.decode(Objects.requireNonNull(writes.get(row(storageKey))));
        return (lock.outcome().keepsItem() || lock.after() != null) && writes.get(storageKey) != null;
    }

    /** Whether another transaction has locked an item in some ranges, with what is staged. */
    @SuppressWarnings("ByteBufferBackingArray") // keys are wrapped arrays
    public boolean isLockedByOthers(KeyRanges ranges, TransactionId own) {
        return Stream.concat(committed.keySet().stream(), staged.keySet().stream())
                .map(ByteBuffer::array)
                .filter(ranges::contains)
                .map(this::holder)
                .anyMatch(holder -> holder != null && !holder.equals(own));
    }

    /** Refuses a transaction if too many items are locked. */
    public void checkRoom(int more, int most) {
        int locked = committed.size() + growth;
        if (locked + more > most) {
            throw new StoreException(
                    ErrorCode.THROTTLED,
                    "Transactions have locked " + locked + " items of a replica set, and the most is " + most);
        }
    }

    public void stage(StagedWrites writes, byte[] storageKey, PreparedItem item) {
        writes.batch().put(row(storageKey), item.encode());
        staged.put(ByteBuffer.wrap(storageKey), Optional.of(item.transaction()));
        growth++;
        shared.add(storageKey, item, 1);
        lockings.updateAndGet(number -> number | 1);
    }

    /** Unlocks an item; answers what was to become of it, or null if this transaction has not locked it. */
    public @Nullable PreparedItem stageRemoval(StagedWrites writes, byte[] storageKey, TransactionId transaction) {
        if (!transaction.equals(holder(storageKey))) {
            return null;
        }
        byte[] row = writes.get(row(storageKey));
        if (row == null) {
            throw new IllegalStateException("a locked item without its row");
        }
        writes.batch().delete(row(storageKey));
        staged.put(ByteBuffer.wrap(storageKey), Optional.empty());
        growth--;
        PreparedItem item = PreparedItem.decode(row);
        shared.add(storageKey, item, -1);
        return item;
    }

    /** The batch was committed. */
    public void publish() {
        if (!staged.isEmpty()) {
            staged.forEach((key, holder) -> {
                if (holder.isPresent()) {
                    committed.put(key, holder.get());
                } else {
                    committed.remove(key);
                }
            });
            shared.publish();
            discard();
        }
    }

    /** The batch was not committed. */
    public void discard() {
        staged.clear();
        growth = 0;
        shared.discard();
        if (committed.isEmpty()) {
            lockings.updateAndGet(number -> number + (number & 1));
        }
    }

    private static byte[] row(byte[] storageKey) {
        return ByteBuffer.allocate(PREFIX.length + storageKey.length)
                .put(PREFIX)
                .put(storageKey)
                .array();
    }
}
