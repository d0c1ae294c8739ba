package io.partita.engine.partitions.partition.tables;

import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.PartitionMap;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.CollectionKey;
import io.partita.engine.partitions.keyspace.HashRange;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.OriginRows;
import io.partita.engine.partitions.keyspace.Space;
import io.partita.engine.partitions.keyspace.SystemKeys;
import io.partita.engine.partitions.partition.changes.ChangeLog;
import io.partita.engine.partitions.partition.changes.DirtyKeys;
import io.partita.engine.partitions.partition.sizes.Statistics;
import io.partita.engine.partitions.partition.staging.StagedCatalog;
import io.partita.engine.partitions.partition.staging.StagedWrites;
import org.jspecify.annotations.Nullable;

/** Stages the removal of what lies under tables, indexes and partitions that are gone from the catalog, or from here. */
public final class DataRemoval {
    private final StagedCatalog catalog;
    private final StagedWrites writes;
    private final Statistics statistics;
    private final ChangeLog changes;

    public DataRemoval(StagedCatalog catalog, StagedWrites writes, Statistics statistics, ChangeLog changes) {
        this.catalog = catalog;
        this.writes = writes;
        this.statistics = statistics;
        this.changes = changes;
    }

    /** All that there is of a table and its indexes. */
    public void table(Table table) {
        remove(table.items().all());
        writes.batch().delete(SystemKeys.folded(table.id()));
        remove(KeyRange.ofPrefix(Space.COLLECTIONS.prefix(table.id())));
        rows(table.partitions());
        table.indexes().forEach(this::index);
        origins(table, null);
    }

    /**
     * The origins of a table that is no longer global.
     *
     * @param now null if the table is gone
     */
    void origins(Table old, @Nullable TableDefinition now) {
        if (old.replication().isGlobal()
                && (now == null
                        || !now.settings()
                                .replication()
                                .id()
                                .equals(old.replication().id()))) {
            remove(OriginRows.of(old.items()).all());
        }
    }

    /** All that there is of an index, unless a table has taken it over from a fork. */
    void index(Index index) {
        if (catalog.staged().partitionsOf(index.id()) != null) {
            return;
        }
        remove(index.keyspace().all());
        fills(index);
        if (index.isGlobal()) {
            rows(index.partitions());
        }
    }

    /** How far an index has been filled. */
    void fills(Index index) {
        remove(SystemKeys.allFills(index.id()));
        remove(SystemKeys.allFilled(index.id()));
    }

    private void rows(PartitionMap partitions) {
        for (Partition partition : partitions.partitions()) {
            rows(partition.id());
            if (partition.relocation() != null) {
                rows(partition.relocation().id());
            }
        }
    }

    /** What is kept of a partition beside its items or entries. */
    void rows(int partition) {
        writes.batch().delete(SystemKeys.converted(partition));
        statistics.stageRemoval(partition);
        statistics.estimates().stageRemoval(writes.batch(), partition);
        changes.stageRemoval(partition);
        changes.origins().stageRemoval(writes.batch(), partition);
        writes.batch().delete(SystemKeys.statistics(partition));
        writes.batch().delete(SystemKeys.move(partition));
        remove(KeyRange.ofPrefix(Space.CHANGES.prefix(partition)));
        remove(SystemKeys.allProgress(partition));
        dirtyKeys(partition);
    }

    /**
     * How far the indexes of this set had taken in changes of partitions that, by this copy, no longer exist. This set
     * refuses whatever arrives from those partitions from now on, because it applies the same log in order.
     */
    void pastProgress(Table table, int replicaSetId) {
        for (Index index : table.globalIndexes()) {
            for (Partition partition : index.partitions().partitions()) {
                if (partition.isKeptBy(replicaSetId)) {
                    writes.range(SystemKeys.allProgress(partition.idIn(replicaSetId))).keySet().stream()
                            .filter(key -> table.partitions().isPast(SystemKeys.lastId(key)))
                            .forEach(writes.batch()::delete);
                }
            }
        }
    }

    /** Which keys were written while a partition was being sent. */
    void dirtyKeys(int partition) {
        remove(DirtyKeys.all(partition));
    }

    /** The items of a table in a range of hashes, with their entries in local indexes. */
    public void items(Table table, HashRange hashes) {
        remove(table.items().range(hashes));
        remove(CollectionKey.range(table.id(), hashes));
        remove(OriginRows.of(table.items()).range(hashes));
        table.localIndexes().forEach(index -> entries(index, hashes));
    }

    /** The entries of an index in a range of hashes. */
    void entries(Index index, HashRange hashes) {
        remove(index.keyspace().range(hashes));
    }

    /** How far a partition has been read to fill an index. */
    void fill(Index index, int source) {
        writes.batch().delete(SystemKeys.fill(index.id(), source));
    }

    private void remove(KeyRange range) {
        writes.batch().deleteRange(range.from(), range.to());
    }
}
