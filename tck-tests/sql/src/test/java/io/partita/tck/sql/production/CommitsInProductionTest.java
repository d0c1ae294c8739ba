package io.partita.tck.sql.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.engine.api.backup.Backup;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.backup.Job;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.system.SystemTable;
import io.partita.jdbc.PartitaStatement;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.preservation.Answers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stops a commit between its verdict and its folding. The driver executes it, so that the moment is exact. */
@Tag("ci")
@Tag("production")
@Timeout(600)
class CommitsInProductionTest {
    private static final int ROWS = 1_200;
    private static final String SETTINGS = "&dialect=postgresql";

    @TempDir
    private Path folder;

    private static void fill(Tenant tenant) throws SQLException {
        try (Client client = new Client(tenant.url() + SETTINGS)) {
            client.script("""
    CREATE TABLE bids (id INT PRIMARY KEY, price INT)
    CREATE TABLE notes (id INT PRIMARY KEY, bid INT REFERENCES bids)
    CREATE TABLE junk (id INT PRIMARY KEY, code INT UNIQUE)
    INSERT INTO bids SELECT n, 1 FROM generate_series(0, %d) g (n)""".formatted(ROWS));
        }
        tenant.protect();
    }

    private static void migrate(Tenant tenant, ThrowingCallable halfWay) throws SQLException {
        List<Optional<Throwable>> outcomes = new ArrayList<>();
        try (Client client = new Client(tenant.url() + SETTINGS + "&execution=driver")) {
            client.statement().unwrap(PartitaStatement.class).setProgressListener((stage, done, total) -> {
                if (stage.equals("committing") && outcomes.isEmpty()) {
                    outcomes.add(Optional.ofNullable(catchThrowable(halfWay)));
                }
            });
            client.script("""
    BEGIN
    ALTER TABLE bids ADD note TEXT
    UPDATE bids SET price = price * 100
    DELETE FROM bids WHERE id = 0
    CREATE INDEX by_price ON bids (price)
    DROP TABLE junk
    CREATE TABLE lots (id INT PRIMARY KEY, code INT UNIQUE)
    INSERT INTO lots VALUES (1, 1)
    COMMIT""");
        }
        assertThat(outcomes).containsExactly(Optional.empty());
    }

    private static void assertMigrated(Map<Item, Long> bids) {
        assertThat(bids.keySet().stream()
                        .collect(Collectors.groupingBy(bid -> bid.get("price"), Collectors.counting())))
                .isEqualTo(Map.of(AttributeValue.of(100), (long) ROWS));
    }

    /** It sends no SQL, because a statement would finish the commit. */
    private static void awaitEnd(Tenant tenant, String table) throws Exception {
        Eventually.holds(() -> assertThatCode(() -> assertThat(tenant.store()
                                .describeTable(table)
                                .definition()
                                .schema()
                                .isChanging())
                        .as("%s is changing", table)
                        .isFalse())
                .doesNotThrowAnyException());
    }

    private static void awaitMigrated(Tenant tenant) throws Exception {
        assertMigrated(tenant.items("bids"));
        awaitEnd(tenant, "bids");
        assertThat(tenant.contents()).containsOnlyKeys("bids", "notes", "lots");
        assertThat(tenant.store().describeTable("bids").definition().index("by_price"))
                .isPresent();
    }

    @Test
    void aServerFinishesTheCommitByItself() throws Exception {
        try (Production production = new Production(folder, 1);
                Tenant tenant = production.newDatabase()) {
            fill(tenant);
            migrate(tenant, production::killFirst);
            production.restart();
            awaitMigrated(tenant);
        }
    }

    @Test
    @Tag("extended")
    @Tag("cluster")
    void theOtherNodesFinishTheCommit() throws Exception {
        try (Production production = new Production(folder, 3);
                Tenant tenant = production.newDatabase()) {
            fill(tenant);
            migrate(tenant, production::killFirst);
            awaitMigrated(tenant);
            production.restart();
        }
    }

    @Test
    void backupsOfAServerHaveTheWholeCommit() throws Exception {
        backUpHalfWay(1);
    }

    @Test
    @Tag("extended")
    @Tag("cluster")
    void backupsOfThreeNodesHaveTheWholeCommit() throws Exception {
        backUpHalfWay(3);
    }

    private void backUpHalfWay(int processes) throws Exception {
        try (Production production = new Production(folder, processes);
                Tenant tenant = production.newDatabase()) {
            fill(tenant);
            Backups backups = tenant.store().backups();
            List<Backup> ofTable = new ArrayList<>();
            migrate(tenant, () -> {
                FutureTask<Boolean> begun = new FutureTask<>(() -> {
                    tenant.beginBackup();
                    Eventually.holds(() -> assertThat(backups.list("bids")).isNotEmpty());
                    return ofTable.addAll(backups.create("bids", "alone"));
                });
                new Thread(begun).start();
                begun.get();
            });
            assertThat(tenant.restoreBackups()).containsExactly(tenant.contents());
            assertThat(backups.await(
                            Job.Kind.BACKUP, "bids", ofTable.get(0).id().label(), items -> {}))
                    .isEqualTo(ROWS);
            assertMigrated(tenant.restore("bids", " FROM BACKUP 'alone'"));
        }
    }

    /** Starts a server on the data and the archive of a server of 0.5.0. {@code left-by-0.5.0.sql} has filled them. */
    private Production onDataOfOlderRelease() throws Exception {
        Process tar = new ProcessBuilder(
                        "tar", "-xzf", "src/test/resources/production/left-by-0.5.0.tgz", "-C", folder.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).isZero();
        return new Production(folder, 1);
    }

    @Test
    void tablesThatAnOlderReleaseLeftStuckComeBack() throws Exception {
        try (Production production = onDataOfOlderRelease();
                Tenant tenant = new Tenant(production, "app1")) {
            awaitEnd(tenant, "rates");
            awaitEnd(tenant, "docs");
            assertThat(tenant.store().listTables()).noneMatch(table -> table.startsWith(SystemTable.JOURNAL));
            try (Connection client = DriverManager.getConnection(tenant.urlOfPort())) {
                assertThat(Answers.run(client, "INSERT INTO rates VALUES (2)", "SELECT * FROM rates"))
                        .isEqualTo("2");
                assertThat(Answers.run(client, "SELECT length(b), n, state FROM docs ORDER BY id"))
                        .isEqualTo("409590 null null 5 1 new");
            }
        }
    }

    @Test
    void aJobOfAnOlderReleaseRestoresOnlyWhatFits() throws Exception {
        try (Production production = onDataOfOlderRelease();
                Tenant tenant = new Tenant(production, "app1");
                Connection client = DriverManager.getConnection(tenant.url() + SETTINGS)) {
            Answers.run(client, "ALTER TABLE own DROP CONSTRAINT c", "ALTER TABLE own ADD CONSTRAINT c CHECK (n > 15)");
            assertThat(Answers.run(client, "UNDO JOB gone", "SELECT n FROM own"))
                    .isEqualTo("21");
            assertThat(Answers.run(client, "SHOW JOB gone")).contains("23514");
            Answers.run(client, "ALTER TABLE own ALTER n TYPE INT USING n * 100");
            assertThat(Answers.attempt(client, "UNDO JOB gone")).startsWith("!55000");
        }
    }
}
