package io.partita.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.planner.catalog.table.SqlTable;
import io.partita.tck.fixtures.Eventually;
import java.io.StringWriter;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies and saved states of a database in memory. */
class TemplatesTest {
    private final String name = "template-" + UUID.randomUUID();
    private final String url = "jdbc:partita:mem:" + name;
    private final String ofCopy = "jdbc:partita:mem:?template=" + name;

    @BeforeEach
    void migrate() throws SQLException {
        try (Connection template = DriverManager.getConnection(url + "?dialect=postgresql")) {
            run(
                    template,
                    "CREATE TABLE members (id SERIAL PRIMARY KEY, mail TEXT UNIQUE)",
                    "INSERT INTO members (mail) VALUES ('a')",
                    "CREATE TABLE app (pk STRING PARTITION KEY) WITH (stream = 'new', ttl = 'until')",
                    "INSERT INTO app VALUE {'pk': 'a', 'tags': <<'x'>>}");
        }
    }

    /** The first value of the last statement, or null if that returns no rows. */
    private static String run(Connection connection, String... statements) throws SQLException {
        String value = null;
        try (Statement statement = connection.createStatement()) {
            for (String text : statements) {
                ResultSet rows = statement.execute(text) ? statement.getResultSet() : null;
                value = rows != null && rows.next() ? rows.getString(1) : null;
            }
        }
        return value;
    }

    @Test
    void copiesHaveTheSettingsAndRowsOfTheTemplateAndShareNothingLater() throws SQLException {
        try (Connection one = DriverManager.getConnection(ofCopy);
                Connection other = DriverManager.getConnection(ofCopy);
                Connection template = DriverManager.getConnection(url)) {
            assertThat(run(one, "SELECT 7 / 2 FROM app WHERE contains(tags, 'x')"))
                    .isEqualTo("3");
            for (Connection each : List.of(one, other, template)) {
                each.setAutoCommit(false);
                assertThat(run(each, "LOCK TABLE members", "INSERT INTO members (mail) VALUES ('b') RETURNING id"))
                        .isEqualTo("2");
            }
            assertThatThrownBy(() -> run(one, "INSERT INTO members (mail) VALUES ('a')"))
                    .hasFieldOrPropertyWithValue("SQLState", "23505");
        }
    }

    @Test
    void aRestoreBringsBackDroppedTablesAndServesPreparedStatements() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                var count = connection.prepareStatement("SELECT SUM(id) FROM members")) {
            PartitaConnection.SavedDatabase saved =
                    connection.unwrap(PartitaConnection.class).saveDatabase();
            for (String change :
                    List.of("DROP TABLE members", "ALTER TABLE members DROP COLUMN mail", "DELETE FROM members")) {
                run(connection, change, "CREATE DATABASE IF NOT EXISTS other", "DROP TABLE app");
                saved.restore();
                run(connection, "INSERT INTO members (mail) SELECT pk || '2' FROM app");
                try (ResultSet rows = count.executeQuery()) {
                    assertThat(rows.next() ? rows.getInt(1) : 0).as(change).isEqualTo(3);
                }
                saved.restore();
            }
            StringWriter dump = new StringWriter();
            connection.unwrap(PartitaConnection.class).dump(dump, false, (task, rows, total) -> {});
            assertThat(dump.toString()).contains("'until'");
            assertThat(run(connection, "SELECT datname FROM pg_database WHERE datname = 'other'"))
                    .isEqualTo("other");
        }
    }

    @Test
    void aCopyHasItsGuardsWithoutBuildingThem() throws SQLException {
        try (Connection template = DriverManager.getConnection(url)) {
            run(
                    template,
                    "CREATE TABLE fees (id INT PRIMARY KEY, member INT REFERENCES members)",
                    "INSERT INTO fees VALUES (1, 1)");
        }
        try (Connection copy = DriverManager.getConnection(ofCopy)) {
            SqlTable fees =
                    copy.unwrap(SessionConnection.class).engine().catalog().table("fees");
            assertThat(fees.rules().lackGuards(fees.description().created())).isFalse();
            assertThatThrownBy(() -> run(copy, "DELETE FROM members")).hasFieldOrPropertyWithValue("SQLState", "23503");
            assertThatThrownBy(() -> run(copy, "INSERT INTO members (mail) VALUES ('a')"))
                    .hasFieldOrPropertyWithValue("SQLState", "23505");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE members RENAME TO app",
                "ALTER TABLE members ADD n INT NOT NULL",
                "ALTER TABLE members ALTER mail TYPE INT USING mail::INT",
                "ALTER TABLE members ADD CHECK (mail = 'b')"
            })
    void aFailedChangeLeavesItsTableFitForACopy(String change) throws SQLException {
        try (Connection template = DriverManager.getConnection(url)) {
            assertThatThrownBy(() -> run(template, change)).isInstanceOf(SQLException.class);
            try (Connection copy = DriverManager.getConnection(ofCopy)) {
                assertThat(run(copy, "SELECT mail FROM members")).isEqualTo("a");
            }
        }
    }

    @Test
    void onlyAKnownDatabaseInMemoryServes(@TempDir Path directory) throws SQLException {
        assertThatThrownBy(() -> DriverManager.getConnection(ofCopy + "x"))
                .hasMessageContaining("first create its tables");
        assertThatThrownBy(() -> DriverManager.getConnection("jdbc:partita:file:" + directory + "?template=" + name))
                .hasMessageContaining("CREATE DATABASE");
        try (Connection onDisk = DriverManager.getConnection("jdbc:partita:file:" + directory)) {
            assertThatThrownBy(onDisk.unwrap(PartitaConnection.class)::saveDatabase)
                    .hasFieldOrPropertyWithValue("SQLState", "0AP02");
        }
    }

    /** A thread that had stayed would hold its store. */
    @Test
    void aThousandClosedCopiesLeaveNothingBehind() throws Exception {
        List<WeakReference<Object>> stores = new ArrayList<>();
        for (int copy = 0; copy < 1_000; copy++) {
            try (Connection connection = DriverManager.getConnection(ofCopy)) {
                run(connection, "UPDATE members SET mail = 'c'");
                stores.add(new WeakReference<>(connection
                        .unwrap(SessionConnection.class)
                        .engine()
                        .catalog()
                        .databases()
                        .root()));
            }
        }
        Eventually.holds(() -> {
            System.gc();
            assertThat(stores).filteredOn(store -> store.get() != null).hasSizeLessThanOrEqualTo(1);
        });
    }
}
