package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.faults.processes.Request.Outcome;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All processes are stopped and started again, one after the other, and no client is told of a failure. */
@Tag("cluster")
class RollingRestartTest {
    private static final int CLIENTS = 6;
    private static final int WRITES = 200;
    private static final int TRANSACTIONS = 200;

    @TempDir
    private Path directory;

    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void nobodyNotices() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            restartAll(cluster, () -> {});
        }
    }

    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void transactionsBeginWhenTheLastNodeIsUpgraded() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            install(cluster, ReleasedJar.of("0.1.0"));
            restartAll(
                    cluster,
                    () -> assertThatThrownBy(() -> commitTwoItems(cluster))
                            .hasMessageContaining("has no transactions"));
            commitTwoItems(cluster);
            checkTransactions(cluster, true);
        }
    }

    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void snapshotsBeginWhenTheLastNodeIsUpgraded() throws Exception {
        upgradeBesideTransactions(ReleasedJar.of("0.2.0"), false);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void upgradesFromTheLastRelease() throws Exception {
        upgradeBesideTransactions(ReleasedJar.of(ReleasedJar.LAST), true);
    }

    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void upgradesFromTheReleaseBeforeOrderedKeys() throws Exception {
        upgradeBesideTransactions(ReleasedJar.of("0.3.0"), true);
    }

    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void upgradesFromTheReleaseBeforeConversions() throws Exception {
        upgradeBesideTransactions(ReleasedJar.of("0.4.0"), true);
    }

    /** Two holders of one lock would overwrite each other's balances. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void noLockTimesOut(boolean isUpgrade) throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            if (isUpgrade) {
                install(cluster, ReleasedJar.of("0.5.0"));
            }
            cluster.start();
            try (LockingTransfers transfers = new LockingTransfers(cluster)) {
                for (int node = 0; node < cluster.size(); node++) {
                    transfers.awaitCommits(TRANSACTIONS);
                    cluster.node(node).stop();
                    cluster.node(node).awaitEnd();
                    transfers.awaitCommits(TRANSACTIONS);
                    cluster.node(node).install(System.getProperty("java.class.path"));
                    cluster.node(node).start();
                    cluster.awaitReady(node);
                }
                // Only a cluster whose locks lie with their rows takes the option.
                Eventually.holds(
                        () -> assertThatCode(() -> transfers.place("colocated")).doesNotThrowAnyException());
                transfers.awaitCommits(TRANSACTIONS);
                assertThat(transfers.finish()).noneMatch(failure -> failure.startsWith("55P03"));
            }
        }
    }

    /** All clients begin at the upgraded node, which can run no draft yet. */
    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void migrationsGoOnBeforeTheClusterHasForks() throws Exception {
        String jar = ReleasedJar.of("0.5.0");
        // It stays open, because the threads of a driver outlive its connections.
        Driver released = new URLClassLoader(
                        new URL[] {Path.of(jar).toUri().toURL()}, ClassLoader.getPlatformClassLoader())
                .loadClass("io.partita.jdbc.PartitaDriver")
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance();
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            cluster.node(1).install(jar);
            cluster.node(2).install(jar);
            int port = FreePorts.one();
            cluster.addOptions(0, "pg-port = " + port + "\nedition = 2\n");
            cluster.start();
            String all = cluster.patientUrlOfAll();
            String upgraded = cluster.patientUrlOfOnly(0);
            Driver current = DriverManager.getDriver(all);
            migrate(current, all, "in_session");
            migrate(current, all + "&execution=driver", "in_driver");
            migrate(released, upgraded + "&execution=server", "of_released");
            String ofPort = "jdbc:postgresql://127.0.0.1:" + port + "/partita?user=any";
            migrate(DriverManager.getDriver(ofPort), ofPort, "at_port");
            assertThatThrownBy(() -> migrate(current, upgraded, "refused"))
                    .hasMessageContaining("finish the upgrade")
                    .hasFieldOrPropertyWithValue("SQLState", "42P99");
            try (Connection connection = DriverManager.getConnection(all);
                    Statement statement = connection.createStatement()) {
                assertThat(statement.executeUpdate("DELETE FROM refused")).isZero();
            }
        }
    }

    private static void migrate(Driver driver, String url, String table) throws SQLException {
        try (Connection connection = driver.connect(url + "&edition=2&maxIntermediateBytes=200000", new Properties());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + table + " (id INT PRIMARY KEY, wide TEXT)");
            // So many rows do not fit one commit with that memory.
            executeAcrossHandovers(
                    statement,
                    "INSERT INTO " + table + " SELECT n, repeat('x', 1000) FROM generate_series(2, 1000) g (n)");
            connection.setAutoCommit(false);
            statement.execute("INSERT INTO " + table + " VALUES (1, 'x')");
            statement.execute("ALTER TABLE " + table + " ADD n INT DEFAULT 7");
            connection.commit();

            assertThat(statement.executeUpdate("DELETE FROM " + table + " WHERE id IN (1, 1000) AND n = 7"))
                    .isEqualTo(2);
        }
    }

    /** Nodes of 0.5.0 hand leadership over soon after their start, and do not wait for the holders of locks. */
    private static void executeAcrossHandovers(Statement statement, String text) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                statement.execute(text);
                return;
            } catch (SQLException failure) {
                if (attempt == 3 || !failure.getMessage().contains("has lost the lock of the table")) {
                    throw failure;
                }
            }
        }
    }

    private void upgradeBesideTransactions(String jar, boolean hasSnapshots) throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            install(cluster, jar);
            restartAll(
                    cluster,
                    () -> assertThatCode(() -> checkTransactions(cluster, hasSnapshots))
                            .doesNotThrowAnyException());
            commitTwoItems(cluster);
            TransactionLoad.dropTables(cluster);
            checkTransactions(cluster, true);
        }
    }

    private static void install(ProcessCluster cluster, String jar) {
        for (int node = 0; node < cluster.size(); node++) {
            cluster.node(node).install(jar);
        }
    }

    private static void checkTransactions(ProcessCluster cluster, boolean hasSnapshots) throws Exception {
        try (TransactionLoad transactions = new TransactionLoad(cluster, 1, hasSnapshots)) {
            transactions.awaitAnswers(TRANSACTIONS);
            transactions.check();
        }
    }

    private static void commitTwoItems(ProcessCluster cluster) throws SQLException {
        try (Connection connection = DriverManager.getConnection(cluster.patientUrl(0));
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("INSERT INTO things (id, n) VALUES ('one', 1), ('other', 2)");
            connection.commit();
        }
    }

    private static void restartAll(ProcessCluster cluster, Runnable beforeTheLast) throws Exception {
        cluster.start();
        List<Request> history;
        String summary;
        try (Load load = new Load(cluster, CLIENTS, 1)) {
            load.awaitWrites(WRITES);
            restart(cluster, load, 0);
            restart(cluster, load, 1);
            beforeTheLast.run();
            restart(cluster, load, 2);
            history = load.stop();
            summary = load.summary();
        }
        System.out.println("RollingRestartTest: " + summary);
        assertThat(history)
                .as("%s", summary)
                .isNotEmpty()
                .filteredOn(request -> request.outcome() != Outcome.DONE)
                .isEmpty();
        Map<String, Long> end = FinalState.read(cluster.patientUrlOfAll(), true);
        assertThat(new HistoryCheck(history, end).violations()).isEmpty();
    }

    private static void restart(ProcessCluster cluster, Load load, int node) throws Exception {
        Acknowledgements acknowledgements = load.acknowledgements();
        acknowledgements.begin();
        cluster.node(node).stop();
        cluster.node(node).awaitEnd();
        load.awaitWrites(WRITES);
        cluster.node(node).install(System.getProperty("java.class.path"));
        cluster.node(node).start();
        cluster.awaitReady(node);
        load.awaitWrites(WRITES);
        System.out.printf(
                "  %s was restarted; no write acknowledged for %.2f s at most%n",
                cluster.node(node).name(), acknowledgements.longestPause() / 1e9);
    }
}
