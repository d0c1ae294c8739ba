package io.partita.shell;

import static io.partita.shell.Clients.FILL;
import static io.partita.shell.Clients.IN_FORCE;
import static io.partita.shell.Clients.UNDONE;
import static io.partita.shell.Clients.answer;
import static io.partita.shell.Clients.run;
import static io.partita.shell.Clients.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.PartitaDataSource;
import io.partita.jdbc.open.ConnectionProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an embedded database remembers, and what the commands make of it. */
class DatabaseSettingsTest {
    @TempDir
    private Path folder;

    private final String memory = "jdbc:partita:mem:" + UUID.randomUUID();

    private String file(String name) {
        return "jdbc:partita:file:" + folder.resolve(name);
    }

    private String written(String... command) throws IOException {
        Path output = folder.resolve(UUID.randomUUID().toString());
        succeed(Stream.concat(Stream.of(command), Stream.of("-o", output.toString()))
                .toArray());
        return Files.readString(output);
    }

    @Test
    void aDirectoryGivesItsDialectToClientsThatNameNone() throws Exception {
        String url = file("data");
        run(url + "?dialect=postgresql", FILL);
        succeed("import", url, Files.writeString(folder.resolve("t.csv"), "id\n3\n"), "--table=t");
        assertThat(succeed("sql", url, "--format=csv", "-e", UNDONE)).isEqualTo("n\n3\n");
        assertThat(written("export", url, "--query=SHOW dialect", "--format=csv"))
                .contains("postgresql");
        assertThat(answer(url, IN_FORCE + "; SHOW TABLES")).isEqualTo("postgresql t");
        assertThat(answer(url + "?tablePrefix=a_&cache=true", IN_FORCE)).isEqualTo("postgresql");
        assertThat(answer(url + "?dialect=sql", IN_FORCE)).isEqualTo("sql");
        PartitaDataSource source = new PartitaDataSource();
        source.setUrl(url);
        try (Connection connection = source.getConnection()) {
            assertThat(connection.unwrap(PartitaConnection.class).getProperty(ConnectionProperty.DIALECT))
                    .isEqualTo("postgresql");
        }
    }

    @Test
    void aScriptRunsItsBlocks() throws Exception {
        Path script = Files.writeString(folder.resolve("blocks.sql"), """
                CREATE TABLE t (id INT PRIMARY KEY);
                DO $$
                BEGIN
                    FOR i IN 1..3 LOOP
                        INSERT INTO t VALUES (i);
                    END LOOP;
                END
                $$;
                DO $body$ BEGIN CREATE TABLE t (a INT); EXCEPTION WHEN duplicate_table THEN DELETE FROM t WHERE id = 1; END $body$;
                """);
        succeed("sql", file("data"), "-f", script);

        assertThat(answer(file("data"), "SELECT SUM(id) FROM t")).isEqualTo("5");
    }

    @Test
    void anImportCreatesADirectoryInItsDialect() throws Exception {
        succeed(
                "import",
                file("data"),
                Files.writeString(folder.resolve("t.csv"), "id\n3\n"),
                "--table=t",
                "--create",
                "--key=id",
                "-Pdialect=postgresql");
        assertThat(answer(file("data"), IN_FORCE + ";" + UNDONE)).isEqualTo("postgresql 1");
    }

    @Test
    void aLaterConnectionChangesNothing() throws Exception {
        for (String url : List.of(memory, file("data"))) {
            assertThat(answer(url, IN_FORCE)).isEqualTo("sql");
            run(url + "?dialect=postgresql", FILL);
            assertThat(answer(url, IN_FORCE)).isEqualTo("sql");
            assertThat(written("dump", url)).doesNotContain("edition");
        }
    }

    @Test
    void alterDatabaseReachesTheNextConnections() throws SQLException {
        assertThat(answer(memory, "ALTER DATABASE partita SET partita.dialect TO 'PostgreSQL'; SHOW dialect"))
                .isEqualTo("sql");
        run(memory, "ALTER DATABASE postgres SET TIME ZONE 'Asia/Tokyo'");
        assertThat(answer(memory, IN_FORCE + "; SET TIME ZONE 'UTC'; RESET timezone; SHOW timezone"))
                .isEqualTo("postgresql Asia/Tokyo");
        assertThat(answer(memory + "?timeZone=Europe/Oslo", "SHOW timezone")).isEqualTo("Europe/Oslo");
        run(memory + "?tablePrefix=a_", "ALTER DATABASE partita SET dialect = sql");
        assertThat(answer(memory + "?tablePrefix=a_", IN_FORCE)).isEqualTo("sql");
        assertThat(answer(memory, IN_FORCE + "; ALTER DATABASE partita RESET ALL"))
                .isEqualTo("postgresql");
        assertThat(answer(memory, IN_FORCE)).isEqualTo("sql");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ALTER DATABASE partita SET dialect = mysql      | 22023
        ALTER DATABASE partita SET timezone = Mars      | 22023
        ALTER DATABASE partita SET search_path = public | 0AP02
        ALTER DATABASE partita RENAME TO shop           | 42601
        ALTER DATABASE partita SET LOCAL dialect = sql  | 42601
        ALTER DATABASE IF FULL SET dialect = sql        | 42601
        ALTER DATABASE nowhere SET dialect = sql        | 3D000
        BEGIN; ALTER DATABASE partita SET dialect = sql | 25001
        """)
    void aWrongChangeIsRefused(String script, String state) throws SQLException {
        assertThat(answer(memory, script)).startsWith(state);
        assertThat(answer(memory, IN_FORCE)).isEqualTo("sql");
    }

    @Test
    void aNewDatabaseInherits() throws SQLException {
        run(memory + "?dialect=postgresql", "CREATE DATABASE heir; ALTER DATABASE partita RESET ALL");
        assertThat(answer(memory + "?database=heir", IN_FORCE)).isEqualTo("postgresql");
        run(memory, "DROP DATABASE heir; CREATE DATABASE heir");
        assertThat(answer(memory + "?database=heir", IN_FORCE)).isEqualTo("sql");
    }

    @Test
    void aDumpGivesItsSettingsOnlyToAnEmptyDatabase() throws Exception {
        run(
                memory + "?dialect=postgresql",
                FILL
                        + "; CREATE TABLE log (id SERIAL, what TEXT); CREATE VIEW v AS SELECT id FROM t; ALTER DATABASE partita SET timezone = '+02:00'");
        Path dump = folder.resolve("dump.sql");
        succeed("dump", memory, "-o", dump);
        assertThat(succeed("sql", memory + "copy", "-f", dump)).doesNotContain("keeps its");
        assertThat(written("dump", memory + "copy")).isEqualTo(Files.readString(dump));
        assertThat(answer(memory + "copy", IN_FORCE + ";" + UNDONE)).isEqualTo("postgresql 2");

        run(memory + "used", "CREATE TABLE other (id INT PRIMARY KEY)");
        assertThat(succeed("sql", memory + "used", "-f", dump)).contains("keeps its dialect");
        assertThat(answer(memory + "used", IN_FORCE)).isEqualTo("sql");
    }

    @Test
    void aRestoreBringsBackTheSettingsOfEachDatabase() throws Exception {
        String archive = "--archive=" + folder.resolve("data/archive");
        run(file("data"), FILL + "; CREATE DATABASE shop; ALTER DATABASE shop SET dialect = postgresql");
        succeed(
                "sql",
                file("data"),
                "-e",
                "BACKUP DATABASE AS 'all'; ALTER TABLE t SET (pitr = true); ALTER DATABASE partita SET dialect = postgresql");

        succeed("backup", "restore", archive, "--backup=all", "--url", file("copy"));
        assertThat(answer(file("copy"), IN_FORCE + ";" + UNDONE)).isEqualTo("sql 2");
        assertThat(answer(file("copy") + "?database=shop", IN_FORCE)).isEqualTo("postgresql");

        succeed("backup", "restore", archive, "--url", memory);
        assertThat(answer(memory, IN_FORCE + ";" + UNDONE)).isEqualTo("postgresql 2");

        run(memory + "used", "CREATE TABLE other (id INT PRIMARY KEY)");
        assertThat(succeed("backup", "restore", archive, "--url", memory + "used"))
                .contains("because it had tables");
        assertThat(answer(memory + "used", IN_FORCE)).isEqualTo("sql");
    }

    @Test
    void theShellListsAndChangesDatabases() {
        assertThat(succeed("sql", "--format=csv", "-e", """
                CREATE DATABASE shop;
                \\l
                \\c shop
                \\c
                CREATE TABLE t (id INT PRIMARY KEY);
                \\c partita
                \\conninfo
                CREATE TABLE t (id INT PRIMARY KEY); DROP DATABASE shop;
                """))
                .containsSubsequence(
                        "\"partita\"\n\"shop\"\n", "database shop, dialect sql", "database partita, dialect sql");
        assertThat(CommandRun.of("sql", "-e", "BEGIN;\n\\c partita").errors()).contains("COMMIT or ROLLBACK first");
        assertThat(succeed("sql", "-Pdialect=partiql", "-e", "\\l")).contains("partita");
        CommandRun lost = CommandRun.of("sql", "--continue", "-e", "\\c nowhere\nSELECT 42");
        assertThat(lost.errors()).contains("3D000");
        assertThat(lost.output()).isEmpty();
    }

    @Test
    void anImportCreatesATableWithoutAKey() throws Exception {
        Path people = Files.writeString(folder.resolve("people.csv"), "id,name\n1,Ann\n1,Ann\n");
        succeed("import", memory, people, "--table", "people", "--create");
        assertThat(answer(memory, "SELECT SUM(id) FROM people")).isEqualTo("2");
    }

    @Test
    void theLastBackupOfADroppedTableIsSound() throws Exception {
        run(
                file("data"),
                "CREATE TABLE gone (id INT PRIMARY KEY) WITH (pitr = true); INSERT INTO gone VALUES (1); DROP TABLE gone");
        assertThat(succeed("backup", "verify", "--url", file("data"))).contains("gone: sound");
    }
}
