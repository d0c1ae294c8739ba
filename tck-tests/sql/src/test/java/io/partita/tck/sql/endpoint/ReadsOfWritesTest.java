package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
        assertThat(run(connection, "SELECT b FROM things WHERE id = 1")).containsExactly("1");
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.CONSISTENT_READS, "false");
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
                "DELETE FROM things WHERE owner = 'ann'",
                "UPDATE things SET b = 2 WHERE owner IN ('ann', 'bob') OR id = 7",
                "DELETE FROM things t WHERE EXISTS (SELECT 1 FROM things o WHERE o.owner = t.owner)",
                "INSERT INTO things SELECT id + 1, b, owner FROM things WHERE owner = 'ann'",
                "MERGE INTO things t USING (VALUES ('ann')) AS s (owner) ON t.owner = s.owner WHEN MATCHED THEN DELETE",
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT b INTO k FROM things WHERE id = 1",
                "SELECT b INTO k FROM things WHERE owner = 'ann'",
                "IF EXISTS (SELECT 1 FROM things WHERE owner = 'ann') THEN k := 1; END IF",
                "FOR r IN SELECT b FROM things WHERE owner = 'ann' LOOP k := r.b; END LOOP",
                "EXECUTE 'SELECT b FROM things WHERE owner = ?' INTO k USING 'ann'"
            })
    void aBlockReadsTheLatestRow(String read) throws SQLException {
        Connection connection = lagging();
        run(
                connection,
                "DO $$ DECLARE k INT; r RECORD; BEGIN " + read + "; UPDATE things SET b = k + 1 WHERE id = 1; END $$");
        assertThat(run(connection, "SELECT /*+ CONSISTENT */ b FROM things")).containsExactly("2");
    }

    @Test
    void aCopyOfATableAndAWriteWithinWithReadTheLatestRows() throws SQLException {
        Connection connection = lagging();
        run(connection, "CREATE TABLE copied AS SELECT id, b FROM things WHERE owner = 'ann'");
        assertThat(run(connection, "SELECT /*+ CONSISTENT */ b FROM copied")).containsExactly("1");
        assertThat(run(
                        connection,
                        "WITH gone AS (DELETE FROM things WHERE owner = 'ann' RETURNING id) SELECT id FROM gone"))
                .containsExactly("1");
    }

    @Test
    void aCleanUpKeepsAParentWhoseChildIsNotInTheIndexYet() throws SQLException {
        Connection connection = lagging();
        run(connection, "CREATE TABLE owners (name VARCHAR(9) PRIMARY KEY)");
        run(connection, "INSERT INTO owners VALUES ('ann'), ('bob')");
        assertThat(
                        run(
                                connection,
                                "DELETE FROM owners o WHERE NOT EXISTS (SELECT 1 FROM things t WHERE t.owner = o.name) RETURNING name"))
                .containsExactly("bob");
    }

    @Test
    void aWriteThatNamesAnIndexReadsItsItemsAgain() throws SQLException {
        Connection connection = lagging();
        run(connection, "INSERT INTO things VALUES (2, 2, 'bob')");
        // The index still shows an old value, a row that has moved, and one that is gone.
        run(connection, "INSERT INTO nothing VALUES (1, 0, 'ann'), (2, 0, 'ann'), (3, 0, 'ann')");
        assertThat(
                        run(
                                connection,
                                "INSERT INTO things SELECT /*+ INDEX(things by_owner) */ id + 10, b, 'copy' FROM things WHERE owner = 'ann' RETURNING id, b"))
                .containsExactly("11|1");
        run(
                connection,
                "DO $$ DECLARE k INT; BEGIN SELECT SUM(b) INTO k FROM things.by_owner; UPDATE things SET b = k WHERE id = 2; END $$");
        assertThat(run(connection, "SELECT /*+ CONSISTENT */ b FROM things WHERE id = 2"))
                .containsExactly("3");
        assertThat(run(connection, "DELETE /*+ INDEX(things by_owner) */ FROM things WHERE owner = 'ann' RETURNING id"))
                .containsExactly("1");
    }

    @Test
    void aRefusedScanNamesTheHint() throws SQLException {
        Connection connection = lagging();
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.SCAN_LIMIT_UNITS, "0");
        assertThatThrownBy(() -> run(connection, "DELETE FROM things WHERE owner = 'ann'"))
                .hasFieldOrPropertyWithValue("SQLState", "54P01")
                .hasMessageContaining("/*+ INDEX(things by_owner) */");
        run(connection, "DELETE /*+ INDEX(things by_owner) */ FROM things WHERE owner = 'ann'");
    }

    @Test
    void aStrongReadFindsAUniqueValueByItsGuardAndMayUseAnotherIndex() throws SQLException {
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
            assertThat((Throwable) statement.getWarnings()).isNull();
        }
    }
}
