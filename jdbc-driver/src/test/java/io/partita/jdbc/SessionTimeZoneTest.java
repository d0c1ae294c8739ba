package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Setters, getters and SQL read clocks in one zone, that of the connection. */
class SessionTimeZoneTest {
    /** Noon in UTC, and another day in the zones furthest from it. */
    private static final Instant MOMENT = Instant.parse("2024-05-01T11:30:15.250Z");

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "America/Los_Angeles", "Asia/Kolkata", "Pacific/Kiritimati", "+05:30"})
    void settersGettersAndSqlAgree(String zone) throws SQLException {
        LocalDateTime shown = LocalDateTime.ofInstant(MOMENT, ZoneId.of(zone));
        try (Connection connection = open(zone)) {
            insert(connection, 1, Timestamp.from(MOMENT));
            insert(connection, 2, MOMENT);
            insert(connection, 3, shown.toString().replace('T', ' '));
            String query =
                    "SELECT at, CAST(at AS DATE), HOUR(at), UNIX_TIMESTAMP(at), id FROM visits WHERE id IN (1, 2, 3)"
                            + " AND at = ? ORDER BY id";
            for (Object bound : new Object[] {MOMENT, shown, Timestamp.from(MOMENT), shown.toString()}) {
                try (PreparedStatement statement = connection.prepareStatement(query)) {
                    statement.setObject(1, bound);
                    try (ResultSet rows = statement.executeQuery()) {
                        for (int id = 1; id <= 3; id++) {
                            assertThat(rows.next())
                                    .as("%s is found as %s", id, bound)
                                    .isTrue();
                            check(rows, shown);
                        }
                    }
                }
            }
        }
    }

    private static void check(ResultSet row, LocalDateTime shown) throws SQLException {
        assertThat(row.getTimestamp(1)).isEqualTo(Timestamp.from(MOMENT));
        assertThat(row.getObject(1, Instant.class)).isEqualTo(MOMENT);
        assertThat(row.getObject(1, OffsetDateTime.class).toInstant()).isEqualTo(MOMENT);
        assertThat(row.getObject(1, LocalDateTime.class)).isEqualTo(shown);
        assertThat(row.getObject(1, LocalDate.class)).isEqualTo(shown.toLocalDate());
        assertThat(row.getDate(1)).isEqualTo(Date.valueOf(shown.toLocalDate()));
        assertThat(row.getDate(2)).isEqualTo(Date.valueOf(shown.toLocalDate()));
        assertThat(row.getInt(3)).isEqualTo(shown.getHour());
        assertThat(row.getBigDecimal(4)).isEqualByComparingTo("1714563015.25");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET TIME ZONE 'Asia/Tokyo'",
                "set session timezone to 'asia/tokyo';",
                "SET time_zone = '+09:00'",
                "SET TIME ZONE 9",
                "SET TIME ZONE Japan"
            })
    void aStatementSetsTheZone(String setting) throws SQLException {
        try (Connection connection = open("UTC");
                Statement statement = connection.createStatement();
                PreparedStatement hour = connection.prepareStatement("SELECT HOUR(TIMESTAMPTZ '2024-06-01 10:00Z')")) {
            connection.setReadOnly(true);
            for (String reset : List.of("SET TIME ZONE DEFAULT", "SET TIME ZONE LOCAL", "RESET timezone")) {
                assertThat(statement.executeUpdate(setting)).isZero();
                assertThat(first(hour)).isEqualTo("19");
                statement.addBatch(reset);
                statement.executeBatch();
                assertThat(first(hour)).isEqualTo("10");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET TIME ZONE 'Mars/Olympus'",
                "SET TIME ZONE",
                "SET TIME ZONE 99",
                "SET TIME ZONE ?",
                "SET LOCAL TIME ZONE"
            })
    void aWrongSettingNamesItsCure(String setting) throws SQLException {
        try (Connection connection = open("UTC");
                Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute(setting)).hasMessageMatching("(?s)line 1.*Europe/Berlin.*");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET TIME ZONE 'UTC'", "COMMIT"})
    void aPreparedBatchDoesNotControlTheSession(String sql) throws SQLException {
        try (Connection connection = open("UTC");
                PreparedStatement prepared = connection.prepareStatement(sql)) {
            prepared.addBatch();
            assertThatThrownBy(prepared::executeBatch).hasFieldOrPropertyWithValue("SQLState", "HYC00");
        }
    }

    @Test
    void aColumnWithATimeZoneGetsTheInstantOfATimestampWhateverItsCalendar() throws SQLException {
        Calendar tokyo = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
        try (Connection connection = open("Europe/Berlin");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE calls (id INT PRIMARY KEY, at TIMESTAMPTZ)");
            for (String sql : List.of(
                    "INSERT INTO calls VALUES (1, ?) RETURNING at",
                    "UPDATE calls SET at = ? WHERE id = 1 RETURNING at",
                    "SELECT at FROM calls WHERE at = ?",
                    "SELECT at FROM calls WHERE at IN (?)",
                    "SELECT CAST(? AS TIMESTAMPTZ) FROM calls")) {
                try (PreparedStatement prepared = connection.prepareStatement(sql)) {
                    // Clocks in Berlin show 02:30 for the second time.
                    prepared.setTimestamp(1, Timestamp.from(Instant.parse("2024-10-27T01:30:00Z")), tokyo);
                    assertThat(first(prepared)).as(sql).isEqualTo("2024-10-27 02:30:00+01");
                }
            }
        }
    }

    private static String first(PreparedStatement query) throws SQLException {
        try (ResultSet rows = query.executeQuery()) {
            return rows.next() ? rows.getString(1) : "no row";
        }
    }

    @Test
    void aCalendarGoesBeforeTheZoneOfTheSession() throws SQLException {
        Calendar tokyo = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
        try (Connection connection = open("America/Los_Angeles");
                PreparedStatement insert = connection.prepareStatement("INSERT INTO visits (id, at) VALUES (1, ?)")) {
            insert.setTimestamp(1, Timestamp.from(MOMENT), tokyo);
            insert.execute();
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT at FROM visits WHERE id = 1")) {
                row.next();
                assertThat(row.getObject(1, LocalDateTime.class)).isEqualTo("2024-05-01T20:30:15.250");
                assertThat(row.getTimestamp(1, tokyo)).isEqualTo(Timestamp.from(MOMENT));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pacific/Kiritimati", "Pacific/Pago_Pago"})
    void todayIsThatOfTheZone(String zone) throws SQLException {
        try (Connection connection = open(zone);
                Statement statement = connection.createStatement()) {
            LocalDate before = LocalDate.now(ZoneId.of(zone));
            try (ResultSet row = statement.executeQuery("SELECT CURRENT_DATE, CURRENT_TIMESTAMP")) {
                row.next();
                assertThat(row.getDate(1).toLocalDate()).isBetween(before, LocalDate.now(ZoneId.of(zone)));
                assertThat(row.getTimestamp(2).toInstant()).isBeforeOrEqualTo(Instant.now());
            }
        }
    }

    @Test
    void refusesAZoneThatIsNotThere() {
        assertThatThrownBy(() -> open("Mars/Olympus"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("Mars/Olympus")
                .hasMessageContaining("Europe/Berlin");
    }

    private static void insert(Connection connection, int id, Object at) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("INSERT INTO visits (id, at) VALUES (?, ?)")) {
            statement.setInt(1, id);
            statement.setObject(2, at);
            statement.execute();
        }
    }

    private static Connection open(String zone) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:partita:mem:?timeZone=" + zone.replace("+", "%2B"));
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE visits (id NUMBER PARTITION KEY, at TIMESTAMP)");
        }
        return connection;
    }
}
