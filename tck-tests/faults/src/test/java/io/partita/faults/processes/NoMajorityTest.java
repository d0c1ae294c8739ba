package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the driver says when two of three processes are frozen, and when they are gone. It prints how soon. */
@Tag("cluster")
@Tag("extended")
class NoMajorityTest {
    private static final String INSERT = "UPSERT INTO things VALUE {'id': 'a'}";

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void theDriverSaysNoMajority() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory, 3)) {
            cluster.start();
            String patient = "&requestTimeout=60";
            try (Connection connection = DriverManager.getConnection(cluster.url(0, 1, 2) + patient);
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE things (id STRING PARTITION KEY)");
                statement.execute(INSERT);
                ThrowingCallable read = () -> statement.execute("SELECT id FROM things WHERE id = 'a'");
                statement.execute("SELECT id FROM things WHERE id = 'a'");
                cluster.node(1).freeze();
                cluster.node(2).freeze();
                refused("frozen, read", read);
                cluster.node(1).kill();
                cluster.node(2).kill();
                cluster.node(1).awaitEnd();
                cluster.node(2).awaitEnd();
                refused("gone, connect", () -> DriverManager.getConnection(cluster.url(1, 0, 2) + patient));
                refused("gone, read", read);
                refused("gone, write", () -> statement.execute(INSERT));
            }
        }
    }

    private static void refused(String what, ThrowingCallable call) {
        long begin = System.nanoTime();
        assertThatThrownBy(call).isInstanceOf(SQLException.class).hasMessageContaining("no majority");
        System.out.printf("NoMajorityTest: %s: %.2f s%n", what, (System.nanoTime() - begin) / 1e9);
    }
}
