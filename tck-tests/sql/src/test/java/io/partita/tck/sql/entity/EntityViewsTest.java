package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.estimates.Client;
import java.math.BigDecimal;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads and writes through views that state how their keys are made. */
class EntityViewsTest {
    private static final String SCHEMA = """
    CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY)
    CREATE INDEX gsi1 ON app (gsi1pk STRING PARTITION KEY, gsi1sk STRING SORT KEY)
    CREATE INDEX gsi2 ON app (gsi2pk STRING PARTITION KEY, gsi2sk NUMBER SORT KEY)
    CREATE VIEW orders AS SELECT buyer, day, nr, status, total, agent FROM app WHERE kind = 'order' AND pk = 'USER#' || LOWER(buyer) \
        AND sk = 'ORDER#' || day || '#' || nr AND gsi1pk = 'STATUS#' || status AND gsi1sk = day AND day LIKE '____-__-__' \
        AND (agent IS NULL OR gsi2pk = 'AGENT#' || agent AND gsi2sk = total)
    CREATE VIEW users AS SELECT SPLIT_PART(pk, '#', 2) AS id, name, status FROM app WHERE pk = 'USER#' || SPLIT_PART(pk, '#', 2) AND sk = 'PROFILE'
    INSERT INTO users SELECT 'u' || n, 'name' || n, n FROM generate_series(1, 9) g (n)
    INSERT INTO orders (buyer, day, nr, status, total) SELECT 'U' || u, '2026-01-0' || d, 10 * u + d, 'OPEN', d FROM generate_series(1, 9) a (u), generate_series(1, 9) b (d)
    UPDATE orders SET status = 'PAID', agent = 'bob' WHERE buyer = 'U3'""";

    private Client client;

    /** Ends with the sign before a further property. */
    String database() {
        return "jdbc:partita:mem:" + UUID.randomUUID() + "?";
    }

    @BeforeEach
    void open() throws SQLException {
        client = new Client(database() + "scanPolicy=allow").script(SCHEMA);
    }

    @AfterEach
    void close() throws Exception {
        client.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    SELECT nr FROM orders WHERE buyer = 'U7' AND day = '2026-01-02' AND nr = 72 | 72 | 1
    SELECT COUNT(*) FROM orders WHERE buyer IN ('U7', 'U8', 'u9') | 18 | 27
    SELECT SUM(nr) FROM orders WHERE buyer = 'U7' AND day BETWEEN '2026-01-02' AND '2026-01-03' | 145 | 2
    SELECT nr FROM orders WHERE buyer = 'U7' ORDER BY day DESC LIMIT 1 | 79 | 1
    SELECT nr FROM orders WHERE status = 'PAID' AND day >= '2026-01-09' | 39 | 1
    SELECT nr FROM orders WHERE agent = 'bob' AND total < 2 | 31 | 2
    SELECT name FROM users WHERE id = 'u4' | name4 | 1
    SELECT SUM(total) FROM users u JOIN orders o ON o.buyer = UPPER(u.id) WHERE u.id = 'u4' | 45 | 10
    SELECT name FROM orders o JOIN users u ON u.id = LOWER(o.buyer) WHERE o.status = 'PAID' AND day = '2026-01-01' | name3 | 2
    """)
    void readsReachKeys(String query, String result, long items) throws SQLException {
        assertThat(client.run(query)).containsExactly(result);
        assertThat(client.items(query))
                .as(String.join("\n", client.run("EXPLAIN " + query)))
                .isLessThanOrEqualTo(items);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    UPDATE orders SET status = 'SENT', total = total + 5 WHERE buyer = 'U3' AND nr = 31 | nr = 31 | USER#u3 ORDER#2026-01-01#31 STATUS#SENT 2026-01-01 AGENT#bob 6
    UPDATE orders SET agent = NULL WHERE agent = 'bob' | nr = 31 | USER#u3 ORDER#2026-01-01#31 STATUS#PAID 2026-01-01
    UPDATE orders SET buyer = 'V', day = '2027-01-01' WHERE buyer = 'U1' | nr = 11 | USER#v ORDER#2027-01-01#11 STATUS#OPEN 2027-01-01
    UPDATE orders o SET status = u.name FROM users u WHERE u.id = 'u2' AND o.buyer = 'U1' | nr = 11 | USER#u1 ORDER#2026-01-01#11 STATUS#name2 2026-01-01
    UPDATE users SET id = CONCAT(id, 'x') WHERE id IN (SELECT LOWER(buyer) FROM orders WHERE agent = 'bob') | name = 'name3' | USER#u3x PROFILE
    UPSERT INTO orders VALUES ('U3', '2026-01-01', 31, 'NEW', 1, NULL) | nr = 31 | USER#u3 ORDER#2026-01-01#31 STATUS#NEW 2026-01-01
    MERGE INTO orders o USING (VALUES ('U1'), ('V')) s (u) ON o.buyer = s.u WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT (buyer, day, nr, status) VALUES (s.u, '2027-01-01', 11, 'NEW') | nr = 11 | USER#v ORDER#2027-01-01#11 STATUS#NEW 2027-01-01
    DELETE FROM orders WHERE buyer = 'U3' | pk = 'USER#u3' | USER#u3 PROFILE
    """)
    void writesKeepEveryKey(String write, String where, String keys) throws SQLException {
        String query = "SELECT CONCAT_WS(' ', pk, sk, gsi1pk, gsi1sk, gsi2pk, gsi2sk) FROM app WHERE " + where;
        assertThat(client.script("BEGIN\n" + write).run(query)).containsExactly(keys);
        assertThat(client.script("ROLLBACK\n" + write).run(query)).containsExactly(keys);
        assertThat(client.dump()).doesNotContain("within a key");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    INSERT INTO orders VALUES ('u1', '2026-01-01', 11, 'NEW', 1, NULL) | 23505
    UPSERT INTO orders VALUES ('u1', '2026-01-01', 11, 'NEW', 1, NULL) | 23505
    UPDATE users SET id = 'u2' WHERE id = 'u1' | 23505
    INSERT INTO orders (buyer, nr) VALUES ('U1', 5) | 23502
    UPDATE users SET id = NULL WHERE id = 'u1' | 23502
    INSERT INTO users (id) VALUES ('a#b') | 22023
    """)
    void aRefusedWriteChangesNothing(String write, String state) throws SQLException {
        String before = client.dump();
        assertThatThrownBy(() -> client.run(write)).hasFieldOrPropertyWithValue("SQLState", state);
        assertThat(client.dump()).isEqualTo(before);
    }

    @Test
    void toolsSeeTheTypesAndTheKeyOfEachEntity() throws SQLException {
        DatabaseMetaData metadata = client.statement().getConnection().getMetaData();
        assertThat(column(metadata.getPrimaryKeys(null, null, "orders"), "COLUMN_NAME"))
                .containsExactly("buyer", "day", "nr");
        assertThat(column(metadata.getPrimaryKeys(null, null, "users"), "COLUMN_NAME"))
                .containsExactly("id");
        assertThat(column(metadata.getColumns(null, null, "orders", "status"), "DATA_TYPE"))
                .containsExactly("" + Types.VARCHAR);
        assertThat(client.statement()
                        .executeQuery("SELECT u.status FROM users u, orders o")
                        .getMetaData()
                        .getColumnClassName(1))
                .isEqualTo(BigDecimal.class.getName());
    }

    @Test
    void proposedViewsMakeTheSameKeysAndCountTheItemsThatBreakThem() throws SQLException {
        client.run("UPDATE app SET status = 'LOST' WHERE nr = 11");
        client.run("UPDATE app SET lines = [{'qty': 2}, {'qty': 3}] WHERE nr = 12");
        assertThat(client.run("SHOW ENTITIES FROM app"))
                .containsExactly("app_order", "app_order_lines", "app_user_profile");
        assertThat(column(client.statement().executeQuery("SHOW ENTITIES FROM app"), "breaking_rules"))
                .containsExactly("1", "0", "0");
        client.script(
                String.join("\n", column(client.statement().executeQuery("SHOW ENTITIES FROM app"), "statement")));
        assertThat(client.run("SELECT COUNT(*) FROM app_order")).containsExactly("81");
        assertThat(client.run("SELECT SUM(qty) FROM app_order_lines WHERE buyer = 'U1'"))
                .containsExactly("5");
        client.run(
                "INSERT INTO app_order (buyer, day, nr, status, total, agent) VALUES ('Ann', '2026-05-05', 1, 'NEW', 8, 'eve')");
        client.run("INSERT INTO app_user_profile (user_id, name) VALUES ('ann', 'Ann')");
        assertThat(client.run("SELECT total FROM orders JOIN users ON name = buyer WHERE agent = 'eve'"))
                .containsExactly("8");
    }

    static List<String> column(ResultSet rows, String label) throws SQLException {
        try (rows) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(label));
            }
            return values;
        }
    }

    @Test
    void keysWithoutLabelsGetViewsThatDoNotOverlap() throws SQLException {
        client.script("""
    CREATE TABLE chat (pk STRING PARTITION KEY, sk STRING SORT KEY)
    INSERT INTO chat (pk, sk, body) VALUES ('r1', 'meta', 'a'), ('r1', '1700', 'b'), ('r2', '1800', 'c')""");
        client.script(
                String.join("\n", column(client.statement().executeQuery("SHOW ENTITIES FROM chat"), "statement")));
        client.run("INSERT INTO chat_meta VALUES ('r2', 'd')");
        assertThat(client.run("SELECT body FROM chat_meta ORDER BY pk")).containsExactly("a", "d");
        assertThat(client.run("SELECT body FROM chat_item ORDER BY pk")).containsExactly("b", "c");
        assertThat(client.items("SELECT body FROM chat_meta WHERE pk = 'r1'")).isOne();
    }

    @Test
    void aRowThatTheViewHidesGivesAWarning() throws SQLException {
        for (String write : List.of(
                "UPDATE orders SET status = NULL WHERE buyer = 'U1'",
                "INSERT INTO orders VALUES ('V', 'today', 1, 'NEW', 1, NULL)")) {
            assertThat(client.script(write).statement().getWarnings().getSQLState())
                    .as(write)
                    .isEqualTo("01P17");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"urgent = 1 OR owner = 'ann'", "owner = creator", "urgent IS NULL OR owner = creator"})
    void aMereFilterChangesNoKey(String filter) throws SQLException {
        try (Client other = new Client("jdbc:partita:mem:?dialect=postgresql")) {
            other.script("""
     CREATE TABLE tasks (id INT PARTITION KEY, owner TEXT, creator TEXT, urgent INT)
     CREATE INDEX by_owner ON tasks (owner PARTITION KEY)
     INSERT INTO tasks VALUES (1, 'ann', 'ann', 0)
     CREATE VIEW chosen AS SELECT * FROM tasks WHERE %s
     UPDATE chosen SET urgent = 1, creator = 'bob'""".formatted(filter));
            assertThat(other.run("SELECT owner || creator FROM tasks")).containsExactly("annbob");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT * FROM orders", "SELECT status, nr, day, buyer, total + 1 FROM orders"})
    void anUpdatableResultKeepsTheKeysRight(String query) throws SQLException {
        try (Statement statement = client.statement()
                .getConnection()
                .createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE)) {
            ResultSet rows = statement.executeQuery(query + " WHERE buyer = 'U7' AND day < '2026-01-03' ORDER BY day");
            rows.next();
            rows.updateString("status", "SENT");
            rows.updateRow();
            rows.refreshRow();
            rows.next();
            rows.deleteRow();
            rows.moveToInsertRow();
            rows.updateString("buyer", "U7");
            rows.updateString("day", "2025-12-31");
            rows.updateInt("nr", 70);
            rows.updateString("status", "NEW");
            rows.insertRow();
        }
        assertThat(client.run("SELECT gsi1pk FROM app WHERE pk = 'USER#u7' AND nr < 73 ORDER BY nr"))
                .containsExactly("STATUS#NEW", "STATUS#SENT");
    }
}
