package io.partita.tck.benchmark;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/** The reads of the {@link Shop} on three nodes beside a strong read by key, and what they cost the writers of their tables. */
final class ClusterLookups {
    private static final String BY_KEY = "strong read by key";
    private static final int CLIENTS = 8;

    /** The compilers of four JVMs compete with the clients for the processors. */
    private static final Duration COMPILING = Duration.ofSeconds(15);

    private final Settings settings;
    private final Report report;
    private final List<Connection> connections = new ArrayList<>();

    ClusterLookups(Settings settings, Report report) {
        this.settings = settings;
        this.report = report;
    }

    void run(Path directory) throws Exception {
        try (PartitaNodes nodes = PartitaNodes.start(directory, List.of("--split-load=0"))) {
            Callable<Connection> connecting = () -> DriverManager.getConnection(
                    "jdbc:partita://127.0.0.1:" + nodes.port(1) + "?execution=server&consistentReads=true",
                    "any",
                    "any");
            try {
                Shop.load(ServerComparison.of(settings, report, "three nodes", connecting));
                Map<String, List<Workload.Operation>> readers = new LinkedHashMap<>();
                readers.put(BY_KEY, warmClients(connecting, Shop.BY_KEY));
                readers.put("by a unique column", warmClients(connecting, Shop.BY_MAIL));
                readers.put("ten by a foreign key", warmClients(connecting, Shop.BY_BUYER));
                readers.put("join of four tables", warmClients(connecting, Shop.JOINED));
                for (int threads : Settings.THREADS) {
                    compare(
                            "three nodes: reads, connections: " + threads,
                            readers,
                            clients -> Round.run(clients.subList(0, threads), settings.round()));
                }

                List<Workload.Operation> writers =
                        warmClients(connecting, ClusterLookups::writing).subList(0, CLIENTS);
                long paused = pausedWrites(nodes);
                compare(
                        "three nodes: " + CLIENTS + " writers beside " + CLIENTS + " readers",
                        readers,
                        clients -> beside(writers, clients.subList(0, CLIENTS)));
                report.line("  paused writes: %d", pausedWrites(nodes) - paused);
            } finally {
                for (Connection connection : connections) {
                    connection.close();
                }
            }
        }
    }

    private List<Workload.Operation> warmClients(Callable<Connection> connecting, ServerComparison.Work work)
            throws Exception {
        List<Workload.Operation> clients = new ArrayList<>();
        while (clients.size() < Collections.max(Settings.THREADS)) {
            Connection connection = connecting.call();
            connections.add(connection);
            clients.add(work.on(connection, connections.size()));
        }
        Round.run(clients.subList(0, 2), COMPILING);
        return clients;
    }

    private interface Measurement {
        Round.Outcome with(List<Workload.Operation> readers) throws Exception;
    }

    private void compare(String title, Map<String, List<Workload.Operation>> readers, Measurement measurement)
            throws Exception {
        List<Series> all = readers.keySet().stream().map(Series::new).toList();
        for (int round = 0; round < settings.rounds(); round++) {
            for (Series series : all) {
                series.add(measurement.with(readers.get(series.name())));
            }
        }
        report.table(title, true, all);
        all.stream().skip(1).forEach(series -> report.ratio(all, series.name(), BY_KEY));
    }

    /** Returns the outcome of the writers. */
    private Round.Outcome beside(List<Workload.Operation> writers, List<Workload.Operation> readers) throws Exception {
        Duration length = settings.round().multipliedBy(2);
        FutureTask<Round.Outcome> reads = new FutureTask<>(() -> Round.run(readers, length));
        new Thread(reads).start();
        Round.Outcome writes = Round.run(writers, length);
        reads.get();
        return writes;
    }

    /** Changes a random buyer or sale. */
    private static Workload.Operation writing(Connection connection, long seed) throws SQLException {
        SplittableRandom random = new SplittableRandom(seed);
        PreparedStatement update = connection.prepareStatement(
                seed % 2 == 0
                        ? "UPDATE buyers SET name = 'Buyer ' || ? WHERE id = ?"
                        : "UPDATE sales SET placed = ? WHERE id = ?");
        return new Workload.Operation() {
            @Override
            public long run() throws SQLException {
                update.setInt(1, random.nextInt(Integer.MAX_VALUE));
                update.setInt(2, random.nextInt(Shop.BUYERS));
                return update.executeUpdate();
            }

            @Override
            public void close() throws SQLException {
                update.close();
            }
        };
    }

    private static long pausedWrites(PartitaNodes nodes) throws InterruptedException {
        long paused = 0;
        for (int node = 0; node < nodes.size(); node++) {
            for (long ofSet : nodes.metric(node, "partita_writes_paused_total").values()) {
                paused += ofSet;
            }
        }
        return paused;
    }
}
