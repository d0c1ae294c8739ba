package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Orders and groups of an attribute that an application has stored as a number in most items, and as text in a few. */
final class StrayTypesTest extends DoctoredDatabase {
    private static final String[] GROUPINGS = {
        "SELECT COUNT(*) FROM (SELECT total FROM bills GROUP BY total) g",
        "SELECT COUNT(*) FROM (SELECT DISTINCT kind, total FROM bills) d",
        "SELECT COUNT(DISTINCT total) FROM bills",
        "SELECT COUNT(*) FROM (SELECT total FROM bills UNION SELECT total FROM bills) u",
        "SELECT COUNT(*) FROM (SELECT total FROM bills EXCEPT SELECT total FROM bills WHERE id < 0) e",
        "SELECT COUNT(*) FROM (SELECT ROW_NUMBER() OVER (PARTITION BY total) AS n FROM bills) w WHERE n = 1"
    };

    private static final String[] ORDERS = {
        "SELECT total FROM bills ORDER BY total DESC LIMIT 1",
        "SELECT total FROM (SELECT total, RANK() OVER (ORDER BY total DESC) AS place FROM bills) r WHERE place = 1",
        "SELECT PERCENTILE_DISC(1) WITHIN GROUP (ORDER BY total) FROM bills",
        "SELECT MAX(total) FROM bills",
        "SELECT total FROM bills GROUP BY total ORDER BY total DESC LIMIT 1"
    };

    /** The totals 1 to 600, which is enough for the engine to reduce its pages. */
    private Connection bills(String store, String stray) throws SQLException {
        Connection connection = switch (store) {
            case "amazon" -> amazon(endpoint::forward);
            case "server" -> connect("//");
            default -> DriverManager.getConnection("jdbc:partita:mem:" + UUID.randomUUID());
        };
        run(connection, "CREATE TABLE bills (id NUMBER PARTITION KEY)");
        run(
                connection,
                "INSERT /*+ IN_PARTS */ INTO bills (id, kind, total) SELECT n, 'a', n FROM GENERATE_SERIES(1, 600) g (n)");
        run(connection, "INSERT INTO bills VALUE {'id': 0, 'kind': 'a', 'total': " + stray + "}");
        return connection;
    }

    private static void assertRefused(Connection connection, String query) {
        assertThatThrownBy(() -> run(connection, query), query)
                .hasFieldOrPropertyWithValue("SQLState", "42804")
                .hasMessageContaining("CAST(");
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "server", "amazon"})
    void anOrderFailsUntilTheAttributeIsDeclared(String store) throws SQLException {
        try (Connection connection = bills(store, "'700.5'")) {
            for (String query : ORDERS) {
                assertRefused(connection, query);
            }
            for (String query : GROUPINGS) {
                assertThat(run(connection, query)).as(query).containsExactly("601");
            }
            assertThat(run(connection, "SELECT id FROM bills ORDER BY TRY_CAST(total AS NUMBER) DESC LIMIT 1"))
                    .containsExactly("0");
            run(connection, "ALTER TABLE bills ADD COLUMN total NUMBER");
            for (String query : ORDERS) {
                assertThat(run(connection, query)).as(query).containsExactly("700.5");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "server", "amazon"})
    void groupsFailUntilTheAttributeIsDeclared(String store) throws SQLException {
        try (Connection connection = bills(store, "'5'")) {
            for (String query : GROUPINGS) {
                assertRefused(connection, query);
            }
            for (String type : new String[] {"NUMBER", "STRING"}) {
                run(connection, "CREATE TABLE " + type + "s (id NUMBER PARTITION KEY)");
                run(connection, "INSERT /*+ IN_PARTS */ INTO " + type + "s SELECT VALUE b FROM bills b");
                run(connection, "ALTER TABLE " + type + "s ADD COLUMN total " + type);
                for (String query : GROUPINGS) {
                    assertThat(run(connection, query.replace("bills", type + "s")))
                            .as(query)
                            .containsExactly("600");
                }
            }
        }
    }

    @Test
    void anOverloadedAttributeSortsAndGroupsByType() throws SQLException {
        try (Connection connection = bills("embedded", "'n/a'")) {
            assertThat(run(connection, "SELECT total FROM bills ORDER BY total LIMIT 2"))
                    .containsExactly("n/a", "1");
            for (String query : GROUPINGS) {
                assertThat(run(connection, query)).as(query).containsExactly("601");
            }
        }
    }

    @Test
    void aCorrelatedSubqueryMakesNoGroups() throws SQLException {
        try (Connection connection = bills("embedded", "'5'")) {
            assertThat(
                            run(
                                    connection,
                                    "SELECT COUNT(*) FROM bills b WHERE EXISTS (SELECT 1 FROM bills c WHERE c.id = b.total AND c.id < 6)"))
                    .containsExactly("6");
        }
    }

    @Test
    void groupsThatDoNotFitIntoMemoryAreCheckedToo() throws SQLException {
        try (Connection connection = bills("embedded", "'5'")) {
            connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.MAX_INTERMEDIATE_BYTES, "20000");
            for (String query : GROUPINGS) {
                assertRefused(connection, query);
            }
        }
    }

    @Test
    void columnsThatAreDeclaredAsTextFindANumber() throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE users (id STRING PARTITION KEY)");
        run(connection, "CREATE TABLE orders (id NUMBER PARTITION KEY, customer STRING)");
        run(connection, "INSERT INTO users (id) VALUES ('1'), ('2')");
        ForeignItems.put(endpoint.store(), "orders", "id", 9, "customer", 1);
        assertThat(run(connection, "SELECT u.id FROM users u JOIN orders o ON o.customer = u.id"))
                .containsExactly("1");
        assertThat(run(connection, "SELECT id FROM users WHERE id NOT IN (SELECT customer FROM orders)"))
                .containsExactly("2");
        assertThat(
                        run(
                                connection,
                                "DELETE FROM users u WHERE NOT EXISTS (SELECT 1 FROM orders o WHERE o.customer = u.id) RETURNING id"))
                .containsExactly("2");
    }

    @Test
    void theElementsOfAListConvert() throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE carts (id NUMBER PARTITION KEY)");
        run(connection, "INSERT INTO carts VALUE {'id': 1, 'counts': [5, '12'], 'junk': [5, 'n/a']}");
        assertThat(run(connection, "SELECT COLL_SUM(counts), COLL_MAX(counts), COLL_MIN(counts) FROM carts"))
                .containsExactly("17|12|5");
        assertThat(state(() -> run(connection, "SELECT COLL_SUM(junk) FROM carts")))
                .isEqualTo("42804");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-05-01T03:30:00-05:00",
                "2026-05-01T03:30:00Z",
                "2026-05-01T03:30:00",
                "2026-05-01T03:30:00.120000Z"
            })
    void aTimeInTheKeyOfAnIndexKeepsItsForm(String stored) throws SQLException {
        Connection connection = connect("//");
        run(
                connection,
                "CREATE TABLE events (id NUMBER PARTITION KEY, GLOBAL INDEX by_at (dev STRING PARTITION KEY, at STRING SORT KEY))");
        ForeignItems.put(endpoint.store(), "events", "id", 1, "dev", "d", "at", stored);
        run(connection, "UPDATE events SET at = at + INTERVAL '1' HOUR WHERE id = 1");
        assertThat(run(connection, "SELECT at FROM events WHERE id = 1")).containsExactly(stored.replace("T03", "T04"));
    }

    @Test
    void aWriteThroughAViewFindsItsRowByAnInputOfAnotherType() throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE app (pk STRING PARTITION KEY)");
        run(connection, "CREATE VIEW orders AS SELECT nr, total FROM app WITH RULES (pk = 'O#' || nr)");
        ForeignItems.put(endpoint.store(), "app", "pk", "O#7", "nr", "7", "total", 1);
        run(connection, "UPSERT INTO orders VALUES (7, 2)");
        run(
                connection,
                "MERGE INTO orders o USING (VALUES (8, 3)) s (nr, total) ON o.nr = s.nr WHEN NOT MATCHED THEN INSERT VALUES (s.nr, s.total)");
        assertThat(run(connection, "SELECT pk, total FROM app ORDER BY pk")).containsExactly("O#7|2", "O#8|3");
    }
}
