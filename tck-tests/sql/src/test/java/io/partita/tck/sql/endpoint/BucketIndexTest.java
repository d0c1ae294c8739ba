package io.partita.tck.sql.endpoint;

import static io.partita.tck.sql.endpoint.DoctoredDatabase.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.jdbc.PartitaStatement;
import io.partita.planner.values.row.IndexBuckets;
import io.partita.tck.fixtures.Seeds;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Indexes of buckets at an imitation of Amazon. */
@Tag("extended")
class BucketIndexTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private Connection connection;
    private Statement statement;

    @BeforeEach
    void connect() throws SQLException {
        connection = DriverManager.getConnection(amazon.url() + "&timeZone=Asia/Tokyo");
        statement = connection.createStatement();
    }

    @AfterEach
    void close() throws Exception {
        connection.close();
        amazon.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        DECIMAL(9, 2) | -100; -1.5; -1; 0; 0.01; 1; 1.50; 10; 100
        VARCHAR(9) | ''; 'a'; 'a' + CHR(0); 'ab'; 'b'; 'B'; 'é'
        TEXT | 'a'; REPEAT('b', 1010); REPEAT('b', 1500) + 'a'; REPEAT('b', 1500) + 'b'; 'c'
        CITEXT | 'a'; 'A'; 'ab'; 'Ab'; 'B'
        BOOLEAN | FALSE; TRUE
        BYTEA | X'00'; X'00FF'; X'01'; X'FF'; X'FFFF'
        DATE | DATE '1999-12-31'; DATE '2026-01-01'; DATE '2026-01-02'
        TIMESTAMPTZ | '2026-01-01 00:00:00Z'; '2026-01-01 00:00:00.5Z'; '2026-01-01 08:00:00'; '2026-01-01 10:00:00'
        TIMESTAMP | '2026-01-01 00:00:00Z'; '2026-01-01 09:00:00'; '2026-01-01 08:00:00.123'; '2026-01-02 10:00:00'
        """)
    void randomRangesGiveTheRowsOfAScan(String type, String literals) throws SQLException {
        Random random = new Random(Seeds.orElse(type.hashCode()));
        String[] values = literals.replace(" + ", " || ").split("; ");
        statement.execute("CREATE TABLE things (id INT PRIMARY KEY, a " + type + ", b INT, INDEX by_a "
                + any(random, "(a)", "(a, b)") + any(random, "", " PROJECTION KEYS")
                + " WITH (ordered = true)) WITH (writers = 'sql')");
        for (int id = 0; id < 40; id++) {
            insert(id, random, values);
        }
        for (int i = 0; i < 30; i++) {
            if (i == 20) {
                connection.setAutoCommit(false);
                insert(100, random, values);
                statement.execute("UPDATE things SET a = " + any(random, values) + " WHERE id IN (1, 2)");
                statement.execute("DELETE FROM things WHERE id = 3");
            }
            String where = any(
                            random,
                            "a = $1",
                            "a < $1",
                            "a <= $1",
                            "a > $1",
                            "a >= $1 AND a < $2",
                            "a IS NULL",
                            "a = $1 AND b > 1",
                            "a >= $1 AND b = 1",
                            "(a, b) > ($1, 1)")
                    .replace("$1", any(random, values))
                    .replace("$2", any(random, values));
            String query = any(
                            random,
                            "COUNT(*) FROM $",
                            "id FROM $ ORDER BY id",
                            "id FROM $ ORDER BY a, b, id LIMIT 7",
                            "id FROM $ ORDER BY a DESC, id LIMIT 3 OFFSET 2")
                    .replace("$", "things WHERE " + where);
            assertThat(query("SELECT /*+ INDEX(things by_a) */ " + query))
                    .as(query)
                    .isEqualTo(query("SELECT /*+ NO_INDEX(things) */ " + query));
        }
    }

    private void insert(int id, Random random, String[] values) throws SQLException {
        statement.execute("INSERT INTO things VALUES (%s, %s, %s)"
                .formatted(
                        id, random.nextInt(6) == 0 ? "NULL" : any(random, values), any(random, "NULL", "0", "1", "2")));
    }

    @Test
    void aRangeQueriesEachBucketAndAValueOnlyItsOwn() throws SQLException {
        statement.execute(
                "CREATE TABLE things (id INT PRIMARY KEY, n INT, name VARCHAR(9), INDEX by_n (n) WITH (ordered = true), INDEX by_name (LOWER(name), n) WITH (ordered = true)) WITH (ordered = true, writers = 'sql')");
        statement.execute(
                "INSERT /*+ IN_PARTS */ INTO things SELECT i, CASE WHEN i <= 100 THEN i END, CONCAT('N', i) FROM GENERATE_SERIES(1, 300) s (i)");

        assertReads("SELECT id FROM things WHERE n = 70", "70", 1, 1);
        assertReads("SELECT id FROM things WHERE LOWER(name) = 'n7'", "7", 1, 1);
        assertReads("SELECT MAX(n) FROM things", "100", 8, 16);
        assertReads("SELECT COUNT(*) FROM things WHERE id > 10 AND id < 31", "20", 8, 20);
        assertReads("SELECT id FROM things ORDER BY id DESC LIMIT 1 OFFSET 19", "281", 8, 64);
        assertReads("SELECT b.id FROM things a JOIN things b ON b.n = a.n + 1 WHERE a.id = 5", "6", 2, 2);
    }

    private void assertReads(String sql, String row, int requests, int mostItems) throws SQLException {
        assertThat(query(sql)).containsExactly(row);
        PartitaStatement executed = statement.unwrap(PartitaStatement.class);
        assertThat(executed.consumed().requests()).as(executed.plan()).isEqualTo(requests);
        assertThat(executed.consumed().itemsRead()).as(executed.plan()).isLessThanOrEqualTo(mostItems);
    }

    /** Stored rows depend on these, which are those of release 0.3.0. */
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"100, 7", "1.50, 6", "'é', 6", "TRUE, 3", "X'00FF', 7"})
    void aValueKeepsItsBucket(String value, String bucket) throws SQLException {
        assertThat(query("SELECT " + IndexBuckets.expression(value))).containsExactly(bucket);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(k INT PARTITION KEY) WITH (ordered = true)",
                "(k INT PARTITION KEY, INDEX by_n (n INT) WITH (ordered = true))",
                "(k INT PRIMARY KEY, n INT, GLOBAL INDEX by_n (n) WITH (ordered = true))"
            })
    void whatSdksWriteGetsNoBuckets(String definition) {
        assertThatThrownBy(() -> statement.execute("CREATE TABLE things " + definition))
                .hasMessageContaining("would miss what an SDK writes");
    }

    private List<String> query(String sql) throws SQLException {
        return rows(statement.executeQuery(sql));
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
