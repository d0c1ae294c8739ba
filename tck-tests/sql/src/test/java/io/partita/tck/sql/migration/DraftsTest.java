package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.estimates.Client;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Definitions and large writes within transactions, beside another client. */
@Timeout(120)
class DraftsTest {
    Client migrator;
    private Client other;
    private String url;

    /** Ends with the sign before a further property. */
    String database() {
        return "jdbc:partita:mem:drafts-" + UUID.randomUUID() + "?";
    }

    @BeforeEach
    void open() throws SQLException {
        url = database() + "scanPolicy=allow";
        migrator = new Client(url + "&maxIntermediateBytes=1000000").script("""
    CREATE TABLE bids (id SERIAL PRIMARY KEY, price INT, note TEXT UNIQUE)
    CREATE TABLE docs (pk STRING PARTITION KEY, sk NUMBER SORT KEY)
    CREATE VIEW dear AS SELECT id, price FROM bids WHERE price > 10
    INSERT INTO bids (price, note) VALUES (5, 'a'), (20, 'b')
    INSERT INTO docs VALUE {'pk': 'a', 'sk': 1, 'free': 7}""");
        other = new Client(url + "&lockTimeout=0");
    }

    @AfterEach
    void close() throws SQLException {
        migrator.close();
        other.close();
    }

    String dump() throws SQLException {
        return other.dump().replaceAll("(?im)^.*(setval|restart).*", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    ALTER TABLE bids RENAME COLUMN price TO cents; ALTER TABLE bids RENAME TO offers | SELECT price FROM dear | 20
    ALTER TABLE bids RENAME COLUMN id TO nr; INSERT INTO bids (price) VALUES (1) | SELECT COUNT(nr) FROM bids | 3
    ALTER TABLE bids DROP PRIMARY KEY, ADD PRIMARY KEY (price, id); UPDATE bids SET note = 'c' WHERE price = 5 | SELECT id FROM bids WHERE note = 'c' | 1
    ALTER TABLE bids ADD COLUMN twice INT GENERATED ALWAYS AS (price * 2) STORED | SELECT SUM(twice) FROM bids | 50
    ALTER TABLE bids ADD COLUMN tag UUID DEFAULT gen_random_uuid() | SELECT COUNT(DISTINCT tag) FROM bids | 2
    ALTER TABLE bids SET (ordered = false) | SELECT price FROM bids WHERE note = 'b' | 20
    CREATE UNIQUE INDEX by_case ON bids (UPPER(note)) WHERE price > 0 | SELECT id FROM bids WHERE UPPER(note) = 'B' AND price > 0 | 2
    CREATE TABLE copied AS SELECT * FROM bids; DROP TABLE bids CASCADE; ALTER TABLE copied RENAME TO bids | SELECT SUM(price) FROM bids | 25
    ALTER TABLE bids RENAME TO swap; ALTER TABLE docs RENAME TO bids; ALTER TABLE swap RENAME TO docs | SELECT SUM(price) FROM docs | 25
    TRUNCATE bids RESTART IDENTITY; INSERT INTO bids (note) VALUES ('b') | SELECT id FROM bids | 1
    CREATE TABLE heap (n INT); INSERT INTO heap VALUES (1), (2); ALTER TABLE heap ADD PRIMARY KEY (n) | SELECT n FROM heap WHERE n = 2 | 2
    CREATE TYPE mood AS ENUM ('sad'); ALTER TABLE bids ADD m mood DEFAULT 'sad'; ALTER TYPE mood RENAME VALUE 'sad' TO 'blue' | SELECT m FROM bids WHERE id = 1 | blue
    CREATE SEQUENCE lots START 7; UPDATE bids SET price = NEXTVAL('lots') | SELECT SUM(price) FROM bids | 15
    CREATE INDEX by_free ON docs (free NUMBER PARTITION KEY); INSERT INTO docs VALUE {'pk': 'b', 'sk': 1, 'free': 7} | SELECT COUNT(*) FROM docs.by_free WHERE free = 7 | 2
    CREATE TABLE fed (id INT PRIMARY KEY, due BIGINT) WITH (ttl = 'due', stream = 'NEW_IMAGE'); INSERT INTO fed (id) VALUES (4) | SELECT id FROM fed | 4
    CREATE TABLE kids (id INT PRIMARY KEY, bid INT REFERENCES bids DEFERRABLE INITIALLY DEFERRED); INSERT INTO kids VALUES (1, 9); INSERT INTO bids (id) VALUES (9) | SELECT bid FROM kids | 9
    CREATE TABLE kids (id INT PRIMARY KEY); MERGE INTO kids k USING bids b ON k.id = b.id WHEN NOT MATCHED THEN INSERT VALUES (b.id); ANALYZE kids | SELECT SUM(id) FROM kids | 3
    CREATE TABLE kids (id INT PRIMARY KEY); WITH gone AS (DELETE FROM bids RETURNING id) INSERT INTO kids SELECT id FROM gone | SELECT SUM(id) FROM kids | 3
    INSERT INTO bids SELECT n, 1, CONCAT('n', n) FROM generate_series(3, 2000) g (n); UPDATE bids SET price = price + 1; ALTER TABLE bids ADD z INT | SELECT SUM(price) FROM bids | 4023
    """)
    void aTransactionAloneSeesItsChangesUntilItCommits(String script, String query, String result) throws SQLException {
        String before = dump();
        for (String end : List.of("ROLLBACK", "COMMIT")) {
            assertThat(dump()).isEqualTo(before);
            migrator.script("BEGIN\n" + script.replace("; ", "\n"));
            assertThat(migrator.run(query)).containsExactly(result);
            assertThat(other.run("SELECT price FROM bids ORDER BY id")).containsExactly("5", "20");
            migrator.run(end);
        }
        assertThat(other.run(query)).containsExactly(result);
        assertThat(migrator.run(query)).containsExactly(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    BACKUP TABLE bids | a backup
    ALTER TABLE bids SET (pitr = true) | pitr
    ALTER TABLE bids SET (stream = 'NEW_IMAGE') | stream
    CREATE INDEX CONCURRENTLY by_price ON bids (price) | CONCURRENTLY
    """)
    void whatCannotBeUndoneIsRefusedByName(String sql, String name) throws SQLException {
        migrator.run("BEGIN");
        assertThatThrownBy(() -> migrator.run(sql)).hasMessageContainingAll(name, "outside of a transaction");
    }

    @Test
    void otherWritersWaitUntilTheConnectionCloses() throws SQLException {
        migrator.script("BEGIN\nALTER TABLE bids ADD paid BOOLEAN");
        assertThatThrownBy(() -> other.run("DELETE FROM bids WHERE id = 1"))
                .hasFieldOrPropertyWithValue("SQLState", "55P03");
        other.run("DELETE FROM docs");
        migrator.close();
        try (Client patient = new Client(url)) {
            assertThat(patient.run("DELETE FROM bids WHERE id = 1 RETURNING note"))
                    .containsExactly("a");
        }
    }

    @Test
    void aLargeStatementHappensWholeOrNotAtAll() throws SQLException {
        String insert = "INSERT INTO bids SELECT n, 1, CONCAT('n', MOD(n, %d)) FROM generate_series(3, 3000) g (n)";
        assertThatThrownBy(() -> migrator.run(insert.formatted(2_990)))
                .hasFieldOrPropertyWithValue("SQLState", "23505");
        assertThat(other.run("SELECT COUNT(*) FROM bids")).containsExactly("2");
        assertThat(migrator.statement().executeUpdate(insert.formatted(9_999))).isEqualTo(2_998);
        assertThatThrownBy(() -> migrator.run("UPDATE bids SET price = 9 / (id - 2999)"))
                .hasFieldOrPropertyWithValue("SQLState", "22012");
        assertThat(other.run("SELECT SUM(price) FROM bids")).containsExactly("3023");
        assertThat(migrator.run("DELETE FROM bids WHERE id > 1 RETURNING id")).hasSize(2_999);
        assertThat(other.run("INSERT INTO bids VALUES (7, 1, 'n9') RETURNING id"))
                .containsExactly("7");
    }

    @Test
    void aLargeStatementStopsAtACancelAndAtTheLimitOfSpace() throws SQLException {
        String insert =
                "INSERT INTO bids (id, note) SELECT n, CONCAT(n, REPEAT('x', 200)) FROM generate_series(3, 900000) g (n)";
        try (Client narrow = new Client(url + "&maxIntermediateBytes=1000000&maxSpillBytes=1000000")) {
            assertThatThrownBy(() -> narrow.run(insert)).hasMessageContaining("maxSpillBytes");
        }
        migrator.statement().setQueryTimeout(1);
        assertThatThrownBy(() -> migrator.run(insert)).isInstanceOf(SQLTimeoutException.class);
        try (Client patient = new Client(url)) {
            assertThat(patient.statement().executeUpdate("DELETE FROM bids")).isEqualTo(2);
        }
    }

    @Test
    void preparedStatementsAndMetadataFollowTheTransaction() throws SQLException {
        Connection connection = migrator.statement().getConnection();
        assertThat(connection.getMetaData().dataDefinitionCausesTransactionCommit())
                .isFalse();
        migrator.script("BEGIN\nCREATE TABLE fresh (id SERIAL PRIMARY KEY, n INT)");
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO fresh (n) VALUES (?)");
                ResultSet columns = connection.getMetaData().getColumns(null, null, "fresh", "n")) {
            assertThat(columns.next()).isTrue();
            for (int n = 0; n < 3_000; n++) {
                insert.setInt(1, n);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).hasSize(3_000).containsOnly(1);
            migrator.run("COMMIT");
            insert.executeUpdate();
        }
        assertThat(other.run("SELECT COUNT(*) FROM fresh")).containsExactly("3001");
    }

    @ParameterizedTest
    @Tag("ci")
    @CsvSource(delimiter = '|', textBlock = """
        ON DELETE CASCADE | DELETE FROM bids WHERE id = 1 | SELECT COUNT(*) FROM kids | 0
        ON DELETE SET NULL | DELETE FROM bids | SELECT COUNT(*) - COUNT(bid) FROM kids | 4500
        ON UPDATE CASCADE | UPDATE bids SET id = 3 WHERE id = 1 | SELECT SUM(bid) FROM kids | 13500
        DEFERRABLE INITIALLY DEFERRED | UPDATE kids SET bid = 9 WHERE id < 999; INSERT INTO bids (id) VALUES (9) | SELECT MAX(bid) FROM kids | 9
        NOT DEFERRABLE | WITH gone AS (DELETE FROM kids RETURNING id) INSERT INTO docs (pk, sk) SELECT 'k', id FROM gone | SELECT COUNT(*) FROM docs | 4501
        """)
    void aLargeStatementKeepsItsForeignKeysAsAWhole(String key, String script, String query, String result)
            throws SQLException {
        other.run("CREATE TABLE kids (id INT PRIMARY KEY, bid INT REFERENCES bids " + key + ")");
        other.run("INSERT INTO kids SELECT n, 1 FROM generate_series(1, 4500) g (n)");
        migrator.script("BEGIN\n" + script.replace("; ", "\n"));
        assertThat(other.run("SELECT SUM(bid) FROM kids")).containsExactly("4500");
        migrator.run("COMMIT");
        assertThat(other.run(query)).containsExactly(result);
    }

    @Test
    @Tag("ci")
    void aRowMayReferToOneOfALaterPart() throws SQLException {
        migrator.run("CREATE TABLE staff (id INT PRIMARY KEY, boss INT REFERENCES staff)");
        String insert =
                "INSERT INTO staff SELECT n, CASE WHEN MOD(n, 9) = 0 THEN %d END FROM generate_series(1, 3000) g (n)";
        migrator.run("BEGIN");
        assertThatThrownBy(() -> migrator.run(insert.formatted(3_001)))
                .hasFieldOrPropertyWithValue("SQLState", "23503");
        migrator.script(insert.formatted(3_000) + "\nCOMMIT");
        assertThatThrownBy(() -> migrator.run("DELETE FROM staff WHERE id > 9"))
                .hasFieldOrPropertyWithValue("SQLState", "23503");
        assertThatThrownBy(() -> migrator.script(
                        "BEGIN\nWITH gone AS (DELETE FROM staff RETURNING id) SELECT COUNT(*) FROM staff"))
                .hasFieldOrPropertyWithValue("SQLState", "54P04");
        assertThat(migrator.script("ROLLBACK").statement().executeUpdate("DELETE FROM staff"))
                .isEqualTo(3_000);
    }

    /** The statement cannot end by itself, so it does not matter how long the cancel travels. */
    @Test
    @Tag("ci")
    void aCancelledWriteLeavesTheOldState() throws SQLException {
        cancelAt("rows written", Integer.MAX_VALUE);
    }

    @Test
    @Tag("ci")
    void aCancelledCommitLeavesTheOldState() throws SQLException {
        cancelAt("preparing the commit", 20_000);
    }

    private void cancelAt(String stage, int rows) throws SQLException {
        String before = dump();
        once(stage, () -> migrator.statement().cancel());
        assertThatThrownBy(() -> migrator.script(
                        "BEGIN\nALTER TABLE docs ADD z INT\nINSERT INTO docs (pk, sk) SELECT 'k', n FROM generate_series(1, "
                                + rows + ") g (n)\nCOMMIT"))
                .hasFieldOrPropertyWithValue("SQLState", "57014");
        migrator.run("ROLLBACK");
        assertThat(dump()).isEqualTo(before);
    }

    /** Acts when the migrator first reports a stage. */
    private void once(String awaited, ThrowingCallable action) throws SQLException {
        AtomicBoolean isDone = new AtomicBoolean();
        migrator.statement().unwrap(PartitaStatement.class).setProgressListener((stage, done, total) -> {
            if (stage.equals(awaited) && !isDone.getAndSet(true)) {
                assertThatCode(action).doesNotThrowAnyException();
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT 1 | SELECT 1 | 2100
            INSERT INTO loaded (n) VALUES (7) | SELECT 1 | 2100
            INSERT INTO loaded (n) VALUES (-1) | SELECT SUM(n) FROM loaded | 2101
            SELECT 1 | DELETE FROM loaded WHERE n = 9 | 2099
            INSERT INTO loaded (n) VALUES (-1) | ROLLBACK TO SAVEPOINT empty | 1
            INSERT INTO loaded (n) VALUES (-1) | ALTER TABLE loaded ADD z INT DEFAULT 1 | 2101
            ALTER TABLE loaded SET (stream = 'NEW_IMAGE') | SELECT 1 | 2100
            """)
    @Tag("ci")
    void aLargeBatchGoesIntoTheDraft(String before, String after, String rows) throws SQLException {
        try (Client loader = new Client(url)
                        .script("CREATE TABLE loaded (n INT PRIMARY KEY, nr SERIAL)\n" + before
                                + "\nBEGIN\nALTER TABLE bids ADD z INT\nSAVEPOINT empty");
                PreparedStatement insert =
                        loader.statement().getConnection().prepareStatement("INSERT INTO loaded (n) VALUES (?)")) {
            for (int row = 0; row < 2_100; row++) {
                insert.setInt(1, row);
                insert.addBatch();
            }
            if (before.contains("(7)")) {
                assertThatThrownBy(insert::executeBatch).hasFieldOrPropertyWithValue("SQLState", "23505");
            } else {
                assertThat(insert.executeBatch()).containsOnly(1);
            }
            assertThat(other.run("SELECT n FROM loaded WHERE n = 8")).isEmpty();
            loader.script(after + "\nCOMMIT");
        }
        assertThat(other.run("SELECT COUNT(DISTINCT nr) FROM loaded WHERE nr <= 2101"))
                .containsExactly(rows);
    }
}
