package io.partita.tck.benchmark;

import io.partita.tck.benchmark.process.SingleServer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.sql.tpch.Queries;
import io.partita.tck.sql.tpch.TpchTables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.postgresql.PGConnection;

/** Reports in their third run, as a person sees them who tries a new one: TPC-H and further shapes, on durable servers of Partita and PostgreSQL. */
record FirstReports(Report report, Path directory) {
    private static final double SCALE = 0.3;
    private static final int REPORTED_RUN = 3;
    private static final int LATER_RUN = 10;
    private static final List<String> SALES = List.of(
            "CREATE TABLE buyers (id INT PRIMARY KEY, city VARCHAR(20))",
            "INSERT INTO buyers SELECT n - 1, 'city-' || n % 50 FROM generate_series(1, 50000) g (n)",
            "CREATE TABLE sales (id INT PRIMARY KEY, buyer INT, region VARCHAR(20), quantity INT, amount DECIMAL(10, 2), note VARCHAR(60))",
            """
            INSERT INTO sales SELECT n, n::bigint * 7919 % 50000, 'region-' || n % 12, n % 20 + 1, n::bigint * 104729 % 100000 * 0.01, 'the note of sale number ' || n
            FROM generate_series(1, 1500000) g (n)""");
    private static final List<Map.Entry<String, String>> SHAPES = List.of(
            Map.entry("a part of a text", "SELECT COUNT(*), SUM(amount) FROM sales WHERE note LIKE '%number 77%'"),
            Map.entry("an equal text", "SELECT COUNT(*), SUM(amount) FROM sales WHERE region = 'region-7'"),
            Map.entry(
                    "a join to 50,000 rows",
                    "SELECT b.city, SUM(s.amount) FROM sales s JOIN buyers b ON b.id = s.buyer GROUP BY b.city"),
            Map.entry("50,000 groups", "SELECT buyer, COUNT(*), SUM(amount) FROM sales GROUP BY buyer"));

    void run() throws Exception {
        int port = FreePorts.one();
        Map<String, Path> files = TpchTables.write(directory, SCALE);
        try (ServingProcess server = SingleServer.in(directory, port).launch();
                PostgreSqlServer peer = PostgreSqlServer.startDurable()) {
            server.awaitReady();
            try (Connection ours = DriverManager.getConnection(
                            "jdbc:postgresql://127.0.0.1:" + port + "/partita", "reader", "");
                    Connection theirs = peer.connect("")) {
                load(ours, files);
                load(theirs, files);
                TpchTables.execute(theirs, List.of("VACUUM"));
                heading("TPC-H, scale " + SCALE);
                double logarithms = 0;
                for (int query = 1; query <= Queries.COUNT; query++) {
                    logarithms += Math.log(compare("Q" + query, Queries.text(query), REPORTED_RUN, ours, theirs));
                }
                report.line("  geometric mean of the ratios: %.2f", Math.exp(logarithms / Queries.COUNT));
                heading("reports on 1.5 million rows");
                for (Map.Entry<String, String> shape : SHAPES) {
                    compare(shape.getKey(), shape.getValue(), REPORTED_RUN, ours, theirs);
                    compare("  run " + LATER_RUN, shape.getValue(), LATER_RUN - REPORTED_RUN, ours, theirs);
                }
            }
        }
    }

    private static void load(Connection connection, Map<String, Path> files) throws SQLException, IOException {
        TpchTables.execute(
                connection,
                TpchTables.definitions().stream()
                        .map(table -> table.replace("DECIMAL(12, 0)", "INT"))
                        .toList());
        for (Map.Entry<String, Path> file : files.entrySet()) {
            try (InputStream rows = Files.newInputStream(file.getValue())) {
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyIn("COPY " + file.getKey() + " FROM STDIN (DELIMITER '|')", rows);
            }
        }
        TpchTables.execute(connection, TpchTables.indexes("CREATE INDEX %s ON %s (%s)"));
        TpchTables.execute(connection, SALES);
        TpchTables.execute(connection, List.of("ANALYZE"));
    }

    private void heading(String title) {
        report.heading(title + ", in run " + REPORTED_RUN);
        report.line("  %-24s %12s %14s %8s", "", "Partita ms", "PostgreSQL ms", "ratio");
    }

    /** Returns how many times as fast Partita is in the last of some runs. */
    private double compare(String name, String text, int runs, Connection ours, Connection theirs) throws SQLException {
        double our = 0;
        double their = 0;
        for (int run = 0; run < runs; run++) {
            long start = System.nanoTime();
            long rows = QueryComparison.read(ours, text);
            long between = System.nanoTime();
            long expected = QueryComparison.read(theirs, text);
            our = (between - start) / 1e6;
            their = (System.nanoTime() - between) / 1e6;
            if (rows != expected) {
                throw new IllegalStateException(name + ": " + rows + " rows, and PostgreSQL has " + expected);
            }
        }
        report.line("  %-24s %12.0f %14.0f %8.2f", name, our, their, their / our);
        return their / our;
    }
}
