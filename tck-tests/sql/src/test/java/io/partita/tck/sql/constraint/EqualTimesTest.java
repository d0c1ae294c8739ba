package io.partita.tck.sql.constraint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Calendar;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One moment as a local time and as an instant, in ways that golden files cannot show. */
@Tag("ci")
class EqualTimesTest {
    private static final String COLUMNS = "CREATE TABLE marks (n INT, k INT DEFAULT 1, j INT DEFAULT 1, at TIMESTAMP";
    private static final String LOCAL = "INSERT INTO marks (n, at) VALUES (1, '2024-06-01 12:00')";
    private static final String INSTANT = "INSERT INTO marks (n, at) VALUES (2, '2024-06-01 10:00Z')";

    private final String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?timeZone=Europe/Berlin";

    @Test
    void anIndexOfTheHourServesOnlySessionsInUtc() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + "TZ, PRIMARY KEY (n), INDEX by_hour ((HOUR(at))))");
            statement.execute("INSERT INTO marks (n, at) VALUES (1, '2024-06-01 23:00Z')");
            try (PreparedStatement query = connection.prepareStatement("SELECT n FROM marks WHERE HOUR(at) = ?")) {
                for (String zone : List.of("UTC", "Asia/Tokyo", "UTC")) {
                    boolean isUtc = zone.equals("UTC");
                    statement.execute("SET TIME ZONE '" + zone + "'");
                    query.setInt(1, isUtc ? 23 : 8);
                    assertThat(query.executeQuery().next()).as(zone).isTrue();
                    ResultSet plan =
                            statement.executeQuery("EXPLAIN (FORMAT JSON) SELECT n FROM marks WHERE HOUR(at) = 23");
                    assertThat(plan.next() && !plan.getString(1).contains("SegmentedScan marks\""))
                            .as("the index in %s", zone)
                            .isEqualTo(isUtc);
                }
            }
        }
    }

    @Test
    @Tag("extended")
    void theChecksOfOtherKindsTakeNoRoomFromRows() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + ", PRIMARY KEY (k, at))");
            connection.setAutoCommit(false);
            statement.execute(
                    "INSERT INTO marks (k, at) SELECT g, '2024-06-01 12:00' FROM GENERATE_SERIES(1, 50001) AS s(g)");
            connection.commit();
            assertThat(count(statement, "TRUE")).isEqualTo(50_001);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GetItem BatchGetItem", "GetItem BatchGetItem TransactWriteItems"})
    void aUserWhoMayOnlyWriteInsertsWithAWarning(String operations) throws Exception {
        Set<String> denied = ConcurrentHashMap.newKeySet();
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)
                        .with((request, service) -> !request.body().contains("partita_schemas")
                                        && denied.stream().anyMatch(request::is)
                                ? Answer.error(400, "AccessDeniedException")
                                : service.apply(request));
                Connection connection = DriverManager.getConnection(amazon.url());
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + ", PRIMARY KEY (k, at))");
            statement.execute(LOCAL);
            denied.addAll(List.of(operations.split(" ")));
            for (String write : List.of(
                    "INSERT INTO marks (at) VALUES ('2024-06-02')",
                    "INSERT " + (denied.contains("TransactWriteItems") ? "/*+ IN_PARTS */ " : "")
                            + "INTO marks (at) VALUES ('2024-06-03'), ('2024-06-04')",
                    "UPSERT INTO marks (at) VALUES ('2024-06-05')")) {
                statement.execute(write);
                assertThat(statement.getWarnings().getMessage()).contains("ConditionCheckItem");
            }
            insertBatch(connection, "2024-06-06", "2024-06-07");
            assertThatThrownBy(() -> statement.execute(LOCAL)).hasFieldOrPropertyWithValue("SQLState", "23505");
            assertThat(count(statement, "TRUE")).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"k, at", "k, j, at"})
    void aBatchAtAmazonTakesNoTransaction(String key) throws Exception {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        Behaviour recording = (request, service) -> {
            Stream.of("PutItem", "TransactWriteItems").filter(request::is).forEach(seen::add);
            return service.apply(request);
        };
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false).with(recording);
                Connection connection = DriverManager.getConnection(amazon.url());
                Statement statement = connection.createStatement()) {
            statement.execute("SET TIME ZONE 'Europe/Berlin'");
            statement.execute(COLUMNS + ", PRIMARY KEY (" + key + "))");
            seen.clear();
            insertBatch(connection, "2024-06-01 12:00", "2024-06-02 12:00");
            assertThat(seen).contains("PutItem").doesNotContain("TransactWriteItems");
            for (String day : List.of("01", "03")) {
                assertThatThrownBy(() ->
                                insertBatch(connection, "2024-06-" + day + " 10:00Z", "2024-06-" + day + " 12:00"))
                        .hasFieldOrPropertyWithValue("SQLState", "23505");
            }
            insertBatch(connection, "2024-06-01 12:00Z");
            assertThat(count(statement, "TRUE")).isEqualTo(4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", PRIMARY KEY (at)", ", PRIMARY KEY (k, at)", ", PRIMARY KEY (k, j, at)"})
    void aTimeThatClocksSkipFindsTheInstantThatItStored(String key) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + "TZ" + key + ")");
            insertBatch(connection, "2024-03-31 02:30", "2024-03-31 03:10");
            for (String test : List.of(
                    "at = ?",
                    "? = at",
                    "at IN (?, '2024-01-01')",
                    "at >= ?",
                    "at < ?",
                    "COALESCE(at, NOW()) = ?",
                    "at < '2024-03-31 03:20' AND ? IN (SELECT at FROM marks)",
                    "at < '2024-03-31 03:20' AND ? >= ALL (SELECT at FROM marks)")) {
                String condition = "k = 1 AND j = 1 AND " + test;
                assertThat(count(statement, condition.replace("?", "'2024-03-31 02:30'")))
                        .as(test)
                        .isOne();
                try (PreparedStatement update =
                        connection.prepareStatement("UPDATE marks SET n = 1 WHERE " + condition)) {
                    update.setObject(1, LocalDateTime.parse("2024-03-31T02:30"));
                    assertThat(update.executeUpdate()).as(test).isOne();
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT ? | true",
                "SELECT at FROM marks UNION ALL SELECT ? | true",
                "SELECT COALESCE(CAST(? AS TIMESTAMPTZ), NOW()) | true",
                "SELECT x FROM (SELECT ? AS x) AS given | false"
            })
    void aCalendarKeepsTheMomentOrWarns(String query, boolean keeps) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + "TZ)");
            PreparedStatement insert = connection.prepareStatement("INSERT INTO marks (at) " + query);
            insert.setTimestamp(
                    1,
                    Timestamp.from(Instant.parse("2024-06-01T10:00:00Z")),
                    Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")));
            insert.execute();
            if (keeps) {
                assertThat(count(statement, "at = '2024-06-01 10:00Z'")).isOne();
            } else {
                assertThat(insert.getWarnings().getMessage()).endsWith("write CAST(? AS TIMESTAMPTZ)");
            }
        }
    }

    @Test
    void aBatchWarnsOfAnyEntryThatLosesItsMoment() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + "TZ)");
            PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO marks (at) SELECT x FROM (SELECT ? AS x) AS given");
            for (String zone : List.of("Asia/Tokyo", "Europe/Berlin")) {
                insert.setTimestamp(
                        1,
                        Timestamp.from(Instant.parse("2024-06-01T10:00:00Z")),
                        Calendar.getInstance(TimeZone.getTimeZone(zone)));
                insert.addBatch();
            }
            insert.executeBatch();
            assertThat(insert.getWarnings().getMessage()).endsWith("write CAST(? AS TIMESTAMPTZ)");

            insert.addBatch();
            insert.executeBatch();
            assertThat((Throwable) insert.getWarnings()).isNull();
        }
    }

    @Test
    void aViewMovesATimeThatClocksSkip() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + "TZ)");
            insertBatch(connection, "2024-03-31 02:30");
            statement.execute("CREATE VIEW skipped AS SELECT at FROM marks WHERE at = TIMESTAMP '2024-03-31 02:30:00'");
            assertThat(count(statement, "at IN (SELECT at FROM skipped)")).isOne();
        }
    }

    @Test
    void aCheckMovesATimeThatClocksSkip() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + "TZ CHECK (at <= '2024-03-31 02:30'))");
            insertBatch(connection, "2024-03-31 02:30", "2024-03-31 03:10");
            assertThatThrownBy(() -> insertBatch(connection, "2024-03-31 03:31"))
                    .hasFieldOrPropertyWithValue("SQLState", "23514");
        }
    }

    @Test
    void aTimestampThatIsBoundAsADateIsItsMidnight() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + "TZ)");
            PreparedStatement insert = connection.prepareStatement("INSERT INTO marks (at) VALUES (?)");
            insert.setObject(1, Timestamp.from(Instant.parse("2024-06-01T10:00:00Z")), Types.DATE);
            insert.execute();
            assertThat(count(statement, "at = '2024-06-01'")).isOne();
        }
    }

    @Test
    void aCopyWithSeveralRowsForEachKeyKeepsThemAll() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE days (at TIMESTAMP PRIMARY KEY)");
            statement.execute("INSERT INTO days VALUES ('2024-06-01')");
            statement.execute("CREATE TABLE marks AS SELECT at, GENERATE_SERIES(1, 3) AS n FROM days");
            assertThat(count(statement, "TRUE")).isEqualTo(3);
        }
    }

    private static void insertBatch(Connection connection, String... times) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO marks (at) VALUES (?)")) {
            for (String time : times) {
                insert.setString(1, time);
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private static int count(Statement statement, String condition) throws SQLException {
        ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM marks WHERE " + condition);
        assertThat(rows.next()).isTrue();
        return rows.getInt(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIMARY KEY (at)", "PRIMARY KEY (k, j, at)", "PRIMARY KEY (n), UNIQUE (at)"})
    void theSecondWriterWaitsAndWithoutLocksTheLaterCommitFails(String key) throws SQLException {
        try (Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url);
                Statement slow = first.createStatement();
                Statement quick = second.createStatement()) {
            slow.execute(COLUMNS + ", " + key + ")");
            second.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.LOCK_TIMEOUT, "0");
            first.setAutoCommit(false);
            slow.execute(LOCAL);
            assertThatThrownBy(() -> quick.execute(INSTANT)).hasFieldOrPropertyWithValue("SQLState", "55P03");
            first.rollback();

            first.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.WRITE_LOCKS, "false");
            slow.execute(LOCAL);
            quick.execute(INSTANT);

            assertThatThrownBy(first::commit).hasFieldOrPropertyWithValue("SQLState", "40001");
            ResultSet rows = quick.executeQuery("SELECT SUM(n) FROM marks");
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PRIMARY KEY (at)", "PRIMARY KEY (k, j, at)", "UNIQUE (at)"})
    void aNewConstraintFindsThem(String key) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(COLUMNS + ")");
            statement.execute(LOCAL);
            statement.execute(INSTANT);
            assertThatThrownBy(() -> statement.execute("ALTER TABLE marks ADD " + key))
                    .hasFieldOrPropertyWithValue("SQLState", "23505");
            statement.execute("DELETE FROM marks WHERE n = 1");
            statement.execute("ALTER TABLE marks ADD " + key);
        }
    }
}
