package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.TransactionOutcome;
import io.partita.jdbc.UnknownOutcomeException;
import io.partita.tck.fixtures.Eventually;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients transfer money in sessions while the nodes are restarted, and then killed. Each client has its own two accounts. */
@Tag("cluster")
@Tag("extended")
class SessionFailoverTest {
    private static final int NODES = 3;

    private final AtomicInteger transfers = new AtomicInteger();
    private final List<SQLException> failures = new CopyOnWriteArrayList<>();
    private volatile boolean isOver;

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void transfersAreNeitherLostNorDoubled(@TempDir Path directory) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ProcessCluster cluster = new ProcessCluster(directory, NODES)) {
            cluster.start();
            try (Connection connection = connect(cluster, 0);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE accounts (id INT PRIMARY KEY, n INT)");
                statement.execute("INSERT INTO accounts VALUES (1, 0), (-1, 0), (2, 0), (-2, 0), (3, 0), (-3, 0)");
                List<Future<Integer>> clients = IntStream.rangeClosed(1, NODES)
                        .mapToObj(id -> threads.submit(() -> transfer(connect(cluster, id), id)))
                        .toList();
                restartAll(cluster, RunningNode::stop);
                assertThat(failures).isEmpty();
                restartAll(cluster, RunningNode::kill);
                isOver = true;
                for (int id = 1; id <= NODES; id++) {
                    int committed = clients.get(id - 1).get();
                    assertThat(List.of(balance(statement, id), -balance(statement, -id)))
                            .containsOnly(committed);
                }
                System.out.println(transfers + " transfers; failures: "
                        + failures.stream().map(SQLException::getSQLState).toList());
            }
        } finally {
            isOver = true;
            threads.shutdownNow();
        }
    }

    private static Connection connect(ProcessCluster cluster, int first) throws SQLException {
        return DriverManager.getConnection(
                cluster.patientUrlOfOnly(first % NODES, (first + 1) % NODES, (first + 2) % NODES)
                        + "&execution=server&silenceTimeout=30");
    }

    private void restartAll(ProcessCluster cluster, Consumer<RunningNode> end) throws Exception {
        for (int node = 0; node < NODES; node++) {
            int before = transfers.get();
            Eventually.holds(() -> assertThat(transfers).hasValueGreaterThan(before + 30));
            end.accept(cluster.node(node));
            cluster.node(node).awaitEnd();
            cluster.node(node).start();
            cluster.awaitReady(node);
        }
    }

    private int transfer(Connection connection, int id) throws Exception {
        int committed = 0;
        try (connection;
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            while (!isOver) {
                try {
                    statement.execute("UPDATE accounts SET n = n - 1 WHERE id = " + -id);
                    statement.execute("UPDATE accounts SET n = n + 1 WHERE id = " + id);
                    connection.commit();
                    committed++;
                    transfers.incrementAndGet();
                } catch (UnknownOutcomeException unknown) {
                    failures.add(unknown);
                    PartitaConnection asking = connection.unwrap(PartitaConnection.class);
                    Eventually.holds(
                            () -> assertThat(asking.resolve(unknown.token())).isNotEqualTo(TransactionOutcome.UNKNOWN));
                    committed += asking.resolve(unknown.token()) == TransactionOutcome.COMMITTED ? 1 : 0;
                } catch (SQLException failure) {
                    failures.add(failure);
                    connection.rollback();
                }
            }
        }
        return committed;
    }

    private static int balance(Statement statement, int id) throws SQLException {
        ResultSet row = statement.executeQuery("SELECT n FROM accounts WHERE id = " + id);
        assertThat(row.next()).isTrue();
        return row.getInt(1);
    }
}
