package io.partita.tck.benchmark;

import io.partita.tck.benchmark.data.Sysbench;
import io.partita.tck.benchmark.process.SingleServer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Pgbench;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The scripts of {@code sysbench} against a durable server of Partita and one of PostgreSQL, in alternating rounds. */
record SysbenchRates(Settings settings, Report report, Path directory) {
    private static final List<String> SCRIPTS =
            List.of("oltp_point_select", "oltp_read_only", "oltp_write_only", "oltp_read_write");
    private static final int WARM_UP_SECONDS = 45;
    private static final int TPCC_WARM_UP_SECONDS = 100;
    private static final int ROUND_SECONDS = 4;
    private static final String TPCC = "tpcc.lua";

    void run() throws Exception {
        int port = FreePorts.one();
        int rows = 2 * settings.rows();
        List<String> options = List.of("--threads=8", "--table-size=" + rows);
        try (ServingProcess server = SingleServer.in(directory, port).launch();
                PostgreSqlServer peer = PostgreSqlServer.startDurable()) {
            server.awaitReady();
            Sysbench ours = new Sysbench(Pgbench.at(port).environment(), directory, options);
            Sysbench theirs = new Sysbench(peer.environment(), directory, options);
            ours.run(SCRIPTS.get(0), "prepare");
            theirs.run(SCRIPTS.get(0), "prepare");
            report.heading("sysbench, " + rows + " rows, 8 threads");
            columns();
            for (String script : SCRIPTS) {
                ours.measure(script, WARM_UP_SECONDS);
                compare(script, List.of(ours), theirs);
            }
            compareTpcc(port, peer);
        }
    }

    void compareTpcc(int port, PostgreSqlServer peer) throws Exception {
        String scripts = System.getProperty("tpcc");
        if (scripts == null) {
            report.line("%nsysbench-tpcc is left out; name its directory with -Dtpcc=PATH");
            return;
        }
        List<String> options = List.of("--threads=8", "--tables=1", "--scale=1", "--trx_level=RC");
        Sysbench ours = new Sysbench(Pgbench.at(port).environment(), Path.of(scripts), options);
        Sysbench theirs = new Sysbench(peer.environment(), Path.of(scripts), options);
        ours.run(TPCC, "prepare");
        theirs.run(TPCC, "prepare");
        ours.measure(TPCC, TPCC_WARM_UP_SECONDS);
        report.heading("sysbench-tpcc, 8 threads");
        columns();
        compare(TPCC, List.of(ours), theirs);
    }

    void columns() {
        report.line("  %-22s %12s %12s %6s %18s", "per second", "Partita", "PostgreSQL", "ratio", "their p99 in ms");
    }

    /** @param ours run at the same time */
    void compare(String script, List<Sysbench> ours, Sysbench theirs) throws Exception {
        theirs.measure(script, ROUND_SECONDS);
        List<Sysbench.Pace> our = new ArrayList<>();
        List<Sysbench.Pace> their = new ArrayList<>();
        for (int round = 0; round < settings.rounds(); round++) {
            our.add(Sysbench.together(ours, script, ROUND_SECONDS));
            their.add(theirs.measure(script, ROUND_SECONDS));
        }
        double rate = median(our, Sysbench.Pace::rate);
        double other = median(their, Sysbench.Pace::rate);
        report.line(
                "  %-22s %,12.0f %,12.0f %6.2f %9.1f %8.1f",
                script,
                rate,
                other,
                rate / other,
                median(our, Sysbench.Pace::slowMillis),
                median(their, Sysbench.Pace::slowMillis));
    }

    private static double median(List<Sysbench.Pace> rounds, Function<Sysbench.Pace, Double> figure) {
        return Series.median(rounds.stream().map(figure).toList());
    }
}
