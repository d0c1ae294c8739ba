package io.partita.engine.consensus.disk;

import io.partita.engine.partitions.metadata.ClusterState;
import io.partita.engine.partitions.partition.Replica;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.StoreBudget;
import io.partita.engine.storage.open.OrderedStores;
import java.nio.file.Path;

/** Reads the directory of a replica that is not running. */
public final class StoppedReplica {
    private StoppedReplica() {}

    /** Returns the state that a replica of the metadata set last flushed. After a crash, its log may be ahead. */
    public static ClusterState clusterState(Path directory) {
        Path current = ReplicaStore.current(directory);
        if (current == null) {
            return ClusterState.EMPTY;
        }
        try (OrderedStore store = OrderedStores.unloggedAt(current, StoreBudget.DEFAULT)) {
            return Replica.open(store, ClusterState.METADATA_SET_ID).cluster();
        }
    }
}
