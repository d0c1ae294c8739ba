package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The total of EXPLAIN beside what a statement costs, on skewed data. Half of the cities are in one country, and one customer has
 * half of the orders. The script ends with reads that wait for each index, so the figures are the same in every run.
 */
@Tag("ci")
class EstimatesTest {
    private static final String URL = "jdbc:partita:mem:estimates";
    private static final String JOIN =
            "SELECT a.name, b.country FROM cities a JOIN cities b ON b.name = a.name WHERE a.country = 'LU' AND b.country <> 'LU'";
    private static Client client;

    @BeforeAll
    static void load() throws SQLException {
        client = new Client(URL).script("""
                CREATE TABLE cities (country STRING PARTITION KEY, id NUMBER SORT KEY, name STRING, people NUMBER, note STRING, GLOBAL INDEX by_name (name PARTITION KEY), GLOBAL INDEX by_people (people PARTITION KEY) PROJECTION KEYS)
                INSERT INTO cities (country, id, name, people, note) SELECT CASE WHEN g % 2 = 0 THEN 'US' WHEN g < 345 THEN 'LU' ELSE 'C' || g % 400 END, g, CASE WHEN g % 10 = 0 THEN 'Springfield' ELSE 'town' || g END, FLOOR(6000 / g), REPEAT('x', CASE WHEN g = 5000 THEN 200000 ELSE 900 END) FROM GENERATE_SERIES(1, 6000) g
                CREATE TABLE customers (id INT PRIMARY KEY, email TEXT UNIQUE, city TEXT)
                INSERT INTO customers SELECT g, g || '@example.com', 'town' || g % 50 FROM GENERATE_SERIES(1, 500) g
                CREATE TABLE orders (id INT PRIMARY KEY, customer INT NOT NULL REFERENCES customers, status TEXT NOT NULL, day DATE NOT NULL, total INT, note TEXT)
                CREATE INDEX ON orders (customer)
                CREATE INDEX ON orders (status, day)
                CREATE INDEX ON orders (day)
                INSERT INTO orders SELECT g, CASE WHEN g % 2 = 0 THEN 1 ELSE g % 500 END, CASE WHEN g % 100 = 0 THEN 'open' ELSE 'done' END, DATE '2025-01-01' + CAST(FLOOR(SQRT(g)) AS INT), g % 97, REPEAT('x', 900) FROM GENERATE_SERIES(1, 4000) g
                CREATE SEQUENCE numbers
                CREATE TABLE chosen (id INT PRIMARY KEY)
                SELECT COUNT(*) FROM orders WHERE customer = 1
                SELECT COUNT(*) FROM orders WHERE status = 'open'
                SELECT COUNT(*) FROM orders WHERE day = '2025-01-02'
                SELECT COUNT(*) FROM customers WHERE email = ''
                DELETE FROM cities WHERE name = 'none'
                DELETE FROM cities WHERE people = 0
                """).describeAgain("cities", "customers", "orders");
        // The first statement on a table also pays for its sample, which is no part of a plan.
        client.script("""
                SELECT * FROM cities LIMIT 1
                SELECT * FROM customers LIMIT 1
                SELECT * FROM orders LIMIT 1
                """);
    }

    @AfterAll
    static void close() throws SQLException {
        client.close();
    }

    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = "/estimates.txt", delimiterString = " | ")
    void aTotalIsWithinAFactorOfThreeOrMarkedAsAGuess(String kind, String statement) throws SQLException {
        String total = client.explained("total", statement).get(0).split(", ", -1)[0];
        client.run(statement);
        double real = client.consumed().readUnits();

        if (kind.equals("known")) {
            assertThat(total).doesNotContain("guess");
        }
        if (!kind.equals("open") || !total.contains("guess")) {
            assertThat(units(total)).isBetween(real / 3, real * 3);
        }
    }

    private static double units(String figures) {
        return Double.parseDouble(figures.substring(0, figures.indexOf(' ')).replace(",", ""));
    }

    @Test
    void aUniqueLookupExpectsOneRow() throws SQLException {
        try (Client withoutTrials = new Client(URL + "?maxReadUnits=1000")) {
            assertThat(withoutTrials.explained("estimate", "SELECT * FROM customers WHERE email = '7@example.com'"))
                    .containsExactly("0.5 read units, 1 round trip, 1 row");
            assertThat(withoutTrials
                            .explained("total", "SELECT * FROM cities WHERE country = 'US'")
                            .get(0))
                    .endsWith("(a guess)");
        }
    }

    @Test
    void aLookupCountsForEachOuterRow() throws SQLException {
        List<String> accesses = client.explained("estimate", JOIN);

        assertThat(accesses.get(0)).endsWith(" 172 rows");
        assertThat(units(accesses.get(1))).isGreaterThanOrEqualTo(172 * 0.5);
        assertThat(client.run("EXPLAIN (FORMAT JSON) " + JOIN).get(0))
                .containsPattern("\"total\":\\{\"readUnits\":[0-9.]+,\"guesses\":\\[\"readUnits\"]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "EXISTS (SELECT 1 FROM orders o WHERE o.customer = c.id)",
                "EXISTS (SELECT 1 FROM orders o WHERE o.customer = c.id AND o.status = 'open')",
                "id IN (SELECT customer FROM orders WHERE total = 3)",
                "NOT EXISTS (SELECT 1 FROM orders o WHERE o.customer = c.id)",
                "NOT EXISTS (SELECT 1 FROM orders o WHERE o.customer = c.id AND o.status = 'open')",
                "NOT EXISTS (SELECT 1 FROM orders o WHERE o.total = c.id)",
                "NOT EXISTS (SELECT 1 FROM orders o WHERE o.total = c.id AND o.customer <> c.id)",
                "EXISTS (SELECT 1 FROM orders o WHERE o.total = c.id AND o.customer <> c.id)"
            })
    void theSamplesGiveTheRowsOfASemiJoinAndOfAnAntiJoin(String condition) throws SQLException {
        String rows = "FROM customers c WHERE " + condition;
        double real = Double.parseDouble(client.run("SELECT COUNT(*) " + rows).get(0));
        String total = client.explained("total", "INSERT INTO chosen SELECT id " + rows)
                .get(0);
        assertThat(units(total.split(", ", -1)[1])).as(total).isBetween(real / 3, real * 3);
    }

    @Test
    void anAnalysisEvaluatesTheSelectList() throws SQLException {
        String query =
                "SELECT CASE WHEN id > 0 THEN (SELECT 1 / o.id FROM orders o WHERE o.id = c.id + 1) END FROM customers c WHERE id < 40";
        String actual = client.run("EXPLAIN ANALYZE " + query).stream()
                .filter(line -> line.contains("actual: "))
                .findFirst()
                .orElseThrow();
        client.run(query);
        assertThat(units(actual.substring(actual.indexOf(": ") + 2)))
                .isEqualTo(client.consumed().readUnits());
        assertThatThrownBy(() -> client.run("EXPLAIN ANALYZE SELECT 1 / (id - 1) FROM customers WHERE id = 1"))
                .hasFieldOrPropertyWithValue("SQLState", "22012");
    }

    @Test
    void aTrialHasNoEffects() throws SQLException {
        client.run("EXPLAIN SELECT id FROM cities WHERE country = 'LU' AND id < NEXTVAL('numbers')");
        client.run("EXPLAIN SELECT id FROM cities WHERE country = 'LU' AND 1 / (id - 3) > 0");
        client.run("EXPLAIN SELECT id FROM customers WHERE city = 'town1'");

        assertThat((Throwable) client.statement().getWarnings()).isNull();
        assertThat(client.run("SELECT NEXTVAL('numbers')")).containsExactly("1");
    }
}
