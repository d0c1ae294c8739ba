package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A DROP or TRUNCATE that a policy refuses has changed nothing. */
@Tag("ci")
@Timeout(300)
class RefusedRemovalsTest {
    @Test
    void aStatementFailsBeforeItsFirstTableOrNotAtAll(@TempDir Path directory) throws Exception {
        String grants = Installation.statement("Allow", "*", "own*") + ","
                + Installation.statement("Allow", "CreateTable DeleteTable", "recovered") + ","
                + Installation.statement("Allow", "Describe* List* GetItem Scan", "*");
        try (Installation server = new Installation("", directory, Map.of("ann", grants));
                Connection admin = server.connectToPort("admin", 0, "");
                Connection ann = server.connectToPort("ann", 0, "");
                Statement statement = ann.createStatement()) {
            Answers.run(
                    admin,
                    "CREATE TABLE former (id SERIAL PRIMARY KEY)",
                    "INSERT INTO former VALUES (1)",
                    "ALTER TABLE former RENAME TO own",
                    "CREATE TABLE own2 (id SERIAL PRIMARY KEY)",
                    "CREATE TABLE plain (id INT PRIMARY KEY)",
                    "CREATE TABLE recovered (id INT PRIMARY KEY) WITH (pitr = true)",
                    "INSERT INTO recovered VALUES (1)",
                    "CREATE TABLE streamed (id INT PRIMARY KEY) WITH (stream = 'keys')");
            for (String refused : List.of(
                    "DROP TABLE own, plain",
                    "TRUNCATE own, plain",
                    "TRUNCATE own, streamed",
                    "TRUNCATE own, recovered",
                    "TRUNCATE own RESTART IDENTITY")) {
                assertThat(Answers.attempt(ann, refused)).as(refused).startsWith("!42501");
                assertThat(Answers.attempt(ann, "SELECT id FROM own"))
                        .as(refused)
                        .isEqualTo("1");
            }
            for (String done : List.of("DROP SEQUENCE own2_id_seq CASCADE", "DROP TABLE own, own2")) {
                statement.execute(done);
                assertThat((Throwable) statement.getWarnings())
                        .as(done)
                        .hasMessageContaining("stays without its column");
            }
            assertThat(Answers.attempt(admin, "SELECT id FROM own2")).startsWith("!42P01");
        }
    }

    @Test
    void aDropThatFailsLaterNamesTheTablesThatAreGone(@TempDir Path directory) throws Exception {
        String grants = Installation.statement("Allow", "*", "own*") + ","
                + Installation.statement("Allow", "Describe* List* GetItem Scan", "*");
        try (Installation server = new Installation("", directory, Map.of("ann", grants));
                Connection admin = server.connectToPort("admin", 0, "");
                Connection ann = server.connectToPort("ann", 0, "");
                Statement statement = ann.createStatement()) {
            Answers.run(
                    admin,
                    "CREATE TABLE own1 (id INT PRIMARY KEY)",
                    "CREATE TABLE own2 (id INT PRIMARY KEY)",
                    "CREATE TABLE child (id INT PRIMARY KEY REFERENCES own2)");
            assertThatThrownBy(() -> statement.execute("DROP TABLE own1, own2 CASCADE"))
                    .hasMessageContaining("already dropped \"own1\"");
        }
    }
}
