package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes at an endpoint whose eventually consistent reads lag so far that they find nothing. */
final class ReadsOfWritesTest extends DoctoredDatabase {
    private static final Set<String> READS = Set.of("GetItem", "BatchGetItem", "Query", "Scan");

    private Connection lagging() throws SQLException {
        String create = "CREATE TABLE %s (id INT PRIMARY KEY, b INT, owner VARCHAR(9), GLOBAL INDEX by_owner (owner))";
        Connection connection = amazon(request -> endpoint.forward(
                READS.contains(request.operation()) && !request.body().contains("\"ConsistentRead\":true")
                        ? new Request(request.target(), request.body().replace("things", "nothing"))
                        : request));
        run(connection, create.formatted("things"));
        run(connection, create.formatted("nothing"));
        run(connection, "INSERT INTO things VALUES (1, 1, 'ann')");
        assertThat(run(connection, "SELECT b FROM things WHERE id = 1")).isEmpty();
        return connection;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE things SET b = b * 2 WHERE id = 1",
                "UPDATE things SET b = 2 WHERE b = 1",
                "UPDATE things SET b = 2 WHERE id IN (1, 2)",
                "DELETE FROM things",
                "DELETE FROM things WHERE b = (SELECT MAX(b) FROM things)",
                "DELETE /*+ CONSISTENT */ FROM things WHERE owner = 'ann'",
                "INSERT INTO things SELECT id + 1, b, owner FROM things"
            })
    void aWriteFindsTheLatestRow(String write) throws SQLException {
        Connection connection = lagging();
        try (Statement statement = connection.createStatement()) {
            statement.execute("BEGIN");
            assertThat(statement.executeUpdate(write)).isEqualTo(1);
            statement.execute("ROLLBACK");
            assertThat(statement.executeUpdate(write)).isEqualTo(1);
            assertThat((Throwable) statement.getWarnings()).isNull();
        }
    }

    @Test
    void aWriteThroughAGlobalIndexWarns() throws SQLException {
        try (Statement statement = lagging().createStatement()) {
            assertThat(statement.executeUpdate("DELETE FROM things WHERE owner = 'ann'"))
                    .isZero();
            assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P13");
        }
    }

    @Test
    void aStrongReadFindsAUniqueValueByItsGuardAndWarnsOfAnotherIndex() throws SQLException {
        Connection connection = lagging();
        for (String table : List.of("things", "nothing")) {
            run(connection, "ALTER TABLE " + table + " ADD CONSTRAINT one_b UNIQUE (b)");
        }
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.CONSISTENT_READS, "true");
        assertThat(run(connection, "SELECT id FROM things WHERE b = 1")).hasSize(1);
        assertThat(run(connection, "SELECT COUNT(*) FROM things WHERE b = 1 HAVING COUNT(*) = 1"))
                .hasSize(1);
        assertThat(run(connection, "SELECT id FROM things WHERE b = 1 AND owner <> 'ann'"))
                .isEmpty();
        try (Statement statement = connection.createStatement()) {
            assertThat(statement
                            .executeQuery("SELECT id FROM things WHERE owner = 'ann'")
                            .next())
                    .isFalse();
            assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P13");
        }
    }
}
