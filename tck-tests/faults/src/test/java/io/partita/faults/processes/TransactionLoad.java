package io.partita.faults.processes;

import io.partita.faults.history.ListHistory;
import io.partita.faults.history.SchemaHistory;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Clients that run transactions until they are stopped, one at each node, which coordinates them while it can. */
final class TransactionLoad implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long PAUSE_NANOS = 10_000_000;

    /** Enough to split the partitions of the lists, and then to move them. */
    private static final int PADDING_ITEMS = 600;

    private final ProcessCluster cluster;
    private final ListHistory history = new ListHistory();
    private final List<CompletableFuture<Void>> ends = new ArrayList<>();
    private final SchemaHistory schemaHistory = new SchemaHistory();
    private final AtomicInteger padded = new AtomicInteger();

    private volatile boolean stopped;

    TransactionLoad(ProcessCluster cluster, long seed) throws SQLException {
        this.cluster = cluster;

        try (Connection connection = DriverManager.getConnection(cluster.patientUrlOfAll());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE lists (id STRING PARTITION KEY, kind STRING, INDEX by_kind (kind))");
            statement.execute(JdbcSchemaClient.TABLE);
            statement.execute("CREATE TABLE filler (id STRING PARTITION KEY)");
            statement.execute("CREATE TABLE accounts (id STRING PARTITION KEY, n NUMBER)");
            for (int i = 0; i < JdbcTransactionClient.ITEMS; i++) {
                statement.execute("INSERT INTO lists VALUE {'id': '" + i + "', 'kind': 'list', 'l': []}");
                statement.execute("INSERT INTO accounts VALUE {'id': '" + i + "', 'n': 0}");
            }
        }
        IntStream.range(0, cluster.size())
                .forEach(node -> ends.add(CompletableFuture.runAsync(
                        () -> run(node, seed + node), task -> new Thread(task, "transactions").start())));
    }

    /** Makes room for another load. */
    static void dropTables(ProcessCluster cluster) throws SQLException {
        try (Connection connection = DriverManager.getConnection(cluster.patientUrlOfAll());
                Statement statement = connection.createStatement()) {
            for (String table : List.of("lists", "shapes", "filler", "accounts")) {
                statement.execute("DROP TABLE " + table);
            }
        }
    }

    private void run(int node, long seed) {
        try (Connection connection =
                DriverManager.getConnection(cluster.urlFrom(node) + (node % 2 == 0 ? "" : "&execution=driver"))) {
            JdbcTransactionClient client = new JdbcTransactionClient(connection, history, seed);
            JdbcSchemaClient schemas = new JdbcSchemaClient(connection, schemaHistory, seed);
            while (!stopped) {
                client.step();
                schemas.step();
                pad(connection);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (SQLException e) {
            throw new AssertionError("a client has ended with " + e.getSQLState(), e);
        }
    }

    private void pad(Connection connection) throws SQLException {
        int number = padded.incrementAndGet();
        if (number <= PADDING_ITEMS) {
            connection.setAutoCommit(true);
            try (PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO lists VALUE {'id': ?, 'pad': ?}")) {
                insert.setString(1, "padding-" + number);
                insert.setString(2, "x".repeat(20_000));
                insert.executeUpdate();
            } catch (SQLException ofAFault) {
                // The other items are enough.
            }
        }
    }

    /** Waits until so many more transactions are answered. */
    void awaitAnswers(int count) {
        int enough = history.answered() + count;
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (history.answered() < enough) {
            ends.forEach(end -> end.getNow(null));
            pause(deadline, "transactions are not answered any more");
        }
    }

    private static void pause(long deadline, String otherwise) {
        if (System.nanoTime() > deadline) {
            throw new AssertionError(otherwise);
        }
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    /** Stops the clients, and fails unless their history is strictly serializable and no lock stays. */
    void check() throws SQLException {
        stopped = true;
        ends.forEach(CompletableFuture::join);
        try (Connection connection = DriverManager.getConnection(cluster.patientUrlOfAll())) {
            JdbcTransactionClient reader = new JdbcTransactionClient(connection, history, 0);
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            Map<String, List<Integer>> last = reader.readAll();
            while (last == null || !reader.audit()) {
                pause(deadline, "items stay locked");
                last = reader.readAll();
            }
            history.check(last);
            connection.setAutoCommit(true);
            System.out.printf(
                    "  %d added columns are in every row%n",
                    new JdbcSchemaClient(connection, schemaHistory, 0).check());
        }
        System.out.printf("  %,d answered transactions are strictly serializable%n", history.answered());
    }

    @Override
    public void close() {
        stopped = true;
        ends.forEach(end -> end.exceptionally(reportedByCheck -> null).join());
    }
}
