package io.partita.tck.sql.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What a connection in the dialect postgresql says of itself, and does after an error: embedded and in a session. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class PostgresqlConnectionTest {
    private final Home home;
    private final String url;
    private final Connection connection;
    private final Statement statement;

    PostgresqlConnectionTest(boolean isServed) throws SQLException {
        home = isServed ? new ServerHome() : Home.at("jdbc:partita:mem:" + UUID.randomUUID());
        url = home.open();
        connection = DriverManager.getConnection(url + "?dialect=postgresql");
        statement = connection.createStatement();
        statement.execute(
                "CREATE TABLE NOTES (ID INT PRIMARY KEY, Body TEXT, \"Price\" DECIMAL(8, 2), seen TIMESTAMPTZ)");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        home.close();
    }

    private static List<String> rows(ResultSet rows, String... labels) throws SQLException {
        try (rows) {
            List<String> lines = new ArrayList<>();
            while (rows.next()) {
                StringJoiner line = new StringJoiner(" ");
                for (String label : labels) {
                    line.add(rows.getString(label));
                }
                lines.add(line.toString());
            }
            return lines;
        }
    }

    private List<String> ids() throws SQLException {
        return rows(statement.executeQuery("SELECT id FROM notes ORDER BY id"), "id");
    }

    private void insert(int id) throws SQLException {
        statement.execute("INSERT INTO notes (id) VALUES (" + id + ")");
    }

    private static void refused(String state, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        SQLException.class,
                        failure -> assertThat(failure.getSQLState()).isEqualTo(state));
    }

    @Test
    void metadataIsThatOfPostgresql() throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();

        assertThat(metadata.getDatabaseProductName()).isEqualTo("PostgreSQL");
        assertThat(metadata.getDatabaseMajorVersion()).isEqualTo(15);
        assertThat(metadata.getDriverName()).startsWith("Partita");
        assertThat(metadata.storesLowerCaseIdentifiers()).isTrue();
        assertThat(rows(metadata.getSchemas(), "TABLE_CATALOG", "TABLE_SCHEM")).containsExactly("partita public");
        assertThat(rows(
                        metadata.getTables(connection.getCatalog(), connection.getSchema(), "notes", null),
                        "TABLE_SCHEM",
                        "TABLE_NAME"))
                .containsExactly("public notes");
        assertThat(rows(metadata.getTables(null, "other", "%", null))).isEmpty();
        assertThat(rows(metadata.getColumns(null, null, "notes", "%"), "COLUMN_NAME", "TYPE_NAME"))
                .containsExactly("id int4", "body text", "Price numeric", "seen timestamptz");
        assertThat(rows(metadata.getPrimaryKeys(null, null, "notes"), "PK_NAME"))
                .containsExactly("notes_pkey");
        assertThat(rows(metadata.getTypeInfo(), "TYPE_NAME"))
                .doesNotHaveDuplicates()
                .contains("varchar", "text", "jsonb", "timestamptz");
        assertThat(statement
                        .executeQuery("SELECT COUNT(*) FROM notes")
                        .getMetaData()
                        .getColumnTypeName(1))
                .isEqualTo("int8");
        refused("22023", () -> connection.setSchema("tenant"));
    }

    @Test
    void nowStaysWithinATransaction() throws SQLException {
        connection.setAutoCommit(false);
        statement.execute("INSERT INTO notes (id, seen) VALUES (1, NOW())");
        statement.execute(
                "INSERT INTO notes (id, seen) VALUES (2, CURRENT_TIMESTAMP), (3, STATEMENT_TIMESTAMP()), (4, CLOCK_TIMESTAMP())");
        String ofNow = "SELECT id FROM notes WHERE seen = NOW() ORDER BY id";
        assertThat(rows(statement.executeQuery(ofNow), "id")).containsExactly("1", "2");
        connection.commit();
        assertThat(rows(statement.executeQuery(ofNow), "id")).isEmpty();
    }

    @Test
    void aShownDefinitionKeepsTheCaseOfItsNames() throws SQLException {
        String definition = rows(statement.executeQuery("SHOW CREATE TABLE notes"), "statement")
                .get(0);
        statement.execute("DROP TABLE notes");
        statement.execute(definition);

        assertThat(rows(connection.getMetaData().getColumns(null, null, "notes", "%"), "COLUMN_NAME"))
                .containsExactly("id", "body", "Price", "seen");
    }

    @Test
    void aViewIsStoredAsNoQueryOfAnotherDialect() throws SQLException {
        statement.execute("CREATE VIEW halves AS SELECT 7 / 2 AS half");
        statement.execute("ALTER VIEW halves RENAME TO parts");
        String stored = rows(statement.executeQuery("SELECT * FROM partita_views"), "query")
                .get(0);

        refused("42601", () -> statement.execute(stored));
        assertThat(rows(statement.executeQuery("SELECT half FROM parts"), "half"))
                .containsExactly("3");
    }

    @Test
    void theReportedUrlOpensTheSameDatabaseInTheSameDialect() throws SQLException {
        try (Connection other =
                DriverManager.getConnection(connection.getMetaData().getURL())) {
            assertThat(rows(other.getMetaData().getTables(null, null, "notes", null), "TABLE_SCHEM"))
                    .containsExactly("public");
        }
    }

    @Test
    void unquotedNamesOfAnotherDialectAreFoundInLowerCase() throws SQLException {
        try (Connection other = DriverManager.getConnection(url + "?dialect=sql");
                Statement plain = other.createStatement()) {
            plain.execute("CREATE TABLE ACT_ONE (id INT PRIMARY KEY)");
            plain.execute("CREATE TABLE \"ACT_TWO\" (id INT PRIMARY KEY)");

            assertThat(rows(other.getMetaData().getTables(null, null, "act%", null), "TABLE_NAME"))
                    .containsExactly("ACT_ONE");
            assertThat(rows(connection.getMetaData().getTables(null, null, "act%", null), "TABLE_NAME"))
                    .containsExactly("ACT_ONE");
        }
    }

    @Test
    void afterAnErrorNothingRunsOrCommits() throws SQLException {
        connection.setAutoCommit(false);
        Map<String, ThrowingCallable> errors = Map.of(
                "23505",
                () -> insert(1),
                "42601",
                () -> statement.execute("SELEC 1"),
                "42P01",
                () -> connection.prepareStatement("SELECT 1 FROM nowhere"),
                "22012",
                () -> rows(statement.executeQuery("SELECT 1 / (id - 1) FROM notes"), "?column?"));
        for (Map.Entry<String, ThrowingCallable> error : errors.entrySet()) {
            insert(1);
            refused(error.getKey(), error.getValue());

            refused("25P02", this::ids);
            refused("25P02", connection::setSavepoint);
            refused("25P02", () -> statement.execute("CREATE TABLE others (id INT PRIMARY KEY)"));
            connection.clearWarnings();
            connection.commit();
            assertThat(connection.getWarnings().getMessage()).contains("rolled back");
            assertThat(ids()).isEmpty();
        }
    }

    @Test
    void aSavepointKeepsTheWorkBeforeAnError() throws SQLException {
        statement.execute("BEGIN");
        insert(1);
        Savepoint first = connection.setSavepoint("first");
        refused("23505", () -> insert(1));
        refused("3B001", () -> statement.execute("ROLLBACK TO unknown_one"));
        refused("25P02", () -> connection.releaseSavepoint(first));
        connection.rollback(first);
        refused("23505", () -> insert(1));
        statement.execute("ROLLBACK TO first");
        insert(2);
        statement.execute("COMMIT");

        assertThat(ids()).containsExactly("1", "2");
    }

    @Test
    void aBatchDoesNotCommitPastAnError() throws SQLException {
        for (String text : List.of("BEGIN", "INSERT INTO notes (id) VALUES (1)", "DELETE FROM nowhere", "COMMIT")) {
            statement.addBatch(text);
        }
        refused("42P01", statement::executeBatch);

        assertThat(ids()).isEmpty();
    }

    @Test
    void aWrongUseOfJdbcAbortsNothing() throws SQLException {
        connection.setAutoCommit(false);
        insert(1);
        try (PreparedStatement unset = connection.prepareStatement("DELETE FROM notes WHERE id = ?")) {
            refused("07001", unset::execute);
        }
        connection.commit();

        assertThat(ids()).containsExactly("1");
    }

    @Test
    void aFailedCommitLeavesTheNextTransactionAlone() throws SQLException {
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.WRITE_LOCKS, "false");
        connection.setAutoCommit(false);
        insert(1);
        try (Connection other = DriverManager.getConnection(url + "?dialect=sql");
                Statement plain = other.createStatement()) {
            plain.execute("INSERT INTO notes (id) VALUES (1)");
        }
        assertThatThrownBy(() -> statement.execute("COMMIT")).isInstanceOf(SQLException.class);

        assertThat(ids()).containsExactly("1");
    }

    @Test
    void malformedTextHasTheStateOfPostgresql() throws SQLException {
        statement.execute("CREATE TABLE tokens (u UUID PRIMARY KEY)");
        statement.execute("DELETE FROM tokens WHERE u = '123e4567-e89b-42d3-a456-426614174000'");

        refused("22P02", () -> statement.execute("DELETE FROM tokens WHERE u = 'bad'"));
        refused("22P02", () -> connection.prepareStatement("SELECT 'bad'::uuid").execute());
        refused("22008", () -> statement.execute("INSERT INTO notes (id, seen) VALUES (1, '2024-02-30')"));
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO tokens VALUES (?)")) {
            insert.setString(1, "bad");
            insert.addBatch();
            refused("22P02", insert::executeBatch);
        }
    }

    @Test
    void aParameterFindsWhatItHasStored() throws SQLException {
        statement.execute("CREATE TABLE readings (z TIMESTAMPTZ, s TIMESTAMP, r REAL, c CHAR(2), PRIMARY KEY (z, s))");
        List<Object> values = List.of(
                OffsetDateTime.parse("2024-05-17T09:30:00.123456789+02:00"),
                LocalDateTime.parse("2024-05-17T09:30:00.9999995"),
                0.1f,
                "");
        for (String text : List.of(
                "INSERT INTO readings VALUES (?, ?, ?, ?)",
                "DELETE FROM readings WHERE z IN (?) AND s = ? AND r = ? AND c = ?")) {
            try (PreparedStatement write = connection.prepareStatement(text)) {
                for (int place = 0; place < values.size(); place++) {
                    write.setObject(place + 1, values.get(place));
                }
                assertThat(write.executeUpdate()).as(text).isOne();
            }
        }
    }
}
