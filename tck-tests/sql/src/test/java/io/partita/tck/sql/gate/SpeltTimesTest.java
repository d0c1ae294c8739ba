package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements on a table itself, without a view, whose application spells its times otherwise than the statements do. */
@Tag("ci")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class SpeltTimesTest {
    private static final String ITEMS = "SELECT n FROM events WHERE id = 'a' ORDER BY at";

    @Parameter
    private boolean isAtAmazon;

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private Clients clients;

    @BeforeEach
    void load() {
        clients = new Clients(isAtAmazon ? amazon.url() : "jdbc:partita:mem:" + UUID.randomUUID());
        clients.run(
                "SET TIME ZONE 'UTC'",
                "CREATE TABLE events (id STRING PARTITION KEY, at STRING SORT KEY)",
                item(1, "2024-05-01T10:00:00.000Z", "2024-05-01 10:00:00", "2024-05-01T10:00:00+02:00"),
                item(2, "2024-05-01T11:00:00.000Z", "2024-05-02 10:00:00", "2024-05-01T10:00:00-05:00"),
                item(3, "2024-05-01T12:00:00Z", "2024-05-03 10:00:00", "2024-05-01T10:00:00Z"));
    }

    private static String item(int n, String at, String seen, String sent) {
        return "INSERT INTO events VALUE {'id': 'a', 'n': %d, 'at': '%s', 'seen': '%s', 'meta': {'seen': '%<s'}, 'sent': '%s', 'left': '%s'}"
                .formatted(n, at, seen, sent, n == 1 ? "" : seen + "+00");
    }

    @AfterEach
    void stop() throws IOException {
        clients.close();
        amazon.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            seen BETWEEN '2024-05-01T00:00:00' AND '2024-05-01T23:00:00'  | 1     | 2 3
            seen < '2024-05-02T00:00:00'                                  | 1     | 2 3
            seen = '2024-05-02T10:00:00'                                  | 2     | 1 3
            seen <> '2024-05-02T10:00:00'                                 | 1 3   | 2
            seen IN ('2024-05-02T10:00:00', '2024-05-03 10:00:00')        | 2 3   | 1
            '2024-05-01 11:30:00' > at                                    | 1 2   | 3
            at >= '2024-05-01T11:00:00Z'                                  | 2 3   | 1
            at > '2024-05-01T12:30:00+02:00'                              | 2 3   | 1
            sent < '2024-05-01T11:30:00Z'                                 | 1 3   | 2
            meta.seen < '2024-05-02T00:00:00'                             | 1     | 2 3
            COALESCE(seen, sent) < '2024-05-02T00:00:00'                  | 1     | 2 3
            "left" < '2024-05-03T09:00:00Z'                               | 2     | 1 3
            sent BETWEEN '2024-05-01T10:00:00' AND '2024-05-01T10:00:00'  | 3     | 1 2
            at >= '2024-05-01T11'                                         | 2 3   | 1
            at = '2024-05-01T12:00:00Z'                                   | 3     | 1 2
            GREATEST(seen, '2024') < '2024-05-02T00:00:00'                | 1     | 2 3
            CAST(seen AS VARCHAR) < '2024-05-02T00:00:00'                 | 1 2   | 3
            """)
    void aQuotedTimestampMeansItsTime(String condition, String found, String left) {
        assertThat(clients.sql("SELECT n FROM events WHERE id = 'a' AND " + condition + " ORDER BY n"))
                .isEqualTo(found);

        clients.run("DELETE FROM events WHERE id = 'a' AND " + condition);

        assertThat(clients.sql(ITEMS)).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        seen < '2024-05-02T00:00:00'                     | 2024-05-02 10:00:00       | 0
        seen > '2024-06-01T09:00:00'                     | 2024-06-01 10:00:00       | 1
        seen = '2024-06-01T10:00:00'                     | 2024-06-01T12:00:00+02:00 | 1
        seen IN ('2024-06-01T10:00:00')                  | 2024-06-01T10:00:00.000Z  | 1
        rare < '2024-05-02T00:00:00'                     | 2024-05-02 10:00:00       | 0
        rare >= '2024-05-02T10:00:00'                    | 2024-05-02 10:00:00       | 1
        """)
    void aSpellingThatTheSampleLacksMeansItsTime(String condition, String stray, int count) {
        clients.run(
                "CREATE TABLE visits (id STRING PARTITION KEY, n NUMBER SORT KEY)",
                "INSERT /*+ IN_PARTS */ INTO visits (id, n, seen) SELECT 'a', g, CAST('2024-05-03T10:00:00' AS VARCHAR) FROM GENERATE_SERIES(1, 1200) g",
                "INSERT INTO visits VALUE {'id': 'a', 'n': 2000, 'seen': '%s', 'rare': '%<s'}".formatted(stray));
        assertThat(clients.sql("SELECT COUNT(*) FROM visits WHERE id = 'a' AND " + condition))
                .isEqualTo(String.valueOf(count));
    }

    @Test
    void statementsOfOneShapeShareNoWrongPlan() {
        String query = "SELECT n FROM events WHERE id = 'a' AND seen < '%s' ORDER BY n";

        assertThat(clients.sql(query.formatted("2024-05-02 00:00:00"))).isEqualTo("1");
        assertThat(clients.sql(query.formatted("2024-05-02T00:00:00"))).isEqualTo("1");
        assertThat(clients.sql(query.formatted("later"))).isEqualTo("1 2 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            UPSERT INTO events (id, at, n) VALUES ('a', TIMESTAMPTZ '2024-05-01 12:00:00Z', 7)                               | 1 2 7
            UPSERT INTO events (id, at, n) VALUES ('a', TIMESTAMPTZ '2024-05-01 12:00:00+02', 7)                             | 7 2 3
            UPSERT INTO events (id, at, n) VALUES ('a', TIMESTAMP '2024-05-01 13:00:00', 7)                                  | 1 2 3 7
            UPSERT INTO events (id, at, n) SELECT id, CAST(at AS TIMESTAMPTZ), n + 4 FROM events WHERE id = 'a'              | 5 6 7
            INSERT INTO events (id, at, n) VALUES ('a', TIMESTAMPTZ '2024-05-01 12:00:00Z', 7) ON CONFLICT DO NOTHING        | 1 2 3
            INSERT INTO events (id, at) VALUES ('a', TIMESTAMP '2024-05-01 12:00:00') ON CONFLICT (id, at) DO UPDATE SET n = 9 | 1 2 9
            """)
    void aTimestampDoublesNoItem(String statement, String items) {
        clients.run(statement);

        assertThat(clients.sql(ITEMS)).isEqualTo(items);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "T10:00:00Z",
                "T10:00Z",
                "T10:00",
                " 10:00:00+00",
                " 10:00:00 UTC",
                " 10:00:00 +0000",
                "T10:00:00.000000+00:00",
                "T10:00:00.000+0000",
                "T10:00:00+0000",
                "T10:00:00.0000000Z",
                "T10:00:00.000000",
                " 10:00:00.000",
                "T12:00+02:00[Europe/Berlin]"
            })
    void aKeyBesideLabelsIsFoundInItsSpelling(String time) {
        clients.run(
                "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY)",
                "INSERT INTO app (pk, sk, n) VALUES ('a', 'PROFILE', 0), ('a', '2024-05-01" + time + "', 1)",
                "UPSERT INTO app (pk, sk, n) VALUES ('a', TIMESTAMPTZ '2024-05-01 10:00:00Z', 2)",
                "UPDATE app SET n = n + 1 WHERE pk = 'a' AND sk = TIMESTAMPTZ '2024-05-01 10:00:00Z'");

        assertThat(clients.sql("SELECT n FROM app WHERE pk = 'a' ORDER BY n")).isEqualTo("0 3");
    }

    @Test
    void aDuplicateNamesTheKeyThatIsStored() {
        assertThat(clients.sql("INSERT INTO events (id, at) VALUES ('a', TIMESTAMPTZ '2024-05-01 12:00:00Z')"))
                .startsWith("!23505")
                .contains("'2024-05-01T12:00:00Z'");
    }
}
