package io.partita.tck.cluster;

import org.junit.jupiter.api.Tag;

/** The contract, on a cluster of three nodes, with tables in one piece. */
@Tag("cluster")
@Tag("extended")
final class OnePartitionClusterStoreTest extends ClusterStoreTest {
    @Override
    int partitions() {
        return 1;
    }
}
