package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Seeds;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/**
 * Three nodes with users and backups run transfers, migrations and moves for half an hour, under kills and split networks. The first node is never
 * killed, so it shows what a process leaks.
 */
@Tag("cluster")
@Tag("extended")
class LongRunTest {
    private static final Duration TIME = Duration.ofMinutes(Integer.getInteger("processes.minutes", 30));
    private static final Duration BETWEEN_FAULTS = Duration.ofSeconds(15);
    private static final List<Fault> FAULTS = List.of(Fault.KILL, Fault.KILL, Fault.ISOLATE, Fault.CUT, Fault.DEAFEN);
    private static final int TABLES = 4;

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 50, unit = TimeUnit.MINUTES)
    void nothingIsLostAndNothingLeaks() throws Exception {
        long seed = Seeds.one();
        try (ProcessCluster cluster =
                new ProcessCluster(directory, 3, "archive = " + directory.resolve("archive") + "\n").withUsers()) {
            cluster.start();
            String url = cluster.patientUrlOfAll();
            execute(
                    url,
                    "CREATE TABLE wallets (id STRING PARTITION KEY, n NUMBER)",
                    "INSERT INTO wallets VALUES ('from', 0), ('to', 0)",
                    "ALTER TABLE wallets SET (pitr = true)");
            try (Load load = new Load(cluster, 1, seed);
                    LockingTransfers transfers = new LockingTransfers(cluster);
                    DynamoDbClient sdk = sdk(cluster);
                    RepeatedWork payments =
                            new RepeatedWork("transfers of the SDK", Duration.ofMillis(50), _ -> pay(sdk));
                    RepeatedWork migrations =
                            new RepeatedWork("migrations", Duration.ofSeconds(2), number -> migrate(url, number));
                    RepeatedWork moves = new RepeatedWork(
                            "moves",
                            Duration.ofSeconds(20),
                            number -> transfers.place(number % 2 == 0 ? "spread" : "colocated"));
                    RepeatedWork backups = new RepeatedWork(
                            "backups",
                            Duration.ofSeconds(30),
                            _ -> execute(url, "DROP BACKUP IF EXISTS 'latest'", "BACKUP TABLE accounts AS 'latest'"))) {
                Random random = new Random(seed);
                Footprint early = suffer(cluster, random, TIME.dividedBy(6));
                Footprint late = early;
                for (int part = 1; part < 6; part++) {
                    late = suffer(cluster, random, TIME.dividedBy(6));
                }
                for (RepeatedWork work : List.of(payments, migrations, moves, backups)) {
                    work.finish();
                }
                transfers.awaitCommits(20);
                assertThat(transfers.finish()).noneMatch(failure -> failure.startsWith("XX000"));
                List<Request> history = load.stop();
                System.out.println("  " + load.summary());
                assertThat(new HistoryCheck(history, FinalState.read(url, true)).violations())
                        .isEmpty();
                assertThat(number(url, "SELECT SUM(n) FROM wallets")).isZero();
                assertThat(number(url, "SELECT MAX(n) FROM wallets"))
                        .isBetween(payments.done(), payments.done() + payments.failed());
                for (int table = 0; table < TABLES; table++) {
                    migrate(url, table);
                }
                assertLevel(early, late);
            }
        }
    }

    /** The margins are for the work that is under way at the moment, and for logs between two snapshots. */
    private static void assertLevel(Footprint early, Footprint late) {
        assertThat(late.heapMegabytes()).isLessThan(early.heapMegabytes() + 16);
        assertThat(late.threads()).isLessThan(early.threads() * 5 / 4);
        assertThat(late.openFiles()).isLessThan(early.openFiles() * 5 / 4);
        assertThat(late.diskMegabytes()).isLessThan(early.diskMegabytes() * 5 / 4);
    }

    private static Footprint suffer(ProcessCluster cluster, Random random, Duration time) throws Exception {
        int faults = 0;
        for (long start = System.nanoTime(); System.nanoTime() - start < time.toNanos(); faults++) {
            Fault fault = FAULTS.get(random.nextInt(FAULTS.size()));
            int victim = random.nextInt(fault == Fault.KILL ? 1 : 0, cluster.size());
            fault.begin(cluster, victim);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(500, 5_000)));
            fault.end(cluster, victim);
            new RecoveryProbe(cluster).await();
            LockSupport.parkNanos(BETWEEN_FAULTS.toNanos());
        }
        Footprint footprint = Footprint.of(cluster, 0);
        System.out.println("LongRunTest: after " + faults + " more faults, " + footprint);
        return footprint;
    }

    /** A migration that had been committed in part would leave a table without its view or its row, and fail the next one. */
    private static void migrate(String url, long number) throws SQLException {
        String table = "version_" + number % TABLES;
        try (Connection connection = DriverManager.getConnection(url + "&scanPolicy=allow");
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            boolean exists;
            try (ResultSet found = statement.executeQuery(
                    "SELECT 1 FROM information_schema.tables WHERE table_name = '" + table + "'")) {
                exists = found.next();
            }
            if (exists) {
                assertThat(statement.executeUpdate("UPDATE " + table + " SET n = n + 1 WHERE id = 1"))
                        .isOne();
                statement.execute("DROP VIEW " + table + "_view");
                statement.execute("DROP TABLE " + table);
            }
            statement.execute("CREATE TABLE " + table + " (id INT PRIMARY KEY, code INT UNIQUE)");
            statement.execute("INSERT INTO " + table + " VALUES (1, 1)");
            statement.execute("ALTER TABLE " + table + " ADD n INT NOT NULL DEFAULT 0");
            statement.execute("CREATE INDEX ON " + table + " (n)");
            statement.execute("CREATE VIEW " + table + "_view AS SELECT n FROM " + table);
            connection.commit();
        }
    }

    private static DynamoDbClient sdk(ProcessCluster cluster) {
        String[] key = cluster.key().split("[=&]", -1);
        return DynamoDbClient.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + cluster.clientPort(0)))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(key[1], key[3])))
                .build();
    }

    private static void pay(DynamoDbClient sdk) {
        sdk.transactWriteItems(request -> request.transactItems(adding("from", -1), adding("to", 1)));
    }

    private static TransactWriteItem adding(String wallet, int amount) {
        return TransactWriteItem.builder()
                .update(update -> update.tableName("wallets")
                        .key(Map.of("id", AttributeValue.fromS(wallet)))
                        .updateExpression("ADD n :amount")
                        .expressionAttributeValues(Map.of(":amount", AttributeValue.fromN(String.valueOf(amount)))))
                .build();
    }

    private static void execute(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        }
    }

    private static long number(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url + "&scanPolicy=allow");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }
}
