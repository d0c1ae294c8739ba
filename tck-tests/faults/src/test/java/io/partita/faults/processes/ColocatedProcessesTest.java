package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A table leaves its replica set and gathers again under locking transfers, first without a fault and then with killed leaders. */
@Tag("cluster")
@Tag("extended")
class ColocatedProcessesTest {
    private static final int TRANSFERS = 200;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void noTransferIsLost(@TempDir Path directory) throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            cluster.start();
            try (LockingTransfers transfers = new LockingTransfers(cluster)) {
                transfers.awaitCommits(TRANSFERS);
                assertThat(transfers.replicaSets()).hasSize(1);
                transfers.takeLongest();
                transfers.failures().clear();
                transfers.place("spread");
                awaitSets(transfers, 3);
                transfers.place("colocated");
                awaitSets(transfers, 1);
                System.out.println("The longest transfer beside moves took "
                        + transfers.takeLongest().toMillis() + " ms");
                assertThat(transfers.failures()).isEmpty();

                // Each node leads a set, so one of the kills meets the leader of the home.
                for (int node = 0; node < cluster.size(); node++) {
                    transfers.place(node == 1 ? "colocated" : "spread");
                    transfers.awaitCommits(TRANSFERS / 10);
                    cluster.node(node).kill();
                    transfers.awaitCommits(TRANSFERS);
                    cluster.node(node).start();
                    cluster.awaitReady(node);
                    awaitSets(transfers, node == 1 ? 1 : 3);
                }
                transfers.finish();
            }
        }
    }

    private static void awaitSets(LockingTransfers transfers, int count) throws Exception {
        Eventually.holds(() -> assertThat(transfers.replicaSets()).hasSize(count));
        transfers.awaitCommits(TRANSFERS);
    }
}
