package io.partita.tck.benchmark;

import io.partita.shell.PartitaCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;

/** The other ways to load a table, on a server of this build and on one of a release. Each uses its own driver and commands. */
record LoadsBesideRelease(Settings settings, Report report, Path directory) {
    private static final int WARM_UP_ROWS = 100_000;
    private static final int BATCH = 1_000;

    private interface Load {
        void run() throws Exception;
    }

    void run() throws Exception {
        String released = System.getProperty("released.jar");
        if (released == null) {
            report.heading("no loads beside a release: name its jar with -Dreleased.jar=PATH");
            return;
        }
        Map<String, Double> theirs = measure("release", released);
        Map<String, Double> ours = measure("build", System.getProperty("java.class.path"));
        report.heading("loads of " + settings.rows() + " rows; in seconds");
        report.line("  %-48s %8s %10s %6s", "", "release", "this build", "ratio");
        ours.forEach((name, our) ->
                report.line("  %-48s %8.2f %10.2f %6.2f", name, theirs.get(name), our, theirs.get(name) / our));
    }

    private Map<String, Double> measure(String name, String classPath) throws Exception {
        try (BulkServer server = BulkServer.start(directory.resolve(name), classPath);
                Connection port = server.connect();
                Connection own = BesideRelease.driver(classPath).connect(server.url(), new Properties())) {
            Loads loads = new Loads(server, classPath, port, own, new LinkedHashMap<>());
            loads.run(directory, Math.min(settings.rows(), WARM_UP_ROWS));
            loads.run(directory, settings.rows());
            return loads.seconds();
        }
    }

    private record Loads(
            BulkServer server, String classPath, Connection port, Connection own, Map<String, Double> seconds) {
        void run(Path directory, int rows) throws Exception {
            Path first = Orders.write(directory.resolve("first.csv"), 0, rows);
            Path second = Orders.write(directory.resolve("second.csv"), rows, 2 * rows);
            Orders.create(port);
            time("JDBC batches of " + BATCH, "orders", rows, () -> insert(rows, true));
            Orders.create(port);
            time("the same in one transaction", "orders", rows, () -> insert(rows, false));
            Orders.create(port);
            time("partita import", "orders", rows, () -> runImport(first));
            Orders.execute(port, "BACKUP TABLE orders");
            time("a restore", "copied", rows, () -> Orders.execute(port, "RESTORE TABLE orders AS copied FROM BACKUP"));
            Orders.execute(
                    port,
                    "CREATE UNIQUE INDEX CONCURRENTLY ON orders (code)",
                    "ALTER TABLE orders ADD FOREIGN KEY (buyer) REFERENCES buyers");
            time("COPY into a table with rows and constraints", "orders", 2L * rows, () -> Orders.copy(port, second));
        }

        private void time(String name, String table, long rows, Load load) throws Exception {
            server.awaitIdle();
            long start = System.nanoTime();
            load.run();
            seconds.put(name, (System.nanoTime() - start) / 1e9);
            Orders.requireRows(port, table, rows);
        }

        private void insert(int rows, boolean commitsEach) throws SQLException {
            own.setAutoCommit(commitsEach);
            try (PreparedStatement insert = own.prepareStatement("INSERT INTO orders VALUES (?, ?, ?, ?, ?, ?)")) {
                for (int id = 0; id < rows; id++) {
                    int place = 0;
                    for (Object value : Orders.row(id)) {
                        insert.setObject(++place, value);
                    }
                    insert.addBatch();
                    if ((id + 1) % BATCH == 0 || id + 1 == rows) {
                        insert.executeBatch();
                    }
                }
            }
            own.setAutoCommit(true);
        }

        private void runImport(Path file) throws IOException, InterruptedException {
            Process command = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            classPath,
                            PartitaCommand.class.getName(),
                            "import",
                            file.toString(),
                            "--url",
                            server.url(),
                            "--table",
                            "orders")
                    .redirectErrorStream(true)
                    .start();
            String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (command.waitFor() != 0) {
                throw new IllegalStateException("partita import has failed: " + output);
            }
        }
    }
}
