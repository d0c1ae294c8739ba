package io.partita.tck.sql.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.partita.parser.script.ScriptReader;
import io.partita.tck.sql.estimates.Client;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches in pgvector's spelling give the rows of an exact search, whatever else the statement or its transaction does. */
class VectorSqlTest {

    /** The points lie on a line, so the distance to [0,0] is the id. */
    private static final String SCHEMA = """
    CREATE TABLE items (id INT PRIMARY KEY, label INT, tenant TEXT, note TEXT, e vector(2))
    INSERT /*+ IN_PARTS */ INTO items SELECT n, NULLIF(n % 10, 0), 't' || n % 3, 'n' || n, ARRAY[n, 0] FROM generate_series(1, 150) g (n)
    CREATE INDEX near ON items USING hnsw (e vector_l2_ops, label, tenant)""";

    private static final String NEAREST = "SELECT id FROM items ORDER BY e <-> '[0,0]' LIMIT 3";

    private String database;
    private Client client;

    /** Ends with the sign before a further property. */
    String database() {
        return "jdbc:partita:mem:" + UUID.randomUUID() + "?";
    }

    /** Amazon neither renames tables nor checks the ranges that a transaction has read. */
    boolean isOnPartita() {
        return true;
    }

    @BeforeEach
    void open() throws SQLException {
        database = database() + "scanPolicy=allow";
        client = new Client(database).script(SCHEMA);
    }

    @AfterEach
    void close() throws Exception {
        client.close();
    }

    private String ids(String query) throws SQLException {
        return String.join(" ", client.run(query));
    }

    private String plan(String query) throws SQLException {
        return String.join("\n", client.run("EXPLAIN " + query));
    }

    private void assertRefused(String statement, String state, String words) {
        assertThatThrownBy(() -> client.run(statement), statement)
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        SQLException.class,
                        failure -> assertThat(failure.getSQLState()).startsWith(state));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    id FROM items ORDER BY e <-> '[20.2,0]' LIMIT 4 | 20 21 19 22
    id FROM items ORDER BY e <-> '[20,0]', id DESC LIMIT 5 | 20 21 19 22 18
    id FROM items ORDER BY e <-> '[20,0]', id LIMIT 2 | 20 19
    id FROM items ORDER BY e <-> '[20,0]', id DESC LIMIT 2 | 20 21
    id FROM items ORDER BY e <-> '[20.5,0]', id LIMIT 1 OFFSET 2 | 19
    id FROM items ORDER BY e <-> '[20.5,0]', id DESC LIMIT 1 OFFSET 2 | 22
    id FROM items ORDER BY e <-> '[20,0]', note LIMIT 4 OFFSET 1 | 19 21 18 22
    id FROM items ORDER BY e <-> '[20,0]', e <-> '[99,0]' LIMIT 3 | 20 21 19
    id FROM items WHERE id <> 20 ORDER BY e <-> '[20.2,0]' LIMIT 3 | 21 19 22
    id FROM items ORDER BY e <-> '[20.2,0]' LIMIT 3 FOR UPDATE | 20 21 19
    VECTOR_NORM(e)::INT FROM items ORDER BY e <-> '[20.2,0]' LIMIT 3 | 20 21 19
    7 FROM items ORDER BY e <-> '[20.2,0]' LIMIT 2 | 7 7
    """)
    void theOrderIsThatOfTheDistancesWhetherOrNotTheVectorIsRead(String query, String ids) throws SQLException {
        assertThat(ids("SELECT " + query)).isEqualTo(ids);
        assertThat(plan("SELECT " + query)).contains("VectorSearch items.near");
    }

    @Test
    void theMetadataDescribesVectorsAndTheirIndexes() throws SQLException {
        DatabaseMetaData catalog = client.statement().getConnection().getMetaData();
        try (ResultSet rows = client.statement().executeQuery("SELECT e FROM items WHERE id = 1");
                ResultSet columns = catalog.getColumns(null, null, "items", "e");
                ResultSet indexes = catalog.getIndexInfo(null, null, "items", false, true)) {
            assertThat(rows.next() && columns.next()).isTrue();
            assertThat(rows.getMetaData().getColumnClassName(1))
                    .isEqualTo(rows.getObject(1).getClass().getName());
            assertThat(rows.getMetaData().getColumnType(1)).isEqualTo(columns.getInt("DATA_TYPE"));
            List<String> parts = new ArrayList<>();
            while (indexes.next()) {
                parts.add(indexes.getString("INDEX_NAME") + "." + indexes.getString("COLUMN_NAME"));
            }
            assertThat(parts).contains("near.e", "near.label", "near.tenant");
        }
    }

    @Test
    void aLiteralBesideAVectorIsOneAndAnIndexTakesAnyName() throws SQLException {
        assertThat(
                        ids(
                                "SELECT 1 WHERE CAST('[1,2,3]' AS vector) = '[1, 2, 3.0]' AND '[1,2]' <> CAST('[1,3]' AS vector)"))
                .isEqualTo("1");
        client.run("CREATE TABLE sizes (id INT PRIMARY KEY, \"maß\" vector(2))");
        client.run("CREATE INDEX ON sizes USING hnsw (\"maß\" vector_l2_ops)");
        assertThat(plan("SELECT id FROM sizes ORDER BY \"maß\" <-> '[0,0]' LIMIT 1"))
                .contains("VectorSearch");
    }

    @Test
    void aFurtherTermOfTheOrderChoosesAmongEqualVectors() throws SQLException {
        client.run("UPDATE items SET e = '[0,0]' WHERE id > 120");

        assertThat(ids("SELECT id FROM items ORDER BY e <-> '[0,0]', id LIMIT 2"))
                .isEqualTo("121 122");
        assertThat(ids("SELECT id FROM items ORDER BY e <-> '[0,0]', id LIMIT 2 OFFSET 2"))
                .isEqualTo("123 124");
        assertThat(ids("SELECT id, e FROM items ORDER BY e <-> '[0,0]', id DESC LIMIT 1"))
                .startsWith("150");
    }

    @Test
    void rowsWithoutAVectorComeFirstIfTheOrderSaysSo() throws SQLException {
        client.run("UPDATE items SET e = NULL WHERE id = 99");

        assertThat(ids("SELECT id FROM items ORDER BY e <-> '[0,0]' NULLS FIRST LIMIT 2"))
                .isEqualTo("99 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    TRUE | 1 2 3 | true
    label = 7 | 7 17 27 | true
    label = 7 AND tenant = 't0' | 27 57 87 | true
    label <> 1 AND NOT label IN (2, 3, 4, 5, 6, 7, 8) | 9 19 29 | true
    label IS NULL | 10 20 30 | true
    label > 8 OR tenant = 'none' | 9 19 29 | true
    label BETWEEN 4 AND 5 | 4 5 14 | true
    label = 7.5 | `` | true
    tenant > 't1' AND label = 1 | 11 41 71 | true
    id <> 1 AND e IS NOT NULL | 2 3 4 | true
    e <-> '[0,0]' < 2.5 | 1 2 | true
    1 - (e <-> '[0,0]') / 2 >= 0 | 1 2 | true
    e <-> '[149,0]' < 1.5 | 148 149 150 | true
    e <-> '[0,0]' > 140 | 141 142 143 | false
    note = 'n99' | 99 | false
    id IN (9, 8) | 8 9 | false
    """)
    void aFilterGivesTheRowsOfAnExactSearch(String condition, String ids, boolean usesIndex) throws SQLException {
        String query = "id FROM items WHERE " + condition + " ORDER BY e <-> '[0,0]' LIMIT 3";
        assertThat(ids("SELECT " + query)).isEqualTo(ids).isEqualTo(ids("SELECT /*+ NO_INDEX(items) */ " + query));
        assertThat(plan("SELECT " + query).contains("VectorSearch items.near (approximate"))
                .isEqualTo(usesIndex);
        assertThat(plan("SELECT /*+ NO_INDEX(items near) */ " + query)).doesNotContain("VectorSearch");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    SELECT id FROM items ORDER BY '[0,0]'::vector <-> e, id DESC LIMIT 2 OFFSET 3 | 4 5
    SELECT id, l2_distance(e, ARRAY[8.4, 0]) AS d FROM items ORDER BY d LIMIT 3 | 8 9 7
    SELECT id FROM items WHERE id <> 150 ORDER BY e <-> (SELECT e FROM items WHERE id = 150) LIMIT 2 | 149 148
    SELECT o.note FROM (SELECT id FROM items ORDER BY e <-> '[0,0]' LIMIT 2) n JOIN items o ON o.id = n.id + 10 ORDER BY 1 | n11 n12
    SELECT n.id FROM items a, LATERAL (SELECT id FROM items b ORDER BY b.e <-> a.e LIMIT 2) n WHERE a.id IN (1, 150) ORDER BY 1 | 1 2 149 150
    WITH n AS (SELECT label FROM items ORDER BY e <-> '[0,0]' LIMIT 3) SELECT SUM(label) FROM n | 6
    """)
    void aSearchIsAPartOfALargerStatement(String query, String result) throws SQLException {
        assertThat(ids(query)).isEqualTo(result);
        assertThat(plan(query)).contains("VectorSearch");
    }

    @Test
    void aSearchReadsItsRowsAndNoOthers() throws SQLException {
        assertThat(client.items(NEAREST)).isEqualTo(3);
        assertThat(client.items(
                        "SELECT id FROM items WHERE label = 7 AND tenant <> 't0' ORDER BY e <-> '[0,0]' LIMIT 3"))
                .isEqualTo(3);
        assertThat(client.items("SELECT id FROM items WHERE e <-> '[0,0]' < 0.5 ORDER BY e <-> '[0,0]' LIMIT 3"))
                .isEqualTo(3);
    }

    @Test
    void anotherDistanceOrDirectionIsExactAndFollowsTheScanPolicy() throws SQLException {
        assertThat(ids("SELECT id FROM items ORDER BY e <#> '[1,0]' LIMIT 2")).isEqualTo("150 149");
        assertThat(ids("SELECT id FROM items ORDER BY e <-> '[0,0]' DESC LIMIT 2"))
                .isEqualTo("150 149");
        assertThat(client.run("SELECT id FROM items ORDER BY e <-> '[0,0]' LIMIT 120"))
                .hasSize(120)
                .endsWith("120");
        try (Client strict = new Client(
                database.replace("scanPolicy=allow", "scanPolicy=reject&scanLimitUnits=0&scanPreviewItems=1"))) {
            assertThat(strict.run(NEAREST)).containsExactly("1", "2", "3");
            assertThatThrownBy(() -> strict.run(NEAREST.replace("<->", "<=>")))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failure -> assertThat(failure.getSQLState()).isEqualTo("54P01"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN ISOLATION LEVEL SERIALIZABLE"})
    void aTransactionSeesItsOwnRowsAndNobodyElseDoes(String begin) throws SQLException {
        assumeTrue(isOnPartita() || begin.equals("BEGIN"));
        client.script(begin + """

    DELETE FROM items WHERE id = 1
    UPDATE items SET e = '[500,0]' WHERE id = 2
    INSERT INTO items (id, e) VALUES (200, '[3.5,0]'), (201, '[99,0]')""");
        assertThat(ids(NEAREST)).isEqualTo("3 200 4");
        try (Client other = new Client(database)) {
            assertThat(other.run(NEAREST)).containsExactly("1", "2", "3");
        }
        client.run("ROLLBACK");
        assertThat(ids(NEAREST)).isEqualTo("1 2 3");
        client.run("DELETE FROM items WHERE id IN (" + NEAREST + ")");
        assertThat(ids(NEAREST)).isEqualTo("4 5 6");
    }

    @Test
    void rowsWithoutAVectorComeLastInASmallTable() throws SQLException {
        client.script(
                "UPDATE items SET e = NULL, tenant = NULL WHERE id = 7\nINSERT INTO items VALUES (0, 77, NULL, NULL, NULL), (200, 77, NULL, NULL, '[1,1]')\nUPDATE items SET note = 'x' WHERE id = 10");
        assertThat(ids("SELECT id FROM items WHERE label = 7 ORDER BY e <-> '[0,0]' LIMIT 1"))
                .isEqualTo("17");
        assertThat(ids("SELECT id FROM items WHERE label = 77 ORDER BY e <-> '[0,0]' NULLS LAST LIMIT 3"))
                .isEqualTo("200 0");
    }

    @Test
    void jdbcTakesAndGivesFloats() throws SQLException {
        Connection connection = client.statement().getConnection();
        float[] vector = {-0.1f, 1e-7f};
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO items (id, e) VALUES (0, ?)");
                PreparedStatement search =
                        connection.prepareStatement("SELECT e, id FROM items ORDER BY e <-> ? LIMIT ?")) {
            insert.setObject(1, vector);
            insert.executeUpdate();
            search.setObject(1, vector);
            search.setInt(2, 1);
            try (ResultSet rows = search.executeQuery()) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getObject(1)).isEqualTo(vector).isEqualTo(rows.getObject(1, float[].class));
                assertThat(rows.getMetaData().getColumnTypeName(1)).isEqualToIgnoringCase("vector");
                assertThat(rows.next()).isFalse();
            }
            assertThatThrownBy(() -> insert.setObject(1, new float[] {Float.NaN, 1}))
                    .hasMessageContaining("NaN");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    INSERT INTO items (id, e) VALUES (300, '[1,2]'), (301, '[1,2,3]') | 22 | expected 2 dimensions, not 3
    UPDATE items SET e = '[1,NaN]' WHERE id = 1 | 22 | NaN is not allowed
    UPDATE items SET e = '[1,-Infinity]' WHERE id = 1 | 22 | -Infinity is not allowed
    UPDATE items SET e = '[1,4e38]' WHERE id = 1 | 22003 | out of range
    UPDATE items SET e = '[1,]' WHERE id = 1 | 22 | invalid input syntax for type vector
    UPDATE items SET e = '{1,2}' WHERE id = 1 | 22 | in brackets
    UPDATE items SET e = '[]' WHERE id = 1 | 22 | 1 to 16000 dimensions
    UPDATE items SET e = ARRAY[1, NULL] WHERE id = 1 | 22 | no NULL
    UPDATE items SET e = 7 WHERE id = 1 | 42 | no vector
    SELECT id FROM items ORDER BY e <-> '[1]' LIMIT 1 | 22 | different vector dimensions 2 and 1
    CREATE TABLE t (e vector(0)) | 42 | from 1 to 16000
    CREATE INDEX ON items USING hnsw (e) | 42 | vector_l2_ops
    CREATE INDEX ON items USING hnsw (note vector_l2_ops) | 42 | VECTOR(n)
    CREATE INDEX ON items USING hnsw (e vector_l2_ops) WITH (m = 5) | 42 | always 16
    CREATE INDEX ON items USING hnsw (e vector_l2_ops) WITH (fill = 5) | 42 | no option fill
    CREATE INDEX ON items USING hnsw (e vector_l2_ops) WHERE label = 1 | 42 | no WHERE
    CREATE UNIQUE INDEX ON items USING hnsw (e vector_l2_ops) | 42 | neither unique
    CREATE INDEX near ON items USING hnsw (e vector_ip_ops) | 42 | already
    CREATE INDEX near ON items (note) | 42 | already
    ALTER TABLE items ALTER COLUMN e TYPE vector(3) | 2BP01 | drop the index first
    ALTER TABLE items ALTER COLUMN label TYPE TEXT | 2BP01 | drop the index first
    """)
    void aRefusalNamesItsCauseAndChangesNothing(String statement, String state, String words) throws SQLException {
        String before = client.dump();
        assertRefused(statement, state, words);
        assertThat(client.dump()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE items RENAME COLUMN e TO f\nALTER TABLE items RENAME COLUMN f TO e",
                "ALTER TABLE items RENAME COLUMN label TO kind",
                "ALTER TABLE items SET (writers = 'sql')\nALTER TABLE items DROP PRIMARY KEY, ADD PRIMARY KEY (note)",
                "ALTER TABLE items RENAME TO others\nALTER TABLE others RENAME TO items",
                "ALTER INDEX near RENAME TO close",
                "CREATE TABLE former (LIKE items INCLUDING ALL)\nINSERT /*+ IN_PARTS */ INTO former SELECT * FROM items\nDROP TABLE items\nALTER TABLE former RENAME TO items",
                "TRUNCATE items\nINSERT INTO items (id, e) VALUES (1, '[1,0]'), (2, '[2,0]'), (3, '[3,0]')",
                "CREATE INDEX IF NOT EXISTS near ON items USING hnsw (e vector_ip_ops)"
            })
    void theIndexOutlastsAChangeOfItsTableAndADump(String change) throws SQLException {
        assumeTrue(isOnPartita() || !change.matches("(?s).*ALTER TABLE \\w+ RENAME TO.*"));
        client.script(change);
        assertThat(plan(NEAREST)).contains("VectorSearch");
        assertThat(client.items(NEAREST)).isEqualTo(3);
        assertThat(ids(NEAREST)).isEqualTo("1 2 3");
        try (Client loaded = new Client("jdbc:partita:mem:")) {
            for (ScriptReader.Piece piece :
                    ScriptReader.statements(client.dump()).toList()) {
                loaded.run(piece.text());
            }
            assertThat(loaded.items(NEAREST)).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP INDEX near", "ALTER TABLE items DROP COLUMN label"})
    void withoutItsIndexASearchIsExact(String change) throws SQLException {
        try (Client other = new Client(database)) {
            other.run(NEAREST);
            client.run(change);
            assertThat(plan(NEAREST)).doesNotContain("VectorSearch");
            assertThat(other.run(NEAREST)).containsExactly("1", "2", "3");
        }
    }

    @Test
    void anIndexWithAPartitionKeyServesOnlyQueriesThatNameIt() throws SQLException {
        client.script("""
    CREATE TABLE app (pk STRING PARTITION KEY)
    INSERT /*+ IN_PARTS */ INTO app (pk, org, v) SELECT 'p' || id, tenant, ARRAY[id, 1] FROM items
    CREATE INDEX by_org ON app USING hnsw (v vector_cosine_ops, org STRING PARTITION KEY) PROJECTION ALL WITH (dimensions = 2)""");
        String query = "SELECT pk FROM app WHERE org = 't1' ORDER BY v <=> '[0,1]' LIMIT 2";
        assertThat(ids(query)).isEqualTo("p1 p4");
        assertThat(client.items(query)).isEqualTo(2);
        assertThat(plan(query.replace("WHERE org = 't1'", "")))
                .doesNotContain("approximate")
                .contains("no condition on partition key \"org\"");
        assertThat(client.dump())
                .contains("(v vector_cosine_ops, org STRING PARTITION KEY) PROJECTION ALL WITH (dimensions = 2)");
    }

    @Test
    void aTypeOfTheSameNameAndTheOlderSignsKeepTheirMeanings() throws SQLException {
        client.script(
                "CREATE TYPE vector AS ENUM ('up', 'down')\nCREATE TABLE moves (id INT PRIMARY KEY, way vector)\nINSERT INTO moves VALUES (1, 'up')");
        assertThat(ids("SELECT way FROM moves WHERE id<=1 AND -id<-0.5 AND way < 'down'::vector"))
                .isEqualTo("up");
    }
}
