package io.partita.tck.sql.everyday;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a SQL table, a value of the wrong type is refused although a parameter is involved. */
final class ParameterTypesTest {
    private static final LocalDateTime TIME = LocalDateTime.parse("2024-05-01T09:30:00");

    private final Connection connection = DriverManager.getConnection("jdbc:partita:mem:");

    ParameterTypesTest() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE visits (id INT PRIMARY KEY, score REAL, seen TIMESTAMP, token UUID)");
            statement.execute("INSERT INTO visits VALUES (1, 0.5, NULL, NULL)");
        }
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE visits SET seen = COALESCE(?, NULL) WHERE id = 1",
                "UPDATE visits SET seen = COALESCE(?, seen) WHERE id = 1",
                "UPDATE visits SET seen = CASE WHEN score > 1 THEN NULL ELSE ? END WHERE id = 1",
                "UPDATE visits SET seen = NULLIF(?, NULL) WHERE id = 1",
                "INSERT INTO visits (id, seen) VALUES (2, COALESCE(?, NULL))",
                "INSERT INTO visits (id, seen) SELECT 2, ?"
            })
    void aColumnTakesATimeAndNoNumber(String write) throws SQLException {
        assertRefused(write, 0.125, "42804");

        assertThat(first(write + " RETURNING seen", TIME)).isEqualTo("2024-05-01 09:30:00");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COALESCE(score, ?)",
                "COALESCE(?, score)",
                "COALESCE(?, 1)",
                "CASE WHEN id > 1 THEN COALESCE(NULLIF(score, 0), ?) END"
            })
    void aParameterDoesNotHideTheNumberBesideIt(String value) {
        assertRefused("UPDATE visits SET seen = " + value + " WHERE id = 1", 0.125, "42804");
    }

    @Test
    void aUuidIsNotComparedWithATime() {
        assertRefused("SELECT id FROM visits WHERE token <> ?", TIME, "22018");
    }

    @ParameterizedTest
    @ValueSource(strings = {"score + ?", "? * id", "score * 2 - id + ?", "ABS(?) + id"})
    void aBooleanIsNoNumberToComputeWith(String value) throws SQLException {
        assertRefused("UPDATE visits SET score = " + value + " WHERE id = 1", true, "42804");

        assertThat(first("SELECT id FROM visits WHERE score * 2 = ?", true)).isEqualTo("1");
    }

    private void assertRefused(String sql, Object parameter, String state) {
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> first(sql, parameter))
                .extracting(SQLException::getSQLState)
                .isEqualTo(state);
    }

    private String first(String sql, Object parameter) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setObject(1, parameter);
            statement.execute();
            ResultSet rows = statement.getResultSet();
            return rows != null && rows.next() ? rows.getString(1) : "";
        }
    }
}
