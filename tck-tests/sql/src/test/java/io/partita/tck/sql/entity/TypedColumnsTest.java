package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.estimates.Client;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns of a proposed view have types, which hold for reads, for keys and for writes. */
class TypedColumnsTest {
    private static final String SCHEMA = """
    CREATE TABLE depot (pk STRING PARTITION KEY, sk STRING SORT KEY, GLOBAL INDEX gsi1 (gsi1pk STRING PARTITION KEY, gsi1sk STRING SORT KEY))
    INSERT INTO depot (pk, sk, gsi1pk, gsi1sk, kind, van, seen, state, kilos, paid, address, version) \
        SELECT 'VAN#v1', 'STOP#' || t, 'S#' || state, t, 'stop', 'v1', t, state, 2, 1767225600000 + n, {'country': ['NO', 'SE'][n % 2], 'geo': {'zone': n}}, 1 \
        FROM (SELECT n, ['OPEN', 'DONE'][n % 2] AS state, TO_CHAR(TIMESTAMP '2026-01-01' + n * INTERVAL '1' HOUR, 'YYYY-MM-DD"T"HH24:MI:SS".000Z"') AS t \
        FROM generate_series(0, 19) g (n)) x
    INSERT INTO depot VALUE {'pk': 'VAN#v2', 'sk': 'STOP#2026-02-01T00:00:00.000Z', 'gsi1pk': 'S#NEW', 'gsi1sk': '2026-02-01T00:00:00.000Z', \
        'kind': 'stop', 'van': 'v2', 'seen': '2026-02-01T00:00:00.000Z', 'state': 'NEW', 'kilos': '500', 'version': 1}
    INSERT INTO depot VALUE {'pk': 'VAN#v2', 'sk': 'STOP#2026-02-02T00:00:00.000Z', 'gsi1pk': 'S#NEW', 'gsi1sk': '2026-02-02T00:00:00.000Z', \
        'kind': 'stop', 'van': 'v2', 'seen': '2026-02-02T00:00:00.000Z', 'state': 'NEW', 'kilos': 2, 'version': 1}""";

    private static final String FIRST = "van = 'v1' AND seen = '2026-01-01 00:00:00'";

    private String database;
    private Client client;

    /** Ends with the sign before a further property. */
    String database() {
        return "jdbc:partita:mem:" + UUID.randomUUID() + "?";
    }

    @BeforeEach
    void open() throws SQLException {
        database = database() + "scanPolicy=allow&timeZone=UTC";
        try (Client application = new Client(database.replace("dialect=postgresql&", ""))) {
            application.script(SCHEMA);
        }
        client = new Client(database);
        Proposals.create(client, "depot");
    }

    @AfterEach
    void close() throws Exception {
        client.close();
    }

    private List<String> run(String statement) throws SQLException {
        return client.run(statement.replace("stops", "depot_stop"));
    }

    private List<String> stored(String columns, String where) throws SQLException {
        return client.run("SELECT CONCAT_WS(' ', " + columns + ") FROM depot WHERE " + where + " ORDER BY pk, sk");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    SELECT COUNT(*) FROM stops WHERE van = 'v1' AND seen >= '2026-01-01 12:00:00' AND seen < '2026-01-01 18:00:00' | 6 | 6
    SELECT SUM(kilos) FROM stops WHERE van = 'v1' AND seen::timestamptz >= TIMESTAMPTZ '2026-01-01 14:00:00+02' AND seen::timestamptz < '2026-01-01 18:00:00' | 12 | 6
    SELECT COUNT(*) FROM stops WHERE van = 'v1' AND seen BETWEEN DATE '2026-01-01' AND TO_TIMESTAMP('2026-01-01 02:00:00.000000', 'YYYY-MM-DD HH24:MI:SS.US') | 3 | 3
    SELECT COUNT(*) FROM stops WHERE van = 'v1' AND '2026-01-01 02:00:00' > seen | 2 | 2
    SELECT COUNT(*) FROM stops WHERE van = 'v1' AND seen > CURRENT_TIMESTAMP - INTERVAL '1' DAY | 0 | 0
    SELECT COUNT(*) FROM stops WHERE van = 'v1' AND seen IN ('2026-01-01 03:00:00', '2026-01-01 05:00:00+01') | 2 | 2
    SELECT COUNT(*) FROM stops WHERE van = 'v1' AND seen::text LIKE '2026-01-01_1%' | 10 | 20
    SELECT address_geo_zone FROM stops WHERE van = 'v1' ORDER BY seen DESC LIMIT 1 | 19 | 1
    SELECT address_geo_zone FROM stops WHERE van = 'v1' ORDER BY seen::timestamptz DESC LIMIT 1 | 19 | 1
    SELECT address_geo_zone FROM stops WHERE van = 'v1' ORDER BY van, seen DESC LIMIT 1 | 19 | 1
    SELECT address_geo_zone FROM stops WHERE state = 'OPEN' ORDER BY seen DESC LIMIT 1 | 18 | 1
    SELECT COUNT(*) FROM stops WHERE state = 'DONE' AND seen >= '2026-01-01 12:00:00' AND seen < '2026-01-01 18:00:00' | 3 | 3
    SELECT COUNT(*) FROM stops WHERE van = 'v1' AND paid < '2026-01-01 00:00:00.003' | 3 | 20
    SELECT COUNT(*) FROM stops WHERE van = 'v1' GROUP BY address_country HAVING address_country = 'NO' | 10 | 20
    SELECT SUM(kilos) FROM stops WHERE van = 'v2' | 502 | 2
    SELECT COUNT(*) FROM stops WHERE van = 'v2' AND kilos > 100 | 1 | 2
    SELECT MAX(kilos) FROM stops WHERE van = 'v1' AND seen < '2026-01-01 01:00:00' OR van = 'v2' AND seen < '2026-02-02' | 500 | 2
    SELECT SUM(s.kilos) FROM (VALUES ('v2')) v (van) JOIN stops s ON s.van = v.van | 502 | 2
    SELECT SUM(b.kilos) FROM stops a JOIN stops b ON b.van = a.van AND b.seen = a.seen WHERE a.state = 'NEW' | 502 | 4
    """)
    void aQueryReadsOnlyTheItemsThatItsKeysAdmit(String query, String result, int items) throws SQLException {
        assertThat(run(query)).containsExactly(result);
        assertThat(client.items(query.replace("stops", "depot_stop")))
                .as(String.join("\n", run("EXPLAIN " + query)))
                .isEqualTo(items);
    }

    @Test
    void parametersReachTheKeys() throws SQLException {
        try (PreparedStatement query = client.statement()
                .getConnection()
                .prepareStatement("SELECT kilos FROM depot_stop WHERE van = ? AND seen >= ?")) {
            query.setString(1, "v1");
            for (int hour : List.of(18, 15)) {
                query.setObject(2, OffsetDateTime.parse("2026-01-01T" + hour + ":00:00Z"));
                assertThat(EntityViewsTest.column(query.executeQuery(), "kilos"))
                        .hasSize(20 - hour);
                assertThat(query.unwrap(PartitaStatement.class).consumed().itemsRead())
                        .isEqualTo(20 - hour);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CAST('heavy' AS VARCHAR)", "{'heavy': 1}"})
    void aValueThatDoesNotFitFailsTheStatementAndNamesItsItem(String value) throws SQLException {
        client.run(
                "UPDATE depot SET kilos = " + value + " WHERE pk = 'VAN#v2' AND sk = 'STOP#2026-02-02T00:00:00.000Z'");
        String before = client.dump();
        for (String statement : List.of(
                "SELECT SUM(kilos) FROM stops",
                "SELECT COUNT(*) FROM stops WHERE kilos > 100",
                "SELECT a.kilos FROM stops a JOIN stops b USING (van)",
                "UPDATE stops SET kilos = kilos + 1 WHERE van = 'v2'",
                "DELETE FROM stops WHERE van = 'v2' AND seen = '2026-02-02' RETURNING kilos",
                "UPDATE stops SET state = 'X' WHERE van = 'v2' AND seen = '2026-02-02' RETURNING kilos",
                "DELETE FROM stops WHERE van = 'v2' AND kilos <> 2")) {
            assertThatThrownBy(() -> run(statement))
                    .as(statement)
                    .hasMessageContainingAll(
                            "pk = 'VAN#v2' AND sk = 'STOP#2026-02-02T00:00:00.000Z'", "'heavy'", "CHECK VIEW");
        }
        assertThat(client.dump()).isEqualTo(before);
        assertThat(run("SELECT SUM(kilos) FROM stops WHERE kilos > 0 AND seen < '2026-02-02'"))
                .containsExactly("540");
        assertThat(EntityViewsTest.column(client.statement().executeQuery("CHECK VIEW depot_stop"), "rules"))
                .containsExactly("kilos NUMBER");
        assertThat(Proposals.of(client, "depot", "notes"))
                .singleElement()
                .asString()
                .contains("kilos is no NUMBER in 1 ");
        run("UPDATE stops SET kilos = '7' WHERE van = 'v2' AND seen = '2026-02-02'");
        assertThat(run("SELECT SUM(kilos) FROM stops")).containsExactly("547");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    UPDATE stops SET kilos = '7', state = 5, paid = '2026-01-02 00:00:01' WHERE @ | N 7 S#5 S 1767312001000 NO 0 2
    UPDATE stops SET kilos = kilos + 1, paid = paid + INTERVAL '1' SECOND WHERE @ | N 3 S#OPEN S 1767225601000 NO 0 2
    UPDATE stops SET address_country = 46, address_geo_zone = '8', paid = 1767225600007 WHERE @ | N 2 S#OPEN S 1767225600007 46 8 2
    UPDATE stops s SET kilos = o.kilos FROM stops o WHERE o.kilos > 100 AND s.van = 'v1' AND s.seen = '2026-01-01' | N 500 S#OPEN S 1767225600000 NO 0 2
    UPSERT INTO stops (van, seen, state, kilos, address_country) VALUES ('v1', '2026-01-01 01:00:00+01', 'X', '9', 'DK') | N 9 S#X S DK 2
    UPSERT INTO stops SELECT * FROM stops WHERE @ | N 2 S#OPEN S 1767225600000 NO 0 1
    UPSERT INTO stops VALUE {'van': 'v1', 'seen': '2026-01-01', 'state': 5, 'kilos': '9', 'address_geo_zone': '3'} | N 9 S#5 S 3 2
    INSERT INTO stops (van, seen, state, kilos) VALUES ('v1', '2026-01-01', 'X', '9') ON CONFLICT (van, seen) DO UPDATE SET kilos = stops.kilos + EXCLUDED.kilos | N 11 S#OPEN S 1767225600000 NO 0 2
    MERGE INTO stops t USING (VALUES ('v1', '4')) s (van, n) ON t.van = s.van AND t.seen = '2026-01-01' WHEN MATCHED THEN UPDATE SET kilos = s.n | N 4 S#OPEN S 1767225600000 NO 0 2
    """)
    void aWriteStoresTheTypesAndFormsOfTheApplication(String write, String item) throws SQLException {
        String columns =
                "TYPEOF(kilos), kilos, gsi1pk, TYPEOF(state), paid, address.country, address.geo.zone, version";
        String where = "pk = 'VAN#v1' AND sk = 'STOP#2026-01-01T00:00:00.000Z'";
        client.run("BEGIN");
        run(write.replace("@", FIRST));
        assertThat(stored(columns, where)).containsExactly(item);
        client.run("ROLLBACK");
        run(write.replace("@", FIRST));
        assertThat(stored(columns, where)).containsExactly(item);
        assertThat(stored("pk", "attribute_type(address.country, 'N') OR attribute_type(address.geo.zone, 'S')"))
                .isEmpty();
        assertThat(run("CHECK VIEW stops")).isEmpty();
    }

    @Test
    void aStrayNumberCountsInAnUpdate() throws SQLException {
        run("UPDATE stops SET kilos = kilos + 1 WHERE van = 'v2'");
        assertThat(stored("TYPEOF(kilos), kilos", "pk = 'VAN#v2'")).containsExactly("N 501", "N 3");
    }

    @Test
    void anUpdatableResultWritesThroughTheTypes() throws SQLException {
        try (Statement grid = client.statement()
                        .getConnection()
                        .createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
                ResultSet rows = grid.executeQuery("SELECT van, seen, kilos FROM depot_stop WHERE " + FIRST)) {
            rows.next();
            rows.updateString("kilos", "6");
            rows.updateRow();
        }
        assertThat(stored("TYPEOF(kilos), version", "kilos = 6")).containsExactly("N 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    UPDATE stops SET kilos = 'heavy' WHERE van = 'v2' | "kilos" is NUMBER
    UPDATE stops SET paid = paid + 3600 WHERE van = 'v1' | an operand of +
    INSERT INTO stops (van, seen, state) VALUES ('v3', 'soon', 'NEW') | "seen" is TIMESTAMPTZ
    INSERT INTO stops (van, seen, state, address, address_country) VALUES ('v3', '2026-01-01', 'NEW', {'country': 'NO'}, 'SE') | make them agree
    CREATE VIEW v AS SELECT * FROM depot WITH RULES (kilos NUMBER) | list the columns
    CREATE VIEW v AS SELECT pk FROM depot WITH RULES (kilos NUMBER) | no column kilos
    CREATE VIEW v AS SELECT kilos FROM depot WITH RULES (kilos NUMBER, kilos TEXT) | two types
    CREATE VIEW v AS SELECT address FROM depot WITH RULES (address MAP) | single values
    CREATE VIEW v AS SELECT kilos FROM depot WITH RULES (kilos NUMBR) | single values
    CREATE VIEW v AS SELECT state FROM depot WITH RULES (gsi1pk = 'S#' + state RELAY) | the word RELY
    """)
    void aRefusalNamesItsCureAndChangesNothing(String statement, String text) throws SQLException {
        String before = client.dump();
        assertThatThrownBy(() -> run(statement)).hasMessageContaining(text);
        assertThat(client.dump()).isEqualTo(before);
    }

    @Test
    void aViewChoosesOtherTypesOrNone() throws SQLException {
        client.run("""
    CREATE VIEW own AS SELECT pk, sk, kilos, paid, seen, SUBSTRING(sk, 6) AS stopped FROM depot WHERE begins_with(sk, 'STOP#') WITH RULES (sk = 'STOP#' || stopped,
        stopped STORED AS '2020-01-01T00:00:00.000Z', kilos DECIMAL(4, 1), paid ANY STORED AS 1577836800000, seen DATE STORED AS '2020-01-01T00:00:00.000Z')""");
        String query =
                "SELECT CONCAT_WS(' ', paid, seen) FROM own WHERE pk = 'VAN#v1' AND stopped > '2026-01-01 18:30:00'";
        assertThat(client.run(query)).containsExactly("1767225600019 2026-01-01");
        assertThat(client.items(query)).isOne();
        client.run(
                "INSERT INTO own (pk, stopped, kilos, paid) VALUES ('VAN#v3', '2026-03-01 10:00:00', 1.26, TIMESTAMP '2026-01-01 00:00:01')");
        assertThat(stored("sk, kilos, paid", "pk = 'VAN#v3'"))
                .containsExactly("STOP#2026-03-01T10:00:00.000Z 1.3 1767225601000");
    }

    @Test
    void aTextThatItsTypeShortensIsFoundAsItIsShown() throws SQLException {
        client.run("UPDATE depot SET state = 'NEW  ' WHERE pk = 'VAN#v2'");
        client.run("CREATE VIEW short AS SELECT pk, state FROM depot WITH RULES (state VARCHAR(3))");
        assertThat(client.run("SELECT state FROM short WHERE pk = 'VAN#v2' AND state = 'NEW'"))
                .containsExactly("NEW", "NEW");
    }

    @Test
    void anIndexAnswersOnlyByARuleWithRely() throws SQLException {
        assertThat(Proposals.of(client, "depot", "statement").get(0))
                .contains("gsi1pk = 'S#' || state RELY", "gsi1sk = seen RELY");
        assertThat(run("EXPLAIN DELETE /*+ INDEX(stops gsi1) */ FROM stops WHERE state = 'NEW'"))
                .anyMatch(line -> line.contains("IndexQuery depot.gsi1"));
        client.run("UPDATE depot SET gsi1pk = 'S#OLD' WHERE pk = 'VAN#v2' AND sk = 'STOP#2026-02-01T00:00:00.000Z'");
        client.run("UPDATE depot SET gsi1pk = NULL WHERE pk = 'VAN#v2' AND sk = 'STOP#2026-02-02T00:00:00.000Z'");
        assertThat(Proposals.of(client, "depot", "notes"))
                .singleElement()
                .asString()
                .contains("reads do not use the index key gsi1pk");
        client.run("DROP VIEW depot_stop");
        assertThat(Proposals.create(client, "depot")).doesNotContain("state RELY");
        assertThat(run("EXPLAIN SELECT van FROM stops WHERE state = 'NEW'"))
                .anyMatch(line -> line.contains("the word RELY after the rules for gsi1pk"));
        assertThat(run("SELECT COUNT(*) FROM stops WHERE state = 'NEW'")).containsExactly("2");
        assertThat(client.statement().executeUpdate("UPDATE depot_stop SET state = 'LATE' WHERE state = 'NEW'"))
                .isEqualTo(2);
        assertThat(stored("gsi1pk", "pk = 'VAN#v2'")).containsExactly("S#LATE", "S#LATE");
    }

    @Test
    void anIndexDoesNotAnswerForMembersThatLackItsSortKey() throws SQLException {
        client.script("""
    CREATE TABLE jobs (id STRING PARTITION KEY, GLOBAL INDEX gsi1 (gsi1pk STRING PARTITION KEY, gsi1sk STRING SORT KEY))
    INSERT INTO jobs (id, state, agent, gsi1pk, gsi1sk) SELECT 'j' || n, 's' || n % 2, 'a' || n, 'S#s' || n % 2, 'A#a' || n FROM generate_series(1, 9) g (n)""");
        Proposals.create(client, "jobs");
        Proposals.assertRefused(client, "INSERT INTO jobs_item (id, state) VALUES ('new', 's0')", "23502");
        Proposals.assertRefused(client, "UPDATE jobs_item SET agent = NULL WHERE id = 'j2'", "23502");
        client.run("UPDATE jobs_item SET agent = NULL, state = NULL WHERE id = 'j1'");
        client.run("INSERT INTO jobs (id, state, gsi1pk) VALUES ('new', 's0', 'S#s0')");
        assertThat(EntityViewsTest.column(client.statement().executeQuery("CHECK VIEW jobs_item"), "rules"))
                .containsExactly("gsi1sk RELY");

        client.run("DROP VIEW jobs_item");
        assertThat(Proposals.create(client, "jobs")).contains("WHEN agent IS NOT NULL RELY");
        assertThat(client.run("SELECT COUNT(*) FROM jobs_item WHERE state = 's0'"))
                .containsExactly("5");
        assertThat(client.items("SELECT id FROM jobs_item WHERE state = 's0' AND agent >= 'a6'"))
                .isEqualTo(2);
        client.run(
                "CREATE VIEW checked AS SELECT id, gsi1pk, gsi1sk FROM jobs WITH RULES (CHECK (attribute_type(gsi1sk, 'S')))");
        assertThat(client.run("SELECT id FROM checked WHERE gsi1pk = 'S#s0'")).hasSize(5);
    }
}
