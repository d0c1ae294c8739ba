package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.TransactionId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the locks that the new children of one parent hold together. Each child needs the parent to exist, and replaces the parent's stamp with any
 * new value, so their order does not matter. Such a lock lies under the key of its item followed by its transaction: within the item's partition, but
 * out of the way of a read by key. For the thread that stages.
 */
public final class SharedLocks {
    private static final int ID_BYTES = 2 * Long.BYTES;

    /** By item, with what is staged. */
    private final Map<ByteBuffer, Integer> holders = new HashMap<>();

    /** What the staged batch has added to those numbers. */
    private final Map<ByteBuffer, Integer> staged = new HashMap<>();

    SharedLocks() {}

    public static byte[] lockKey(byte[] storageKey, TransactionId holder) {
        return ByteBuffer.allocate(storageKey.length + ID_BYTES)
                .put(storageKey)
                .putLong(holder.millis())
                .putLong(holder.random())
                .array();
    }

    public static byte[] itemKey(byte[] lockKey) {
        return Arrays.copyOf(lockKey, lockKey.length - ID_BYTES);
    }

    /** Whether a write replaces a stamp whatever it was, provided that its table is one of guards. */
    public static boolean replacesStamp(ItemCommand write) {
        return write instanceof ItemCommand.PutItem put
                && put.condition() == null
                && put.item().get(GuardItems.VALUE) != null
                && put.item().get(GuardItems.ROW) != null
                && put.item().get(GuardItems.PARTITION) == null;
    }

    static boolean canShare(Table table, ItemCommand write) {
        return GuardOwners.isGuardTable(table.name())
                ? replacesStamp(write)
                : write instanceof ItemCommand.CheckItem
                        && new Condition.Exists(Path.of(table.key().partition().name())).equals(write.condition());
    }

    /** Whether another write may happen while its item has shared locks. */
    static boolean allows(Table table, ItemCommand write, @Nullable Item after) {
        return GuardOwners.isGuardTable(table.name()) ? replacesStamp(write) : after != null;
    }

    boolean has(byte[] storageKey) {
        return !holders.isEmpty() && holders.containsKey(ByteBuffer.wrap(storageKey));
    }

    /** Counts a lock that comes or goes, if it is shared. */
    void add(byte[] lockKey, PreparedItem lock, int change) {
        if (lock.outcome().isShared()) {
            ByteBuffer item = ByteBuffer.wrap(itemKey(lockKey));
            add(holders, item, change);
            add(staged, item, change);
        }
    }

    private static void add(Map<ByteBuffer, Integer> counts, ByteBuffer item, int change) {
        counts.merge(item, change, Integer::sum);
        counts.remove(item, 0);
    }

    void publish() {
        staged.clear();
    }

    void discard() {
        staged.forEach((item, change) -> add(holders, item, -change));
        staged.clear();
    }
}
