package io.partita.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What emptying a server leaves, as a connection sees it that stays open like that of a pool. */
@Tag("ci")
class PartitaTestServerTest {
    private static final String SCHEMA = """
            CREATE TYPE size AS ENUM ('small', 'large');
            CREATE TABLE owners (id SERIAL PRIMARY KEY, mail TEXT UNIQUE) WITH (stream = 'keys', pitr = true);
            CREATE TABLE pets (id INT PRIMARY KEY, owner TEXT REFERENCES owners (mail), size size, INDEX by_size (size));
            CREATE VIEW mails AS SELECT mail FROM owners;
            CREATE TABLE flyway_schema_history (id INT PRIMARY KEY);
            INSERT INTO flyway_schema_history VALUES (1)""";
    private static final String ROWS =
            "INSERT INTO owners (mail) VALUES ('ann'); INSERT INTO pets VALUES (1, 'ann', 'small')";

    @ParameterizedTest
    @ValueSource(strings = {"", "?execution=driver&tablePrefix=shop_"})
    void aResetLeavesNothing(String properties) throws Exception {
        try (PartitaTestServer server = PartitaTestServer.start();
                Connection connection = DriverManager.getConnection(server.jdbcUrl() + properties)) {
            for (int round = 0; round < 2; round++) {
                run(connection, SCHEMA + ";" + ROWS + "; BACKUP TABLE pets");
                assertThat(run(connection, "SELECT id FROM owners; SELECT * FROM mails"))
                        .containsExactly("1", "ann");

                server.reset();

                assertThat(run(connection, "SHOW TABLES; SHOW VIEWS; SHOW SEQUENCES; SHOW BACKUPS"))
                        .isEmpty();
            }
            assertThat(run(connection, """
                    CREATE TABLE IF NOT EXISTS owners (id TEXT PRIMARY KEY); INSERT INTO owners VALUES ('new');
                    SELECT id FROM owners""")).containsExactly("new");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?execution=driver&tablePrefix=shop_"})
    void deletedRowsLeaveTheDefinitionsAndFreeTheirUniqueValues(String properties) throws Exception {
        try (PartitaTestServer server = PartitaTestServer.start();
                Connection connection = DriverManager.getConnection(server.jdbcUrl() + properties)) {
            run(connection, SCHEMA + ";" + ROWS);

            server.deleteRows();

            assertThat(run(connection, "SELECT * FROM mails; SELECT id FROM pets WHERE size = 'small'"))
                    .isEmpty();
            assertThat(run(connection, ROWS + "; SELECT id FROM owners; SELECT id FROM flyway_schema_history"))
                    .containsExactly("2", "1");
            assertThatThrownBy(() -> run(connection, "DELETE FROM owners")).hasMessageContaining("pets_owner_fkey");
        }
    }

    @Test
    void aClosedServerSaysSo() {
        PartitaTestServer server = PartitaTestServer.start();
        server.close();
        server.close();

        assertThatThrownBy(server::reset).hasMessageContaining("is closed");
    }

    /** Returns the first column of all results. */
    static List<String> run(Connection connection, String script) throws SQLException {
        List<String> values = new ArrayList<>();
        for (String sql : script.split(";", -1)) {
            try (Statement statement = connection.createStatement()) {
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
                while (rows != null && rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }
}
