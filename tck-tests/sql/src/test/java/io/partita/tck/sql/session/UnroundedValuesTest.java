package io.partita.tck.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The dialect sql writes row 1. The dialect postgresql writes the same values to row 2, and finds both. */
@ParameterizedClass(name = "indexes: {0}")
@ValueSource(booleans = {false, true})
class UnroundedValuesTest {
    private static final String INSERT = """
            INSERT INTO probes VALUES (?, '2024-05-17 09:30:00.123456789', '2024-05-17 09:30:00.123456789+02', '09:30:00.123456789',
                0.123456789, 0.12345678901234567890123, '')""";

    private final String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?timeZone=Europe/Berlin";
    private final Connection connection;

    UnroundedValuesTest(boolean hasIndexes) throws SQLException {
        connection = DriverManager.getConnection(url + "&dialect=postgresql");
        try (Connection exact = DriverManager.getConnection(url + "&dialect=sql")) {
            run(
                    exact,
                    "CREATE TABLE probes (id INT PRIMARY KEY, s TIMESTAMP, z TIMESTAMPTZ, t TIME, r REAL, d DOUBLE PRECISION, c CHAR(3))");
            for (String column : hasIndexes ? List.of("s", "z", "t", "r", "d", "c") : List.<String>of()) {
                run(exact, "CREATE INDEX ON probes (" + column + ")");
            }
            run(exact, INSERT, 1);
            run(exact, "CREATE TABLE ticks (s TIMESTAMP PRIMARY KEY, n INT)");
            run(exact, "INSERT INTO ticks VALUES ('2024-05-17 09:30:00.123456789', 1), ('2024-05-17 10:00:00', 5)");
        }
        run(connection, INSERT, 2);
        run(connection, "INSERT INTO probes VALUES (3, '2024-05-17', '2024-05-17', '10:00', 0.1, 0.1, 'a')");
        run(connection, "INSERT INTO probes (id) VALUES (4)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            s | '2024-05-17 09:30:00.123456789'
            s | '2024-05-17 09:30:00.123456789-07'
            z | '2024-05-17 07:30:00.123456789+00'
            z | '2024-05-17 09:30:00.123456789'
            t | '09:30:00.123456789'
            r | '0.123456789'
            d | 0.12345678901234567890123
            c | ''
            c | '   '
            """)
    void aLiteralFindsBoth(String column, String literal) throws SQLException {
        for (String test : List.of("%s = %s", "%2$s = %1$s", "%s IN (%s, NULL)", "%s IS NOT DISTINCT FROM %s")) {
            assertThat(ids(test.formatted(column, literal))).as(test).isEqualTo("1 2");
        }
        for (String test : List.of("%s <> %s", "%s NOT IN (%s)")) {
            assertThat(ids(test.formatted(column, literal))).as(test).isEqualTo("3");
        }
    }

    @Test
    void aParameterFindsBoth() throws SQLException {
        assertThat(List.of(
                        ids("s = ?", LocalDateTime.parse("2024-05-17T09:30:00.123456789")),
                        ids("z = ?", OffsetDateTime.parse("2024-05-17T07:30:00.123456789Z")),
                        ids("t IN (?)", "09:30:00.123456789"),
                        ids("r = ?", new BigDecimal("0.123456789")),
                        ids("c = ?", "   "),
                        ids("c = ANY (?)", connection.createArrayOf("text", new String[] {"", "b"}))))
                .containsOnly("1 2");
    }

    @Test
    void aPlanForOrdinaryLiteralsIsNotReused() throws SQLException {
        assertThat(List.of(
                        ids("c = 'a'"),
                        ids("c = ''"),
                        ids("c = 'b'"),
                        ids("t = '10:00'"),
                        ids("t = '09:30:00.123456789'"),
                        ids("d = 0.1"),
                        ids("d = 0.12345678901234567890123"),
                        ids("r = 1e100")))
                .containsExactly("3", "1 2", "", "3", "1 2", "3", "1 2", "");
    }

    @ParameterizedTest
    @CsvSource({
        "probes WHERE c, a",
        "probes WHERE d, 0.1",
        "probes WHERE s, 2024-05-17",
        "ticks WHERE s, 2024-05-17 10:00"
    })
    void anOrdinaryParameterCostsNoMoreThanInTheDialectSql(String column, String value) throws SQLException {
        try (Connection sql = DriverManager.getConnection(url + "&dialect=sql")) {
            assertThat(cost(connection, column, value)).isEqualTo(cost(sql, column, value));
        }
    }

    @Test
    void twoParametersForOneTimeLookUpAllItsSpellings() throws SQLException {
        try (Connection sql = DriverManager.getConnection(url + "&dialect=sql")) {
            assertThat(run(
                            sql,
                            "EXPLAIN ANALYZE SELECT * FROM ticks WHERE s IN (?, ?)",
                            "2024-05-17T10:00:00",
                            "2024-05-17 10:00:00"))
                    .contains("4 items read");
        }
    }

    @Test
    void aRealStillDiffersFromTheDecimalThatItIsWrittenAs() throws SQLException {
        assertThat(List.of(ids("r = 0.1"), ids("r = '0.1'"), ids("r = 0.123456789")))
                .containsExactly("", "3", "1");
    }

    @Test
    void aRowIsWrittenOnceByTheKeyThatWasReadFromIt() throws SQLException {
        for (int n : List.of(1, 5)) {
            String key = run(connection, "SELECT s FROM ticks WHERE n = ?", n);
            assertThat(run(connection, "UPDATE ticks SET n = n + 1 WHERE s = ? RETURNING n", key))
                    .isEqualTo("" + (n + 1));
        }
    }

    @Test
    void anIndexStillGivesItsOrder() throws SQLException {
        run(connection, "CREATE INDEX ON probes (c, z)");

        assertThat(run(connection, "EXPLAIN SELECT * FROM probes WHERE c = ? ORDER BY z LIMIT 5", "a"))
                .contains("IndexRange")
                .doesNotContain("Sort");
    }

    @ParameterizedTest
    @ValueSource(strings = {"c = 'x'", "c <> 'y'", "c <> ''", "c IN ('x', 'z')", "s = '2024-05-17'", "d = 1"})
    void aPartialIndexStillServes(String condition) throws SQLException {
        run(
                connection,
                "CREATE TABLE jobs (id INT PRIMARY KEY, owner INT, c CHAR(1), s TIMESTAMP, d DOUBLE PRECISION)");
        run(connection, "CREATE INDEX few ON jobs (owner) WHERE " + condition);
        run(connection, "INSERT INTO jobs VALUES (1, 7, 'x', '2024-05-17', 1), (2, 8, 'y', '2024-05-18', 2)");

        try (Connection withoutScans = DriverManager.getConnection(
                        url.replace("Europe/Berlin", "UTC") + "&dialect=postgresql&scanLimitUnits=0");
                Statement statement = withoutScans.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM jobs WHERE owner = 7 AND " + condition)) {
            assertThat(rows.next() ? rows.getInt(1) : 0).isOne();
        }
    }

    private static String cost(Connection connection, String column, String value) throws SQLException {
        String plan = run(connection, "EXPLAIN ANALYZE SELECT * FROM " + column + " = ?", value);
        return plan.substring(plan.indexOf("actual:"), plan.indexOf(" returned"));
    }

    private String ids(String condition, Object... parameters) throws SQLException {
        return run(connection, "SELECT id FROM probes WHERE " + condition + " ORDER BY id", parameters);
    }

    /** Returns the first column. */
    private static String run(Connection connection, String sql, Object... parameters) throws SQLException {
        StringJoiner cells = new StringJoiner(" ");
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            for (ResultSet rows = statement.execute() ? statement.getResultSet() : null;
                    rows != null && rows.next(); ) {
                cells.add(rows.getString(1));
            }
        }
        return cells.toString();
    }
}
