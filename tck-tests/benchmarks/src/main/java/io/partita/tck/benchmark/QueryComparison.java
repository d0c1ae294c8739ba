package io.partita.tck.benchmark;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Queries that take milliseconds, executed in turns by two databases that have the same rows. */
final class QueryComparison {
    private static final double MILLISECOND = 1e6;

    /** A database is warm when a round is no faster than this share of the best before it. */
    private static final double SETTLED = 0.95;

    private static final long ROUND_NANOS = 300_000_000L;
    private static final int MOST_ROUNDS = 20;

    private final Report report;
    private final Connection ours;
    private final Connection theirs;
    private final String peer;
    private final int runs;

    /**
     * @param theirs has its rows already
     * @param runs of which the median is reported, after the times of both databases have settled
     */
    QueryComparison(Report report, Connection ours, Connection theirs, int runs) throws SQLException {
        this.peer = theirs.getMetaData().getDatabaseProductName();
        this.report = report;
        this.ours = ours;
        this.theirs = theirs;
        this.runs = runs;
        analyze(theirs);
    }

    void heading(String title) {
        report.heading(title);
        report.line("  %-34s %12s %12s %12s %8s", "", "rows", "Partita ms", peer + " ms", "ratio");
    }

    /** One line: how long either takes, and how many times as fast Partita is. */
    void compare(String name, String text) throws SQLException {
        List<Double> our = new ArrayList<>();
        List<Double> their = new ArrayList<>();
        long rows = 0;
        warmUp(ours, text);
        warmUp(theirs, text);
        for (int run = 0; run < runs; run++) {
            long start = System.nanoTime();
            rows = read(ours, text);
            long between = System.nanoTime();
            long expected = read(theirs, text);
            long end = System.nanoTime();
            if (rows != expected) {
                throw new IllegalStateException(name + ": " + rows + " rows, and " + peer + " has " + expected);
            }
            our.add((between - start) / MILLISECOND);
            their.add((end - between) / MILLISECOND);
        }
        double median = Series.median(our);
        double other = Series.median(their);
        report.line("  %-34s %,12d %12.2f %12.2f %8.2f", name, rows, median, other, other / median);
    }

    /** Repeats a query until two rounds in a row have not become faster. */
    private static void warmUp(Connection connection, String text) throws SQLException {
        double best = Double.MAX_VALUE;
        for (int round = 0, settled = 0; settled < 2 && round < MOST_ROUNDS; round++) {
            long start = System.nanoTime();
            int count = 0;
            for (; System.nanoTime() - start < ROUND_NANOS; count++) {
                read(connection, text);
            }
            double each = (double) (System.nanoTime() - start) / count;
            settled = each > SETTLED * best ? settled + 1 : 0;
            best = Math.min(best, each);
        }
    }

    /** Gives the planner of another database its statistics, which Partita samples by itself. */
    private static void analyze(Connection peer) throws SQLException {
        try (Statement statement = peer.createStatement()) {
            statement.execute("ANALYZE");
        }
    }

    /** Reads all cells of all rows. */
    static long read(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet results = statement.executeQuery(text)) {
            int columns = results.getMetaData().getColumnCount();
            long rows = 0;
            long length = 0;
            while (results.next()) {
                for (int column = 1; column <= columns; column++) {
                    String cell = results.getString(column);
                    length += cell == null ? 0 : cell.length();
                }
                rows++;
            }
            if (length < 0) {
                throw new IllegalStateException("texts of negative length");
            }
            return rows;
        }
    }
}
