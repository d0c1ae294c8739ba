package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The statement that EXPLAIN advises is run, and the query then gives the same rows without a scan. */
class AdviceTest {
    private static final String SQL_TABLES = """
            CREATE TABLE customers (id INT PRIMARY KEY, name TEXT) WITH (ordered = false)
            CREATE TABLE "order" (id INT PRIMARY KEY, customer INT, at TIMESTAMP, ref VARCHAR(20), "from" INT, due DATE, note TEXT) WITH (ordered = false, writers = 'sql')
            CREATE INDEX by_at ON "order" (at)
            CREATE INDEX by_ref ON "order" (LOWER(ref))
            CREATE INDEX unpaid ON "order" (due) WHERE "from" = 1
            INSERT INTO customers VALUES (1, 'Ann'), (2, 'Bob')
            INSERT INTO "order" SELECT g, g % 2 + 1, TIMESTAMP '2025-01-01 00:00:00' + g * INTERVAL '1' DAY, 'R' || g, NULLIF(g % 5, 0), DATE '2025-03-01' + g, 'n' || g FROM GENERATE_SERIES(1, 12) g
            """;

    private static final String DOCUMENTS = """
            CREATE TABLE events (device STRING PARTITION KEY, at NUMBER SORT KEY, temp NUMBER, size NUMBER, GLOBAL INDEX by_size (temp PARTITION KEY))
            INSERT INTO events VALUES ('a', 1, 20, 1), ('c', 3, 25, 2)
            INSERT INTO events (device, at) VALUES ('b', 2)
            """;

    private static final String CASES = """
            ALTER TABLE "order" SET          | SELECT id FROM "order" WHERE id BETWEEN 3 AND 5
            ALTER TABLE "order" SET          | SELECT id FROM "order" ORDER BY id LIMIT 2 OFFSET 4
            ALTER TABLE "order" SET          | SELECT MAX(id) FROM "order"
            ALTER INDEX by_at                | SELECT id FROM "order" ORDER BY at DESC LIMIT 3
            ALTER INDEX by_at                | SELECT MIN(at) FROM "order"
            ALTER INDEX by_at                | SELECT id FROM "order" WHERE (at, id) > ('2025-01-09', 5) ORDER BY at, id LIMIT 3
            ALTER INDEX by_at                | SELECT c.name FROM "order" o JOIN customers c ON c.id = o.customer ORDER BY o.at DESC LIMIT 3
            ALTER INDEX by_at                | DELETE FROM "order" WHERE at < '2024-01-01'
            ALTER INDEX by_ref               | SELECT id FROM "order" WHERE LOWER(ref) LIKE 'r1%'
            ALTER INDEX unpaid               | SELECT id FROM "order" WHERE due > '2025-03-04' AND "from" = 1
            CREATE INDEX ON "order" (due)    | SELECT id FROM "order" WHERE due > '2025-03-04'
            CREATE INDEX ON "order" (note)   | SELECT id FROM "order" ORDER BY note LIMIT 3
            CREATE INDEX ON "order" ("from") | SELECT id FROM "order" WHERE "from" IS NULL
            CREATE INDEX ON "order" ("from") | SELECT id FROM "order" WHERE "from" = 3
            CREATE INDEX ON "order" (note)   | SELECT id FROM "order" WHERE id = 3 OR note = 'n7'
            CREATE INDEX ON "order" (due)    | SELECT id FROM "order" WHERE id = 3 OR due > '2025-03-09'
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = CASES)
    void onPartita(String advice, String query) throws SQLException {
        follow("jdbc:partita:mem:", SQL_TABLES, advice, query);
    }

    /** A change of a table waits seconds there, so the cases run side by side. */
    @Test
    @Tag("extended")
    void atAmazon() throws InterruptedException, ExecutionException {
        List<Callable<String>> cases = CASES.lines()
                .map(line -> line.split(" *\\| ", 2))
                .<Callable<String>>map(parts -> () -> {
                    try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
                        follow(amazon.url(), SQL_TABLES, parts[0], parts[1]);
                    }
                    return parts[1];
                })
                .toList();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<String> each : threads.invokeAll(cases)) {
                each.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void bucketsAreNotAdvisedForADocumentTable() throws SQLException, IOException {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Client client = new Client(amazon.url()).script(DOCUMENTS)) {

            assertThat(definitions(client, "SELECT * FROM events WHERE temp > 1"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER TABLE events SET        | SELECT at FROM events WHERE device LIKE 'b%'
            ALTER INDEX by_size           | SELECT MAX(temp) FROM events
            CREATE INDEX ON events (at)   | SELECT at FROM events ORDER BY at DESC LIMIT 1
            CREATE GLOBAL INDEX by_size_2 | SELECT at FROM events WHERE size = 2
            """)
    void ofADocumentTable(String advice, String query) throws SQLException {
        follow("jdbc:partita:mem:", DOCUMENTS, advice, query);
    }

    private static void follow(String url, String schema, String advice, String query) throws SQLException {
        try (Client client = new Client(url).script(schema)) {
            List<String> rows = client.run(query);
            String statement = definitions(client, query).get(0);
            assertThat(statement).contains(advice);

            client.run(statement);

            // At Amazon, a write is then advised to name the index.
            String hinted = client.explained("advice", query).stream()
                    .filter(line -> query.startsWith("DELETE") && line.contains("/*+ INDEX"))
                    .map(line -> query.replace("DELETE", "DELETE " + line.substring(line.indexOf("/*+"))))
                    .findFirst()
                    .orElse(query);
            assertThat(client.run("EXPLAIN " + hinted))
                    .noneMatch(line -> line.contains("SegmentedScan order") || line.contains("SegmentedScan events"));
            assertThat(client.run(query)).containsExactlyInAnyOrderElementsOf(rows);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM events ORDER BY temp LIMIT 1",
                "SELECT * FROM events ORDER BY device",
                "SELECT SUM(temp) FROM events",
                "SELECT * FROM events WHERE size = 1 OR ABS(temp) > 1",
                "SELECT * FROM events.by_size WHERE at > 1",
                "SELECT /*+ CONSISTENT */ * FROM events WHERE size = 1",
                "SELECT * FROM events WHERE ABS(temp) > 1"
            })
    void thereIsNoneWhereNoIndexWouldServe(String query) throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:").script(DOCUMENTS)) {
            assertThat(definitions(client, query)).isEmpty();
        }
    }

    @Test
    void aRefusalNamesTheStatement() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?scanLimitUnits=0").script(DOCUMENTS)) {
            assertThatThrownBy(() -> client.run("SELECT MAX(device) FROM events"))
                    .hasMessageEndingWith("to avoid it: ALTER TABLE events SET (ordered = true)");
        }
    }

    @Test
    void conditionsNameColumnsAndNoHiddenAttributes() throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:").script("""
                CREATE TABLE log (what TEXT, n INT, done DATE)
                CREATE INDEX waiting ON log (n) WHERE done IS NULL
                """)) {
            assertThat(client.explained("advice", "SELECT * FROM log"))
                    .containsExactly(
                            "a condition on the partition key: what = …",
                            "a condition on the partition key of index waiting: n = … AND done IS NULL");
        }
    }

    private static List<String> definitions(Client client, String query) throws SQLException {
        return client.explained("advice", query).stream()
                .filter(advice -> advice.matches("(CREATE|ALTER) .*"))
                .toList();
    }
}
