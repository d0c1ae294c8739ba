package io.partita.tck.benchmark;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Statements whose rows do not fit into the heap, on one and on ten million generated rows. Run it with -Xmx256m. */
final class SpilledQueries {
    /** The keys k are all different, and in no order. */
    private static final String ROWS =
            "(SELECT g, g * 7919 % 10000019 AS k, 'text ' || g AS s FROM GENERATE_SERIES(1, #) g)";

    private final Report report;

    SpilledQueries(Report report) {
        this.report = report;
    }

    void run() throws SQLException {
        report.heading("seconds with temporary files");
        report.line("  %-22s %10s %10s %8s", "", "1 million", "10 million", "ratio");
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:")) {
            measure(connection, "sort", "SELECT k, s FROM @ t ORDER BY k");
            measure(connection, "group", "SELECT k, COUNT(*), MAX(s) FROM @ t GROUP BY k");
            measure(connection, "distinct", "SELECT DISTINCT k, s FROM @ t");
            measure(connection, "join", "SELECT a.s, b.g FROM @ a JOIN @ b ON a.k = b.k");
            measure(connection, "window", "SELECT s, RANK() OVER w, SUM(g) OVER w FROM @ t WINDOW w AS (ORDER BY k)");
        }
    }

    private void measure(Connection connection, String name, String query) throws SQLException {
        seconds(connection, query, 1_000_000);
        double small = seconds(connection, query, 1_000_000);
        double large = seconds(connection, query, 10_000_000);
        report.line("  %-22s %10.1f %10.1f %8.1f", name, small, large, large / small);
    }

    private static double seconds(Connection connection, String query, int rows) throws SQLException {
        long start = System.nanoTime();
        long found = QueryComparison.read(connection, query.replace("@", ROWS).replace("#", String.valueOf(rows)));
        if (found != rows) {
            throw new IllegalStateException(query + " has " + found + " rows, not " + rows);
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
