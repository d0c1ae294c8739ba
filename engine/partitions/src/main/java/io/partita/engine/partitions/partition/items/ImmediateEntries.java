package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.TableDescription.Status;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Locality;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.index.IndexDifference;
import io.partita.engine.partitions.index.IndexEntry;
import io.partita.engine.partitions.index.TouchedEntries;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.StagedWrites;

/**
 * Stages the entries of global indexes in the commit of their item, which then needs no change record. A single engine always does so, and a
 * replica set for the tables that are gathered in it. Its own catalog and change log decide, so all its replicas agree.
 */
public final class ImmediateEntries {
    private final StagedWrites writes;
    private final Statistics statistics;
    private final ChangeLog changes;
    private final int replicaSetId;
    private final boolean isAlone;

    private final TouchedEntries touched = new TouchedEntries();

    public ImmediateEntries(
            StagedWrites writes, Statistics statistics, ChangeLog changes, int replicaSetId, boolean isAlone) {
        this.replicaSetId = replicaSetId;
        this.writes = writes;
        this.statistics = statistics;
        this.changes = changes;
        this.isAlone = isAlone;
    }

    /** Whether an index takes no more steps of its filling. No change record would correct a late one. */
    boolean isFilled(Table table, Index index) {
        return (isAlone || !table.locality().equals(Locality.NONE)) && index.status() == Status.ACTIVE;
    }

    public boolean isAlone() {
        return isAlone;
    }

    public TouchedEntries touched() {
        return touched;
    }

    /** Whether a step of the filling has to leave an entry out. Change records would correct it afterwards, but here there are none. */
    boolean isStale(Table table, Index index, byte[] key, byte[] entry) {
        return isAlone && touched.isStale(table, index, key, entry, writes::get);
    }

    /** Returns false, and stages nothing, while change records of the partition wait, or if the entries may lie elsewhere. */
    boolean tryStage(Table table, int partition, ChangeRecord change) {
        for (Index index : table.globalIndexes()) {
            if (index.status() == Status.CREATING) {
                touched.note(index, change.before());
            }
        }
        if (!hasEntriesHere(table) || changes.hasEarlier(partition)) {
            return false;
        }
        for (Index index : table.globalIndexes()) {

            stage(table, index, IndexDifference.of(index, change.before(), change.after()));
        }
        return true;
    }

    private boolean hasEntriesHere(Table table) {
        return isAlone || table.hasEntriesWithItemsIn(replicaSetId);
    }

    /** Counts attributes that an item has got and its entries have not, because the next write subtracts them with the rest of the item. */
    void countGrowth(Table table, Item item, long bytes) {
        if (!hasEntriesHere(table)) {
            return;
        }
        for (Index index : table.globalIndexes()) {
            byte[] key = index.definition().projection().kind() == IndexProjection.Kind.ALL
                    ? index.keyspace().keyOf(item)
                    : null;
            if (key != null) {
                statistics.add(index.partitions().owner(key).id(), index.id(), 0, bytes);
            }
        }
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

    /** A filled index has every earlier change, so most entries need no lookup. */
    private boolean isStored(Table table, Index index, IndexEntry entry) {
        return (isFilled(table, index) && entry.hasUsualKey(table, index)) || writes.get(entry.storageKey()) != null;
    }

    private void count(Index index, IndexEntry entry, long sign) {
        statistics.add(
                index.partitions().owner(entry.storageKey()).id(),
                index.id(),
                sign,
                sign * entry.item().sizeBytes());
    }
}
