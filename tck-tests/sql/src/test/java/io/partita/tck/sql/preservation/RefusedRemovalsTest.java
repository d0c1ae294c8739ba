package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A DROP or TRUNCATE that a policy or the archive refuses has changed nothing. */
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
    void aDropChecksTheRightsOnRelatedTablesFirst(@TempDir Path directory) throws Exception {
        String grants = Installation.statement("Allow", "*", "own*") + ","
                + Installation.statement("Allow", "DeleteTable", "bare*") + ","
                + Installation.statement("Allow", "Describe* List* GetItem Scan", "*");
        try (Installation server = new Installation("", directory, Map.of("ann", grants));
                Connection admin = server.connectToPort("admin", 0, "");
                Connection ann = server.connectToPort("ann", 0, "")) {
            Answers.run(
                    admin,
                    "CREATE TABLE own1 (id INT PRIMARY KEY)",
                    "CREATE TABLE own2 (id INT PRIMARY KEY)",
                    "CREATE TABLE own3 (id INT PRIMARY KEY REFERENCES own2)",
                    "CREATE TABLE ward (id INT PRIMARY KEY REFERENCES own2)",
                    "CREATE TABLE bare (id INT PRIMARY KEY)",
                    "CREATE TABLE own4 (id INT PRIMARY KEY REFERENCES bare)",
                    "CREATE TABLE bare2 (id INT PRIMARY KEY, n INT UNIQUE)");
            for (String tables : List.of(
                    "own1, own2 CASCADE", "own2 CASCADE", "own1, own4", "own1, own4, bare", "own1, bare2", "bare2")) {
                assertThat(Answers.attempt(ann, "DROP TABLE " + tables))
                        .startsWith("!42501")
                        .contains("TagResource");
                assertThat(Answers.attempt(ann, "SELECT COUNT(*) FROM own1"))
                        .as(tables)
                        .isEqualTo("0");
                assertThat(Answers.attempt(ann, "INSERT INTO own3 VALUES (1)"))
                        .as(tables)
                        .startsWith("!23503");
            }
            Answers.run(ann, "DROP TABLE bare, own4, own1");

            Answers.run(admin, "CREATE DATABASE shop");
            try (Connection shop = server.connect("admin", "database=shop")) {
                Answers.run(shop, "CREATE TABLE loose (id INT PRIMARY KEY)", "CREATE TABLE kept (id INT PRIMARY KEY)");
                server.sdk()
                        .updateTable(
                                table -> table.tableName("partita_db.shop.kept").deletionProtectionEnabled(true));
                assertThat(Answers.attempt(shop, "DROP TABLE loose, kept"))
                        .contains("UpdateTable of partita_db.shop.kept");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"driver", "server"})
    void aDropChecksTheArchiveFirst(String execution, @TempDir Path directory) throws Exception {
        Path archive = directory.resolve("archive");
        try (ServingProcess server = new ServingProcess(
                FreePorts.one(),
                directory.resolve("log"),
                List.of("server", "--no-auth", "--data=" + directory.resolve("data"), "--archive=" + archive))) {
            server.start("-XX:TieredStopAtLevel=1").awaitReady();
            String url = server.url() + "?silenceTimeout=60&execution=" + execution;
            try (Connection root = DriverManager.getConnection(url)) {
                Answers.run(
                        root,
                        "CREATE DATABASE shop",
                        "CREATE TABLE a (id INT PRIMARY KEY)",
                        "CREATE TABLE b (id INT PRIMARY KEY)");
                try (Connection shop = DriverManager.getConnection(url + "&database=shop")) {
                    Answers.run(
                            shop,
                            "CREATE TABLE a (id INT PRIMARY KEY)",
                            "CREATE TABLE b (id INT PRIMARY KEY) WITH (pitr = true)",
                            "CREATE TABLE c (id INT PRIMARY KEY REFERENCES b) WITH (pitr = true)");
                    Files.move(archive.resolve("databases"), directory.resolve("away"));
                    for (String drop : List.of("TABLE a, b, c", "TABLE b CASCADE", "TABLE c", "DATABASE shop")) {
                        assertThat(Answers.attempt(drop.startsWith("TABLE") ? shop : root, "DROP " + drop))
                                .contains("last backup failed");
                        assertThat(Answers.attempt(shop, "SELECT COUNT(*) FROM a"))
                                .as(drop)
                                .isEqualTo("0");
                        assertThat(Answers.attempt(shop, "INSERT INTO c VALUES (1)"))
                                .as(drop)
                                .startsWith("!23503");
                    }
                }
                Answers.run(root, "DROP TABLE a, b");
                Files.move(directory.resolve("away"), archive.resolve("databases"));
                Answers.run(root, "DROP DATABASE shop");
            }
        }
    }

    /** Amazon does not say beforehand what it will refuse. */
    @Test
    void aDropThatFailsLaterNamesTheTablesThatAreGone() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Connection root = DriverManager.getConnection(amazon.url())) {
            amazon.with((request, service) ->
                    request.is("DeleteTable") && request.body().contains("kept")
                            ? Answer.error(400, "AccessDeniedException")
                            : service.apply(request));
            Answers.run(root, "CREATE DATABASE shop");
            try (Connection shop = DriverManager.getConnection(amazon.url() + "&database=shop")) {
                for (String table : List.of("apples", "beans", "kept")) {
                    Answers.run(shop, "CREATE TABLE " + table + " (id INT PRIMARY KEY)");
                }
                assertThat(Answers.attempt(shop, "DROP TABLE apples, kept")).contains("already dropped \"apples\"");
            }
            assertThat(Answers.attempt(root, "DROP DATABASE shop"))
                    .startsWith("!28000")
                    .contains("already dropped \"beans\"");
        }
    }
}
