package io.partita.tck.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys with the times that release 0.3.0 stored: rows 1 and 3 have local times, and rows 2 and 4 instants. MakeTimeKeys.java wrote them. */
@Tag("ci")
class StoredTimeKeysTest {
    private static final List<String> TABLES = List.of("single", "plain", "packed", "guarded", "indexed");
    private static final String BY_TIME = " WHERE k = 1 AND j = 1 AND at ";

    @TempDir
    Path directory;

    private Connection connection;

    @BeforeEach
    void unpack() throws Exception {
        Released.unpack("0.3.0/time-keys.tgz", directory);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @CsvSource({"UTC, TIMESTAMP", "UTC, TIMESTAMPTZ", "Europe/Berlin, TIMESTAMP", "Europe/Berlin, TIMESTAMPTZ"})
    void everySpellingReachesItsRow(String zone, String type) throws SQLException {
        open(zone, type);
        for (String table : TABLES) {
            assertThat(answer("CHECK TABLE " + table)).isEmpty();
            for (int n = 1; n <= 4; n++) {
                for (Object time : spellings(day(n), zone)) {
                    reads(table, n, time);
                    writes(table, n, time);
                }
            }
            assertThat(answer("SELECT n FROM " + table + BY_TIME + "> ? ORDER BY at", day(1)))
                    .isEqualTo("2 3 4");
        }
        for (String parent : List.of("plain", "packed", "guarded")) {
            for (int n = 1; n <= 4; n++) {
                // A new child has the other kind than its parent, and both children go with the parent.
                Object other = spellings(day(n), zone).get(n % 2);
                String insert = "INSERT INTO of_" + parent + " (n, at) VALUES (9, ?)";
                assertThat(answer(insert, other)).isEqualTo("1");
                assertThat(answer("DELETE FROM " + parent + BY_TIME + "= ?", other))
                        .isEqualTo("1");
                assertThat(answer("SELECT COUNT(*) FROM of_" + parent)).isEqualTo("" + (4 - n));
                assertThat(answer(insert, other)).startsWith("23503");
            }
        }
        assertThat(answer("SELECT n FROM twice" + BY_TIME + "= ? ORDER BY n", day(1)))
                .isEqualTo("1 5");
        assertThat(answer("CHECK TABLE twice")).contains("twice_pkey");
    }

    @ParameterizedTest
    @CsvSource({"UTC, Europe/Berlin, 8", "Europe/Berlin, UTC, 12"})
    void aReaderInAnotherZoneFindsLocalTimesByTheirDigits(String writer, String reader, int hourInUtc)
            throws SQLException {
        for (String type : List.of("TIMESTAMP", "TIMESTAMPTZ")) {
            open(writer, type);
            answer("SET TIME ZONE '" + reader + "'");
            for (String table : TABLES) {
                spellings(day(1).plusSeconds(3600L * (hourInUtc - 10)), reader).forEach(time -> reads(table, 1, time));
                spellings(day(2), reader).forEach(time -> reads(table, 2, time));
            }
            connection.close();
        }
    }

    @Test
    void aWarningNamesTheStatementThatConvertsATable() throws SQLException {
        open("Europe/Berlin", "TIMESTAMPTZ");
        assertThat(answer("SELECT HOUR(at AT TIME ZONE 'Asia/Tokyo') FROM single"))
                .isEqualTo("19 19 19 19");
        try (PreparedStatement add = connection.prepareStatement("ALTER TABLE indexed ADD COLUMN seen TIMESTAMPTZ")) {
            add.execute();
            assertThat(add.getWarnings().getMessage()).endsWith("leaves out at");
        }
        for (String table : List.of("single", "indexed")) {
            try (PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO " + table + " (n, at) VALUES (5, '2024-06-05 12:00')")) {
                insert.execute();
                String warning = insert.getWarnings().getMessage();
                assertThat(answer(warning.substring(warning.indexOf("ALTER TABLE"))))
                        .isEqualTo("0");
            }
            answer("INSERT INTO " + table + " (n, at) VALUES (6, '2024-06-06 12:00')");
            assertThat(answer("SELECT COUNT(*) FROM " + table + " WHERE HOUR(at AT TIME ZONE 'UTC') = 10"))
                    .isEqualTo("6");
            assertThat(answer("SELECT VALUE {'at': at} FROM " + table).split(" "))
                    .hasSize(6)
                    .allMatch(time -> time.endsWith("T10:00:00.000Z\"}"));
        }
    }

    @Test
    void noCopyMergesTwoRowsOfOneMoment() throws SQLException {
        open("Europe/Berlin", "TIMESTAMPTZ");
        assertThat(answer("CREATE TABLE keyless AS SELECT * FROM twice")).isEqualTo("0");
        assertThat(answer("SELECT COUNT(*) FROM keyless")).isEqualTo("5");
        assertThat(answer("CREATE TABLE copied AS SELECT * FROM twice WITH NO DATA"))
                .isEqualTo("0");
        assertThat(answer("ALTER TABLE copied ADD PRIMARY KEY (k, j, at)")).isEqualTo("0");
        assertThat(answer("INSERT INTO copied SELECT * FROM twice")).startsWith("23505");
        assertThat(answer("ALTER TABLE twice ALTER COLUMN at TYPE TIMESTAMPTZ USING at"))
                .startsWith("23505");
        assertThat(answer("ALTER TABLE twice DROP PRIMARY KEY, ADD PRIMARY KEY (k, j, at)"))
                .startsWith("23505");
        assertThat(answer("SELECT COUNT(*) FROM twice")).isEqualTo("5");
    }

    private void reads(String table, int n, Object time) {
        assertThat(answer("SELECT n FROM " + table + BY_TIME + "= ?", time))
                .as(table)
                .isEqualTo("" + n);
        assertThat(answer("SELECT n FROM " + table + BY_TIME + "BETWEEN ? AND ?", time, time))
                .as(table)
                .isEqualTo("" + n);
    }

    private void writes(String table, int n, Object time) {
        assertThat(answer("UPDATE " + table + " SET v = 1" + BY_TIME + "= ? RETURNING n", time))
                .as(table)
                .isEqualTo("" + n);
        if (!table.equals("indexed")) {
            String insert = "INSERT INTO " + table + " (n, at) VALUES (9, ?)";
            String key = table.equals("plain") ? "k, at" : table.equals("packed") ? "k, j, at" : "at";
            assertThat(answer(insert, time)).as(table).startsWith("23505");
            assertThat(answer(insert + " ON CONFLICT (" + key + ") DO UPDATE SET v = 2 RETURNING n", time))
                    .as(table)
                    .isEqualTo("" + n);
        }
    }

    private static List<Object> spellings(Instant moment, String zone) {
        return List.of(
                Timestamp.from(moment),
                moment,
                LocalDateTime.ofInstant(moment, ZoneId.of(zone)).toString());
    }

    private static Instant day(int n) {
        return Instant.parse("2024-06-0" + n + "T10:00:00Z");
    }

    private void open(String zone, String type) throws SQLException {
        connection = DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("time-keys") + "?timeZone="
                + zone + "&tablePrefix=" + zone.replace('/', '_') + "_" + type + "_");
    }

    /** The values, the count or the error. */
    private String answer(String sql, Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            if (!statement.execute()) {
                return "" + statement.getUpdateCount();
            }
            List<String> values = new ArrayList<>();
            ResultSet rows = statement.getResultSet();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return String.join(" ", values);
        } catch (SQLException failure) {
            return failure.getSQLState() + " " + failure.getMessage();
        }
    }
}
