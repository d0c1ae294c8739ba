package io.partita.tck.sql.online;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.estimates.Client;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Constraints on existing rows for which an index answers, and indexes of expressions beside other indexes. */
@Timeout(120)
class IndexedConstraintsTest {
    private static final String REFERENCE =
            "ALTER TABLE orders ADD CONSTRAINT bought FOREIGN KEY (buyer) REFERENCES buyers";

    private final String url = "jdbc:partita:mem:indexed-" + UUID.randomUUID();
    private final Client client = new Client(url);

    IndexedConstraintsTest() throws SQLException {
        client.script("""
        CREATE TABLE buyers (id INT PRIMARY KEY)
        INSERT INTO buyers VALUES (0), (1), (2), (3)
        CREATE TABLE orders (id INT PRIMARY KEY, buyer INT, code TEXT, n INT)
        INSERT INTO orders SELECT g, MOD(g, 3), CONCAT('C', g), 1 FROM GENERATE_SERIES(-599, 600) g WHERE g >= 0 OR MOD(g, 3) = 0
        INSERT INTO orders SELECT g, NULL, NULL, g FROM GENERATE_SERIES(601, 900) g
        CREATE INDEX by_buyer ON orders (buyer)
        """);
    }

    @AfterEach
    void close() throws SQLException {
        client.close();
    }

    private void run(String statements) throws SQLException {
        client.script(statements.replace("; ", "\n"));
    }

    private String refusal(String statements) {
        SQLException failure = Assertions.assertThrows(SQLException.class, () -> run(statements));
        return failure.getSQLState() + " " + failure.getMessage();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        i ON orders (code)                       | 'twice'           | twice
        CONCURRENTLY i ON orders (code)          | 'twice'           | twice
        CONCURRENTLY i ON orders (UPPER(code))   | 'twice'           | TWICE
        i ON orders (n, code, buyer)             | 'twice'           | twice
        i ON orders (code) WHERE n = 1           | 'twice'           | twice
        i ON orders (code)                       | REPEAT('a', 2000) | aaaa
        i ON orders (UPPER(code))                | REPEAT('a', 2000) | AAAA
        i ON orders (n, code) NULLS NOT DISTINCT | NULL              | NULL
        """)
    void aDuplicateInTheLastRowNamesItsKeyAndLeavesNothing(String index, String value, String shown)
            throws SQLException {
        String duplicate = "INSERT INTO orders VALUES (9999, 1, " + value + ", 1)";
        run("UPDATE orders SET code = " + value + " WHERE id = 1; " + duplicate);
        String before = client.dump();

        assertThat(refusal("CREATE UNIQUE INDEX " + index)).startsWith("23505").contains(shown);
        assertThat(client.dump()).isEqualTo(before);

        run("DELETE FROM orders WHERE id = 9999; CREATE UNIQUE INDEX " + index);
        assertThat(refusal(duplicate)).startsWith("23505");
        run("DELETE FROM orders WHERE id = 1; " + duplicate);
    }

    @ParameterizedTest
    @ValueSource(strings = {"i ON orders (code)", "CONCURRENTLY i ON orders (code)", "i ON orders (LOWER(code))"})
    void aCancelLeavesNoUniqueIndex(String index) throws SQLException {
        List<String> before = client.run("SHOW CREATE TABLE orders");
        client.statement().unwrap(PartitaStatement.class).setProgressListener((task, rows, total) -> {
            if (task.equals("building i")) {
                Assertions.assertDoesNotThrow(client.statement()::cancel);
            }
        });
        assertThat(refusal("CREATE UNIQUE INDEX " + index)).startsWith("57014");
        assertThat(client.run("SHOW CREATE TABLE orders")).isEqualTo(before);
        run("INSERT INTO orders VALUES (9999, 1, 'C1', 1)");
    }

    @Test
    void childrenThatArriveWhileTheirIndexGoesKeepTheirLinks() throws Exception {
        run(REFERENCE + " ON DELETE CASCADE");
        FutureTask<Client> changes = new FutureTask<>(() -> client.script(
                "DROP INDEX by_buyer\nCREATE INDEX by_buyer ON orders (buyer)\n".repeat(3) + "DROP INDEX by_buyer"));
        try (Client writer = new Client(url)) {
            new Thread(changes).start();
            for (int id = 1_000; id < 4_000 && !changes.isDone(); id++) {
                writer.run("INSERT INTO orders (id, buyer) VALUES (" + id + ", 3)");
                if (id % 20 == 0) {
                    writer.script("DELETE FROM buyers WHERE id = 3\nINSERT INTO buyers VALUES (3)");
                    assertThat(writer.run("SELECT id FROM orders WHERE id >= 1000"))
                            .isEmpty();
                }
            }
        }
        changes.get().run("DELETE FROM buyers");
        assertThat(client.run("SELECT COUNT(buyer) FROM orders")).containsExactly("0");
    }

    @Test
    void anOrphanInTheLastRowNamesItsKeyAndLeavesNothing() throws SQLException {
        run("INSERT INTO orders VALUES (9999, 77, 'last', 1)");
        String before = client.dump();
        assertThat(refusal(REFERENCE)).startsWith("23503").contains("77");
        assertThat(client.dump()).isEqualTo(before);
        assertThat(refusal(REFERENCE + " NOT VALID; ALTER TABLE orders VALIDATE CONSTRAINT bought"))
                .startsWith("23503")
                .contains("77");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CHECK TABLE orders",
                "DROP INDEX by_buyer",
                "BEGIN; DROP INDEX by_buyer",
                "BEGIN; DROP INDEX by_buyer; COMMIT",
                "BEGIN; DROP INDEX by_buyer; ROLLBACK",
                "BEGIN; ALTER TABLE orders ADD more INT; UPDATE orders SET buyer = 3 - buyer WHERE buyer > 0",
                "DROP INDEX by_buyer; CREATE INDEX again ON orders (buyer); DROP INDEX again",
                "CREATE INDEX twin ON orders (buyer); DROP INDEX by_buyer",
                "BEGIN; CREATE INDEX twin ON orders (buyer); DROP INDEX by_buyer; COMMIT",
                "ALTER INDEX by_buyer SET (ordered = false)",
                "ALTER TABLE orders RENAME buyer TO client",
                "BEGIN; ALTER TABLE orders RENAME buyer TO client; COMMIT",
                "ALTER TABLE orders ALTER buyer TYPE BIGINT",
                "ALTER TABLE orders DROP PRIMARY KEY, ADD PRIMARY KEY (n, id)",
                "BACKUP TABLE orders AS 'night'; DROP TABLE orders; RESTORE TABLE orders AS orders FROM BACKUP 'night'"
            })
    void aParentFindsAllItsChildrenAfterAChange(String change) throws SQLException {
        run(REFERENCE + " ON DELETE CASCADE; INSERT INTO orders VALUES (9999, 0, 'new', 1); " + change
                + "; DELETE FROM buyers WHERE id < 2");
        assertThat(client.run("SELECT COUNT(code) FROM orders")).containsExactly("200");
        assertThat(refusal("UPDATE buyers SET id = 9 WHERE id = 2")).startsWith("23503");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        TEXT                  | 'a'               | CONCAT(REPEAT('k', 1100), g) | id
        TEXT                  | 'a'               | CONCAT(REPEAT('k', 1005), g) | id
        TEXT                  | 'a'               | CONCAT('é', g)               | id, tag
        TEXT                  | REPEAT('a', 1500) | CONCAT('k', g)               | id
        VARCHAR_IGNORECASE(9) | 'A'               | CONCAT('k', g)               | id
        """)
    void childrenOfAnyKeysAreFound(String type, String tag, String id, String key) throws SQLException {
        run("CREATE TABLE tags (tag " + type + " PRIMARY KEY); INSERT INTO tags VALUES (" + tag + ")");
        run("CREATE TABLE notes (id TEXT, tag TEXT, PRIMARY KEY (" + key + ")); CREATE INDEX by_tag ON notes (tag)");
        run("INSERT INTO notes SELECT " + id + ", " + tag + " FROM GENERATE_SERIES(1, 250) g");
        run("ALTER TABLE notes ADD FOREIGN KEY (tag) REFERENCES tags ON DELETE CASCADE; DELETE FROM tags");
        assertThat(client.run("SELECT COUNT(*) FROM notes")).containsExactly("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
    void rowsThatAnOlderIndexHasFoundKeepTheirNewHiddenKey(String level) throws SQLException {
        run("ALTER TABLE orders SET (stream = 'keys_only'); CREATE INDEX lowered ON orders (LOWER(code))");
        assertThat(client.run("SELECT COUNT(*) FROM CHANGES(orders)")).containsExactly("0");
        assertThat(client.run("SELECT id FROM orders.by_buyer WHERE buyer = 1 AND LOWER(code) = 'c4'"))
                .containsExactly("4");
        for (int buyer : List.of(1, 2)) {
            try (Client writer = new Client(url + "?writeLocks=" + (buyer == 2))) {
                writer.run("BEGIN ISOLATION LEVEL " + level);
                writer.run("SELECT * FROM orders WHERE buyer = " + buyer);
                writer.run("UPDATE orders SET n = 7 WHERE id < 100 AND buyer = " + buyer);
                writer.run("UPDATE orders SET code = CONCAT('D', id) WHERE id > 500 AND buyer = " + buyer);
                assertThat(writer.run("SELECT n FROM orders WHERE LOWER(code) = 'c" + buyer + "'"))
                        .containsExactly("7");
                writer.run("COMMIT");
            }
        }
        run("UPDATE orders SET id = id + 5000 WHERE buyer = 0");
        assertThat(client.run(
                        "SELECT id FROM orders WHERE LOWER(code) IN ('c1', 'c2', 'c3', 'c599', 'd598') ORDER BY id"))
                .containsExactly("1", "2", "598", "5003");
    }
}
