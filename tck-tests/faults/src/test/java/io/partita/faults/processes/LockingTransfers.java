package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Clients that move money between a few accounts, which they lock in order with {@code FOR UPDATE}. */
final class LockingTransfers implements AutoCloseable {
    private static final int ACCOUNTS = 6;

    private final String url;
    private final Set<String> failures = ConcurrentHashMap.newKeySet();

    private final List<CompletableFuture<Void>> clients = new ArrayList<>();
    private final AtomicLong longestNanos = new AtomicLong();
    private volatile boolean isStopped;

    /** The commits of the clients of each driver. */
    private final List<AtomicLong> commits = new ArrayList<>();

    private final AtomicLong failed = new AtomicLong();

    /** Opens connections with one driver. */
    interface Connector {
        Connection connect(String url) throws SQLException;
    }

    LockingTransfers(ProcessCluster cluster) throws SQLException {
        this(cluster, List.of(DriverManager::getConnection));
    }

    /** Each driver has a client at each node. */
    LockingTransfers(ProcessCluster cluster, List<Connector> drivers) throws SQLException {
        this.url = cluster.patientUrlOfAll();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE accounts (id INT PRIMARY KEY, balance INT, moves INT)");
            statement.execute("CREATE INDEX by_balance ON accounts (balance)");
            for (int id = 0; id < ACCOUNTS; id++) {
                statement.execute("INSERT INTO accounts VALUES (" + id + ", 0, 0)");
            }
        }
        for (Connector driver : drivers) {
            AtomicLong ofDriver = new AtomicLong();
            commits.add(ofDriver);
            for (int node = 0; node < cluster.size(); node++) {
                Random random = new Random(clients.size());
                String own = cluster.patientUrlOfOnly(node, (node + 1) % cluster.size()) + "&writeLocks=true";
                clients.add(CompletableFuture.runAsync(
                        () -> run(driver, own, random, ofDriver), task -> new Thread(task, "transfers").start()));
            }
        }
    }

    private void run(Connector driver, String address, Random random, AtomicLong ofDriver) {
        while (!isStopped) {
            try (Connection connection = driver.connect(address);
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                while (!isStopped) {
                    long begun = System.nanoTime();
                    int from = random.nextInt(ACCOUNTS - 1);
                    add(statement, from, -1);
                    add(statement, random.nextInt(from + 1, ACCOUNTS), 1);
                    connection.commit();
                    ofDriver.incrementAndGet();
                    longestNanos.accumulateAndGet(System.nanoTime() - begun, Math::max);
                }
            } catch (SQLException failure) {
                failed.incrementAndGet();
                failures.add(failure.getSQLState() + " " + failure.getMessage());
            }
        }
    }

    private static void add(Statement statement, int account, int amount) throws SQLException {
        int balance = number(statement, "SELECT balance FROM accounts WHERE id = " + account + " FOR UPDATE");
        statement.execute(
                "UPDATE accounts SET balance = " + (balance + amount) + ", moves = moves + 1 WHERE id = " + account);
    }

    private static int number(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return row.getInt(1);
        }
    }

    /** Waits for so many more commits, of which each driver has an equal share. */
    void awaitCommits(int count) throws Exception {
        List<Long> enough = commits.stream()
                .map(each -> each.get() + count / commits.size())
                .toList();
        for (int driver = 0; driver < commits.size(); driver++) {
            AtomicLong ofDriver = commits.get(driver);
            long least = enough.get(driver);
            Eventually.holds(
                    () -> assertThat(ofDriver).as("commits beside %s", failures).hasValueGreaterThanOrEqualTo(least));
        }
    }

    void place(String placement) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER TABLE accounts SET (placement = '" + placement + "')");
        }
    }

    /** The replica sets that have the accounts or their index. */
    Set<Integer> replicaSets() throws SQLException {
        Set<Integer> sets = new TreeSet<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW PARTITIONS accounts")) {
            while (rows.next()) {
                sets.add(rows.getInt("replica_set"));
            }
        }
        return sets;
    }

    Set<String> failures() {
        return failures;
    }

    /** The longest transaction since the last call. */
    Duration takeLongest() {
        return Duration.ofNanos(longestNanos.getAndSet(0));
    }

    /** Stops the clients, checks that no money and no commit was lost, and returns the SQLSTATEs and messages of their failures. */
    Set<String> finish() throws SQLException {
        close();
        try (Connection connection = DriverManager.getConnection(url + "&scanPolicy=allow");
                Statement statement = connection.createStatement()) {
            assertThat(number(statement, "SELECT SUM(balance) FROM accounts")).isZero();
            assertThat(number(statement, "SELECT COUNT(*) + SUM(balance) FROM accounts.by_balance"))
                    .isEqualTo(ACCOUNTS);
            long acknowledged = commits.stream().mapToLong(AtomicLong::get).sum();
            // A transfer that has failed may have an unknown outcome.
            assertThat((long) number(statement, "SELECT SUM(moves) FROM accounts"))
                    .isBetween(2 * acknowledged, 2 * (acknowledged + failed.get()));
        }
        return failures;
    }

    @Override
    public void close() {
        isStopped = true;
        clients.forEach(CompletableFuture::join);
    }
}
