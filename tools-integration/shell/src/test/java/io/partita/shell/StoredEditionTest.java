package io.partita.shell;

import static io.partita.shell.EditionClients.FILL;
import static io.partita.shell.EditionClients.IN_FORCE;
import static io.partita.shell.EditionClients.UNDONE;
import static io.partita.shell.EditionClients.answer;
import static io.partita.shell.EditionClients.run;
import static io.partita.shell.EditionClients.succeed;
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
class StoredEditionTest {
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
    void aDirectoryGivesItsEditionToClientsThatNameNone() throws Exception {
        String url = file("data");
        run(url + "?edition=3&dialect=postgresql", FILL);
        succeed("import", url, Files.writeString(folder.resolve("t.csv"), "id\n3\n"), "--table=t");
        assertThat(succeed("sql", url, "--format=csv", "-e", UNDONE)).isEqualTo("n\n3\n");
        assertThat(written("export", url, "--query=SHOW edition", "--format=csv"))
                .contains("3");
        assertThat(answer(url, IN_FORCE + "; SHOW TABLES")).isEqualTo("3 postgresql t");
        assertThat(answer(url + "?tablePrefix=a_&cache=true", IN_FORCE)).isEqualTo("3 postgresql");
        assertThat(answer(url + "?edition=1", IN_FORCE)).isEqualTo("1 postgresql");
        assertThat(answer(url + "?dialect=sql", IN_FORCE)).isEqualTo("3 sql");
        PartitaDataSource source = new PartitaDataSource();
        source.setUrl(url);
        try (Connection connection = source.getConnection()) {
            assertThat(connection.unwrap(PartitaConnection.class).getProperty(ConnectionProperty.EDITION))
                    .isEqualTo("3");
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
        succeed("sql", file("data"), "-Pedition=3", "-f", script);

        assertThat(answer(file("data"), "SELECT SUM(id) FROM t")).isEqualTo("5");
    }

    @Test
    void anImportCreatesADirectoryInItsEdition() throws Exception {
        succeed(
                "import",
                file("data"),
                Files.writeString(folder.resolve("t.csv"), "id\n3\n"),
                "--table=t",
                "--create",
                "--key=id",
                "-Pedition=3");
        assertThat(answer(file("data"), UNDONE)).isEqualTo("1");
    }

    @Test
    void earlierEditionsStoreNothingAndALaterConnectionChangesNothing() throws Exception {
        for (String url : List.of(memory, file("data"))) {
            assertThat(answer(url + "?edition=2&dialect=postgresql", IN_FORCE)).isEqualTo("2 postgresql");
            run(url + "?edition=3", FILL);
            assertThat(answer(url, IN_FORCE)).isEqualTo("1 sql");
            assertThat(written("dump", url)).doesNotContain("edition");
        }
    }

    @Test
    void alterDatabaseReachesTheNextConnections() throws SQLException {
        assertThat(answer(memory, "ALTER DATABASE partita SET edition = 3; SHOW edition"))
                .isEqualTo("1");
        run(
                memory,
                "ALTER DATABASE partita SET partita.dialect TO 'PostgreSQL'; ALTER DATABASE postgres SET TIME ZONE 'Asia/Tokyo'");
        assertThat(answer(memory, IN_FORCE + "; SET TIME ZONE 'UTC'; RESET timezone; SHOW timezone"))
                .isEqualTo("3 postgresql Asia/Tokyo");
        assertThat(answer(memory + "?timeZone=Europe/Oslo", "SHOW timezone")).isEqualTo("Europe/Oslo");
        run(memory, "ALTER DATABASE partita RESET dialect");
        run(memory + "?tablePrefix=a_", "ALTER DATABASE partita SET edition = 2");
        assertThat(answer(memory + "?tablePrefix=a_", IN_FORCE)).isEqualTo("2 sql");
        assertThat(answer(memory, IN_FORCE + "; ALTER DATABASE partita RESET ALL"))
                .isEqualTo("3 sql");
        assertThat(answer(memory, IN_FORCE)).isEqualTo("1 sql");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER DATABASE partita SET edition = 4          | 22023
            ALTER DATABASE partita SET dialect = mysql      | 22023
            ALTER DATABASE partita SET timezone = Mars      | 22023
            ALTER DATABASE partita SET search_path = public | 0AP02
            ALTER DATABASE partita RENAME TO shop           | 42601
            ALTER DATABASE partita SET LOCAL edition = 2    | 42601
            ALTER DATABASE IF FULL SET edition = 2          | 42601
            ALTER DATABASE nowhere SET edition = 2          | 3D000
            BEGIN; ALTER DATABASE partita SET edition = 2   | 25001
            SET edition = 4                                 | 22023
            """)
    void aWrongChangeIsRefused(String script, String state) throws SQLException {
        assertThat(answer(memory + "?edition=3", script)).startsWith(state);
        assertThat(answer(memory, IN_FORCE)).isEqualTo("3 sql");
    }

    @Test
    void aNewDatabaseInheritsUnlessItsCreatorHasAnotherEdition() throws SQLException {
        run(
                memory + "?edition=3&dialect=postgresql",
                "CREATE DATABASE heir; SET edition = 2; CREATE DATABASE older; ALTER DATABASE partita RESET ALL");
        assertThat(answer(memory + "?database=heir", IN_FORCE)).isEqualTo("3 postgresql");
        assertThat(answer(memory + "?database=older", IN_FORCE)).isEqualTo("1 sql");
        run(memory, "DROP DATABASE heir; CREATE DATABASE heir; SET partita.edition = 3; CREATE DATABASE newer");
        assertThat(answer(memory + "?database=heir", IN_FORCE)).isEqualTo("1 sql");
        assertThat(answer(memory + "?database=newer", IN_FORCE)).isEqualTo("3 sql");
    }

    @Test
    void aDumpGivesItsSettingsOnlyToAnEmptyDatabase() throws Exception {
        run(
                memory + "?edition=3&dialect=postgresql",
                FILL
                        + "; CREATE TABLE log (id SERIAL, what TEXT); CREATE VIEW v AS SELECT id FROM t; ALTER DATABASE partita SET timezone = '+02:00'");
        Path dump = folder.resolve("dump.sql");
        succeed("dump", memory, "-o", dump);
        assertThat(succeed("sql", memory + "copy", "-f", dump)).doesNotContain("keeps its");
        assertThat(written("dump", memory + "copy")).isEqualTo(Files.readString(dump));
        assertThat(answer(memory + "copy", IN_FORCE + ";" + UNDONE)).isEqualTo("3 postgresql 2");

        run(memory + "used", "CREATE TABLE other (id INT PRIMARY KEY)");
        assertThat(succeed("sql", memory + "used", "-f", dump)).contains("keeps its edition");
        assertThat(answer(memory + "used", IN_FORCE)).isEqualTo("1 sql");
    }

    @Test
    void aRestoreBringsBackTheSettingsOfEachDatabase() throws Exception {
        String archive = "--archive=" + folder.resolve("data/archive");
        run(file("data") + "?edition=3", FILL + "; CREATE DATABASE shop; ALTER DATABASE shop SET edition = 2");
        succeed(
                "sql",
                file("data"),
                "-e",
                "BACKUP DATABASE AS 'all'; ALTER TABLE t SET (pitr = true); ALTER DATABASE partita SET dialect = postgresql");

        succeed("backup", "restore", archive, "--backup=all", "--url", file("copy"));
        assertThat(answer(file("copy"), IN_FORCE + ";" + UNDONE)).isEqualTo("3 sql 2");
        assertThat(answer(file("copy") + "?database=shop", IN_FORCE)).isEqualTo("2 sql");

        succeed("backup", "restore", archive, "--url", memory + "?edition=3");
        assertThat(answer(memory, IN_FORCE + ";" + UNDONE)).isEqualTo("3 postgresql 2");

        run(memory + "used", "CREATE TABLE other (id INT PRIMARY KEY)");
        assertThat(succeed("backup", "restore", archive, "--url", memory + "used"))
                .contains("because it had tables");
        assertThat(answer(memory + "used", IN_FORCE)).isEqualTo("1 sql");
    }

    @Test
    void theShellListsAndChangesDatabases() {
        assertThat(succeed("sql", "--format=csv", "-e", """
                SET edition = 3; CREATE DATABASE shop;
                \\l
                \\c shop
                \\c
                CREATE TABLE t (id INT PRIMARY KEY);
                \\c partita
                \\conninfo
                CREATE TABLE t (id INT PRIMARY KEY); DROP DATABASE shop;
                """))
                .containsSubsequence(
                        "\"partita\"\n\"shop\"\n",
                        "database shop, edition 3, dialect sql",
                        "database partita, edition 1");
        assertThat(CommandRun.of("sql", "-e", "BEGIN;\n\\c partita").errors()).contains("COMMIT or ROLLBACK first");
        assertThat(succeed("sql", "-Pdialect=partiql", "-e", "\\l")).contains("partita");
        CommandRun lost = CommandRun.of("sql", "--continue", "-e", "\\c nowhere\nSELECT 42");
        assertThat(lost.errors()).contains("3D000");
        assertThat(lost.output()).isEmpty();
    }

    @Test
    void aDumpKeepsTheMeaningsOfBothEditions() throws Exception {
        String script = folder.resolve("dump.sql").toString();
        String bills = """
CREATE TABLE %1$s (fee DECIMAL(6, 2), due INT CHECK (due <> FALSE), shown TEXT GENERATED ALWAYS AS ('E' || fee) STORED);
CREATE VIEW of_%1$s AS SELECT 'V' || fee AS shown FROM %1$s;
INSERT INTO %1$s (fee, due) VALUES (2.5, 1);
""";
        succeed(
                "sql",
                file("data") + "?edition=3",
                "-e",
                bills.formatted("third") + "SET edition = 1;" + bills.formatted("older")
                        + "UPDATE older SET note = 'undeclared'");
        succeed("dump", file("data"), "-o", script);
        succeed("sql", file("copy"), "-f", script);

        assertThat(
                        succeed(
                                "sql",
                                file("copy"),
                                "-e",
                                "SELECT t.fee, t.shown, v.shown, o.shown, w.shown, o.note FROM third t, of_third v, older o, of_older w"))
                .containsIgnoringWhitespaces("2.50 | E2.50 | V2.50 | E2.5 | V2.5 | undeclared");
    }

    @Test
    void anOlderDumpKeepsItsMeaningsInEdition3() throws Exception {
        run(
                memory,
                "CREATE TABLE t (id INT PRIMARY KEY, a INT[] CHECK (a[1] = 2)); INSERT INTO t (id, a, note) VALUES (1, [1, 2], 'undeclared')");
        Path dump = Files.writeString(
                folder.resolve("dump.sql"), written("dump", memory).replace("\n", "\r\n"));
        succeed("sql", memory + "copy?edition=3", "-f", dump);
        assertThat(answer(memory + "copy", IN_FORCE + "; SELECT note FROM t")).isEqualTo("3 sql undeclared");
    }

    @Test
    void anImportCreatesATableWithoutAKey() throws Exception {
        Path people = Files.writeString(folder.resolve("people.csv"), "id,name\n1,Ann\n1,Ann\n");
        succeed("import", memory + "?edition=3", people, "--table", "people", "--create");
        assertThat(answer(memory, "SELECT SUM(id) FROM people")).isEqualTo("2");
    }

    @Test
    void theLastBackupOfADroppedTableIsSound() throws Exception {
        run(
                file("data") + "?edition=3",
                "CREATE TABLE gone (id INT PRIMARY KEY) WITH (pitr = true); INSERT INTO gone VALUES (1); DROP TABLE gone");
        assertThat(succeed("backup", "verify", "--url", file("data"))).contains("gone: sound");
    }
}
