package io.partita.tck.sql.constraint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One moment as a local time and as an instant, where no single write sees both. */
class EqualTimesTest {
    private static final String COLUMNS = "CREATE TABLE marks (n INT, k INT DEFAULT 1, j INT DEFAULT 1, at TIMESTAMP";
    private static final String LOCAL = "INSERT INTO marks (n, at) VALUES (1, '2024-06-01 12:00')";
    private static final String INSTANT = "INSERT INTO marks (n, at) VALUES (2, '2024-06-01 10:00Z')";

    private final String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?timeZone=Europe/Berlin";

    @ParameterizedTest
    @ValueSource(strings = {"PRIMARY KEY (at)", "PRIMARY KEY (k, j, at)", "PRIMARY KEY (n), UNIQUE (at)"})
    void theLaterOfTwoCommitsFails(String key) throws SQLException {
        try (Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url);
                Statement slow = first.createStatement();
                Statement quick = second.createStatement()) {
            slow.execute(COLUMNS + ", " + key + ")");
            first.setAutoCommit(false);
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
