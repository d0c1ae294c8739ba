package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.index.IndexEntry;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import java.util.Objects;

/**
 * Stages the entries of global indexes in the commit of their item, which then needs no change record. That takes a replica
 * that has all partitions and moves none, as in a store of one process.
 */
public final class ImmediateEntries {
    private final StagedWrites writes;
    private final Statistics statistics;
    private final ChangeLog changes;
    private final boolean isEnabled;

    /** The sequence number of the last change that has met the filling of an index. */
    private long lastWhileFilling;

    public ImmediateEntries(StagedWrites writes, Statistics statistics, ChangeLog changes, boolean isEnabled) {
        this.writes = writes;
        this.statistics = statistics;
        this.changes = changes;
        this.isEnabled = isEnabled;
    }

    /** Whether an index takes no more steps of its filling. No change record would correct a late one. */
    boolean isFilled(Index index) {
        return isEnabled && index.status() == Status.ACTIVE;
    }

    /** Whether an item has got another entry since a step of the filling read it. The write has then staged that entry. */
    boolean isOvertaken(Table table, Index index, byte[] entry, long readAt) {
        if (lastWhileFilling <= readAt) {
            return false;
        }
        Item read = ItemEncoding.decode(entry);
        byte[] item = writes.get(Objects.requireNonNull(table.items().keyOf(table.current(read))));
        IndexEntry now = item == null ? null : IndexEntry.of(index, ItemEncoding.decode(item));
        return now == null || !now.isStoredAs(read);
    }

    /** Returns false, and stages nothing, while change records of the partition wait, which an older release has left. */
    boolean tryStage(Table table, int partition, ChangeRecord change) {
        if (!isEnabled || changes.hasEarlier(partition)) {
            return false;
        }
        for (Index index : table.globalIndexes()) {
            if (!isFilled(index)) {
                lastWhileFilling = change.sequence();
            }
            stage(table, index, IndexDifference.of(index, change.before(), change.after()));
        }
        return true;
    }

    private void stage(Table table, Index index, IndexDifference difference) {
        IndexEntry before = difference.before();
        IndexEntry removed = difference.removed();
        IndexEntry put = difference.put();
        boolean puts = put != null && put.isAllowedIn(table, index);
        if (before != null && (removed != null || puts) && isStored(table, index, before)) {
            count(index, before, -1);
        }
        if (removed != null) {
            writes.batch().delete(removed.storageKey());
        }
        if (put != null && puts) {
            writes.batch().put(put.storageKey(), ItemEncoding.encode(put.item()));
            count(index, put, 1);
        }
    }

    /** A filled index has every earlier change, so only an entry that it may have refused needs a lookup. */
    private boolean isStored(Table table, Index index, IndexEntry entry) {
        return (isFilled(index) && entry.hasUsualKey(table, index)) || writes.get(entry.storageKey()) != null;
    }

    private void count(Index index, IndexEntry entry, long sign) {
        statistics.add(
                index.partitions().owner(entry.storageKey()).id(),
                index.id(),
                sign,
                sign * entry.item().sizeBytes());
    }
}
