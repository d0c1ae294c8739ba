package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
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

/** A write through a view neither doubles an item whose key has another form of its time, nor trusts a misspelt column. */
@Tag("ci")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ViewsOfUntidyItemsTest {
    private static final String RULES = " WITH RULES (sk = 'ORDER#' || seen, seen STORED AS"
            + " '2020-01-01T00:00:00.000Z' OR '2020-01-01T00:00:00Z' OR '2020-01-01T00:00:00+02:00')";
    private static final String ITEMS = "SELECT sk, n FROM app WHERE pk = 'u' ORDER BY sk";
    private static final String FIRST = "ORDER#2026-03-01T09:00:00Z|";
    private static final String SECOND = "ORDER#2026-03-01T12:00:00+02:00|";

    @Parameter
    private boolean isAtAmazon;

    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);
    private Clients clients;

    @BeforeEach
    void load() {
        clients = new Clients(isAtAmazon ? amazon.url() : "jdbc:partita:mem:" + UUID.randomUUID());
        clients.run(
                "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY)",
                "INSERT INTO app VALUE {'pk': 'u', 'sk': 'ORDER#2026-03-01T09:00:00Z', 'seen': '2026-03-01T09:00:00Z', 'n': 1, 'shippedAt': 5, 'addr': {'city': 'Oslo'}, 'owner': 'ann'}",
                "INSERT INTO app VALUE {'pk': 'u', 'sk': 'ORDER#2026-03-01T12:00:00+02:00', 'seen': '2026-03-01T12:00:00+02:00', 'n': 2}",
                "CREATE VIEW orders AS SELECT pk, seen, n FROM app WHERE begins_with(sk, 'ORDER#')" + RULES,
                "CREATE VIEW misspelt AS SELECT pk, seen, n, shipedAt FROM app WHERE begins_with(sk, 'ORDER#')" + RULES,
                "CREATE VIEW homes AS SELECT pk, sk, addr FROM app WITH RULES ()",
                "CREATE VIEW above AS SELECT pk, n, shipedAt AS sent FROM misspelt");
    }

    @AfterEach
    void stop() throws IOException {
        clients.close();
        amazon.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            UPSERT INTO orders VALUES ('u', '2026-03-01T09:00:00.000Z', 7), ('u', '2026-03-01T10:00:00Z', 8)        | 7 | 8
            UPSERT INTO orders VALUES ('u', '2026-03-01T10:00:00Z', 8)                                              | 1 | 8
            INSERT INTO orders VALUES ('u', '2026-03-01T10:00:00Z', 8) ON CONFLICT (pk, seen) DO NOTHING            | 1 | 2
            INSERT INTO orders VALUES ('u', '2026-03-01T10:00:00Z', 8) ON CONFLICT (pk, seen) DO UPDATE SET n = 9   | 1 | 9
            UPDATE orders SET seen = seen, n = n + 10 WHERE pk = 'u'                                                | 11 | 12
            UPDATE misspelt SET n = 3 WHERE pk = 'u' AND n = 2                                                      | 1 | 3
            UPDATE above SET n = 3 WHERE pk = 'u' AND n = 2                                                         | 1 | 3
            UPDATE misspelt SET shipedAt = 0, n = 4 WHERE pk = 'u' AND shipedAt IS NULL                             | 4 | 4
            """)
    void aWriteChangesTheItemThatIsThere(String statement, int first, int second) {
        clients.run(statement);

        assertThat(clients.sql(ITEMS)).isEqualTo(FIRST + first + " " + SECOND + second);
        assertThat(clients.sql("SELECT COUNT(*) FROM app WHERE pk = 'u' AND sk = 'ORDER#' || seen"))
                .isEqualTo("2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            23505 | INSERT INTO orders VALUES ('u', '2026-03-01T09:00:00Z', 7)
            23505 | INSERT INTO orders VALUES ('u', '2026-03-02T00:00:00Z', 7), ('u', '2026-03-01T10:00:00Z', 8)
            23505 | UPDATE orders SET seen = '2026-03-01T10:00:00Z' WHERE pk = 'u' AND n = 1
            42703 | DELETE FROM misspelt WHERE pk = 'u' AND shipedAt IS NULL
            42703 | DELETE FROM misspelt m WHERE pk = 'u' AND m.shipedAt IS MISSING
            42703 | UPDATE misspelt SET n = COALESCE(shipedAt, 0) WHERE pk = 'u'
            42703 | DELETE FROM homes WHERE pk = 'u' AND addr.cty IS NULL
            42703 | DELETE FROM homes h WHERE pk = 'u' AND h.addr ->> 'cty' IS NULL
            42703 | DELETE FROM above WHERE pk = 'u' AND sent IS NULL
            42703 | DELETE FROM app WHERE pk = 'u' AND n IN (SELECT n FROM above WHERE pk = 'u' AND sent IS NULL)
            42703 | DELETE FROM app WHERE pk = 'u' AND n IN (SELECT m.n FROM misspelt m JOIN orders o ON o.n = m.n WHERE m.shipedAt IS NULL)
            """)
    void aWriteThatWouldDamageTheTableChangesNothing(String state, String statement) {
        assertThat(clients.sql(statement)).startsWith("!" + state);
        assertThat(clients.sql(ITEMS)).isEqualTo(FIRST + "1 " + SECOND + "2");
    }

    @Test
    void aDuplicateNamesTheKeyThatIsStored() {
        assertThat(clients.sql("INSERT INTO orders VALUES ('u', '2026-03-01T10:00:00Z', 7)"))
                .contains("'ORDER#2026-03-01T12:00:00+02:00'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE ranked SET score = 'high' WHERE id = '2'", "REPAIR VIEW ranked"})
    void aKeyOfTheWrongTypeNamesItsItem(String statement) {
        clients.run(
                "CREATE TABLE tasks (id STRING PARTITION KEY, GLOBAL INDEX by_g (g NUMBER PARTITION KEY))",
                "INSERT INTO tasks VALUE {'id': '2', 'score': 'low'}",
                "CREATE VIEW ranked AS SELECT id, score FROM tasks WITH RULES (g = score)");

        assertThat(clients.sql(statement)).contains("\"by_g\"", "id = '2'", "CAST");
    }

    @Test
    void aNewRowGetsTheFirstForm() {
        clients.run("INSERT INTO orders VALUES ('u', '2026-03-02T00:00:00Z', 3)");

        assertThat(clients.sql(ITEMS)).endsWith(" ORDER#2026-03-02T00:00:00.000Z|3");
    }

    @Test
    void aTypoInARuleRemovesNoKey() {
        clients.run(
                "CREATE TABLE tasks (id STRING PARTITION KEY, GLOBAL INDEX by_g (g STRING PARTITION KEY))",
                "INSERT INTO tasks VALUE {'id': '1', 'owner': 'ann', 'g': 'ann', 'state': 'open'}",
                "CREATE VIEW wrong AS SELECT id, state FROM tasks WITH RULES (g = ownr WHEN state = 'open')",
                "CREATE VIEW fresh AS SELECT id, state, owned FROM tasks WITH RULES (g = owned WHEN state = 'open')");

        assertThat(clients.sql("UPDATE wrong SET state = 'open' WHERE id = '1'"))
                .startsWith("!42703");
        clients.run("INSERT INTO fresh VALUES ('2', 'open', 'bob')");

        assertThat(clients.sql("SELECT g FROM tasks WHERE id IN ('1', '2') ORDER BY id"))
                .isEqualTo("ann bob");
    }

    @ParameterizedTest
    @ValueSource(strings = {"['00Z', '00.123Z', '00Z'][n % 3]", "'00+0' || n || ':00'"})
    void aProposedViewWritesEachRowBackToItsItem(String ending) {
        clients.run(
                "CREATE TABLE events (host STRING PARTITION KEY, ts STRING SORT KEY)",
                "INSERT INTO events (host, ts, n) SELECT 'h', '2026-03-1' || n || 'T12:00:' || " + ending
                        + ", n FROM generate_series(0, 9) g (n)");
        String before = clients.sql("SELECT ts, n + 100 FROM events WHERE host = 'h' ORDER BY ts");
        String proposal = clients.sql("SHOW ENTITIES FROM events");

        clients.run(
                proposal.substring(proposal.indexOf("CREATE VIEW"), proposal.lastIndexOf(')') + 1),
                "UPSERT INTO events_item (host, ts, n) SELECT host, ts, n + 100 FROM events_item WHERE host = 'h'");

        assertThat(clients.sql("SELECT ts, n FROM events WHERE host = 'h' ORDER BY ts"))
                .isEqualTo(before);
    }

    @Test
    void aProposalKeepsATimeWithManyOffsetsATime() {
        clients.run("CREATE TABLE events (host STRING PARTITION KEY, ts STRING SORT KEY)");
        for (int hours = -11; hours <= 12; hours++) {
            Instant time = Instant.parse("2026-03-01T12:00:00Z").plus(Duration.ofMinutes(hours));
            clients.run("INSERT INTO events VALUE {'host': 'h', 'ts': '"
                    + DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atOffset(ZoneOffset.ofHours(hours)))
                    + "', 'n': " + hours + "}");
        }
        String proposal = clients.sql("SHOW ENTITIES FROM events");
        clients.run(
                proposal.substring(proposal.indexOf("CREATE VIEW"), proposal.lastIndexOf(')') + 1),
                "UPSERT INTO events_item (host, ts, n) SELECT host, ts, n + 100 FROM events_item WHERE host = 'h'");

        assertThat(clients.sql(
                        "SELECT COUNT(*), MIN(n) FROM events_item WHERE host = 'h' AND ts > '2026-03-01 12:09:00Z'"))
                .isEqualTo("3|110");
        assertThat(clients.sql("SELECT COUNT(*) FROM events WHERE host = 'h'")).isEqualTo("24");
    }

    @Test
    void onlyTheFormsOfMembersTakeAwayTheOrderOfTheKey() {
        String plan = "EXPLAIN SELECT seen FROM visits WHERE pk = 'u' ORDER BY seen DESC LIMIT 1";
        clients.run(
                "INSERT INTO app VALUE {'pk': 'u', 'sk': 'VISIT#2026-03-01T09:00:00Z', 'seen': '2026-03-01T09:00:00Z'}",
                "CREATE VIEW visits AS SELECT pk, seen FROM app WHERE begins_with(sk, 'VISIT#')"
                        + " WITH RULES (sk = 'VISIT#' || seen, seen STORED AS '2020-01-01T00:00:00Z')");
        assertThat(clients.sql(plan)).doesNotContain("Sort");

        clients.run(
                "INSERT INTO app VALUE {'pk': 'u', 'sk': 'VISIT#2026-03-01T10:00:00+02:00', 'seen': '2026-03-01T10:00:00+02:00'}");

        assertThat(clients.sql(plan)).contains("Sort");
    }

    @Test
    void aTimeThatOnlyTheKeyHasIsFoundToo() {
        clients.run(
                "CREATE TABLE log (pk STRING PARTITION KEY, at STRING SORT KEY)",
                "INSERT INTO log VALUE {'pk': 'u', 'at': '2026-03-01T09:00:00Z', 'n': 1}",
                "CREATE VIEW entries AS SELECT pk, at, n FROM log WITH RULES (at STORED AS '2020-01-01T00:00:00.000Z' OR '2020-01-01T00:00:00Z')");
        clients.run(
                "UPSERT INTO entries VALUES ('u', '2026-03-01T09:00:00Z', 2)",
                "UPDATE entries SET at = at, n = n + 1 WHERE pk = 'u'");

        assertThat(clients.sql("SELECT at, n FROM log WHERE pk = 'u'")).isEqualTo("2026-03-01T09:00:00Z|3");
    }
}
