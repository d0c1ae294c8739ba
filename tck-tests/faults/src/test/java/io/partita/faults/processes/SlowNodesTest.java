package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three real nodes share a fifth of one core from their start: all run on the first core, and stand still for 80 of each 100 milliseconds. */
@Tag("cluster")
@Tag("extended")
class SlowNodesTest {
    private static final int WRITES = Integer.getInteger("processes.writes", 1_000);

    /** A node needs over ten seconds of a core to start, and gets a fifteenth of one. */
    private static final Duration START = Duration.ofMinutes(8);

    private static final String THROTTLE = """
        for pid; do taskset -a -p 1 "$pid" > /dev/null; done
        trap 'kill -CONT "$@"' EXIT
        pause() { read -r -t "$1"; [ $? -gt 128 ]; }
        while kill -STOP "$@" && pause 0.08 && kill -CONT "$@" && pause 0.02; do :; done
        """;

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void theyElectALeaderAndKeepIt() throws Exception {
        try (ProcessCluster cluster =
                new ProcessCluster(directory, 3).withUsers().withoutProxies()) {
            List<String> command = new ArrayList<>(List.of("bash", "-c", THROTTLE, "throttle"));
            for (int node = 0; node < cluster.size(); node++) {
                cluster.node(node).start();
                command.add(String.valueOf(cluster.node(node).pid()));
            }
            long start = System.nanoTime();
            Process throttle = new ProcessBuilder(command).start();
            try (OutputStream _ = throttle.getOutputStream()) {
                for (int node = 0; node < cluster.size(); node++) {
                    cluster.awaitReady(node, START);
                }
                report("ready", cluster, start);
                try (Connection connection =
                                DriverManager.getConnection(cluster.patientUrlOfAll() + "&silenceTimeout=30");
                        Statement statement = connection.createStatement()) {
                    statement.execute("CREATE TABLE t (id INT PRIMARY KEY)");
                    write(statement, 0);
                    double leaders = report("warm", cluster, start);
                    write(statement, WRITES);
                    assertThat(report("done", cluster, start)).isEqualTo(leaders);
                    assertThat(statement.executeUpdate("DELETE FROM t WHERE id IN (0, " + (2 * WRITES - 1) + ")"))
                            .isEqualTo(2);
                }
                assertThat(throttle.isAlive()).isTrue();
            }
        }
    }

    private static void write(Statement statement, int first) throws SQLException {
        for (int id = first; id < first + WRITES; id++) {
            statement.execute("INSERT INTO t VALUES (" + id + ")");
        }
    }

    private static double report(String stage, ProcessCluster cluster, long start) throws Exception {
        double leaders = 0;
        long changes = 0;
        for (int node = 0; node < cluster.size(); node++) {
            RunningNode each = cluster.node(node);
            cluster.awaitReady(node);
            leaders += each.metric("partita_leaderships_total");
            changes += each.output()
                    .lines()
                    .filter(line -> line.contains("election timeout"))
                    .count();
        }
        System.out.printf(
                "SlowNodesTest: %s after %d s, with %.0f leaders of all sets and %d changes of the timeout%n",
                stage, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start), leaders, changes);
        return leaders;
    }
}
