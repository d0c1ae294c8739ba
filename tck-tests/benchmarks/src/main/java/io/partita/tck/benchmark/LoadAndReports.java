package io.partita.tck.benchmark;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.Map;
import java.util.SplittableRandom;
import org.postgresql.PGConnection;

/** A large COPY and the reports on its rows, through PostgreSQL's protocol, on a durable server of Partita and one of PostgreSQL. */
record LoadAndReports(Report report, Path directory) {
    private static final int SALES = 1_500_000;
    private static final int CUSTOMERS = 5_000;
    private static final int RUNS = QueryComparison.RUNS_FOR_PERCENTILE;

    void run() throws Exception {
        int port = FreePorts.one();
        Path file = writeSales();
        try (ServingProcess server = PgbenchRates.server(directory, port, "--pg-property=scanPolicy=allow")
                        .launch();
                PostgreSqlServer peer = PostgreSqlServer.startDurable()) {
            server.awaitReady();
            try (Connection ours = DriverManager.getConnection(
                            "jdbc:postgresql://127.0.0.1:" + port + "/partita", "reader", "");
                    Connection theirs = peer.connect("")) {
                report.heading("COPY of " + SALES + " rows");
                compareLoads("cold", ours, theirs, file);
                compareLoads("warm", ours, theirs, file);
                QueryComparison comparison = new QueryComparison(report, ours, theirs, RUNS);
                comparison.heading("reports on those rows");
                for (Map.Entry<String, String> query : ReportQueries.QUERIES) {
                    comparison.compare(query.getKey(), query.getValue());
                }
                report.heading("the same COPY as one transaction");
                try (Statement statement = ours.createStatement()) {
                    statement.execute("SET partita.edition = 2");
                }
                compareLoads("edition 2", ours, theirs, file);
            }
        }
    }

    private void compareLoads(String state, Connection ours, Connection theirs, Path file)
            throws SQLException, IOException {
        double our = load(ours, file);
        double their = load(theirs, file);
        report.line("  %s: Partita %.1f s, PostgreSQL %.1f s, ratio %.2f", state, our, their, their / our);
    }

    private Path writeSales() throws IOException {
        SplittableRandom random = new SplittableRandom(42);
        Path file = directory.resolve("sales.csv");
        try (Writer lines = Files.newBufferedWriter(file)) {
            for (int id = 0; id < SALES; id++) {
                lines.write(id + "," + random.nextInt(CUSTOMERS) + ",region-" + random.nextInt(12) + ","
                        + random.nextInt(1, 21) + "," + BigDecimal.valueOf(random.nextInt(100_000), 2) + ","
                        + LocalDate.of(2024, 1, 1).plusDays(random.nextInt(1_000)) + "," + random.nextBoolean()
                        + ",the note of sale number " + id + "\n");
            }
        }
        return file;
    }

    /** Creates the tables anew, and returns the seconds of the COPY. */
    private static double load(Connection connection, Path file) throws SQLException, IOException {
        try (Statement statement = connection.createStatement();
                InputStream rows = Files.newInputStream(file)) {
            statement.execute("DROP TABLE IF EXISTS customers, sales");
            statement.execute("CREATE TABLE customers (id INT PRIMARY KEY, city VARCHAR(20))");
            statement.execute("INSERT INTO customers SELECT n - 1, 'city-' || n % 50 FROM generate_series(1, "
                    + CUSTOMERS + ") g (n)");
            statement.execute(
                    "CREATE TABLE sales (id INT PRIMARY KEY, customer INT, region VARCHAR(20), quantity INT, amount DECIMAL(10, 2), sold DATE, paid BOOLEAN, note VARCHAR(60))");
            long start = System.nanoTime();
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY sales FROM STDIN (FORMAT csv)", rows);
            return (System.nanoTime() - start) / 1e9;
        }
    }
}
