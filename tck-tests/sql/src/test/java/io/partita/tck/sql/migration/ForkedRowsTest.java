package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.estimates.Client;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a migration reads and keeps while its tables are forks. */
class ForkedRowsTest {
    private Client client;

    @BeforeEach
    void connect() throws SQLException {
        client = new Client(
                        "jdbc:partita:mem:?dialect=postgresql&scanPolicy=allow&maxSpillBytes=1000000&maxIntermediateBytes=1000000")
                .script("CREATE TABLE orders (id INT PRIMARY KEY, n INT, code INT UNIQUE, note TEXT)");
    }

    @AfterEach
    void close() throws SQLException {
        client.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER TABLE orders ADD COLUMN paid BOOLEAN DEFAULT false | SELECT id FROM orders WHERE NOT paid ORDER BY id LIMIT 1 | 1
            ALTER TABLE orders RENAME COLUMN n TO m | SELECT SUM(m) FROM orders | 61
            ALTER TABLE orders RENAME COLUMN id TO nr | SELECT MAX(nr) FROM orders | 60
            CREATE INDEX by_n ON orders (n) | SELECT id FROM orders WHERE n = 2 | 7
            ALTER TABLE orders DROP COLUMN code | SELECT COUNT(note) FROM orders | 60
            COMMENT ON TABLE orders IS 'x' | SELECT MAX(id) FROM orders | 60
            """)
    void aReadCopiesNoRows(String definition, String query, String result) throws SQLException {
        for (int id = 1; id <= 60; id++) {
            client.run("INSERT INTO orders VALUES (%d, 1, %d, REPEAT('x', 100000))".formatted(id, id));
        }
        client.script("BEGIN\nUPDATE orders SET n = 2 WHERE id = 7\n" + definition);

        assertThat(client.run(query)).containsExactly(result);
        assertThat(client.script("COMMIT").run(query)).containsExactly(result);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 7, 11})
    void aSavepointOutlastsTheMergingOfLayers(int kept) throws SQLException {
        client.script("INSERT INTO orders VALUES (0, 0, 0, 'x')\nBEGIN");
        for (int step = 1; step <= 12; step++) {
            client.script("""
                    INSERT INTO orders (id, n, code) VALUES (#, #, #)
                    DELETE FROM orders WHERE id = # - 2
                    CREATE INDEX by_# ON orders (n)
                    ALTER TABLE orders ADD COLUMN c# INT DEFAULT #""".replace("#", Integer.toString(step)));
            if (step == kept) {
                client.run("SAVEPOINT kept");
            }
        }
        client.script("ROLLBACK TO kept\nINSERT INTO orders (id, n, code) VALUES (99, 99, 12)\nCOMMIT");

        assertThat(client.run("SELECT id + c" + kept + " FROM orders WHERE n < 99 ORDER BY n"))
                .containsExactly(Integer.toString(2 * kept - 1), Integer.toString(2 * kept));
        assertThat(client.run("SELECT COUNT(*) FROM orders")).containsExactly("3");
        assertThatThrownBy(() -> client.run("INSERT INTO orders (id, code) VALUES (100, " + kept + ")"))
                .hasFieldOrPropertyWithValue("SQLState", "23505");
    }

    /** The filling takes several seconds, in which the change renews its lease. */
    @Test
    @Tag("extended")
    @Timeout(600)
    void aLongFillingOfAUniqueIndexEnds(@TempDir Path folder) throws SQLException {
        try (Client large = new Client("jdbc:partita:file:" + folder + "?scanPolicy=allow")) {
            large.script("""
        CREATE TABLE codes (id INT PRIMARY KEY, code INT)
        INSERT INTO codes SELECT n, -n FROM generate_series(1, 2000000) g (n)
        BEGIN
        CREATE UNIQUE INDEX by_code ON codes (code)
        COMMIT""");

            assertThatThrownBy(() -> large.run("INSERT INTO codes VALUES (0, -7)"))
                    .hasFieldOrPropertyWithValue("SQLState", "23505");
        }
    }

    /** The rows are so many bytes that the engine is still folding them when the next statement begins. */
    @ParameterizedTest
    @Tag("ci")
    @CsvSource(delimiter = '|', textBlock = """
            CREATE UNIQUE INDEX by_n ON wide (n) | SELECT id FROM wide WHERE n = -150 | 150
            CREATE INDEX by_abs ON wide (ABS(n)) | SELECT id FROM wide WHERE ABS(n) = 150 | 150
            DROP INDEX by_code | SELECT n FROM wide WHERE code = 150 | -150
            ALTER TABLE wide RENAME COLUMN n TO m | SELECT SUM(m) FROM wide WHERE code > 0 | -20100
            ALTER TABLE wide ALTER COLUMN n TYPE TEXT | SELECT n FROM wide WHERE code = 150 | -150
            ALTER TABLE wide ADD CHECK (n < 0) | SELECT SUM(n) FROM wide | -20100
            ALTER TABLE wide DROP COLUMN note | SELECT SUM(n) FROM wide | -20100
            DELETE FROM wide WHERE n < -1 | SELECT SUM(n) FROM wide WHERE code > 0 | -1
            TRUNCATE wide | SELECT COUNT(n) FROM wide WHERE code > 0 | 0
            DROP TABLE wide; CREATE TABLE wide (id INT PRIMARY KEY) | SELECT COUNT(*) FROM wide | 0
            """)
    void theNextStatementNeedNotWaitForTheFolding(String next, String query, String result) throws SQLException {
        try (Client own = new Client("jdbc:partita:mem:?dialect=postgresql&scanPolicy=allow")) {
            own.script("""
                    CREATE TABLE wide (id INT PRIMARY KEY, n INT, code INT, note TEXT)
                    CREATE INDEX by_code ON wide (code)
                    INSERT INTO wide SELECT i, 0, i, REPEAT('x', 100000) FROM generate_series(1, 200) g (i)
                    BEGIN
                    COMMENT ON TABLE wide IS 'forked'
                    UPDATE wide SET n = -id
                    COMMIT""");
            assertThat(own.script(next.replace("; ", "\n")).run(query)).containsExactly(result);
            own.script("BEGIN\nCOMMENT ON TABLE wide IS 'folded'\nCOMMIT");
            assertThat(own.run(query)).containsExactly(result);
        }
    }
}
