package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.UpkeepCommand;
import io.partita.engine.partitions.keyspace.Origin;
import io.partita.engine.partitions.keyspace.OriginRows;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.changes.DirtyKeys;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stages the origins of the items of global tables. */
public final class OriginWriter {
    private final StagedWrites writes;

    public OriginWriter(StagedWrites writes) {
        this.writes = writes;
    }

    private @Nullable Item row(byte[] rowKey) {
        byte[] bytes = writes.get(rowKey);
        return bytes == null ? null : ItemEncoding.decode(bytes);
    }

    /** The origin of an item as it is staged, or null if nothing is known of it. */
    @Nullable
    Origin of(Table table, byte[] storageKey, @Nullable Item item) {
        return OriginRows.origin(
                row(OriginRows.key(storageKey)), item, table.replication().region());
    }

    /**
     * The origin after a write in this region. It is above the one before, whatever the clocks say. A write that changes
     * nothing keeps it, because the stream has no record that would take a new one to the other regions.
     */
    Origin after(Table table, byte[] storageKey, ChangeRecord change) {
        Origin before = of(table, storageKey, change.before());
        if (before != null && Objects.equals(change.before(), change.after())) {
            return before;
        }
        return new Origin(
                before == null ? change.time() : Math.max(change.time(), before.time() + 1),
                table.replication().region());
    }

    void stage(PartitionPlace place, byte[] storageKey, ChangeRecord change, Origin origin) {
        byte[] rowKey = OriginRows.key(storageKey);
        writes.batch().put(rowKey, OriginRows.encode(storageKey, origin, change.after() == null));
        if (place.partition().relocation() != null) {
            DirtyKeys.stage(writes.batch(), place.partition().id(), rowKey, change.sequence());
        }
    }

    /**
     * Removes old tombstones. One that is ahead of the replica set stays: a later write here must get a higher origin.
     *
     * @param now the time of the replica set
     */
    public void forget(UpkeepCommand.ForgetTombstones forget, long now) {
        Condition isOld = OriginRows.tombstones(Math.min(forget.time(), now));
        for (byte[] storageKey : forget.storageKeys()) {
            byte[] rowKey = OriginRows.key(storageKey);
            Item row = row(rowKey);
            if (row != null && isOld.test(row)) {
                writes.batch().delete(rowKey);
            }
        }
    }
}
