package io.partita.tck.sql.estimates;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few rows of one table have their partners in a large table, whose join column has no index. */
final class NarrowJoinsTest {
    private static final String JOIN = "SELECT v.at FROM people p JOIN visits v ON v.person = p.id";
    private static final String INDEX = "CREATE INDEX ON visits (person)";

    private final Client client = new Client("jdbc:partita:mem:").script("""
            CREATE TABLE people (id INT PRIMARY KEY, mail TEXT UNIQUE, name TEXT, team INT)
            CREATE TABLE visits (id INT PRIMARY KEY, person INT, at INT)
            INSERT INTO people SELECT n, 'u' || n, 'n' || n, MOD(n, 2) FROM GENERATE_SERIES(1, 600) n
            INSERT INTO visits SELECT n, 1 + MOD(n * 7, 600), n FROM GENERATE_SERIES(1, 4000) n
            """).describeAgain("people", "visits");

    NarrowJoinsTest() throws SQLException {}

    @AfterEach
    void close() throws SQLException {
        client.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                JOIN + " WHERE p.mail = 'u77' ORDER BY v.at DESC LIMIT 5",
                JOIN + " WHERE p.mail IN ('u7', 'u77') ORDER BY v.at LIMIT 5",
                JOIN + " WHERE p.mail = 'absent' ORDER BY v.at LIMIT 1",
                JOIN + " WHERE p.name = 'n77' ORDER BY v.at LIMIT 5",
                JOIN + " WHERE p.name LIKE 'n77%' ORDER BY v.at DESC LIMIT 5",
                "SELECT at FROM visits WHERE person IN (SELECT id FROM people WHERE mail = 'u77') ORDER BY at LIMIT 5"
            })
    void anIndexOfTheOrderDoesNotMakeTheQueryDearer(String query) throws SQLException {
        List<String> rows = client.run(query);
        double units = client.consumed().readUnits();

        client.run("CREATE INDEX ON visits (at)");

        assertThat(client.run(query)).isEqualTo(rows);
        assertThat(client.consumed().readUnits()).isLessThanOrEqualTo(2 * units);
    }

    @Test
    void aConditionThatKeepsManyRowsStillFollowsTheOrder() throws SQLException {
        client.run("CREATE INDEX ON visits (at)");

        assertThat(client.items(JOIN + " WHERE p.team = 1 ORDER BY v.at LIMIT 3"))
                .isLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                JOIN + " WHERE p.mail = 'u77' ORDER BY v.at DESC LIMIT 5",
                JOIN + " WHERE p.mail IN ('u7', 'u77')",
                "SELECT SUM(v.at) FROM visits v JOIN people p ON p.id = v.person WHERE p.mail = 'u77'",
                "SELECT v.at FROM people p LEFT JOIN visits v ON v.person = p.id WHERE p.mail = 'u77'",
                "SELECT v.at FROM visits v RIGHT JOIN people p ON v.person = p.id WHERE p.mail = 'u77'",
                "SELECT at FROM visits WHERE person IN (SELECT id FROM people WHERE mail = 'u77')"
            })
    void theAdviceIsAnIndexOfTheJoinColumn(String query) throws SQLException {
        List<String> rows = client.run(query);
        assertThat(client.explained("advice", query))
                .filteredOn(advice -> advice.startsWith("CREATE"))
                .containsExactly(INDEX);

        client.run(INDEX);

        assertThat(client.run(query)).isNotEmpty().containsExactlyInAnyOrderElementsOf(rows);
        assertThat(client.consumed().itemsRead()).isLessThan(50);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                JOIN,
                "SELECT v.at FROM visits v LEFT JOIN people p ON v.person = p.id AND p.mail = 'u77' WHERE p.id IS NULL"
            })
    void aQueryThatNeedsAllRowsGetsNoSuchAdvice(String query) throws SQLException {
        assertThat(client.explained("advice", query)).doesNotContain(INDEX);
    }
}
