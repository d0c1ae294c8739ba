package io.partita.tck.benchmark;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Pgbench;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** {@code pgbench} against a durable server of Partita and one of PostgreSQL, in alternating rounds. */
record PgbenchRates(Settings settings, Report report, Path directory) {
    private static final int ROWS_PER_SCALE = 100_000;
    private static final int WARM_UP_SECONDS = 40;
    private static final int ROUND_SECONDS = 3;

    void run() throws Exception {
        int port = FreePorts.one();
        int scale = Math.max(1, settings.rows() / ROWS_PER_SCALE);
        try (ServingProcess server = server(directory, port).launch();
                PostgreSqlServer peer = PostgreSqlServer.startDurable()) {
            server.awaitReady();
            Pgbench ours = Pgbench.at(port);
            Pgbench theirs = new Pgbench(peer.environment());
            report.heading("pgbench, scale " + scale + ", 16 clients, simple protocol");
            report.line("  Partita    -i %s", initialize(ours, scale));
            report.line("  PostgreSQL -i %s", initialize(theirs, scale));
            report.line("  %-12s %12s %12s %6s", "per second", "Partita", "PostgreSQL", "ratio");
            compare("select-only", ours, theirs);
            compare("tpcb-like", ours, theirs);
        }
    }

    /** Returns a durable server with PostgreSQL's protocol at a port, which the caller starts. */
    static ServingProcess server(Path directory, int port, String... options) {
        return new ServingProcess(
                FreePorts.one(),
                directory.resolve("server.log"),
                Stream.concat(
                                Stream.of(
                                        "server",
                                        "--no-auth",
                                        "--data=" + directory.resolve("data"),
                                        "--pg-port=" + port),
                                Stream.of(options))
                        .toList());
    }

    private static String initialize(Pgbench pgbench, int scale) throws Exception {
        String output = pgbench.run("-i", "-q", "-s" + scale);
        return output.substring(output.lastIndexOf("done in")).strip();
    }

    private void compare(String script, Pgbench ours, Pgbench theirs) throws Exception {
        rate(ours, script, WARM_UP_SECONDS);
        rate(theirs, script, ROUND_SECONDS);
        double[] our = new double[settings.rounds()];
        double[] their = new double[settings.rounds()];
        for (int round = 0; round < our.length; round++) {
            our[round] = rate(ours, script, ROUND_SECONDS);
            their[round] = rate(theirs, script, ROUND_SECONDS);
        }
        Arrays.sort(our);
        Arrays.sort(their);
        int median = our.length / 2;
        report.line("  %-12s %,12.0f %,12.0f %6.2f", script, our[median], their[median], our[median] / their[median]);
    }

    private static double rate(Pgbench pgbench, String script, int seconds) throws Exception {
        return Double.parseDouble(pgbench.run("-n", "-c16", "-j2", "-b" + script, "-T" + seconds)
                .replaceFirst("(?s).*tps = ([\\d.]+).*", "$1"));
    }
}
