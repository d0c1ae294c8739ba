package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scan policy judges whole statements. An eventually consistent scan of the orders or the events takes about 190 read units, and the limit is 100. */
class StatementPolicyTest {
    private static final String URL = "jdbc:partita:mem:statement-policy?consistentReads=false";
    private static Client owner;
    private Client client;

    @BeforeAll
    static void load() throws SQLException {
        owner = new Client(URL).script("""
                CREATE TABLE customers (id INT PRIMARY KEY, favourite INT, latest INT) WITH (ordered = false)
                INSERT INTO customers SELECT g, 1, g FROM GENERATE_SERIES(1, 500) g
                CREATE TABLE shops (id INT PRIMARY KEY) WITH (ordered = false)
                INSERT INTO shops SELECT g FROM GENERATE_SERIES(1, 10) g
                CREATE TABLE orders (id INT PRIMARY KEY, shop INT NOT NULL REFERENCES shops, total INT, note TEXT) WITH (ordered = false)
                CREATE INDEX ON orders (shop)
                INSERT INTO orders SELECT g, g % 10 + 1, g % 97, REPEAT('x', 490) FROM GENERATE_SERIES(1, 3000) g
                SELECT COUNT(*) FROM orders WHERE shop = 1
                CREATE TABLE events (id INT PRIMARY KEY, at INT, n INT, note TEXT)
                CREATE INDEX ON events (at)
                INSERT INTO events SELECT g, g, 0, REPEAT('x', 490) FROM GENERATE_SERIES(1, 3000) g
                SELECT COUNT(*) FROM events WHERE at = 1
                """).describeAgain("customers", "shops", "orders", "events");
    }

    @AfterAll
    static void drop() throws SQLException {
        owner.close();
    }

    @BeforeEach
    void connect() throws SQLException {
        client = new Client(URL + "&scanLimitUnits=100&scanPreviewItems=1000");
    }

    @AfterEach
    void disconnect() throws SQLException {
        client.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0   | needs every item  | SELECT * FROM orders ORDER BY total LIMIT 20
            200 | needs every item  | SELECT * FROM orders ORDER BY total DESC
            200 | needs every item  | SELECT total, COUNT(*) FROM orders GROUP BY total
            200 | needs every item  | SELECT MIN(total) FROM orders
            200 | needs every item  | SELECT COUNT(*) FROM orders WHERE total = 5
            200 | needs every item  | SELECT RANK() OVER (ORDER BY total) FROM orders
            200 | needs every item  | SELECT a.id FROM orders a JOIN orders b ON a.total = b.total
            200 | needs every item  | SELECT SUM(o.total) FROM orders o JOIN customers c ON c.latest = o.total
            0   | a wide range      | SELECT * FROM events ORDER BY id
            0   | a wide range      | SELECT * FROM events ORDER BY at DESC LIMIT 20 OFFSET 2500
            0   | skips or returns  | SELECT * FROM orders LIMIT 20 OFFSET 1500
            0   | together at least | SELECT o.total FROM customers c JOIN orders o ON o.id = c.id
            0   | together at least | SELECT o.id FROM orders o JOIN shops s ON s.id = o.shop ORDER BY o.total LIMIT 20
            0   | together at least | INSERT INTO customers SELECT -c.id, 1, o.total FROM customers c JOIN orders o ON o.id = c.id
            """)
    void whatIsSureToFailSendsNoRequest(int maxRows, String reason, String statement) throws SQLException {
        client.statement().setMaxRows(maxRows);
        assertThat(client.explained("scan policy", statement).get(0))
                .startsWith("refused: ")
                .contains(reason);
        assertRefused(statement, reason);
        assertThat(client.consumed().requests()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            500  | SELECT o.total FROM customers c JOIN orders o ON o.id = c.favourite
            1    | SELECT o.total FROM customers c JOIN orders o ON o.id = c.id WHERE c.latest = 7
            5    | SELECT o.total FROM customers c JOIN orders o ON o.id = c.id LIMIT 5
            500  | SELECT /*+ SCAN(allow) */ o.total FROM customers c JOIN orders o ON o.id = c.id
            3000 | SELECT id FROM orders WHERE shop IN (1, 2, 3, 4, 5, 6, 7, 8, 9, 10)
            1200 | SELECT id FROM events WHERE at > 1800
            20   | SELECT id FROM events WHERE id > 0 ORDER BY id LIMIT 20
            3000 | SELECT /*+ SCAN(warn) */ id FROM events WHERE id > 0
            5    | SELECT DISTINCT shop FROM orders LIMIT 5
            5    | SELECT id FROM orders WHERE total > 5 LIMIT 5
            1    | SELECT COUNT(*) FROM orders LIMIT 5
            1    | SELECT SUM(total) FROM (SELECT total FROM orders LIMIT 50) o
            5    | SELECT id FROM shops UNION ALL SELECT MAX(total) FROM orders LIMIT 5
            """)
    void aGuessRefusesNothing(int rows, String statement) throws SQLException {
        assertThat(client.run(statement)).hasSize(rows);
    }

    @Test
    void lookupsOfUnknownCostAreStoppedAtTheLimit() throws SQLException {
        String join = "SELECT o.total FROM customers c JOIN orders o ON o.id = c.latest";

        assertThat(client.explained("scan policy", join)).last().asString().startsWith("will probably be stopped");
        assertRefused(join, "together more than");
        assertThat(client.consumed().readUnits()).isBetween(100.0, 160.0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM events WHERE id > 0",
                "SELECT COUNT(*) FROM events WHERE at BETWEEN 1 AND 9999",
                "SELECT SUM(n) FROM events WHERE at > 5",
                "SELECT * FROM events WHERE n = 1 ORDER BY at LIMIT 1",
                "SELECT * FROM events WHERE id = 1 OR at > 5",
                "UPDATE events SET n = 1 WHERE id > 0",
                "DELETE FROM events WHERE at < 2900"
            })
    void aWideRangeIsAScan(String statement) throws SQLException {
        client.close();
        client = new Client(URL + "&scanLimitUnits=50&scanPreviewItems=1000&atomicStatements=false");

        assertThat(client.explained("scan policy", statement).get(0)).contains("be stopped");
        assertRefused(statement, "a wide range of");
        assertThat(owner.run("SELECT COUNT(*) FROM events WHERE n = 0")).containsExactly("3000");
    }

    @Test
    void lookupsCountForNoMoreThanTheScanThatThePlannerPassedOver() throws SQLException {
        try (Client misled = new Client(URL + "&scanLimitUnits=200")) {
            assertThat(misled.run(
                            "SELECT o.total FROM customers c JOIN orders o ON o.id = c.latest WHERE c.favourite = 1"))
                    .hasSize(500);
            assertThat(misled.consumed().readUnits()).isGreaterThan(250);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id > 0", "at BETWEEN 20 AND 9999", "at < 2990"})
    void aRangeOfNearlyAllRowsIsRefusedOnceItIsWide(String condition) throws SQLException {
        client.close();
        client = new Client(URL + "&scanLimitUnits=160");
        client.statement().setFetchSize(200);
        assertRefused("SELECT * FROM events WHERE " + condition, "a wide range of");
        assertThat(client.consumed().itemsRead()).isLessThan(1_500);
        assertThat(client.run("SELECT * FROM events WHERE id > 1000")).hasSize(2_000);
    }

    @Test
    void aNarrowRangePassesEveryLimit() throws SQLException {
        try (Client strict = new Client(URL + "&scanLimitUnits=0&scanPreviewItems=1")) {
            assertThat(strict.run("SELECT id FROM events WHERE at > 2100")).hasSize(900);
            assertThat((Throwable) strict.statement().getWarnings()).isNull();
        }
    }

    @Test
    void aRangeCountsForNoMoreThanTheScanThatItReplaces() throws SQLException {
        try (Client paging = new Client(URL + "&scanLimitUnits=200")) {
            paging.statement().setFetchSize(2);

            assertThat(paging.run("SELECT id FROM events ORDER BY id")).hasSize(3000);
            assertThat(paging.statement().getWarnings().getSQLState()).isEqualTo("01P01");
        }
    }

    private void assertRefused(String statement, String reason) {
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> client.run(statement))
                .withMessageContaining(reason)
                .returns("54P01", SQLException::getSQLState);
    }
}
