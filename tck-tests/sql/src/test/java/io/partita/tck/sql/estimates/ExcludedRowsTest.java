package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No plan fails for a row that a condition excludes. The tables are large enough for races and looked-up ranges. */
class ExcludedRowsTest {
    private static final String TABLES = """
            CREATE TABLE fact (id INT PRIMARY KEY, kind TEXT, value TEXT, day DATE)
            CREATE INDEX ON fact (kind)
            CREATE INDEX ON fact (day)
            INSERT INTO fact SELECT g, CASE WHEN g % 2 = 0 THEN 'size' WHEN g % 3 = 0 THEN 'colour' END, CASE WHEN g % 2 = 0 THEN g::text ELSE 'red' END, DATE '2026-01-01' + g / 10 FROM generate_series(1, 2000) g
            CREATE TABLE deal (id INT PRIMARY KEY, until DATE, n INT, code TEXT)
            INSERT INTO deal VALUES (1, '2026-01-05', 4, '7'), (2, '9999-12-31', 0, 'none')
            CREATE TABLE step (deal INT, nr INT, tag TEXT, PRIMARY KEY (deal, nr))
            INSERT INTO step SELECT 1, g, '7' FROM generate_series(1, 500) g
            INSERT INTO step VALUES (3, 1, 'x')
            """;

    private static final List<Client> CLIENTS = new ArrayList<>();

    @BeforeAll
    static void fill() throws SQLException {
        CLIENTS.add(new Client("jdbc:partita:mem:?dialect=postgresql").script(TABLES));
        CLIENTS.add(new Client("jdbc:partita:mem:")
                .script(TABLES.replace("g / 10", "DIV(g, 10)")
                        .replace(
                                "deal INT, nr INT, tag TEXT, PRIMARY KEY (deal, nr)",
                                "deal INT PARTITION KEY, nr INT SORT KEY, tag TEXT")));
    }

    @AfterAll
    static void close() throws SQLException {
        for (Client client : CLIENTS) {
            client.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SELECT id FROM fact WHERE value::int > 50 AND kind = 'size' ORDER BY day, id LIMIT 3 | 52 54 56
            SELECT id FROM fact WHERE kind = 'size' AND value::int > 50 ORDER BY day, id LIMIT 3 | 52 54 56
            SELECT id FROM fact WHERE value::int > 50 AND kind LIKE 'si%' ORDER BY id LIMIT 3 | 52 54 56
            SELECT id FROM fact WHERE value::int > 1 AND kind = 'size' AND id IN (1, 2, 3) | 2
            SELECT count(f.id) FROM deal d LEFT JOIN fact f ON d.until < '9999-01-01' AND f.day BETWEEN d.until AND d.until + 7 | 80
            SELECT count(f.id) FROM deal d LEFT JOIN fact f ON d.n > 0 AND f.id BETWEEN 1 AND SQRT(d.n - 1) | 1
            SELECT count(f.id) FROM deal d LEFT JOIN fact f ON d.n > 0 AND f.id BETWEEN d.n AND DIV(100, d.n) | 22
            SELECT count(f.id) FROM deal d LEFT JOIN fact f ON d.code <> 'none' AND f.id = d.code::int | 1
            SELECT count(f.id) FROM fact f RIGHT JOIN deal d ON d.n > 0 AND 100 / d.n > 5 AND f.id = 100 / d.n | 1
            SELECT count(d.id) FROM fact f LEFT JOIN deal d ON f.kind = 'size' AND d.id = f.value::int | 1
            SELECT count(*) FROM deal d JOIN fact f ON f.day BETWEEN d.until AND d.until + 7 WHERE d.n > 0 | 80
            SELECT count(f.id) FROM deal d LEFT JOIN fact f ON f.day BETWEEN d.until AND d.until + 7 | 80
            SELECT count(s.nr) FROM deal d LEFT JOIN step s ON s.deal = d.id AND s.nr BETWEEN d.n AND 100 / d.n | 22
            SELECT count(*) FROM deal d JOIN step s ON s.deal = d.id AND s.nr < d.code::int WHERE d.id = 2 | 0
            SELECT count(*) FROM deal d JOIN fact f ON f.id < d.n AND f.day < d.until + 7 WHERE d.id = 2 | 0
            SELECT x.id FROM deal d, LATERAL (SELECT id FROM fact f WHERE d.n > 0 AND f.day > d.until + 7 ORDER BY day, id LIMIT 1) x | 120
            SELECT x.id FROM deal d, LATERAL (SELECT id FROM fact f WHERE d.n = 4 AND f.id = 100 / d.n) x | 25
            SELECT x.nr FROM deal d, LATERAL (SELECT nr FROM step s WHERE s.deal = d.id AND s.nr > 100 / d.n ORDER BY nr LIMIT 1) x | 26
            SELECT x.c FROM deal d, LATERAL (SELECT count(*) c FROM step s WHERE s.tag = d.code AND s.tag::int > 1) x ORDER BY 1 | 0 500
            SELECT x.c FROM deal d, LATERAL (SELECT count(*) c FROM step s WHERE d.n > 0 AND s.nr = 100 / d.n) x ORDER BY 1 | 0 1
            SELECT CASE WHEN n > 0 THEN (SELECT count(*) FROM fact f WHERE f.id < 100 / deal.n) END FROM deal ORDER BY id | 24 null
            SELECT CASE WHEN code = 'none' THEN 0 ELSE (SELECT id FROM fact f WHERE f.id = deal.code::int) END FROM deal ORDER BY deal.id | 7 0
            SELECT CASE WHEN n = 0 THEN 0 WHEN EXISTS (SELECT 1 FROM fact f WHERE f.id = 100 / deal.n) THEN 1 END FROM deal ORDER BY id | 1 0
            SELECT CASE WHEN n > 0 THEN 100 / n IN (SELECT id FROM fact) END::text FROM deal ORDER BY id | true null
            SELECT id FROM deal WHERE CASE WHEN n > 0 THEN (SELECT 100 / n) = 25 END | 1
            SELECT COALESCE(n, (SELECT max(value::int) FROM fact)) FROM deal ORDER BY id | 4 0
            SELECT CASE WHEN n > 9 THEN (SELECT max(id) + 1 / (SELECT 0) FROM fact) END FROM deal | null null
            SELECT CASE WHEN 0 > 0 THEN (SELECT count(*) FROM fact WHERE id < 100 / 0) END FROM deal | null null
            SELECT sum((SELECT count(*) FROM fact f WHERE f.id < 100 / deal.n)) FILTER (WHERE n > 0) FROM deal | 24
            SELECT sum(value::int) FILTER (WHERE kind = 'size') FROM fact | 1001000
            SELECT id FROM deal WHERE n = 0 OR EXISTS (SELECT 1 FROM fact f WHERE f.id = 100 / deal.n) ORDER BY id | 1 2
            SELECT (n > 0 AND (SELECT count(*) FROM fact f WHERE f.id < 100 / deal.n) > 3)::text FROM deal ORDER BY id | true false
            SELECT id FROM deal WHERE n > 0 AND EXISTS (SELECT 1 FROM fact f WHERE f.id = 100 / deal.n) | 1
            SELECT id FROM deal WHERE n > 0 AND 3 < (SELECT count(*) FROM fact f WHERE f.id < 100 / deal.n) | 1
            SELECT (SELECT count(*) FROM fact f WHERE deal.n > 0 AND f.id < 100 / deal.n) FROM deal ORDER BY id | 24 0
            SELECT (SELECT count(*) FROM fact f WHERE f.id < 100 / deal.n) FROM deal WHERE n > 0 | 24
            SELECT (SELECT sum(tag::int) FROM step s WHERE s.deal = deal.id) FROM deal ORDER BY id | 3500 null
            SELECT id FROM deal WHERE NOT EXISTS (SELECT 1 FROM fact f WHERE deal.n > 0 AND f.id = 100 / deal.n) | 2
            SELECT count(*) FROM deal d WHERE 0 > (SELECT min(n) FROM deal) AND d.id < 100 / (SELECT min(n) FROM deal) | 0
            SELECT count(*) FROM fact WHERE id < COALESCE((SELECT max(n) FROM deal), (SELECT max(100 / n) FROM deal)) | 3
            SELECT IIF(n > 0, (SELECT max(id) FROM fact f WHERE f.id < 100 / deal.n), 0) FROM deal ORDER BY id | 24 0
            """)
    void anExcludedRowDoesNotFail(String query, String rows) throws SQLException {
        for (Client client : CLIENTS) {
            assertThat(String.join(" ", client.run(query))).isEqualTo(rows);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM deal d JOIN fact f ON f.id < 100 / d.n WHERE d.id = 2",
                "SELECT x.c FROM deal d, LATERAL (SELECT count(*) c FROM step s WHERE s.deal = 1 AND s.nr > 100 / d.n) x",
                "SELECT x.c FROM deal d, LATERAL (SELECT sum(nr) c FROM step s WHERE s.deal = 1 AND s.nr > 100 / d.n) x",
                "SELECT id FROM fact WHERE 1 / (id - 4) < 5 AND kind = 'size' ORDER BY day, id LIMIT 3",
                "SELECT count(*) FROM deal d JOIN step s ON s.deal = d.id AND s.nr < 100 / (d.n - 4) WHERE d.id = 1",
                "SELECT count(*) FROM fact WHERE id < 100 / (SELECT min(n) FROM deal)",
                "SELECT x.nr FROM deal d, LATERAL (SELECT nr FROM step s WHERE s.tag = d.code AND 1 / (nr - 9) > 0) x"
            })
    void anyOtherRowDoes(String query) {
        for (Client client : CLIENTS) {
            assertThatThrownBy(() -> client.run(query)).hasFieldOrPropertyWithValue("SQLState", "22012");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(f.id) FROM deal d LEFT JOIN fact f ON d.n > 0 AND f.day BETWEEN d.until AND d.until + 7",
                "SELECT CASE WHEN n > 0 THEN (SELECT count(*) FROM fact WHERE day BETWEEN until AND until + 7) END FROM deal",
                "SELECT CASE WHEN n > 0 THEN (SELECT count(*) FROM fact f WHERE f.id < 100 / deal.n) END FROM deal",
                "SELECT CASE WHEN n > 0 THEN (SELECT kind FROM fact f WHERE f.id = code::int) END FROM deal"
            })
    void aKeyStillFollowsTheValue(String query) throws SQLException {
        for (Client client : CLIENTS) {
            assertThat(client.items(query)).isLessThan(100);
        }
    }

    @Test
    void aCaseAlsoGuardsTheSubqueryOfAWrite() throws SQLException {
        for (Client client : CLIENTS) {
            client.script("""
                    CREATE TABLE quota (id INT PRIMARY KEY, n INT)
                    INSERT INTO quota VALUES (1, 4), (2, 0), (3, 50)
                    DELETE FROM quota WHERE CASE WHEN n > 0 THEN EXISTS (SELECT 1 FROM deal WHERE deal.id = 100 / quota.n) END
                    UPDATE quota SET n = CASE WHEN n > 0 THEN (SELECT max(id) FROM fact WHERE id < 100 / n) ELSE n - 1 END
                    """);
            assertThat(client.run("SELECT n FROM quota ORDER BY id")).containsExactly("24", "-1");
        }
    }
}
