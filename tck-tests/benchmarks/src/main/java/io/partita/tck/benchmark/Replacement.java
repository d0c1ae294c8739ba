package io.partita.tck.benchmark;

import io.partita.tck.benchmark.process.PartitaNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process of a cluster is lost for good, with some data: how fast another one has a copy of it all. */
final class Replacement {
    private static final String TABLE = "replaced";
    private static final int ITEM_BYTES = 4_000;
    private static final int ITEMS = 40_000;

    /** In the zone of the one that joins. */
    private static final int LOST = 0;

    private static final String APPLIED = "partita_replica_applied_index";
    private static final String TASKS = "partita_cluster_tasks";

    private final Report report;
    private final Path directory;

    Replacement(Report report, Path directory) {
        this.report = report;
        this.directory = directory;
    }

    void run() throws IOException, InterruptedException {
        try (PartitaNodes nodes = PartitaNodes.start(directory, List.of("--replace-after=PT5S"))) {
            nodes.grow();
            try (ItemRequests requests = new ItemRequests(nodes.port(2), 0)) {
                requests.createTable(TABLE);
                requests.fill(TABLE, ITEMS, ITEM_BYTES);
            }
            Map<String, Long> lost = nodes.metric(LOST, APPLIED);
            nodes.node(LOST).kill();
            while (nodes.metric(1, TASKS).isEmpty() && nodes.metric(2, TASKS).isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            long start = System.nanoTime();
            while (!isReplaced(nodes, lost)) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            double megabytes = (double) ITEMS * ITEM_BYTES / (1 << 20);
            report.heading("a process is lost with its replicas of " + lost.size() + " sets, which hold a table");
            report.line(
                    "  %.0f MB are with others after %.1f s, %.0f MB a second",
                    megabytes, seconds, megabytes / seconds);
        }
    }

    /** Whether every set has three replicas again that have as much of the log as the lost one had. */
    private static boolean isReplaced(PartitaNodes nodes, Map<String, Long> lost) throws InterruptedException {
        for (Map.Entry<String, Long> set : lost.entrySet()) {
            int replicas = 0;
            for (int node = 0; node < nodes.size(); node++) {
                long applied = node == LOST ? 0 : nodes.metric(node, APPLIED).getOrDefault(set.getKey(), 0L);
                replicas += applied >= set.getValue() ? 1 : 0;
            }
            if (replicas < 3) {
                return false;
            }
        }
        return true;
    }
}
