package io.partita.tck.sql.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.ConsumedUnits;
import io.partita.jdbc.PartitaStatement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everyday queries run under the default scan policy, and read at most twice the rows that PostgreSQL takes from its indexes,
 * plus 64. {@code -Dtraffic.orders=2000000} sets the size. At every size a customer has 20 orders, a day 288, and 400 are open.
 */
@Tag("ci")
class LargeTableTrafficTest {
    private static final int ORDERS = Integer.getInteger("traffic.orders", 16_000);
    private static final int CUSTOMERS = ORDERS / 20;
    private static final int ROWS_OF_AN_INSERT = 2_000;

    private static final String SCHEMA = """
            CREATE TABLE customers (id INT PRIMARY KEY, email TEXT UNIQUE, name TEXT)
            CREATE INDEX ON customers (name)
            CREATE TABLE items (id INT PRIMARY KEY, title TEXT)
            CREATE TABLE orders (id INT PRIMARY KEY, customer_id INT REFERENCES customers, item_id INT REFERENCES items, \
            status TEXT, ref TEXT, created_at TIMESTAMP, shipped_at TIMESTAMP, note TEXT)
            CREATE INDEX ON orders (customer_id)
            CREATE INDEX ON orders (created_at)
            CREATE INDEX ON orders (status, created_at)
            CREATE INDEX ON orders (ref)
            CREATE INDEX ON orders (id) WHERE shipped_at IS NULL
            """;

    private record Cost(long rows, long items, long ofPostgreSql, String statement) {
        static Cost parse(String line) {
            String[] parts = line.strip().split(" +", 4);
            return new Cost(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Long.parseLong(parts[2]), parts[3]);
        }

        String line() {
            return String.format(Locale.ROOT, "%3d %5d %7d  %s", rows, items, ofPostgreSql, statement);
        }
    }

    @Test
    void queriesReadAboutWhatTheyReturn(@TempDir Path directory) throws IOException, SQLException {
        List<Cost> expected =
                TrafficFile.ON_A_LARGE_TABLE.lines().stream().map(Cost::parse).toList();
        List<Cost> found = new ArrayList<>();
        String url = "jdbc:partita:file:" + directory;
        load(url);
        // A database that is opened again knows the sizes of its tables from the start.
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (Cost known : expected) {
                found.add(measured(statement, known));
            }
        }
        compare(TrafficFile.ON_A_LARGE_TABLE, found, expected);
    }

    @Test
    void keysOfSeveralColumnsAndCommonValuesNeedNoAnalyze() throws IOException, SQLException {
        List<Cost> expected =
                TrafficFile.WITH_TENANTS.lines().stream().map(Cost::parse).toList();
        List<Cost> found = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql&timeZone=UTC");
                Statement statement = connection.createStatement()) {
            for (String line : Files.readAllLines(Path.of("src/test/resources/helpdesk.sql"))) {
                statement.execute(line);
            }
            connection.setAutoCommit(false);
            for (Cost known : expected) {
                found.add(measured(statement, known));
                connection.rollback();
            }
        }
        compare(TrafficFile.WITH_TENANTS, found, expected);
    }

    private static void compare(TrafficFile part, List<Cost> found, List<Cost> expected) throws IOException {
        if (TrafficFile.isRecording()) {
            part.record(found.stream().map(Cost::line).toList());
            return;
        }
        assertThat(found)
                .hasSizeGreaterThanOrEqualTo(20)
                .allSatisfy(cost -> assertThat(cost.items()).isLessThanOrEqualTo(2 * cost.ofPostgreSql() + 64))
                .containsExactlyElementsOf(expected);
    }

    private static Cost measured(Statement statement, Cost known) throws SQLException {
        long rows = statement.execute(known.statement()) ? 0 : statement.getUpdateCount();
        try (ResultSet result = statement.getResultSet()) {
            while (result != null && result.next()) {
                rows++;
            }
        }
        ConsumedUnits consumed = statement.unwrap(PartitaStatement.class).consumed();
        return new Cost(rows, consumed.itemsRead(), known.ofPostgreSql(), known.statement());
    }

    private static void load(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String definition : SCHEMA.lines().toList()) {
                statement.execute(definition);
            }
            fill(statement, "customers", CUSTOMERS, "g, g || '@example.com', 'name' || g");
            fill(statement, "items", CUSTOMERS + 1, "g, 'item' || g");
            fill(statement, "orders", ORDERS, """
                    g, MOD(g, %1$d) + 1, MOD(g, %1$d) + 1 + MOD(FLOOR(g / %1$d), 2),
                    CASE WHEN MOD(g, %2$d) = 0 THEN 'open' ELSE 'done' END, 'R' || (1000000 + g),
                    TIMESTAMP '2025-01-01 00:00:00' + g * INTERVAL '5' MINUTE,
                    CASE WHEN MOD(g, %2$d) > 0 THEN TIMESTAMP '2025-01-02 00:00:00' + g * INTERVAL '5' MINUTE END, REPEAT('x', 300)
                    """.formatted(CUSTOMERS, ORDERS / 400));
        }
    }

    private static void fill(Statement statement, String table, int rows, String values) throws SQLException {
        for (int done = 0; done < rows; done += ROWS_OF_AN_INSERT) {
            statement.execute("INSERT INTO " + table + " SELECT " + values + " FROM GENERATE_SERIES(" + (done + 1)
                    + ", " + Math.min(rows, done + ROWS_OF_AN_INSERT) + ") g");
        }
    }
}
