package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.api.table.TableDescription;
import io.partita.jdbc.PartitaStatement;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of a directory whose archive is elsewhere, and its restore when the directory is lost. */
@Tag("ci")
final class BackupCommandTest {
    @TempDir
    private Path directory;

    private String data;
    private Path archive;

    @BeforeEach
    void write() {
        archive = directory.resolve("archive");
        data = "jdbc:partita:file:" + directory.resolve("data") + "?archive=" + archive;
        sql(data, """
            CREATE TABLE orders (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, customer VARCHAR(20) NOT NULL, expires BIGINT) WITH (pitr = 7, stream = 'keys', ttl = expires);
            CREATE INDEX by_customer ON orders (customer);
            CREATE VIEW customers AS SELECT customer FROM orders;
            CREATE TABLE notes (id INT PRIMARY KEY);
            INSERT INTO orders (customer) VALUES ('ann'), ('bob');
            INSERT INTO notes VALUES (1)""");
    }

    private static String sql(Object url, String script) {
        return done("sql", url, "-P", "scanPolicy=allow", "--format", "csv", "-e", script);
    }

    private static String done(Object... words) {
        CommandRun run = CommandRun.of(words);
        assertThat(run.code()).as(run.errors()).isZero();
        return run.output();
    }

    private static String failed(int code, Object... words) {
        CommandRun run = CommandRun.of(words);
        assertThat(run.code()).as(run.errors()).isEqualTo(code);
        return run.output() + run.errors();
    }

    @Test
    void aTableIsRestoredFromABackupOrToATime() {
        assertThat(done("backup", "create", "orders", "--name", "first", "--url", data))
                .startsWith("Backup first (")
                .contains("has orders");
        sql(data, "DELETE FROM orders WHERE id = 1");
        String time = OffsetDateTime.now(ZoneOffset.ofHours(2)).toString().replace('T', ' ');
        sql(data, "TRUNCATE orders");

        done("backup", "restore", "orders", "--as", "both", "--backup", "first", "--url", data);
        done("backup", "restore", "orders", "--as", "one", "--at", time, "--url", data);
        assertThat(sql(data, "SELECT (SELECT COUNT(*) FROM \"both\") AS a, (SELECT MAX(customer) FROM one) AS b"))
                .contains("2,\"bob\"");
        assertThat(done("backup", "list", "orders", "--url", data).lines())
                .hasSize(3)
                .anyMatch(line -> line.contains("(continuous)"))
                .anyMatch(line -> line.contains(" first "));
        assertThat(done("backup", "verify", "--url", data)).contains("orders: sound");
        assertThat(directory.resolve("data/archive")).doesNotExist();
    }

    @Test
    void aDatabaseIsRestoredFromItsArchiveAlone() {
        Path restored = directory.resolve("restored");
        assertThat(failed(1, "backup", "restore", "--archive", archive, "--url", restored))
                .contains("neither a history nor a backup of notes; add --skip-missing");
        assertThat(restored).doesNotExist();
        done("backup", "create", "--url", data);
        sql(data, "INSERT INTO orders (customer) VALUES ('cy'); INSERT INTO notes VALUES (2)");

        assertThat(done("backup", "restore", "--archive", archive, "--url", restored))
                .contains("notes: as at ", ", from backup ");
        assertThat(sql(restored, "SHOW CREATE TABLE orders")).isEqualTo(sql(data, "SHOW CREATE TABLE orders"));
        assertThat(sql(
                        restored,
                        "INSERT INTO orders (customer) VALUES ('dan'); SELECT (SELECT COUNT(*) FROM customers) AS a, (SELECT id FROM orders WHERE customer = 'dan') AS b,"
                                + " (SELECT COUNT(*) FROM notes) AS c"))
                .contains("4,4,1");
        assertThat(failed(1, "backup", "restore", "--archive", archive, "--url", restored))
                .contains("restore into an empty one");
    }

    @Test
    void anArchiveWithSeveralDatabasesGivesTheirTimes() {
        done("backup", "create", "--url", data);
        String second = "jdbc:partita:file:" + directory.resolve("second") + "?archive=" + archive;
        sql(second, "CREATE TABLE later (id INT PRIMARY KEY); BACKUP DATABASE");

        List<String> ids = Pattern.compile("(\\S+) \\(up to \\S+Z\\)")
                .matcher(failed(2, "backup", "list", "--archive", archive))
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(ids)
                .hasSize(2)
                .filteredOn(id -> done("backup", "list", "--archive", archive, "--database", id)
                        .contains("later"))
                .hasSize(1);
    }

    @Test
    void aBackupDuringAChangeOfTheKeyBringsBackAllRows() throws SQLException {
        sql(data, "INSERT INTO notes SELECT n FROM GENERATE_SERIES(2, 100) AS g(n)");
        try (Connection connection = DriverManager.getConnection(data);
                Statement statement = connection.createStatement()) {
            statement.unwrap(PartitaStatement.class).setProgressListener((task, rows, total) -> {
                if (rows < total) {
                    sql(data, "BACKUP DATABASE AS 'night'");
                }
            });
            statement.execute("ALTER TABLE notes ALTER COLUMN id TYPE TEXT");
        }
        sql(data, "BACKUP TABLE orders");
        Path latest = directory.resolve("latest");
        Path named = directory.resolve("named");
        done("backup", "restore", "--archive", archive, "--url", latest);
        done("backup", "restore", "--archive", archive, "--backup", "night", "--url", named);

        assertThat(sql(latest, "SELECT COUNT(*) FROM notes")).contains("100");
        assertThat(sql(named, "SELECT COUNT(*) FROM notes")).contains("100");
    }

    @Test
    void aTableIsFoundAlthoughAChangeOfItsKeyHadJustFreedItsName() throws SQLException {
        try (StoreLease lease = lease(data)) {
            TableDescription notes = lease.items().describeTable("notes");
            lease.items()
                    .updateTable(new TableUpdate.Alter(
                            "notes",
                            SystemTable.FORMER + "notes",
                            notes.definition().schema(),
                            null,
                            notes.schemaStatus().version()));
        }
        sql(data, "BACKUP DATABASE AS 'night'");
        Path restored = directory.resolve("restored");

        done("backup", "restore", "notes", "--archive", archive, "--backup", "night", "--url", restored);

        assertThat(sql(restored, "SELECT 'rows: ' || COUNT(*) FROM notes")).contains("rows: 1");
    }

    @Test
    void aRestoredDatabaseHasItsCapacityAndItsResourcePolicies() throws SQLException {
        Path restored = directory.resolve("restored");
        sql(
                data,
                "ALTER TABLE notes SET (read_units = 50, min_write_units = 5, max_write_units = 20); ALTER TABLE orders SET (max_read_units = 7)");
        try (StoreLease lease = lease(data)) {
            lease.items().updateTable(new TableUpdate.SetPolicy("notes", ResourcePolicy.OF_TABLE, "{}", null));
        }
        done("backup", "create", "--url", data);
        done("backup", "restore", "--archive", archive, "--url", restored);

        String shown = "SHOW CREATE TABLE notes; SHOW CREATE TABLE orders";
        // The warm throughput grows again with use.
        assertThat(sql(restored, shown)).isEqualTo(sql(data, shown).replaceAll(", warm_\\w+ = \\d+", ""));
        try (StoreLease lease = lease("jdbc:partita:file:" + restored)) {
            assertThat(lease.items().definition("notes").settings().policies())
                    .containsOnlyKeys(ResourcePolicy.OF_TABLE);
        }
    }

    private static StoreLease lease(String url) throws SQLException {
        return SharedStores.OF_THIS_JVM.lease(
                ConnectionUrl.parse(url, new Properties()).target());
    }

    @Test
    void theTablesOfAPrefixComeBackWithTheirSequencesAndConstraints() {
        sql(data + "&tablePrefix=shop_", """
                CREATE TABLE owners (id SERIAL PRIMARY KEY, mail TEXT UNIQUE) WITH (pitr = true);
                CREATE TABLE pets (id SERIAL PRIMARY KEY, owner INT REFERENCES owners ON DELETE CASCADE) WITH (pitr = true);
                CREATE VIEW mails AS SELECT id, mail FROM owners;
                INSERT INTO owners (mail) VALUES ('ann'), ('bob');
                INSERT INTO pets (owner) VALUES (1);
                DELETE FROM owners WHERE id = 2""");
        String restored = "jdbc:partita:file:" + directory.resolve("restored") + "?tablePrefix=shop_";

        assertThat(done("backup", "restore", "--archive", archive, "--skip-missing", "--url", restored))
                .doesNotContain("guards", "warning", "not checked");
        assertThat(done(
                        "backup",
                        "restore",
                        "shop_pets",
                        "--as",
                        "shop_saved",
                        "--archive",
                        archive,
                        "--url",
                        restored))
                .contains("lacks the foreign key");

        assertThat(sql(restored, """
                DELETE FROM owners WHERE id = 1;
                INSERT INTO owners (mail) VALUES ('cy');
                SELECT id, (SELECT COUNT(*) FROM pets) AS a, (SELECT COUNT(*) FROM saved) AS b FROM mails""")).contains("3,0,1");
    }

    @Test
    void aTableThatIsRestoredAloneGoesOnWithItsNumbers() {
        Path restored = directory.resolve("restored");
        done("backup", "restore", "orders", "--archive", archive, "--url", restored);

        assertThat(sql(restored, "INSERT INTO orders (customer) VALUES ('cy'); SELECT id, customer FROM orders"))
                .contains("3,\"cy\"");
    }

    @Test
    void aHistoryThatWasSwitchedOffLeavesTheBackupsOfTheArchiveUsable() {
        done("backup", "create", "--url", data);
        OffsetDateTime time = OffsetDateTime.now(ZoneOffset.UTC);
        sql(data, "ALTER TABLE orders SET (pitr = false)");

        done("backup", "verify", "--archive", archive);
        done("backup", "restore", "--archive", archive, "--at", time, "--url", directory.resolve("restored"));
        assertThat(sql(directory.resolve("restored"), "SELECT * FROM customers"))
                .contains("ann", "bob");
    }

    @Test
    void aTableThatTheStoreHasRestoredKeepsTheSequenceOfItsSource() throws SQLException {
        try (StoreLease lease = lease(data)) {
            lease.items().backups().restore(RestoreRequest.at("orders", null, "newer"));
        }

        assertThat(
                        sql(
                                data,
                                "DROP TABLE orders CASCADE; INSERT INTO newer (customer) VALUES ('cy'); SELECT COUNT(*) AS n FROM newer"))
                .contains("\n3");
    }

    @Test
    void aDamagedFileIsNamedAndLeavesNoTable() throws IOException {
        Path damaged;
        try (Stream<Path> files = Files.walk(archive)) {
            damaged = files.filter(file -> file.toString().endsWith(".0"))
                    .max(Comparator.comparing(Path::getFileName))
                    .orElseThrow();
        }
        Files.write(damaged, new byte[] {1}, StandardOpenOption.APPEND);
        String finding = damaged.getFileName() + " of the archive " + archive + " is damaged";
        Path restored = directory.resolve("restored");

        assertThat(failed(1, "backup", "verify", "--archive", archive)).contains(finding);
        assertThat(failed(1, "backup", "verify", "--url", data)).contains(finding);
        assertThat(failed(1, "backup", "restore", "--archive", archive, "--skip-missing", "--url", restored))
                .contains(finding);
        assertThat(sql(restored, "SHOW TABLES").lines()).hasSize(1);
    }

    @Test
    void wrongUsageNamesTheCure() {
        assertThat(failed(2, "backup", "create", "--url", data, "-P", "readOnly=true"))
                .contains("read-only");
        assertThat(failed(2, "backup", "list")).contains("either --url of a database, or --archive");
        assertThat(failed(2, "backup", "create", "--url", directory.resolve("typo")))
                .contains("there is no database in");
        assertThat(failed(2, "backup", "restore", "orders", "--url", data)).contains("--as");
        assertThat(failed(2, "backup", "restore", "orders", "--as", "old", "--at", "yesterday", "--url", data))
                .contains("such as 2026-05-17T09:30:00Z");
        assertThat(failed(1, "backup", "restore", "orders", "--as", "old", "--at", "2020-01-01 00:00", "--url", data))
                .contains("must be within");
        assertThat(failed(1, "backup", "list", "--archive", directory)).contains("holds no archive");
        assertThat(failed(1, "backup", "verify", "notes", "--url", data))
                .contains("neither a backup nor point-in-time recovery");
    }
}
