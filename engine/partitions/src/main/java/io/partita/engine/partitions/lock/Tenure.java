package io.partita.engine.partitions.lock;

import io.partita.engine.api.lock.Lock;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.metadata.ClusterState;
import org.jspecify.annotations.Nullable;

/**
 * The time in which one leader is responsible for the same locks.
 *
 * @param term in which this replica leads, or 0
 * @param rows null in a single engine
 */
public record Tenure(int replicaSetId, long term, @Nullable Catalogs rows) {
    /** The only replica of one process never has a predecessor. */
    public static final Tenure ALONE = new Tenure(ClusterState.METADATA_SET_ID, 1, null);

    /**
     * What a leader knows of the places of rows.
     *
     * @param own the copies that the replica has
     * @param ofNode all tables, as far as its node knows them */
    public record Catalogs(Catalog own, Catalog ofNode) {}

    /** Whether the row of a lock lies in another replica set, or is frozen on its way there. */
    boolean isElsewhere(Lock lock) {
        Table table = rows == null ? null : rows.own.table(lock.table());
        if (rows == null || (table != null && table.isGatheredIn(replicaSetId))) {
            return false;
        }
        Partition partition = RowPlaces.partition(table == null ? rows.ofNode : rows.own, lock);
        return partition != null && (table == null || !partition.isServedBy(replicaSetId));
    }

    /** The partition of a row by the replica's own catalog, or null. */
    @Nullable
    Partition partitionOf(Lock row) {
        return rows == null ? null : RowPlaces.partition(rows.own, row);
    }
}
