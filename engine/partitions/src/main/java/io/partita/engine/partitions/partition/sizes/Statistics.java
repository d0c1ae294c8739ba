package io.partita.engine.partitions.partition.sizes;

import io.partita.engine.api.table.TableDescription.Size;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.changes.SplitRecords;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.WriteBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How many items and bytes each partition holds of its table or index, and of each local index beside. Counted
 * exactly, and written in the batch of the change that is counted; what partitions held that were split since is counted where it was
 * until then. Reading is safe on any thread; changes come from
 * one at a time.
 */
public final class Statistics {
    private final Map<Integer, PartitionSize> partitions = new ConcurrentHashMap<>();
    private final SplitRecords estimates;
    private final List<PartitionSize> touched = new ArrayList<>();

    /** What takes the place of partitions that are gone with the commit; they may be there again and be counted anew. */
    private final Map<Integer, PartitionSize> renewed = new HashMap<>();

    private Statistics(SplitRecords estimates) {
        this.estimates = estimates;
    }

    public static Statistics read(OrderedStore store) {
        Statistics statistics =
                new Statistics(SplitRecords.read(store, SystemKeys.allEstimates(), SystemKeys::estimate));
        try (OrderedStore.Entries rows = store.range(
                SystemKeys.allStatistics().from(), SystemKeys.allStatistics().to(), false)) {
            while (rows.next()) {
                byte[] key = rows.key();
                int partition = SystemKeys.lastId(key);
                statistics.partitions.put(partition, PartitionSize.decode(partition, rows.value()));
            }
        }
        return statistics;
    }

    /** The partitions of which only the sum with others is right, since they were split. */
    public SplitRecords estimates() {
        return estimates;
    }

    /** What a partition holds of a table or index. */
    public Size size(int partition, int keyspace) {
        PartitionSize size = partitions.get(partition);
        return size == null ? Size.ZERO : size.of(keyspace);
    }

    /** Counts a change that is being staged and can no longer fail. */
    public void add(int partition, int keyspace, long items, long bytes) {
        if (items == 0 && bytes == 0) {
            return;
        }
        PartitionSize again = renewed.get(partition);
        PartitionSize size = again == null ? partitions.computeIfAbsent(partition, PartitionSize::new) : again;
        if (size.add(keyspace, items, bytes)) {
            touched.add(size);
        }
    }

    /** Forgets what was counted of a partition, whose row is being removed. */
    public void stageRemoval(int partition) {
        renewed.put(partition, new PartitionSize(partition));
    }

    /** Adds what was counted to the batch, except of partitions that are gone with it. */
    public void writeTo(WriteBatch batch) {
        for (PartitionSize size : touched) {
            if (renewed.getOrDefault(size.partition(), size) == size) {
                batch.put(size.rowKey(), size.encode());
            }
        }
    }

    /** The batch was committed. */
    public void publish() {
        estimates.publish();
        touched.forEach(PartitionSize::publish);
        if (!renewed.isEmpty()) {
            renewed.keySet().forEach(partitions::remove);
            for (PartitionSize size : touched) {
                if (renewed.get(size.partition()) == size) {
                    partitions.put(size.partition(), size);
                }
            }
            renewed.clear();
        }
        touched.clear();
    }

    /** The batch was not committed. */
    public void discard() {
        estimates.discard();
        touched.forEach(PartitionSize::discard);
        touched.clear();
        renewed.clear();
    }
}
