package io.partita.engine.partitions.partition.items;

import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedTime;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import io.partita.engine.storage.OrderedReads;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Stages the steps of the sweep that converts items. A partition's progress is the generation, and the storage key at which it goes on. */
public record ConversionWriter(StagedCatalog catalog, StagedWrites writes, ItemWriter items, StagedTime time) {

    /** Whether the sweep takes a table. In a global table, a rewritten item would beat the writes that other regions have on their way. */
    public static boolean takes(Table table) {
        return table.conversions().generation() > 0 && !table.replication().isGlobal();
    }

    /** The keys of a partition that may still have items of earlier generations. */
    public static KeyRange rest(OrderedReads store, Table table, Partition partition) {
        KeyRange all = table.items().range(partition.range());
        byte[] row = store.get(SystemKeys.converted(partition.id()));
        return row == null
                        || ByteBuffer.wrap(row).getInt() != table.conversions().generation()
                ? all
                : new KeyRange(Arrays.copyOfRange(row, Integer.BYTES, row.length), all.to());
    }

    /** The step is outdated from the first item on that is locked, or has left the partition. */
    public Result stage(long sequence, UpkeepCommand.ConvertItems step) {
        PartitionPlace place = catalog.served(step.partition());
        if (place == null || !takes(place.table())) {
            return Result.Outdated.OUTDATED;
        }
        for (int i = 0; i < step.storageKeys().size(); i++) {
            byte[] key = step.storageKeys().get(i);
            if (!place.partition().range().contains(key)
                    || !items.stageConversion(sequence + i, time.next(), place, key)) {
                return Result.Outdated.OUTDATED;
            }
        }
        writes.batch()
                .put(
                        SystemKeys.converted(step.partition()),
                        ByteBuffer.allocate(Integer.BYTES + step.next().length)
                                .putInt(step.generation())
                                .put(step.next())
                                .array());
        return Result.Done.DONE;
    }
}
