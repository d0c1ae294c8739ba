package io.partita.tck.benchmark;

import io.partita.tck.benchmark.data.Orders;
import io.partita.tck.benchmark.process.BulkServer;
import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** The statements of a migration on a large table, beside PostgreSQL. A second connection reads one row meanwhile. */
record BulkStatements(Settings settings, Report report, Path directory) {
    static final int WARM_UP_ROWS = 200_000;
    private static final long READ_EVERY_MILLIS = 20;
    private static final String READ = "SELECT n FROM orders WHERE id = 1";
    static final String COPY = "COPY orders FROM STDIN";
    static final List<String> STATEMENTS = List.of(
            COPY,
            "CREATE INDEX ON orders (buyer)",
            "CREATE UNIQUE INDEX ON orders (code)",
            "ALTER TABLE orders ADD FOREIGN KEY (buyer) REFERENCES buyers",
            "CREATE INDEX ON orders (lower(town))",
            "UPDATE orders SET n = n + 1",
            "CREATE TABLE copied AS SELECT * FROM orders",
            "DELETE FROM orders WHERE id % 2 = 0");

    void run() throws Exception {
        try (BulkServer server = BulkServer.start(directory);
                PostgreSqlServer peer = PostgreSqlServer.startDurable();
                Connection theirs = peer.connect("")) {
            compare("in a new process", Math.min(settings.rows(), WARM_UP_ROWS), false, server, theirs);
            compare("alone", settings.rows(), false, server, theirs);
            compare("each within BEGIN and COMMIT", settings.rows(), true, server, theirs);
        }
    }

    void compare(String title, int rows, boolean isInBlock, BulkServer server, Connection theirs) throws Exception {
        Path file = Orders.write(directory.resolve("orders.csv"), 0, rows);
        report.heading("statements on " + rows + " rows, " + title + "; in seconds");
        report.line(
                "  %-62s %10s %8s %6s %7s %10s %13s",
                "", "PostgreSQL", "Partita", "ratio", "its CPU", "CPU after", "longest read");
        Orders.create(theirs);
        // Its vacuum would otherwise run during Partita's turn.
        Orders.execute(theirs, "ALTER TABLE orders SET (autovacuum_enabled = false)");
        try (Connection ours = server.connect();
                Connection reader = server.connect()) {
            Orders.create(ours);
            Orders.execute(reader, READ);
            server.awaitIdle();
            for (String sql : STATEMENTS) {
                double their = seconds(theirs, sql, file, isInBlock);
                double before = server.cpuSeconds();
                FutureTask<Double> our = new FutureTask<>(() -> seconds(ours, sql, file, isInBlock));
                new Thread(our, "statement").start();
                double longest = longestRead(reader, our);
                double cpu = server.cpuSeconds() - before;
                report.line(
                        "  %-62s %10.2f %8.2f %6.2f %7.1f %10.1f %13.3f",
                        sql, their, our.get(), their / our.get(), cpu, server.awaitIdle(), longest);
            }
            requireResults(ours, rows);
        }
    }

    static void requireResults(Connection connection, int rows) throws SQLException {
        Orders.requireRows(connection, "copied", rows);
        Orders.requireRows(connection, "orders WHERE n = id % 100 + 1", rows / 2);
    }

    private static double seconds(Connection connection, String sql, Path file, boolean isInBlock)
            throws SQLException, IOException {
        long start = System.nanoTime();
        connection.setAutoCommit(!isInBlock);
        if (sql.equals(COPY)) {
            Orders.copy(connection, file);
        } else {
            Orders.execute(connection, sql);
        }
        // This commits the block.
        connection.setAutoCommit(true);
        return (System.nanoTime() - start) / 1e9;
    }

    private static double longestRead(Connection reader, Future<?> statement)
            throws SQLException, InterruptedException {
        long longest = 0;
        while (!statement.isDone()) {
            long start = System.nanoTime();
            Orders.execute(reader, READ);
            longest = Math.max(longest, System.nanoTime() - start);
            Thread.sleep(READ_EVERY_MILLIS);
        }
        return longest / 1e9;
    }
}
