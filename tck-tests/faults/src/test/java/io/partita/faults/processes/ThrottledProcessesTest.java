package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes that throttle share the units of a table, whichever of them the clients ask. */
@Tag("cluster")
@Tag("extended")
class ThrottledProcessesTest {
    private static final int UNITS = 60;
    private static final Duration SETTLING = Duration.ofSeconds(10);
    private static final Duration MEASURED = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    private final AtomicLong keys = new AtomicLong();

    @Test
    void theRateFollowsTheUnitsAndScalingOutlivesItsLeader() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3, "throttle = true\n")) {
            cluster.start();
            try (Connection connection = DriverManager.getConnection(cluster.patientUrl(0));
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE items (id BIGINT PRIMARY KEY) WITH (read_units = 1000, write_units = "
                        + UNITS + ")");
            }
            long written = offer(cluster, SETTLING, 0, 1, 2);
            for (int[] nodes : new int[][] {{0, 1, 2}, {1, 1, 1}}) {
                long admitted = offer(cluster, MEASURED, nodes);
                double rate = admitted / (double) MEASURED.toSeconds();
                System.out.printf(
                        "%d units, clients of nodes %s: %.1f writes a second%n", UNITS, Arrays.toString(nodes), rate);
                assertThat(rate).isCloseTo(UNITS, Percentage.withPercentage(30));
                written += admitted;
            }
            try (Connection connection = DriverManager.getConnection(cluster.patientUrlOfAll());
                    Statement statement = connection.createStatement()) {
                assertThat(first(statement, "SELECT /*+ SCAN(allow) */ COUNT(*) FROM items"))
                        .as("a refused write has written nothing")
                        .isEqualTo(Long.toString(written));
                statement.execute("ALTER TABLE items SET (min_write_units = 10, max_write_units = 500)");
            }
            int leader = cluster.leader();
            cluster.node(leader).kill();
            int survivor = (leader + 1) % cluster.size();
            try (Connection connection = DriverManager.getConnection(cluster.patientUrl(survivor));
                    Statement statement = connection.createStatement()) {
                // The high alarm needs two whole minutes.
                for (int i = 0;
                        i < 30 && first(statement, "SHOW SCALING FOR items").isEmpty();
                        i++) {
                    offer(cluster, SETTLING, survivor, survivor);
                }
                assertThat(first(statement, "SHOW SCALING FOR items")).isNotEmpty();
            }
        }
    }

    /** The first value of a result, or nothing. */
    private static String first(Statement statement, String query) throws SQLException {
        try (ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : "";
        }
    }

    /** Writes as fast as one client for each of some nodes can, and returns how many writes were admitted. */
    private long offer(ProcessCluster cluster, Duration time, int... nodes) throws Exception {
        long end = System.nanoTime() + time.toNanos();
        ExecutorService threads = Executors.newFixedThreadPool(nodes.length);
        try {
            long admitted = 0;
            for (Future<Long> client : threads.invokeAll(IntStream.of(nodes)
                    .<Callable<Long>>mapToObj(
                            node -> () -> write(cluster.patientUrl(node) + "?findRouters=false&retries=0", end))
                    .toList())) {
                admitted += client.get();
            }
            return admitted;
        } finally {
            threads.shutdownNow();
        }
    }

    private long write(String url, long end) throws SQLException {
        long admitted = 0;
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO items VALUES (?)")) {
            while (System.nanoTime() < end) {
                insert.setLong(1, keys.incrementAndGet());
                try {
                    admitted += insert.executeUpdate();
                } catch (SQLException refused) {
                    assertThat((Throwable) refused).isInstanceOf(SQLTransientException.class);
                }
            }
        }
        return admitted;
    }
}
