package io.partita.tck.sql.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the dialect postgresql reads literals, and checks, names and changes types. */
class PostgresqlTypesTest {
    private final String url = "jdbc:partita:mem:" + UUID.randomUUID();
    private final Connection connection;

    PostgresqlTypesTest() throws SQLException {
        connection = DriverManager.getConnection(url + "?dialect=postgresql");
        run("""
                SET TIME ZONE 'UTC'; CREATE TYPE mood AS ENUM ('sad', 'ok');
                CREATE TABLE days (id INT PRIMARY KEY, m mood, ms mood[], n SMALLINT, d DATE, t TIME, s TIMESTAMP, z TIMESTAMP(3) WITH TIME ZONE);
                INSERT INTO days VALUES (1, 'ok', NULL, 20000, '2024-05-17 +02', '09:30:00+02', '2024-05-17 09:30+02', '2024-05-17 09:30+02')""");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    /** Returns the cells of all queries of a script. */
    private String run(String script) throws SQLException {
        StringJoiner cells = new StringJoiner(", ");
        for (String text : script.split(";", -1)) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.execute(text) ? statement.getResultSet() : null) {
                while (rows != null && rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        cells.add(rows.getString(column));
                    }
                }
            }
        }
        return cells.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT COALESCE(m, 'sad'), COALESCE(m::text, 'bad'), COALESCE(ms, '{sad}') FROM days | ok, ok, {sad}
            SELECT CASE 'x' WHEN 'y' THEN m ELSE 'sad' END FROM days | sad
            SELECT 'ABCDEF00000040008000000000000001'::uuid, NULL::uuid | abcdef00-0000-4000-8000-000000000001, null
            SELECT md5(m::text)::uuid FROM days | 444bcb3a-3fcf-8389-296c-49467f27e1d6
            SELECT cardinality(ARRAY[md5('a')]::uuid[]), cardinality('{}'::uuid[]) | 1, 0
            SELECT d, t, s, z FROM days | 2024-05-17, 09:30:00, 2024-05-17 09:30:00, 2024-05-17 07:30:00+00
            SELECT '2024-05-17 +02'::date, '09:30:00+02'::time, '2024-05-17 09:30-03:30'::timestamp | 2024-05-17, 09:30:00, 2024-05-17 09:30:00
            SELECT DATE '2024-05-17 +02', TIME '09:30:00+02' | 2024-05-17, 09:30:00
            SELECT '2024-05-17 09:30+02'::timestamp(3) with time zone | 2024-05-17 07:30:00+00
            SELECT id FROM days WHERE z = TIMESTAMPTZ '2024-05-17 09:30+02' AND z = TIMESTAMP WITH TIME ZONE '2024-05-17 09:30+02' | 1
            SELECT id FROM days WHERE d IN ('2024-05-17 -11') AND t BETWEEN '09:00+05' AND '10:00+05' AND z = '2024-05-17 08:30+01' | 1
            SELECT id FROM days WHERE s = '2024-05-17 09:30'; SELECT id FROM days WHERE s = '2024-05-17 09:30+07' | 1, 1
            UPDATE days SET t = '01:00'; UPDATE days SET t = '02:00+07'; SELECT t FROM days | 02:00:00
            UPDATE days SET s = '2024-05-17 10:00+02', z = '2024-05-17 10:00+02' RETURNING s, z | 2024-05-17 10:00:00, 2024-05-17 08:00:00+00
            CREATE TABLE feasts (d DATE PRIMARY KEY); INSERT INTO feasts VALUES ('2024-05-17 +02'); DELETE FROM feasts WHERE d = '2024-05-17 -02' RETURNING d | 2024-05-17
            SELECT n + 20000, n::int + n, n - n FROM days | 40000, 40000, 0
            SELECT n - n, SUM(n) + SUM(n) FROM days GROUP BY n - n ORDER BY n - n | 0, 40000
            SELECT n + n FROM (SELECT n FROM days UNION SELECT id FROM days) u ORDER BY 1 | 2, 40000
            SELECT pg_typeof(id), pg_typeof(m), pg_typeof(ms), pg_typeof(n), pg_typeof(z) FROM days | integer, mood, mood[], smallint, timestamp with time zone
            SELECT pg_typeof(1 + 1), pg_typeof(1.5), pg_typeof(ARRAY[1]), pg_typeof('a'::varchar(3)) | integer, numeric, integer[], character varying
            SELECT pg_typeof(COUNT(*))::text FROM days WHERE pg_typeof(d) = 'date'::regtype | bigint
            SELECT COUNT(*) FROM pg_user WHERE usename = CURRENT_USER AND NOT pg_is_in_recovery() | 1
            UPDATE partita.public.days SET n = 2; SELECT partita.public.days.n FROM "partita"."public"."days" | 2
            CREATE VIEW partita.public.ids AS SELECT id FROM partita.public.days; ALTER TABLE days RENAME TO nights; SELECT * FROM ids | 1
            SELECT table_name FROM partita.information_schema.tables WHERE table_schema = 'public' | days
            """)
    void answers(String script, String cells) throws SQLException {
        assertThat(run(script)).isEqualTo(cells);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SELECT n + n FROM days | out of the range of SMALLINT
            SELECT (n - 1::int2) * 2::smallint FROM days | out of the range of SMALLINT
            SELECT m::text::uuid FROM days | a UUID has 32 hexadecimal digits
            UPDATE days SET m = COALESCE(m, 'sad');UPDATE days SET m = COALESCE(m, 'bad') | has no label 'bad'
            """)
    void refusals(String script, String cause) {
        assertThatThrownBy(() -> run(script)).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT COALESCE(m, 'bad') FROM days",
                "SELECT CASE WHEN id = 1 THEN m ELSE 'bad' END FROM days",
                "SELECT CASE id WHEN 2 THEN 'bad' ELSE m END FROM days",
                "SELECT NULLIF(m, 'bad') FROM days",
                "SELECT GREATEST('bad', m) FROM days WHERE id = 2",
                "SELECT 'bad'::uuid",
                "INSERT INTO days (id, m) SELECT id + 1, 'bad' FROM days",
                "INSERT INTO days SELECT 2, m FROM days UNION ALL SELECT 3, 'bad'"
            })
    void aBadLiteralIsRefusedAtItsPosition(String text) throws SQLException {
        assertThatThrownBy(() -> run(text)).hasMessageContaining("column " + (text.indexOf("'bad'") + 1) + ":");
        assertThat(run("SELECT id FROM days")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT n FROM visits WHERE d = '2024-05-17' AND s = '2024-05-17 09:30'",
                "SELECT n FROM visits WHERE d IN ('2024-05-17', '2024-05-18') AND s > '2024-05-17 09:30'",
                "SELECT n FROM visits WHERE d = '2024-05-17' AND s BETWEEN '2024-05-17' AND '2024-05-18' ORDER BY s",
                "SELECT n FROM visits WHERE n = 1 AND s > '2024-01-01'",
                "SELECT n FROM visits WHERE z > '2024-05-17 09:30'",
                "SELECT n FROM visits WHERE r > 1.5",
                "SELECT n FROM visits WHERE c = 'a'",
                "SELECT n FROM visits WHERE u = '123e4567-e89b-42d3-a456-426614174000'"
            })
    void keysServeTimesAsInTheDialectSql(String query) throws SQLException {
        run(
                "CREATE TABLE visits (d DATE, s TIMESTAMP, n INT, z TIMESTAMPTZ, r REAL, c CHAR(2), u UUID, PRIMARY KEY (d, s));"
                        + "CREATE INDEX ON visits (z); CREATE INDEX ON visits (r); CREATE INDEX ON visits (c); CREATE INDEX ON visits (u);"
                        + "CREATE INDEX late ON visits (n) WHERE s > '2024-01-01'");
        try (Connection sql = DriverManager.getConnection(url + "?dialect=sql")) {
            assertThat(plan(connection, query)).isEqualTo(plan(sql, query));
        }
    }

    private static String plan(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(query);
            return statement.unwrap(PartitaStatement.class).plan();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ADD CHECK (VALUE < 5)", "SET NOT NULL"})
    void aRefusedChangeOfADomainChangesNoTable(String change) throws SQLException {
        run("""
                CREATE DOMAIN score AS INT; CREATE TABLE early (n score); CREATE TABLE late (n score);
                INSERT INTO late VALUES (9), (NULL)""");
        assertThatThrownBy(() -> run("ALTER DOMAIN score " + change)).hasMessageContaining("\"late\"");
        run("INSERT INTO early VALUES (9), (NULL); DELETE FROM early; UPDATE late SET n = 1; ALTER DOMAIN score "
                + change);
        assertThatThrownBy(() -> run("INSERT INTO late VALUES (9), (NULL)")).isInstanceOf(SQLException.class);
    }

    @Test
    void aRefusedLabelChangesNoTableAndNoView() throws SQLException {
        run("""
                CREATE TABLE late (m mood PRIMARY KEY CHECK (length(m::text) < 5)); INSERT INTO late VALUES ('ok');
                CREATE VIEW good AS SELECT COALESCE(m, 'ok') AS m FROM days WHERE m = 'ok'""");
        assertThatThrownBy(() -> run("ALTER TYPE mood RENAME VALUE 'ok' TO 'splendid'"))
                .hasMessageContaining("\"late\"");
        assertThat(
                        run(
                                "SELECT m FROM good; ALTER TYPE mood RENAME VALUE 'ok' TO 'fine'; SELECT m FROM good; SELECT m FROM late"))
                .isEqualTo("ok, fine, fine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'a' ~ (repeat('(|)', 60) || '(?!)')", "repeat('ab', 200000) ~ '(a|b)*(?=c)'"})
    void backtrackingIsBounded(String test) {
        assertThatThrownBy(() -> run("SELECT " + test)).hasMessageContaining("too many steps");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '"', textBlock = """
            SUBSTRING('bab' FROM '.(?=(a|ab)+)') -> b
            SUBSTRING('abc' FROM '(?<=(a))b(c)') -> c
            SUBSTRING('abc' FROM '(?!((x)|y))(a)') -> a
            SUBSTRING('aaa' FROM '(?=a+?)a+') -> aaa
            SUBSTRING('aaa' FROM '(?=a+)a+?') -> a
            SUBSTRING('aab' FROM '(?=(?=(a))[(]?)(a)\\1') -> a
            regexp_replace('ab', '(?=(a))(a)(b)', '\\2\\1') -> ba
            array_length(regexp_match('ab', '(a)(?=(b))'), 1) -> 1
            """)
    void aLookaroundCapturesNothingAndLeavesTheGreedOfItsPattern(String expression, String expected)
            throws SQLException {
        assertThat(run("SELECT " + expression)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '"', textBlock = """
            SELECT (-2147483648)::real::int, 123456789::real::bigint, 2.5::real::int, 3.5::real::int -> -2147483648, 123456792, 2, 4
            CREATE TABLE wholes (n BIGINT); INSERT INTO wholes VALUES (123456789::real); SELECT n FROM wholes -> 123456792
            """)
    void aRealBecomesAWholeNumberWithAllItsDigits(String script, String expected) throws SQLException {
        assertThat(run(script)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '"', textBlock = """
            SELECT 1 WHERE NOT EXISTS (SELECT MAX(1)) -> ""
            SELECT 'B' HAVING NOT EXISTS (SELECT MAX('a')) -> ""
            SELECT COUNT(*) WHERE NOT EXISTS (SELECT MAX(id) FROM days) -> 0
            SELECT COUNT(*) FROM days, (SELECT 1 WHERE NOT EXISTS (SELECT MAX(1))) AS absent -> 0
            SELECT 2 UNION ALL SELECT 1 WHERE NOT EXISTS (SELECT COUNT(*)) -> 2
            SELECT EXISTS (SELECT 1 WHERE NOT EXISTS (SELECT MAX(1)))::int -> 0
            """)
    void aQueryWithoutATableMayHaveAConditionThatNeverHolds(String query, String expected) throws SQLException {
        assertThat(run(query)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '"', textBlock = """
            r IN (SELECT f FROM z) -> 3
            r = ANY (ARRAY(SELECT r FROM z)) -> 1, 2, 3
            r <> ALL (ARRAY(SELECT r FROM z WHERE id = 2)) -> 1, 3
            round(n, 1) = ANY (ARRAY(SELECT r FROM z)) -> 3
            f = ANY (ARRAY(SELECT r FROM z)) -> 3
            '0.1' = ANY (ARRAY(SELECT r FROM z)) AND 0.1 <> ALL (ARRAY(SELECT r FROM z)) -> 1, 2, 3
            f >= ANY (ARRAY(SELECT r FROM z)) -> 1, 3
            r <= ANY (ARRAY[0.1]) OR id = 1 -> 1
            r <= ANY ('{0.1}') -> 2
            f = ANY ('{0.1, 0.5}'::real[]) -> 3
            id = ANY (ARRAY[0.5, 2]::real[]) AND r = ANY (ARRAY[0.1]::real[]) -> 2
            r <= ANY (ARRAY[0.1]::real[]) -> 2
            f >= ANY ('{0.1}'::real[]) -> 1, 3
            (SELECT MIN(r) FROM z) IN (SELECT r::float8 FROM z WHERE id = 2) -> 1, 2, 3
            f IN (SELECT r FROM z) -> 3
            r NOT IN (SELECT f FROM z) -> 1, 2
            r <> ALL (SELECT f FROM z) -> 1, 2
            (id, r) IN (SELECT id, round(n, 1) FROM z) -> 3
            r IN (SELECT r::float8 FROM z) AND r::float8 IN (SELECT r FROM z) -> 1, 2, 3
            r IN (SELECT 0.10000000149011612) OR id = 1 -> 1, 2
            EXISTS (SELECT 1 FROM keyed WHERE k IN (SELECT f FROM z WHERE id = 2)) OR id = 1 -> 1
            id = (SELECT COUNT(*) FROM keyed WHERE k = ANY (SELECT r::float8 FROM z)) -> 1
            n = ANY (SELECT r FROM z) -> 3
            r > ALL (SELECT f FROM z WHERE id = 2) -> 1, 2, 3
            f >= ANY (SELECT r FROM z) -> 1, 3
            0.1::real NOT IN (SELECT round(n, 1) FROM z) -> 1, 2, 3
            r IN (SELECT unnest(ARRAY[0.1::real])) AND r IN (SELECT MIN(r) FROM z) -> 2
            r IN (VALUES (0.1::real), (NULL)) AND r IN (SELECT NULL UNION SELECT r FROM z) -> 2
            r::float8 IN (SELECT f FROM z) -> 3
            f IN (SELECT r::float8 FROM z) -> 3
            0.1::real NOT IN (SELECT f FROM z) -> 1, 2, 3
            b::float8 IN (SELECT f FROM z) -> 1
            f IN (SELECT b::float8 FROM z) -> 1
            r::float8 NOT IN (SELECT f FROM z) -> 1, 2
            (id, r::float8) IN (SELECT id, round(n, 1) FROM z) -> 3
            id IN (SELECT k FROM keyed WHERE k IN (SELECT f FROM z) OR k IN (SELECT 2::float8)) -> 2
            EXISTS (SELECT 1 FROM keyed WHERE k::float8 IN (SELECT f FROM z WHERE id = 2)) OR id = 1 -> 1
            4611686018427387905 IN (SELECT f FROM z) -> 1, 2, 3
            n = ANY (SELECT r::float8 FROM z) -> 3
            r::float8 > ALL (SELECT f FROM z WHERE id = 2) -> 1, 2, 3
            '0.1' IN (SELECT r FROM z) AND 0.1 NOT IN (SELECT r FROM z) -> 1, 2, 3
            b::float8 = f -> 1
            n::float8 = f -> 1, 2, 3
            b::text::float8 = f -> 1
            4611686018427387904::float8 = b -> 1
            (SELECT COUNT(*) FROM (SELECT b::float8 FROM z UNION SELECT f FROM z) u) = id + 2 -> 3
            """)
    void floatingPointNumbersCompareAlikeInSubqueriesAndAfterCasts(String condition, String expected)
            throws SQLException {
        run("""
                CREATE TABLE z (id INT PRIMARY KEY, b BIGINT, n NUMERIC, f FLOAT8, r REAL);
                INSERT INTO z VALUES (1, 4611686018427387904, 4611686018427387905, 4611686018427387904, 7),
                  (2, 2, 0.100000000000000001, 0.1, 0.1), (3, 3, 0.5, 0.5, 0.5);
                CREATE TABLE keyed (k REAL PRIMARY KEY); INSERT INTO keyed VALUES (0.1), (2)""");
        assertThat(run("SELECT id FROM z WHERE " + condition + " ORDER BY id")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"BIGINT, FLOAT8", "BIGINT, REAL", "NUMERIC, FLOAT8", "REAL, FLOAT8", "FLOAT8, REAL"})
    void aKeyIsLookedUpByTheFloatingPointNumbersOfASubquery(String key, String other) throws SQLException {
        run("CREATE TABLE keyed (k " + key + " PRIMARY KEY); INSERT INTO keyed SELECT generate_series(1, 2000)");
        String query = "SELECT k FROM keyed WHERE k IN (SELECT (id + 6)::" + other + " FROM days)";
        assertThat(run(query)).isEqualTo(run("SELECT k FROM keyed WHERE k = 7")).startsWith("7");
        assertThat(run("EXPLAIN " + query)).contains("LookupJoin");
        assertThat(run("EXPLAIN SELECT id FROM days WHERE id = 1 AND n::" + other + " IN (SELECT k FROM keyed)"))
                .contains("LookupJoin");
        assertThat(run("EXPLAIN SELECT k FROM (SELECT array_agg(id::real) a FROM days) d JOIN keyed ON k = ANY (a)"))
                .contains("LookupJoin");
        run("CREATE TABLE indexed (id INT PRIMARY KEY, k " + key
                + "); CREATE INDEX ON indexed (k); INSERT INTO indexed SELECT k, k FROM keyed");
        assertThat(run("EXPLAIN " + query.replace("keyed", "indexed"))).contains("LookupJoin");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '"', textBlock = """
            unnest(ARRAY(SELECT e FROM unnest(ARRAY[id, 5]) e)) f (x) -> 1, 5
            generate_series(1, (SELECT id + 1)) x -> 1, 2
            generate_series(1, (SELECT COUNT(*) + 2 FROM days d WHERE d.id = days.id)) x -> 1, 2, 3
            generate_series((SELECT MAX(id) FROM days), 2) x -> 1, 2
            generate_series(2, (SELECT (SELECT days.id))) x -> ""
            """)
    void aSubqueryInTheArgumentsOfAFunctionSeesTheTablesBeforeIt(String function, String expected) throws SQLException {
        assertThat(run("SELECT x FROM days, " + function + " ORDER BY x")).isEqualTo(expected);
        assertThat(run("SELECT x FROM days CROSS JOIN " + function + " ORDER BY x"))
                .isEqualTo(expected);
        assertThat(run("SELECT x FROM days JOIN " + function + " ON x >= id ORDER BY x"))
                .isEqualTo(expected);
        assertThat(run("SELECT x FROM days, days other JOIN "
                        + function.replaceAll("\\bid\\b(?<!\\.id|MAX\\(id)", "days.id")
                        + " ON x >= other.id ORDER BY x"))
                .isEqualTo(expected);
        assertThat(run("SELECT x FROM days LEFT JOIN " + function + " ON x >= id ORDER BY x"))
                .isEqualTo(expected.isEmpty() ? "null" : expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '"', textBlock = """
            SELECT id, upper(t) FROM m LEFT JOIN jsonb_array_elements_text(j) t ON t = 'a' ORDER BY id -> 1, A, 2, null
            SELECT id FROM m LEFT JOIN jsonb_array_elements_text(j) t ON t.value = 'a' WHERE t IS NULL -> 2
            SELECT COUNT(t), COUNT(t.value) FROM m JOIN jsonb_array_elements_text(j) t ON 1 = 1 -> 2, 2
            SELECT t ->> 'k' FROM m JOIN jsonb_array_elements(o) t ON id = 1 -> 7
            SELECT t.* FROM m JOIN jsonb_array_elements_text(j) t ON t > 'a' -> b
            SELECT id, t FROM m LEFT JOIN unnest(tags) t ON t = 'y' ORDER BY id -> 1, y, 2, null
            SELECT id, t FROM m JOIN unnest(m.tags) t ON t <> 'y' ORDER BY id -> 1, x, 2, z
            """)
    void theAliasOfALateralFunctionWithAConditionNamesItsColumn(String query, String expected) throws SQLException {
        run("""
                CREATE TABLE m (id INT PRIMARY KEY, j JSONB, o JSONB, tags TEXT[]);
                INSERT INTO m VALUES (1, '["a", "b"]', '[{"k": 7}]', '{x,y}'), (2, '[]', '[]', '{z}')""");
        assertThat(run(query)).isEqualTo(expected);
    }

    @Test
    void lateralFunctionsWithConditionsMayBeNestedDeeply() throws SQLException {
        String bound = "1";
        for (int level = 0; level < 12; level++) {
            bound = "(SELECT MAX(x) FROM days JOIN generate_series(days.id, " + bound + ") x ON x > 0)";
        }
        assertThat(run("SELECT " + bound)).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            SELECT id, x FROM days RIGHT JOIN generate_series(1, (SELECT MAX(id) + 1 FROM days)) x ON x = id ORDER BY x -> 1, 1, null, 2
            SELECT id FROM days FULL JOIN generate_series(2, (SELECT MAX(id) + 1 FROM days)) f (id) USING (id) ORDER BY 1 -> 1, 2
            SELECT id FROM days JOIN generate_series(1, (SELECT 2)) f (id) USING (id) -> 1
            SELECT x FROM (VALUES (2)) one (id), days JOIN generate_series(1, (SELECT 2)) WITH ORDINALITY f (id, x) USING (id) -> 1
            SELECT * FROM (VALUES (2)) a (id), (VALUES (1)) b (id) JOIN generate_series(2, a.id) x ON TRUE JOIN (VALUES (1, 7), (2, 8)) c (id, y) USING (id) -> 2, 1, 2, 7
            SELECT x FROM days, (VALUES (1)) b (n) JOIN generate_series(1, EXISTS (SELECT 1 WHERE id = 1)::int) x ON x = b.n -> 1
            SELECT (SELECT COUNT(*) FROM days d RIGHT JOIN generate_series(1, days.id + 2) x ON x = d.id) FROM days -> 3
            SELECT id FROM days WHERE EXISTS (SELECT FROM days d, generate_series(1, days.id) x WHERE x = d.id) -> 1
            """)
    void aFunctionThatNamesNoTableBeforeItTakesEveryJoin(String query, String expected) throws SQLException {
        assertThat(run(query)).isEqualTo(expected);
    }
}
