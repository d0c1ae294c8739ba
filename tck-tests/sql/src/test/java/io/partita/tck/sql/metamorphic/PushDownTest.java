package io.partita.tck.sql.metamorphic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables of several segments give the same rows, warnings and errors wherever their pages are reduced. */
@Tag("ci")
class PushDownTest {
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE shops (id INT PRIMARY KEY, city VARCHAR(9), chain INT)",
            "CREATE TABLE sales (day INT, id INT, shop INT, amount DECIMAL(38, 2), note VARCHAR(99), PRIMARY KEY (day, id))",
            "INSERT INTO shops SELECT g, CASE WHEN g < 18 THEN 'city ' || g % 4 END, g % 6 FROM GENERATE_SERIES(1, 20) g",
            "INSERT INTO sales SELECT g % 40, g, NULLIF(g * 7 % 25, 0), NULLIF(g * 37 % 1000, 5) / 4, REPEAT('n', 90) || g % 9 FROM GENERATE_SERIES(1, 2000) g");

    /** Each reads its tables from {@code $}, and has one right order. */
    private static final List<String> QUERIES = List.of(
            "SELECT shop, COUNT(*), COUNT(amount), SUM(amount), AVG(amount), MIN(note), MAX(amount) FROM $sales GROUP BY shop ORDER BY 1",
            "SELECT COUNT(DISTINCT shop), SUM(DISTINCT amount), EVERY(amount > 0), VAR_SAMP(amount), CORR(amount, id) FROM $sales",
            "SELECT SUM(amount * 123456789012345678901234567890123), SUM(id * 900719925474099), SUM(id * INTERVAL '1 hour') FROM $sales",
            "SELECT shop % 2, day % 3, GROUPING(shop % 2), SUM(amount) FILTER (WHERE id > 99) FROM $sales GROUP BY CUBE (shop % 2, day % 3) ORDER BY 1, 2, 3, 4",
            "SELECT shop, COUNT(*) FROM $sales WHERE id + 1 < 0 GROUP BY ROLLUP (shop)",
            "SELECT id, amount FROM $sales WHERE id % 3 = 1 ORDER BY amount DESC, id LIMIT 20 OFFSET 5",
            "SELECT shop, SUM(amount * (1 - day * 0.01)), AVG(id + shop), MIN(-amount), COUNT(amount - shop) FROM $sales GROUP BY shop ORDER BY 1",
            "SELECT id FROM $sales ORDER BY amount * day DESC NULLS LAST, id LIMIT 7",
            "SELECT DISTINCT shop, RIGHT(note, 1) FROM $sales ORDER BY 1, 2",
            "SELECT COUNT(*), MAX(amount), AVG(shop) FROM $sales WHERE day = 7 AND id % 2 = 1",
            "SELECT city, COUNT(*), SUM(amount), COUNT(DISTINCT day) FROM $sales JOIN $shops ON shops.id = shop GROUP BY city ORDER BY 1",
            "SELECT UPPER(city), day, AVG(amount) FROM $sales LEFT JOIN $shops ON chain = shop GROUP BY ROLLUP (UPPER(city), day) ORDER BY 1, 2, 3",
            "SELECT shops.id, COUNT(sales.id), SUM(amount), AVG(amount), MIN(note), COUNT(DISTINCT day) FROM $shops LEFT JOIN $sales ON shop = shops.id + 10 GROUP BY 1 ORDER BY 1",
            "SELECT city, day, GROUPING(day), CORR(amount, sales.id), BIT_OR(day) FROM $shops LEFT JOIN $sales ON shop = chain GROUP BY ROLLUP (city, day) ORDER BY 1, 2, 3",
            "SELECT chain, COUNT(*), COUNT(shop) FROM $shops LEFT JOIN $sales ON shop = chain GROUP BY chain ORDER BY 1",
            "SELECT COUNT(day), MAX(amount) FROM $shops LEFT JOIN $sales ON shop = chain + 100",
            "SELECT shop, COUNT(day), COUNT(city) FROM $shops LEFT JOIN $sales ON shop = chain GROUP BY shop ORDER BY 1",
            "SELECT city, COUNT(1), COUNT('x'), COUNT(*), COUNT(NULL), COUNT(DISTINCT 1) FROM $sales JOIN $shops ON shops.id = shop GROUP BY city ORDER BY 1",
            "SELECT SUM(1 / (shop - 24)) FROM $sales JOIN $shops ON shops.id = shop",
            "SELECT COUNT(*), MIN(amount) FROM $sales JOIN $shops ON chain + 100 = shop");

    @TempDir
    private Path directory;

    private static Connection connect(String url, String properties) throws SQLException {
        return DriverManager.getConnection(
                url + (url.contains("?") ? "&" : "?") + "scanPolicy=allow&execution=driver&" + properties);
    }

    private static List<String> rows(Connection connection, String text) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                        rows.add(result.getString(column));
                    }
                }
            }
            for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
                rows.add(warning.getMessage());
            }
        }
        return rows;
    }

    /** The same over tables that are computed first, so that each operator sees every row. */
    private static String unreduced(String query) {
        return "WITH all_sales AS MATERIALIZED (SELECT day, id, shop, amount, note FROM sales), all_shops AS MATERIALIZED (SELECT id, city, chain FROM shops) "
                + query.replaceAll("\\$(\\w+)", "all_$1 $1");
    }

    private static void check(Home home) throws SQLException {
        String url = home.open();
        try {
            try (Connection loading = connect(url, "")) {
                for (String definition : SCHEMA) {
                    rows(loading, definition);
                }
            }
            for (String properties : List.of("pushDown=true", "pushDown=false", "maxIntermediateBytes=5000")) {
                try (Connection connection = connect(url, properties)) {
                    checkRows(connection);
                }
            }
            checkReports(url);
        } finally {
            home.close();
        }
    }

    private static void checkRows(Connection connection) throws SQLException {
        for (String query : QUERIES) {
            assertThat(rows(connection, query.replace("$", "")))
                    .as(query)
                    .isNotEmpty()
                    .isEqualTo(rows(connection, unreduced(query)));
        }
    }

    private static void checkReports(String url) throws SQLException {
        try (Connection connection = connect(url, "");
                Connection frugal = connect(url, "maxReadUnits=5")) {
            rows(connection, "CREATE TABLE mixed (id NUMBER PARTITION KEY)");
            rows(connection, "INSERT INTO mixed (id, v) VALUES (1, 4), (2, 'a'), (3, 5), (4, TRUE), (5, 6), (6, 7)");

            assertThatThrownBy(() -> rows(connection, "SELECT SUM(v) FROM mixed"))
                    .hasMessageStartingWith("in the item of \"mixed\" with id = 2, v has the string 'a'");
            assertThat(rows(connection, "SELECT SUM(v) FROM mixed WHERE v > 0")).containsExactly("23");

            assertThat(
                            rows(
                                    connection,
                                    "EXPLAIN ANALYZE SELECT city, COUNT(day) FROM shops LEFT JOIN sales ON shop = shops.id GROUP BY city"))
                    .as("The join gets groups in the place of the 1,600 sales that have a shop")
                    .anyMatch(line -> line.contains("HashJoin LEFT"))
                    .noneMatch(line -> line.contains("yielded: 1,600 rows"));
            assertThat(
                            rows(
                                    connection,
                                    "EXPLAIN ANALYZE SELECT city, COUNT(1) FROM sales JOIN shops ON shop = shops.id GROUP BY city"))
                    .as("An embedded scan joins its own rows, and one through a network sends groups")
                    .anyMatch(line -> line.contains("HashJoin INNER"))
                    .filteredOn(line -> line.contains("yielded: 1,600 rows"))
                    .hasSize(url.contains(":file:") ? 1 : 0);
            assertThat(
                            rows(
                                    connection,
                                    "EXPLAIN ANALYZE SELECT city, COUNT(day + 1) FROM sales JOIN shops ON shop = shops.id GROUP BY city"))
                    .as("An expression is computed only after the join")
                    .anyMatch(line -> line.contains("yielded: 1,600 rows"));
            assertThat(
                            rows(
                                    connection,
                                    "SELECT COUNT(1), COUNT(*), COUNT(NULL), COUNT(DISTINCT 1), COUNT(1) FILTER (WHERE day = 7) FROM sales"))
                    .startsWith("2000", "2000", "0", "1", "50");
            assertThatThrownBy(() -> rows(connection, "SELECT SUM(1 / (id - 1234)) FROM sales"))
                    .hasFieldOrPropertyWithValue("SQLState", "22012");
            assertThatThrownBy(() -> rows(frugal, "SELECT SUM(amount) FROM sales"))
                    .hasMessageContaining("its budget is 5.0");
            assertThat(rows(connection, "SELECT MAX(LENGTH(REPEAT(note, 50))) FROM sales"))
                    .containsExactly("4550");
            for (int isolation : List.of(Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE)) {
                connection.setTransactionIsolation(isolation);
                connection.setAutoCommit(false);
                assertThat(rows(connection, "SELECT MAX(id) FROM sales")).containsExactly("2000");
                rows(connection, "INSERT INTO sales (day, id) VALUES (1, 9000)");
                assertThat(rows(connection, "SELECT MAX(id), COUNT(note) FROM sales"))
                        .containsExactly("9000", "2000");
                connection.rollback();
                connection.setAutoCommit(true);
            }
        }
    }

    @Test
    void onDisk() throws SQLException {
        check(Home.at("jdbc:partita:file:" + directory));
    }

    @Test
    void throughAServer() throws SQLException {
        check(new ServerHome());
    }

    @Test
    @Tag("cluster")
    @Tag("extended")
    void onACluster() throws Exception {
        ClusterHome cluster = new ClusterHome(directory, 16);
        try {
            check(cluster);
        } finally {
            cluster.stop();
        }
    }
}
