package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.rows;
import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.pgwire.signin.Entrance;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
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
    void aTimestampIsComparedWithAnUndeclaredAttributeAsATime() throws SQLException {
        try (Connection connection = connect("")) {
            run(
                    connection,
                    "CREATE TABLE visits (id STRING PARTITION KEY)",
                    "INSERT INTO visits VALUE {'id': 'early', 'at': '2026-03-01T01:00:00Z'}",
                    "INSERT INTO visits VALUE {'id': 'late', 'at': '2026-03-01T02:00:00-05:00'}");
            try (PreparedStatement delete = connection.prepareStatement("DELETE FROM visits WHERE at >= ?")) {
                delete.setTimestamp(1, Timestamp.from(Instant.parse("2026-03-01T06:00:00Z")));
                assertThat(delete.executeUpdate()).isOne();
            }
            assertThat(run(connection, "SELECT id FROM visits")).isEqualTo("early");
        }
    }

    @Test
    void aParameterHasItsDeclaredTypeInCastsAndArrays() throws SQLException {
        try (Connection connection = connect("");
                PreparedStatement query =
                        connection.prepareStatement("SELECT x / 2, ?::int, ?::text FROM unnest(?) x")) {
            query.setDouble(1, 2.5);
            query.setBytes(2, new byte[] {65});
            query.setArray(3, connection.createArrayOf("int4", new Object[] {7}));
            assertThat(rows(query.executeQuery())).isEqualTo("3,2,\\x41");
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
