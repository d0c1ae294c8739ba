package io.partita.jdbc.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.StoreLocation;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Long statements on a table that has too few units slow down and finish, embedded and through a server. */
@Timeout(120)
@Tag("ci")
class ThrottledStatementsTest {
    private static final int ROWS = 300;

    @TempDir
    private Path directory;

    @Test
    void embedded() throws SQLException {
        finish("jdbc:partita:mem:throttled?throttle=true&scanPolicy=allow&retries=0");
    }

    @Test
    void throughAServer() throws IOException, SQLException {
        try (EndpointServer server = new EndpointServer(directory, null, new StoreLocation.Memory(true))) {
            finish("jdbc:partita://" + server.place()
                    + "?execution=driver&scanPolicy=allow&retries=0&consistentReads=true&user="
                    + server.key().id() + "&password="
                    + URLEncoder.encode(server.key().secret(), StandardCharsets.UTF_8));
        }
    }

    private static void finish(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE items (id INT PRIMARY KEY, n INT, note TEXT) WITH (read_units = 40, write_units = 200)");
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO items VALUES (?, 0, ?)")) {
                for (int id = 0; id < ROWS; id++) {
                    insert.setInt(1, id);
                    insert.setString(2, "x".repeat(900));
                    insert.addBatch();
                }
                assertThat(insert.executeBatch()).hasSize(ROWS).containsOnly(1);
            }
            assertThat(statement.executeUpdate("UPDATE /*+ IN_PARTS */ items SET n = n + 1"))
                    .isEqualTo(ROWS);
            assertThat(numbers(statement, "SELECT COUNT(*), MIN(n), MAX(n) FROM items"))
                    .containsExactly(ROWS, 1, 1);

            statement.execute(
                    "CREATE TABLE tiny (id INT PRIMARY KEY, note TEXT) WITH (read_units = 1, write_units = 1)");
            int written = 0;
            SQLException refusal = null;
            while (refusal == null) {
                try {
                    written += statement.executeUpdate("INSERT INTO tiny VALUES (" + written + ", 'x')");
                } catch (SQLException failure) {
                    refusal = failure;
                }
            }
            assertThat((Throwable) refusal)
                    .isInstanceOf(SQLTransientException.class)
                    .hasMessageContaining("provisioned throughput");
            assertThat(numbers(statement, "SELECT COUNT(*) FROM tiny")).containsExactly(written);

            for (int id = 1_000; statement.getWarnings() == null || id == 1_000; id++) {
                assertThat(statement.executeUpdate("INSERT INTO tiny VALUES (" + id + ", 'a'), (-" + id + ", 'b')"))
                        .isEqualTo(2);
            }
            assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P15");

            connection.setAutoCommit(false);
            statement.executeUpdate("UPSERT INTO tiny VALUES (-1, 'the commit waits')");
            connection.commit();
            connection.setAutoCommit(true);

            assertThat(cell(statement, "SHOW CAPACITY tiny", "throttled")).isPositive();
            assertThat(cell(statement, "SHOW CAPACITY items", "units")).isEqualTo(200);
        }
    }

    /** A number of the row about writes. */
    private static long cell(Statement statement, String show, String column) throws SQLException {
        try (ResultSet rows = statement.executeQuery(show)) {
            while (rows.next()) {
                if (rows.getString("direction").equals("write")) {
                    return rows.getLong(column);
                }
            }
        }
        throw new AssertionError(show + " has no row about writes");
    }

    private static List<Integer> numbers(Statement statement, String query) throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(query)) {
            assertThat(rows.next()).isTrue();
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                numbers.add(rows.getInt(i));
            }
        }
        return numbers;
    }
}
