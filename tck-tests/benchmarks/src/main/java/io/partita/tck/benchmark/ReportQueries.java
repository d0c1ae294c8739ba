package io.partita.tck.benchmark;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a reporting tool asks of one large table: in memory beside H2 and DuckDB, and through a server beside PostgreSQL. */
final class ReportQueries {
    /** The queries by their names. */
    static final List<Map.Entry<String, String>> QUERIES = List.of(
            Map.entry("filter", "SELECT id, amount FROM sales WHERE quantity = 7 AND amount > 900"),
            Map.entry("group", "SELECT region, COUNT(*), SUM(amount), MAX(quantity) FROM sales GROUP BY region"),
            Map.entry(
                    "join",
                    "SELECT c.city, SUM(s.amount) FROM sales s JOIN customers c ON c.id = s.customer GROUP BY c.city"),
            Map.entry("top 20", "SELECT id, amount FROM sales ORDER BY amount DESC, id LIMIT 20"),
            Map.entry("distinct count", "SELECT COUNT(DISTINCT customer) FROM sales"));

    private static final int SALES = 200_000;
    private static final int CUSTOMERS = 5_000;
    private static final int ROWS_OF_AN_INSERT = 500;
    private static final int RUNS = 7;

    private final Report report;
    private final Path directory;

    ReportQueries(Report report, Path directory) {
        this.report = report;
        this.directory = directory;
    }

    void run() throws Exception {
        try (Connection ours = loaded(DriverManager.getConnection("jdbc:partita:mem:?scanPolicy=allow"))) {
            compare("in memory", ours, DriverManager.getConnection("jdbc:h2:mem:;OPTIMIZE_REUSE_RESULTS=0"));
            if (DriverManager.drivers()
                    .anyMatch(driver -> driver.getClass().getName().startsWith("org.duckdb."))) {
                compare("in memory", ours, DriverManager.getConnection("jdbc:duckdb:"));
            } else {
                report.heading("no comparison with DuckDB: build with -Pduckdb");
            }
        }
        List<String> options = List.of("server", "--no-auth", "--data=" + directory.resolve("reports"));
        try (ServingProcess server = new ServingProcess(FreePorts.one(), directory.resolve("reports.log"), options)
                        .start()
                        .awaitReady();
                PostgreSqlServer peer = PostgreSqlServer.startDurable();
                Connection ours = loaded(DriverManager.getConnection(server.url() + "?scanPolicy=allow"))) {
            compare("through a server", ours, peer.connect(""));
        }
    }

    private void compare(String place, Connection ours, Connection empty) throws SQLException {
        try (Connection theirs = loaded(empty)) {
            QueryComparison comparison = new QueryComparison(report, ours, theirs, RUNS);
            comparison.heading(SALES + " rows, " + place);
            for (Map.Entry<String, String> query : QUERIES) {
                comparison.compare(query.getKey(), query.getValue());
            }
        }
    }

    private static Connection loaded(Connection connection) throws SQLException {
        return loaded(connection, SALES);
    }

    static Connection loaded(Connection connection, int sales) throws SQLException {
        SplittableRandom random = new SplittableRandom(42);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE customers (id INT PRIMARY KEY, name VARCHAR(40), city VARCHAR(20))");
            statement.execute(
                    "CREATE TABLE sales (id INT PRIMARY KEY, customer INT, region VARCHAR(20), quantity INT, amount DECIMAL(10, 2), note VARCHAR(60))");
            insert(statement, "customers", CUSTOMERS, id -> "'Customer " + id + "', 'city-" + random.nextInt(50) + "'");
            insert(
                    statement,
                    "sales",
                    sales,
                    id -> random.nextInt(CUSTOMERS) + ", 'region-" + random.nextInt(12) + "', " + random.nextInt(1, 21)
                            + ", " + BigDecimal.valueOf(random.nextInt(100_000), 2) + ", 'the note of sale number " + id
                            + "'");
        }
        return connection;
    }

    private static void insert(Statement statement, String table, int rows, IntFunction<String> values)
            throws SQLException {
        for (int first = 0; first < rows; first += ROWS_OF_AN_INSERT) {
            statement.execute(IntStream.range(first, first + ROWS_OF_AN_INSERT)
                    .mapToObj(id -> "(" + id + ", " + values.apply(id) + ")")
                    .collect(Collectors.joining(", ", "INSERT INTO " + table + " VALUES ", "")));
        }
    }
}
