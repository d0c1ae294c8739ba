package io.partita.tck.benchmark;

import io.partita.tck.benchmark.data.Orders;
import io.partita.tck.benchmark.data.Sysbench;
import io.partita.tck.benchmark.process.BulkServer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Pgbench;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.fixtures.ThreeNodes;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;

/** SQL on three nodes with default options, beside PostgreSQL with two standbys. */
final class ReplicatedSql {
    private static final int ROWS = 100_000;
    private static final int BULK_ROWS = 300_000;
    private static final int THREADS = 8;
    private static final int FIRST_WARM_UP_SECONDS = 90;
    private static final int WARM_UP_SECONDS = 10;
    private static final String READ_WRITE = "oltp_read_write";
    private static final String WRITE_ONLY = "oltp_write_only";

    private final Settings settings;
    private final Report report;
    private final Path directory;
    private final SysbenchRates rates;
    private final List<Integer> ports = List.of(FreePorts.one(), FreePorts.one(), FreePorts.one());

    ReplicatedSql(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
        this.rates = new SysbenchRates(settings, report, directory);
    }

    void run() throws Exception {
        try (ThreeNodes cluster = ThreeNodes.in(directory, i -> List.of("--no-auth", "--pg-port=" + ports.get(i)));
                PostgreSqlServer peer = PostgreSqlServer.startReplicated()) {
            for (ServingProcess node : cluster.nodes()) {
                node.launch();
            }
            cluster.awaitReady();
            BulkServer first = new BulkServer(cluster.nodes(), ports.get(0));
            sysbench(first, peer);
            new Shop(report)
                    .run(ServerComparison.of(
                            settings, report, peer, cluster.nodes().get(0).url()));
            rates.compareTpcc(ports.get(0), peer);
            try (Connection ours = first.connect();
                    Connection theirs = peer.connect("")) {
                for (Connection each : List.of(ours, theirs)) {
                    Orders.execute(each, "DROP TABLE sale_lines, sales, goods, buyers");
                }
                new BulkStatements(settings, report, directory)
                        .compare("on three nodes", BULK_ROWS, false, first, theirs);
            }
        }
    }

    private void sysbench(BulkServer first, PostgreSqlServer peer) throws Exception {
        Sysbench ours = at(0, THREADS);
        Sysbench theirs = new Sysbench(peer.environment(), directory, ours.options());
        prepare("in new processes", ours, theirs);
        ours.measure(READ_WRITE, FIRST_WARM_UP_SECONDS);
        compare(
                "through one node",
                List.of(ours),
                theirs,
                READ_WRITE,
                WRITE_ONLY,
                "oltp_update_non_index",
                "oltp_read_only",
                "oltp_point_select");
        List<Sysbench> everywhere = List.of(at(0, 3), at(1, 3), at(2, 2));
        Sysbench.together(everywhere, READ_WRITE, FIRST_WARM_UP_SECONDS);
        compare("through all three nodes", everywhere, theirs, READ_WRITE);
        try (Connection connection = first.connect()) {
            Orders.execute(connection, "ALTER TABLE sbtest1 SET (placement = 'spread')");
        }
        ours.measure(READ_WRITE, 4 * WARM_UP_SECONDS);
        first.awaitIdle();
        compare("on a spread table", List.of(ours), theirs, READ_WRITE, WRITE_ONLY);
        ours.run(READ_WRITE, "cleanup");
        theirs.run(READ_WRITE, "cleanup");
        prepare("again", ours, theirs);
    }

    private Sysbench at(int node, int threads) {
        return new Sysbench(
                Pgbench.at(ports.get(node)).environment(),
                directory,
                List.of("--threads=" + threads, "--table-size=" + ROWS));
    }

    private void prepare(String title, Sysbench ours, Sysbench theirs) throws Exception {
        double our = secondsToPrepare(ours);
        double their = secondsToPrepare(theirs);
        report.line(
                "%nsysbench prepare, %s: Partita %.1f s, PostgreSQL %.1f s, ratio %.2f",
                title, our, their, their / our);
    }

    private static double secondsToPrepare(Sysbench client) throws Exception {
        long begun = System.nanoTime();
        client.run(READ_WRITE, "prepare");
        return (System.nanoTime() - begun) / 1e9;
    }

    private void compare(String title, List<Sysbench> ours, Sysbench theirs, String... scripts) throws Exception {
        report.heading("sysbench, " + THREADS + " threads, " + title);
        rates.columns();
        for (String script : scripts) {
            Sysbench.together(ours, script, WARM_UP_SECONDS);
            rates.compare(script, ours, theirs);
        }
    }
}
