package io.partita.engine.partitions.partition.changes;

import io.partita.engine.partitions.command.MoveCommand.DirtyKey;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The dirty keys of partitions: keys that were written while their partition was being sent to another set, and must
 * be sent again. One row for each, with the number of the last write.
 */
public final class DirtyKeys {
    private DirtyKeys() {}

    public static void stage(WriteBatch batch, int partition, byte[] storageKey, long sequence) {
        batch.put(row(partition, storageKey), encode(sequence));
    }

    /** Removes the row unless the key has been written again. */
    public static void stageRemoval(StagedWrites writes, int partition, DirtyKey dirtyKey) {
        byte[] row = row(partition, dirtyKey.storageKey());
        byte[] sequence = writes.get(row);
        if (sequence != null && ByteBuffer.wrap(sequence).getLong() == dirtyKey.sequence()) {
            writes.batch().delete(row);
        }
    }

    public static KeyRange all(int partition) {
        return KeyRange.ofPrefix(Space.DIRTY_KEYS.prefix(partition));
    }

    /** Some keys of a partition, as a store has them. */
    public static List<DirtyKey> read(OrderedStore store, int partition, int max) {
        List<DirtyKey> dirtyKeys = new ArrayList<>();
        int prefix = Space.DIRTY_KEYS.prefix(partition).length;
        try (OrderedStore.Entries rows =
                store.range(all(partition).from(), all(partition).to(), false)) {
            while (dirtyKeys.size() < max && rows.next()) {
                byte[] key = rows.key();
                dirtyKeys.add(new DirtyKey(
                        Arrays.copyOfRange(key, prefix, key.length),
                        ByteBuffer.wrap(rows.value()).getLong()));
            }
        }
        return dirtyKeys;
    }

    private static byte[] row(int partition, byte[] storageKey) {
        byte[] prefix = Space.DIRTY_KEYS.prefix(partition);
        return ByteBuffer.allocate(prefix.length + storageKey.length)
                .put(prefix)
                .put(storageKey)
                .array();
    }

    private static byte[] encode(long sequence) {
        return ByteBuffer.allocate(Long.BYTES).putLong(sequence).array();
    }
}
