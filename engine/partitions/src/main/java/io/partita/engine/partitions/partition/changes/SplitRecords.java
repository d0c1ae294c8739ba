package io.partita.engine.partitions.partition.changes;

import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Rows of one kind, of which a partition has one or none; few, so all are in memory. Reading what is committed is safe on
 * any thread; changes come from one at a time.
 */
public final class SplitRecords {
    private final IntFunction<byte[]> key;
    private final Map<Integer, SplitRecord> committed = new ConcurrentHashMap<>();
    private final Map<Integer, Optional<SplitRecord>> staged = new HashMap<>();

    private SplitRecords(IntFunction<byte[]> key) {
        this.key = key;
    }

    /**
     * What a store has of them.
     *
     * @param rows all of the kind, whose keys end with the id of the partition
     * @param key the key of a partition's row
     */
    public static SplitRecords read(OrderedStore store, KeyRange rows, IntFunction<byte[]> key) {
        SplitRecords splitRecords = new SplitRecords(key);
        try (OrderedStore.Entries entries = store.range(rows.from(), rows.to(), false)) {
            while (entries.next()) {
                byte[] rowKey = entries.key();
                int partition = SystemKeys.lastId(rowKey);
                splitRecords.committed.put(partition, SplitRecord.decode(entries.value()));
            }
        }
        return splitRecords;
    }

    /** As committed. */
    public Map<Integer, SplitRecord> all() {
        return committed;
    }

    /** As committed; null if there is none. */
    public @Nullable SplitRecord of(int partition) {
        return committed.get(partition);
    }

    /** With what is staged. */
    public @Nullable SplitRecord stagedOf(int partition) {
        Optional<SplitRecord> change = staged.get(partition);
        return change == null ? committed.get(partition) : change.orElse(null);
    }

    public void stage(WriteBatch batch, int partition, SplitRecord splitRecord) {
        batch.put(key.apply(partition), splitRecord.encode());
        staged.put(partition, Optional.of(splitRecord));
    }

    public void stageRemoval(WriteBatch batch, int partition) {
        if (stagedOf(partition) != null) {
            batch.delete(key.apply(partition));
            staged.put(partition, Optional.empty());
        }
    }

    /** The batch was committed. */
    public void publish() {
        staged.forEach((partition, change) -> change.ifPresentOrElse(
                splitRecord -> committed.put(partition, splitRecord), () -> committed.remove(partition)));
        staged.clear();
    }

    /** The batch was not committed. */
    public void discard() {
        staged.clear();
    }
}
