package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.partita.faults.processes.LockingTransfers.Connector;
import io.partita.faults.processes.Request.Outcome;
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
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void upgradesFromTheLastRelease() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            cluster.installLastRelease();
            restartAll(
                    cluster,
                    () -> assertThatCode(() -> checkTransactions(cluster)).doesNotThrowAnyException());
            commitTwoItems(cluster);
            TransactionLoad.dropTables(cluster);
            checkTransactions(cluster);
        }
    }

    /** Two holders of one lock would overwrite each other's balances. */
    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void noLockTimesOut() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            cluster.start();
            try (LockingTransfers transfers = new LockingTransfers(cluster)) {
                for (int node = 0; node < cluster.size(); node++) {
                    restart(cluster, transfers, node);
                }
                assertThat(transfers.finish()).noneMatch(failure -> failure.startsWith("55P03"));
            }
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void driversOfBothReleasesLoseNoTransferInAnUpgrade() throws Exception {
        List<Connector> drivers = List.of(DriverManager::getConnection, driverOfLastRelease());
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            cluster.installLastRelease();
            cluster.start();
            try (LockingTransfers transfers = new LockingTransfers(cluster, drivers)) {
                for (int node = 0; node < cluster.size(); node++) {
                    restart(cluster, transfers, node);
                }
                assertThat(transfers.finish()).noneMatch(failure -> failure.startsWith("55P03"));
            }
        }
    }

    @Test
    @Tag("extended")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void driversOfBothReleasesMigrateThroughNodesOfBoth() throws Exception {
        Connector released = driverOfLastRelease();
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            cluster.installLastRelease();
            cluster.node(0).install(System.getProperty("java.class.path"));
            cluster.start();
            for (int node = 0; node < 2; node++) {
                migrate(DriverManager::getConnection, cluster.patientUrlOfOnly(node), "of_current_" + node);
                migrate(released, cluster.patientUrlOfOnly(node), "of_released_" + node);
            }
        }
    }

    /** It connects as the manual of its release says, and stays open, because the threads of a driver outlive its connections. */
    private static Connector driverOfLastRelease() throws Exception {
        URL jar = Path.of(ReleasedJar.of(ReleasedJar.LAST)).toUri().toURL();
        Driver released = new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader())
                .loadClass("io.partita.jdbc.PartitaDriver")
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance();
        return url -> released.connect(url + "&edition=3", new Properties());
    }

    private static void restart(ProcessCluster cluster, LockingTransfers transfers, int node) throws Exception {
        transfers.awaitCommits(TRANSACTIONS);
        cluster.node(node).stop();
        cluster.node(node).awaitEnd();
        transfers.awaitCommits(TRANSACTIONS);
        cluster.node(node).install(System.getProperty("java.class.path"));
        cluster.node(node).start();
        cluster.awaitReady(node);
        transfers.awaitCommits(TRANSACTIONS);
    }

    private static void migrate(Connector driver, String url, String table) throws SQLException {
        try (Connection connection = driver.connect(url + "&maxIntermediateBytes=200000");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + table + " (id INT PRIMARY KEY, wide TEXT)");
            // So many rows do not fit one commit with that memory.
            statement.execute(
                    "INSERT INTO " + table + " SELECT n, repeat('x', 1000) FROM generate_series(2, 1000) g (n)");
            connection.setAutoCommit(false);
            statement.execute("INSERT INTO " + table + " VALUES (1, 'x')");
            statement.execute("ALTER TABLE " + table + " ADD n INT DEFAULT 7");
            connection.commit();

            assertThat(statement.executeUpdate("DELETE FROM " + table + " WHERE id IN (1, 1000) AND n = 7"))
                    .isEqualTo(2);
        }
    }

    private static void checkTransactions(ProcessCluster cluster) throws Exception {
        try (TransactionLoad transactions = new TransactionLoad(cluster, 1)) {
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
