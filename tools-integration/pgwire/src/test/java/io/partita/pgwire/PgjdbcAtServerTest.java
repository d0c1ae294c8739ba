package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.rows;
import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.pgwire.signin.Entrance;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The contract at the port of a server, and what only Partita has. */
class PgjdbcAtServerTest extends PgjdbcContract {
    final ServedPorts ports = new ServedPorts();
    private PostgresqlListener listener;

    Entrance entrance() throws SQLException {
        return ports.own(Map.of());
    }

    @BeforeAll
    void listen() throws Exception {
        listener = ports.listen(entrance());
    }

    @AfterAll
    void stop() throws IOException {
        ports.close();
    }

    @Override
    Connection connect(String properties) throws SQLException {
        return ServedPorts.connect(listener, properties);
    }

    @Test
    void documentTablesHaveTheTypesOfTheirValues() throws SQLException {
        try (Connection connection = connect("prepareThreshold=1")) {
            run(
                    connection,
                    "CREATE TABLE items (id STRING PARTITION KEY)",
                    "INSERT INTO items VALUE {'id': 'a', 'n': 1.5, 'list': [1, 'x'], 'map': {'k': true}}");
            ResultSet row =
                    connection.createStatement().executeQuery("SELECT n, list, map, map.k, MAX(n) OVER () FROM items");
            List<String> types = new ArrayList<>();
            for (int i = 1; i <= 5; i++) {
                types.add(row.getMetaData().getColumnTypeName(i));
            }
            assertThat(types).containsExactly("numeric", "jsonb", "jsonb", "bool", "numeric");
            assertThat(rows(row)).isEqualTo("1.5,[1, \"x\"],{\"k\": true},t,1.5");
            run(connection, "INSERT INTO items VALUE {'id': 'b', 'n': 'many'}");
            assertThat(run(connection, "SELECT n FROM items ORDER BY id")).isEqualTo("1.5/many");
        }
    }

    @Test
    void partitasOwnStatementsAreDescribed() throws SQLException {
        try (Connection connection = connect("prepareThreshold=-1")) {
            assertThat(run(
                            connection,
                            "CREATE SEQUENCE numbers",
                            "SELECT nextval('numbers')",
                            "SELECT CURRENT_USER",
                            "CHECK TABLE notes"))
                    .isEqualTo("#0 1 anna ");
            for (String text :
                    List.of("SHOW TABLES", "SHOW CREATE TABLE notes", "EXPLAIN ANALYZE SELECT * FROM notes")) {
                assertThat(run(connection, text)).contains("notes");
            }
        }
    }
}
