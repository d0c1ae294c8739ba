package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    void anOrderOfAnOverloadedAttributeFailsIfItMeetsANumberAndTheTextOfOne(String store) throws SQLException {
        try (Connection connection = bills(store, "'700.5'")) {
            run(connection, "CREATE TABLE mixed (id NUMBER PARTITION KEY)");
            run(
                    connection,
                    "INSERT /*+ IN_PARTS */ INTO mixed (id, total) SELECT -n, '#' || n FROM GENERATE_SERIES(1, 600) g (n)");
            run(connection, "INSERT /*+ IN_PARTS */ INTO mixed SELECT VALUE b FROM bills b");
            for (String query : ORDERS) {
                assertRefused(connection, query.replace("bills", "mixed"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"embedded", "server", "amazon"})
    void anOrderConvertsTheStrayTextAmongNumbers(String store) throws SQLException {
        try (Connection connection = bills(store, "'700.5'")) {
            for (String query : ORDERS) {
                assertThat(run(connection, query)).as(query).containsExactly("700.5");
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

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        n > ALL (SELECT v FROM limits);                        a b
        n < ANY (SELECT w FROM limits);                        a b
        n > ANY (ARRAY[6]);                                    a b
        n = ALL (ARRAY[10]);                                   b
        n <> ANY (ARRAY[10, 10]);                              a
        n >= ALL (counts);                                     b
        n LIKE ANY (ARRAY['7%', 'x%']);                        a
        at > ANY (ARRAY[TIMESTAMPTZ '2026-01-01 08:30:00Z']);  b
        TO_CHAR(n, '99') = ' 10';                              b
        """)
    void conditionsConvert(String condition, String ids) throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE accounts (id STRING PARTITION KEY)");
        run(connection, "CREATE TABLE limits (id STRING PARTITION KEY)");
        run(
                connection,
                "INSERT INTO accounts VALUE {'id': 'a', 'n': 7, 'counts': [1, '8'], 'at': '2026-01-01T10:00:00+02:00'}");
        run(
                connection,
                "INSERT INTO accounts VALUE {'id': 'b', 'n': '10', 'counts': [9], 'at': '2026-01-01T04:00:00-05:00'}");
        run(connection, "INSERT INTO limits VALUE {'id': 'x', 'v': 6, 'w': '100'}");
        assertThat(run(connection, "SELECT id FROM accounts WHERE " + condition))
                .containsExactlyInAnyOrder(ids.split(" "));
    }

    @Test
    void aConditionOnGroupsTakesTheirExpressions() throws SQLException {
        try (Connection connection = bills("embedded", "'5'")) {
            assertThat(
                            run(
                                    connection,
                                    "SELECT total * 2, total * 2 > 9, GROUPING(total * 2) FROM bills GROUP BY total * 2 HAVING total * 2 = 10 AND GROUPING(total * 2) = 0 AND COUNT(*) = 2"))
                    .containsExactly("10|true|0");
        }
        try (Connection connection = bills("embedded", "'n/a'")) {
            assertRefused(connection, "SELECT kind FROM bills GROUP BY kind HAVING SUM(total) > 0");
        }
    }

    @Test
    void aDeclaredBooleanHasTwoGroups() throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE flags (id NUMBER PARTITION KEY)");
        run(
                connection,
                "INSERT INTO flags SELECT VALUE f FROM [{'id': 1, 'ok': FALSE}, {'id': 2, 'ok': 'false'}, {'id': 3, 'ok': 1}, {'id': 4, 'ok': 'yes'}] f");
        run(connection, "ALTER TABLE flags ADD COLUMN ok BOOLEAN");
        assertThat(run(connection, "SELECT ok, COUNT(*) FROM flags GROUP BY ok ORDER BY ok"))
                .containsExactly("false|2", "true|2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        q = COALESCE(q, '0');                   TYPEOF(q);    N N
        exp = COALESCE(exp, CURRENT_TIMESTAMP); TYPEOF(exp);  N N
        exp = TIMESTAMPTZ '2031-01-01 00:00Z';  exp;          1924992000 1924992000
        exp = '2031-01-01T00:00:00Z';           exp;          1924992000 1924992000
        tags = tags || ARRAY['x', 'y'];         SIZE(tags) || TYPEOF(tags); 2SS 2SS
        """)
    void anAssignmentKeepsTheTypeOfItsAttribute(String assignment, String shown, String values) throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE visits (id STRING PARTITION KEY)");
        run(connection, "INSERT INTO visits VALUE {'id': 'a', 'exp': 1799000000, 'q': 1, 'tags': <<'x'>>}");
        run(connection, "INSERT INTO visits VALUE {'id': 'b'}");
        run(connection, "UPDATE visits SET " + assignment);
        assertThat(run(connection, "SELECT " + shown + " FROM visits ORDER BY id"))
                .containsExactly(values.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-01-02T04:00:00Z", "2026-01-02T04:00:00.000000+0000", "2026-01-01T23:00:00-05:00"})
    void aNewRowMeetsTheItemOfItsTime(String stored) throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE events (pk STRING PARTITION KEY, sk TIMESTAMPTZ SORT KEY)");
        ForeignItems.put(endpoint.store(), "events", "pk", "d", "sk", stored, "v", 1);
        String insert = "INSERT INTO events (pk, sk, v) VALUES ('d', '2026-01-02T04:00:00Z', 5)";
        assertThat(state(() -> run(connection, insert))).isEqualTo("23505");
        run(connection, insert + " ON CONFLICT (pk, sk) DO UPDATE SET v = 6");
        run(connection, "UPSERT INTO events (pk, sk, v) SELECT pk, sk, v + 1 FROM events");
        assertThat(run(connection, "SELECT CAST(sk AS VARCHAR), v FROM events")).containsExactly(stored + "|7");
    }

    @Test
    void aGeneratedColumnDoesNotPassOverText() throws SQLException {
        try (Connection connection = bills("embedded", "'5'")) {
            run(connection, "ALTER TABLE bills ADD COLUMN total NUMBER");
            String add = "ALTER TABLE bills ADD COLUMN twice NUMBER GENERATED ALWAYS AS (total * 2) STORED";
            String message = catchThrowableOfType(SQLException.class, () -> run(connection, add))
                    .getMessage();
            run(connection, message.substring(message.indexOf("UPDATE bills"), message.indexOf("'S'") + 3));
            run(connection, add);
            assertThat(run(connection, "SELECT twice FROM bills WHERE id = 0")).containsExactly("10");
        }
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
