package io.partita.tck.sql.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.estimates.Client;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Vector indexes in drafts and backups, and beside expiry. */
class VectorMigrationsTest {

    private static final String TABLE = """
    CREATE TABLE items (id INT PRIMARY KEY, e vector(2), until BIGINT)
    INSERT INTO items SELECT n, ARRAY[n, 0] FROM generate_series(1, 50) g (n)
    """;
    private static final String INDEX = "CREATE INDEX near ON items USING hnsw (e vector_l2_ops)";
    private static final String NEAREST = "SELECT id FROM items ORDER BY e <-> '[0,0]' LIMIT 2";

    private static void assertFinds(Client client, String... ids) throws SQLException {
        assertThat(client.run(NEAREST)).containsExactly(ids);
        assertThat(client.items(NEAREST)).isEqualTo(2);
    }

    @Test
    void aDraftSearchesItsOwnRowsAndTheGraphFollowsItsCommit() throws Exception {
        try (Client client = new Client("jdbc:partita:mem:").script("BEGIN\n" + TABLE + INDEX)) {
            assertFinds(client, "1", "2");
            client.script(
                    "COMMIT\nBEGIN\nDROP INDEX near\nROLLBACK\nBEGIN\nALTER TABLE items ADD COLUMN n INT\nUPDATE items SET e = ARRAY[100 - id, 0]");
            assertThat(client.run(NEAREST)).containsExactly("50", "49");
            client.run("COMMIT");
            Eventually.holds(() -> assertThat(entries(client)).isEqualTo(50));
            assertFinds(client, "50", "49");
            client.script("BEGIN\nDROP INDEX near\n" + INDEX.replace("near", "other")
                    + "\nDELETE FROM items WHERE id = 50\nCOMMIT");
            assertFinds(client, "49", "48");
        }
    }

    static long entries(Client client) throws SQLException {
        try (ResultSet indexes = client.statement().executeQuery("SHOW INDEXES")) {
            indexes.next();
            return indexes.getLong(7);
        }
    }

    @Test
    void aRestoreHasTheIndex(@TempDir Path directory) throws Exception {
        try (Client client = new Client("jdbc:partita:file:" + directory).script(TABLE + INDEX)) {
            client.script(
                    "BACKUP TABLE items AS 'whole'\nDROP TABLE items\nRESTORE TABLE items AS items FROM BACKUP 'whole'");
            assertFinds(client, "1", "2");
            Eventually.holds(() -> assertThat(entries(client)).isEqualTo(50));
            Eventually.holds(() ->
                    assertThat(directory.resolve("vectors").toFile().list()).hasSize(1));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"'e': [1, 2, 3]", "'e': NULL", "'e': 'text'", "'e': [1, 'two']", "'e': [9, 9], 'stars': 'five'"})
    void aRestoreKeepsAnItemThatIsOlderThanTheIndexAndDoesNotFitIt(String misfit, @TempDir Path directory)
            throws Exception {
        try (Client client = new Client("jdbc:partita:file:" + directory).script("""
CREATE TABLE old (id STRING PARTITION KEY) WITH (pitr = true)
INSERT INTO old VALUE {'id': 'a', 'e': [1, 2]}
                INSERT INTO old VALUE {'id': 'b', %s}
CREATE INDEX near ON old USING hnsw (e vector_l2_ops, stars NUMBER) WITH (dimensions = 2)
BACKUP TABLE old AS 'whole'
RESTORE TABLE old AS saved FROM BACKUP 'whole'
RESTORE TABLE old AS latest""".formatted(misfit))) {
            for (String table : List.of("saved", "latest")) {
                assertThat(client.run("SELECT id FROM " + table + " ORDER BY id"))
                        .containsExactly("a", "b");
                String nearest = "SELECT id FROM " + table + " ORDER BY e <-> '[0,0]' LIMIT 1";
                assertThat(client.run(nearest)).containsExactly("a");
                assertThat(client.items(nearest)).isEqualTo(1);
            }
        }
    }

    @Test
    void aRestoreToAnEarlierTimeHasTheDimensionsOfThatTime(@TempDir Path directory) throws Exception {
        try (Client client = new Client("jdbc:partita:file:" + directory).script("""
                CREATE TABLE old (id STRING PARTITION KEY) WITH (pitr = true)
                INSERT INTO old VALUE {'id': 'a', 'e': [1, 2]}
                CREATE INDEX near ON old USING hnsw (e vector_l2_ops) WITH (dimensions = 2)""")) {
            Instant before = Instant.now().plusMillis(1);
            Eventually.holds(() -> assertThat(Instant.now()).isAfter(before.plusMillis(1)));
            client.script("""
                    DROP INDEX near
                    UPDATE old SET e = [1, 2, 3] WHERE id = 'a'
                    CREATE INDEX near ON old USING hnsw (e vector_l2_ops) WITH (dimensions = 3)
                    RESTORE TABLE old AS earlier AT TIMESTAMP '%s'""".formatted(before));

            String nearest = "SELECT id FROM earlier ORDER BY e <-> '[0,0]' LIMIT 1";
            assertThat(client.run(nearest)).containsExactly("a");
            assertThat(String.join("\n", client.run("EXPLAIN " + nearest))).contains("VectorSearch earlier.near");
        }
    }

    @Test
    void thePlanSaysWhyAnIndexIsNotUsed() throws Exception {
        try (Client client = new Client("jdbc:partita:mem:").script(TABLE + INDEX)) {
            Map<String, String> reasons = Map.of(
                    "ORDER BY e <=> '[1,1]' LIMIT 1", "serves only ORDER BY e <-> a vector",
                    "ORDER BY e <-> '[1,1]' DESC LIMIT 1", "ascending",
                    "ORDER BY e <-> '[1,1]' LIMIT 300", "needs a LIMIT of at most 100",
                    "WHERE until = 1 ORDER BY e <-> '[1,1]' LIMIT 1", "has no filters");
            for (Map.Entry<String, String> each : reasons.entrySet()) {
                assertThat(String.join("\n", client.run("EXPLAIN SELECT id FROM items " + each.getKey())))
                        .contains(each.getValue());
            }
        }
    }

    @Test
    void theSettingsOfPgvectorHaveADefaultOrAWarning() throws Exception {
        try (Client client = new Client("jdbc:partita:mem:")) {
            assertThat(client.run("SHOW hnsw.ef_search")).containsExactly("40");
            for (String setting : List.of(
                    "hnsw.ef_search = 0", "hnsw.ef_search = abc", "hnsw.ef_serch = 10", "ivfflat.probes = 10")) {
                client.statement().execute("SET " + setting);
                assertThat((Throwable) client.statement().getWarnings()).hasMessageContaining("hnsw.ef_search");
            }
        }
    }

    @Test
    void anExpiredRowLeavesTheIndex() throws Exception {
        try (Client client = new Client("jdbc:partita:mem:").script(TABLE + INDEX)) {
            client.script("UPDATE items SET until = " + (Instant.now().getEpochSecond() - 60)
                    + " WHERE id = 1\nALTER TABLE items SET (ttl = until)");
            Eventually.holds(() -> assertThat(entries(client)).isEqualTo(49));
            assertFinds(client, "2", "3");
        }
    }
}
