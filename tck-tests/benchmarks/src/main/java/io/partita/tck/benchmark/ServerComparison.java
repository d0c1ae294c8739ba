package io.partita.tck.benchmark;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;

/** Partita beside PostgreSQL. Both are durable processes on the loopback network. */
final class ServerComparison {
    private static final Duration ROUND = Duration.ofSeconds(1);

    /** The JIT compilers of a client and a server need about so long on two cores that they share. */
    private static final Duration FIRST_WARM_UP = Duration.ofSeconds(20);

    private static final Duration WARM_UP = Duration.ofSeconds(4);

    private final Settings settings;
    private final Report report;
    private final List<Server> servers;
    private final Map<Server, Long> loadNanos = new HashMap<>();
    private long loadedRows;
    private Duration warmUp = FIRST_WARM_UP;

    private record Server(String name, Callable<Connection> connecting) {}

    /** What a section measures. */
    interface Section {
        void run(ServerComparison servers) throws Exception;
    }

    interface Binding {
        void bind(PreparedStatement insert, int row) throws SQLException;
    }

    /** Makes the operation of one thread. */
    interface Work {
        Workload.Operation on(Connection connection, long seed) throws SQLException;
    }

    private ServerComparison(Settings settings, Report report, List<Server> servers) {
        this.settings = settings;
        this.report = report;
        this.servers = servers;
    }

    /** Measures one server with users, which runs the statements in its sessions. */
    static void runInSessions(Settings settings, Report report, Path directory, Section section) throws Exception {
        Files.createDirectories(directory);
        try (ServingProcess signed = start(directory.resolve("signed"));
                PostgreSqlServer peer = PostgreSqlServer.startDurable()) {
            section.run(new ServerComparison(
                    settings,
                    report,
                    List.of(
                            new Server("PostgreSQL", () -> peer.connect("")),
                            signed("Partita, session", signed.url() + "?execution=server", directory))));
        }
    }

    /** Two databases that run already. */
    static ServerComparison of(Settings settings, Report report, PostgreSqlServer peer, String url) {
        return new ServerComparison(
                settings,
                report,
                List.of(
                        new Server("PostgreSQL", () -> peer.connect("")),
                        new Server("Partita", () -> DriverManager.getConnection(url))));
    }

    private static Server signed(String name, String url, Path directory) throws IOException {
        Properties key = new Properties();
        key.load(new StringReader(Files.readString(directory.resolve("signed/credentials/admin.env"))
                .replace("export ", "")));
        return new Server(
                name,
                () -> DriverManager.getConnection(
                        url, key.getProperty("AWS_ACCESS_KEY_ID"), key.getProperty("AWS_SECRET_ACCESS_KEY")));
    }

    private static ServingProcess start(Path data) throws Exception {
        return new ServingProcess(FreePorts.one(), Path.of(data + ".log"), List.of("server", "--data=" + data))
                .launch()
                .awaitReady();
    }

    /** Creates a table on each server, and fills it. */
    void load(List<String> definitions, String insertion, int rows, Binding binding) throws Exception {
        loadedRows += rows;
        for (Server server : servers) {
            try (Connection connection = server.connecting.call();
                    Statement statement = connection.createStatement()) {
                for (String definition : definitions) {
                    statement.execute(definition);
                }
                long begin = System.nanoTime();
                try (PreparedStatement insert = connection.prepareStatement(insertion)) {
                    for (int row = 0; row < rows; row++) {
                        binding.bind(insert, row);
                        insert.addBatch();
                        if (row % 500 == 499 || row == rows - 1) {
                            insert.executeBatch();
                        }
                    }
                }
                loadNanos.merge(server, System.nanoTime() - begin, Long::sum);
                if (server.name.equals("PostgreSQL")) {
                    statement.execute("VACUUM ANALYZE");
                }
            }
        }
    }

    /** Prints how long the rows of all loads since the last call have taken. */
    void reportLoads(String title) {
        report.heading(title + ": " + loadedRows + " rows in batches of 500");
        double ofPeer = loadNanos.getOrDefault(servers.get(0), 0L) / 1e9;
        for (Server server : servers) {
            double seconds = loadNanos.getOrDefault(server, 0L) / 1e9;
            report.line(
                    "  %-26s %8.2f s, %,10.0f rows a second, ratio %.2f",
                    server.name, seconds, loadedRows / seconds, ofPeer / seconds);
        }
        loadNanos.clear();
        loadedRows = 0;
    }

    void drop(List<String> tables) throws Exception {
        for (Server server : servers) {
            try (Connection connection = server.connecting.call();
                    Statement statement = connection.createStatement()) {
                for (String table : tables) {
                    statement.execute("DROP TABLE " + table);
                }
            }
        }
    }

    /** Prints the rate of the first second, and those after a warm-up for each number of connections. */
    void compare(String title, Work work) throws Exception {
        List<Connection> connections = new ArrayList<>();
        try {
            List<List<Workload.Operation>> operations = new ArrayList<>();
            for (Server server : servers) {
                List<Workload.Operation> ofServer = new ArrayList<>();
                for (int thread = 0; thread < Collections.max(Settings.THREADS); thread++) {
                    Connection connection = server.connecting.call();
                    connections.add(connection);
                    ofServer.add(work.on(connection, thread));
                }
                operations.add(ofServer);
            }
            measure(title + ", first second", operations, 1, 1);
            for (List<Workload.Operation> ofServer : operations) {
                // PostgreSQL has no compiler to wait for.
                Round.run(
                        ofServer.subList(0, 2),
                        ofServer.equals(operations.get(0))
                                ? WARM_UP
                                : Collections.max(List.of(warmUp, settings.warmUp())));
            }
            warmUp = WARM_UP;
            for (int threads : Settings.THREADS) {
                measure(title + ", warm", operations, threads, settings.rounds());
            }
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private void measure(String title, List<List<Workload.Operation>> operations, int threads, int rounds)
            throws Exception {
        List<Series> all =
                servers.stream().map(server -> new Series(server.name)).toList();
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < all.size(); i++) {
                all.get(i).add(Round.run(operations.get(i).subList(0, threads), ROUND));
            }
        }
        report.table(title + ", connections: " + threads, true, all);
        all.stream()
                .skip(1)
                .forEach(ours -> report.ratio(all, ours.name(), all.get(0).name()));
    }
}
