package io.partita.tck.benchmark;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.benchmark.data.Orders;
import io.partita.tck.benchmark.process.BulkServer;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The {@link BulkStatements} on a table and on ten times its rows, in a session of Partita's driver that listens to their progress. */
record BulkGrowth(Settings settings, Report report, Path directory) {
    private static final int FACTOR = 10;

    void run() throws Exception {
        try (BulkServer server = BulkServer.start(directory);
                Connection connection =
                        DriverManager.getConnection(server.url() + "&dialect=postgresql&scanPolicy=allow")) {
            List<Double> unused =
                    measure(Math.min(settings.rows(), BulkStatements.WARM_UP_ROWS), List.of(), server, connection);
            List<Double> few = measure(settings.rows(), List.of(), server, connection);
            List<Double> many = measure(FACTOR * settings.rows(), few, server, connection);
            report.line("  %-62s %8.1f %7.1f", "all of them", sum(many), sum(many) / sum(few));
        }
    }

    private static double sum(List<Double> seconds) {
        return seconds.stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Returns the seconds of each statement, and prints them beside the earlier ones if there are any. */
    private List<Double> measure(int rows, List<Double> earlier, BulkServer server, Connection connection)
            throws Exception {
        Path file = Orders.write(directory.resolve("orders.csv"), 0, rows);
        report.heading("statements on " + rows + " rows; in seconds");
        report.line("  %-62s %8s %7s %10s %17s", "", "Partita", "factor", "CPU after", "without progress");
        Orders.create(connection);
        server.awaitIdle();
        List<Double> seconds = new ArrayList<>();
        for (String sql : BulkStatements.STATEMENTS) {
            Stopwatch watch = execute(connection, sql, file);
            report.line(
                    "  %-62s %8.1f %7s %10.1f %17.1f",
                    sql,
                    watch.seconds(),
                    earlier.isEmpty() ? "" : Math.round(10 * watch.seconds() / earlier.get(seconds.size())) / 10.0,
                    server.awaitIdle(),
                    watch.longestSilence());
            seconds.add(watch.seconds());
        }
        BulkStatements.requireResults(connection, rows);
        return seconds;
    }

    private static Stopwatch execute(Connection connection, String sql, Path file) throws SQLException, IOException {
        Stopwatch watch = new Stopwatch();
        try (PartitaStatement statement = connection.createStatement().unwrap(PartitaStatement.class);
                Reader rows = Files.newBufferedReader(file)) {
            statement.setProgressListener((task, done, total) -> watch.note());
            if (sql.equals(BulkStatements.COPY)) {
                statement.copyIn(Orders.COPY, rows);
            } else {
                statement.execute(sql);
            }
        }
        watch.note();
        return watch;
    }

    /** Measures the time up to its last note, and the longest time between two notes. */
    private static final class Stopwatch {
        private final long start = System.nanoTime();
        private long last = start;
        private long longest;

        synchronized void note() {
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
        }

        synchronized double seconds() {
            return (last - start) / 1e9;
        }

        synchronized double longestSilence() {
            return longest / 1e9;
        }
    }
}
