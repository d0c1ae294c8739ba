package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Computed columns keep their types. The results are those of PostgreSQL 15. */
class ComputedTypesTest {
    private static Client client() throws SQLException {
        return new Client("jdbc:partita:mem:?dialect=postgresql&timeZone=UTC").script("""
                CREATE TABLE t (id INT PRIMARY KEY, u UUID, n INT)
                INSERT INTO t VALUES (1, 'a0000000-0000-4000-8000-00000000000b', 2), (2, NULL, 2)""");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT COALESCE(u, u) FROM t WHERE id = 1",
                "SELECT CASE WHEN id = 1 THEN u END FROM t",
                "SELECT CASE WHEN id = 1 THEN u ELSE 'a0000000-0000-4000-8000-00000000000c' END FROM t",
                "SELECT u FROM t UNION SELECT COALESCE(u, u) FROM t",
                "SELECT (SELECT u FROM t WHERE id = 1)",
                "SELECT FIRST_VALUE(u) OVER (ORDER BY id) FROM t LIMIT 1",
                "SELECT NULLIF(u, NULL) FROM t"
            })
    void aComputedUuidEqualsEachOfItsSpellings(String query) throws SQLException {
        try (Client client = client()) {
            assertThat(client.run(
                            "SELECT count(*) FROM (" + query + ") q (u) WHERE u = 'A000000000004000800000000000000B'"))
                    .containsExactly("1");
            try (ResultSet rows = client.statement().executeQuery(query)) {
                assertThat(rows.getMetaData().getColumnTypeName(1)).isEqualTo("uuid");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT x::text FROM (SELECT DATE '2026-03-01' UNION ALL SELECT TIMESTAMP '2026-03-01 10:00') q (x) ORDER BY 1 | 2026-03-01 00:00:00, 2026-03-01 10:00:00
            SELECT count(*) FROM (SELECT DATE '2026-03-01' UNION SELECT TIMESTAMP '2026-03-01 00:00') q | 1
            SELECT x::text FROM generate_series(TIMESTAMPTZ '2026-01-01', '2026-01-02', '1 day') x | 2026-01-01 00:00:00+00, 2026-01-02 00:00:00+00
            SELECT x::text FROM generate_series('2026-01-02', TIMESTAMPTZ '2026-01-02', '1 day') x | 2026-01-02 00:00:00+00
            SELECT count(*) FROM t WHERE COALESCE(u, 'A000000000004000800000000000000B') = 'A0000000-0000-4000-8000-00000000000B' | 2
            SELECT count(DISTINCT CASE WHEN id = 1 THEN u ELSE 'A0000000-0000-4000-8000-00000000000B' END) FROM t | 1
            SELECT u FROM t WHERE id = 1 UNION SELECT 'A000000000004000800000000000000B' | a0000000-0000-4000-8000-00000000000b
            SELECT u FROM t INTERSECT SELECT 'A0000000-0000-4000-8000-00000000000B' | a0000000-0000-4000-8000-00000000000b
            SELECT count(*) FROM (SELECT 'A0000000-0000-4000-8000-00000000000B' EXCEPT SELECT u FROM t) q | 0
            SELECT 'A000000000004000800000000000000B' = CAST('a0000000-0000-4000-8000-00000000000b' AS UUID) AS same WHERE 'A000000000004000800000000000000B' IN (SELECT CAST('a000000000004000800000000000000b' AS UUID)) | t
            SELECT generate_series(5, 6), count(*) FROM t | 5, 6
            SELECT generate_series(1, 3), generate_series(1, count(*)) FROM t | 1, 2, 3
            SELECT generate_series(1, count(*)) FROM t GROUP BY n | 1, 2
            SELECT generate_series(n, 3) FROM t GROUP BY n | 2, 3
            SELECT generate_series(min(id), max(id) + 1, 2) FROM t | 1, 3
            SELECT generate_series(1, n) AS g FROM t GROUP BY g ORDER BY 1 | 1, 2
            """)
    void literalsTimesAndSeries(String query, String rows) throws SQLException {
        try (Client client = client()) {
            assertThat(String.join(", ", client.run(query))).isEqualTo(rows);
        }
    }

    /** LOW stands for the stored spelling of the UUID in the table, and UP for another one. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ARRAY[u] @> '{UP}'",
                "ARRAY[u] @> '{UP}'::uuid[]",
                "ARRAY[u] && '{UP}'",
                "ARRAY[u] = '{UP}'",
                "(ARRAY[u] || '{UP}')::text = '{LOW,LOW}'",
                "ARRAY[u, 'UP']::text = '{LOW,LOW}'",
                "array_append(ARRAY[u], 'UP')::text = '{LOW,LOW}'",
                "array_position(ARRAY[u], 'UP') = 1",
                "cardinality(array_remove(ARRAY[u], 'UP')) = 0",
                "(CASE WHEN id = 2 THEN ARRAY[u] ELSE '{UP}' END)::text = '{LOW}'",
                "(lag(u, 1, 'UP') OVER ())::text = 'LOW'",
                "nullif('UP', (SELECT u FROM t WHERE id = 2))::text = 'LOW'",
                "nullif('10', 1) > '9'",
                "nullif('01', 2)::text = '1'",
                "nullif('yes', false)::text = 'true'"
            })
    void aQuotedLiteralHasTheTypeOfItsNeighbours(String condition) throws SQLException {
        try (Client client = client()) {
            assertThat(client.run("SELECT "
                            + condition
                                    .replace("UP", "A000000000004000800000000000000B")
                                    .replace("LOW", "a0000000-0000-4000-8000-00000000000b")
                            + " FROM t WHERE id = 1"))
                    .containsExactly("t");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'{zz}'::uuid[]",
                "ARRAY[u] @> '{zz}'",
                "ARRAY[u, 'zz']",
                "'zz' IN (SELECT u FROM t)",
                "nullif('x', 1)"
            })
    void aLiteralThatDoesNotFitItsNeighboursIsRefused(String value) throws SQLException {
        try (Client client = client()) {
            assertThatThrownBy(() -> client.run("SELECT " + value + " FROM t"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failure -> assertThat(failure.getSQLState()).isEqualTo("22P02"));
        }
    }

    /** The two statements differ only in a literal, so they share their plan. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "COALESCE(u, 'a0000000-0000-4000-8000-00000000000c') = 'LITERAL'",
                "'LITERAL' = GREATEST(u, 'a0000000-0000-4000-8000-00000000000a')",
                "COALESCE(u, 'a0000000-0000-4000-8000-00000000000c') IN ('LITERAL', NULL)",
                "CASE WHEN id = 1 THEN u ELSE gen_random_uuid() END = 'LITERAL'",
                "CAST(CAST(u AS TEXT) AS UUID) = 'LITERAL'"
            })
    void aSharedPlanKeepsNoUuidOfAnEarlierStatement(String condition) throws SQLException {
        String query = "SELECT count(*) FROM t WHERE " + condition;
        try (Client client = client()) {
            assertThat(client.run(query.replace("LITERAL", "A0000000-0000-4000-8000-00000000000B")))
                    .containsExactly("1");
            assertThat(client.run(query.replace("LITERAL", "A0000000-0000-4000-8000-00000000000F")))
                    .containsExactly("0");
            assertThatThrownBy(() -> client.run(query.replace("LITERAL", "none")))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failure -> assertThat(failure.getSQLState()).isEqualTo("22P02"));
        }
    }

    /** PostgreSQL has no document tables, and compares no UUID with a text column. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            sql        | s WHERE u = x
            sql        | s WHERE COALESCE(NULL, u) = x
            sql        | s WHERE x IN (SELECT MAX(u) FROM s)
            sql        | s WHERE x = ANY(ARRAY[u])
            sql        | s WHERE 'a ' = ANY(ARRAY[c])
            sql        | d WHERE 'A0000000-0000-4000-8000-00000000000B' IN (SELECT u FROM d)
            postgresql | d WHERE COALESCE(NULL, u) = 'A0000000-0000-4000-8000-00000000000B'
            postgresql | d WHERE CAST(u AS UUID) = 'A000000000004000800000000000000B'
            """)
    void aComputedValueIsComparedAsItsColumnIs(String dialect, String source) throws SQLException {
        try (Client client = new Client("jdbc:partita:mem:?dialect=" + dialect).script("""
                CREATE TABLE s (id INT PRIMARY KEY, u UUID, x TEXT, c CHAR(3))
                INSERT INTO s VALUES (1, 'a0000000-0000-4000-8000-00000000000b', 'A0000000-0000-4000-8000-00000000000B', 'a')
                CREATE TABLE d (id INT PARTITION KEY, u UUID)
                INSERT INTO d (id, u) VALUES (1, 'A0000000-0000-4000-8000-00000000000B')""")) {
            assertThat(client.run("SELECT count(*) FROM " + source)).containsExactly("1");
        }
    }

    @Test
    void aDefaultThatIsTooLargeFailsOnlyWhereItIsUsed() throws SQLException {
        try (Client client = client()) {
            client.run("CREATE TABLE d (id INT PRIMARY KEY, c VARCHAR(2) DEFAULT 'abc')");
            assertThat(client.statement().getWarnings().getSQLState()).isEqualTo("01P12");
            assertThat(client.run("INSERT INTO d VALUES (1, 'ab') RETURNING c")).containsExactly("ab");

            for (String user :
                    new String[] {"INSERT INTO d (id) VALUES (2)", "ALTER TABLE d ADD e VARCHAR(2) DEFAULT 'abc'"}) {
                assertThatThrownBy(() -> client.run(user))
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                failure -> assertThat(failure.getSQLState()).isEqualTo("22001"));
            }
        }
    }
}
