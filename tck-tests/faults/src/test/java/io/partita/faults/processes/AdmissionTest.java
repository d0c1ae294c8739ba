package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with users and without certificates admits only the nodes that have the key of its credentials. */
@Tag("cluster")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AdmissionTest {
    @TempDir
    private Path directory;

    @Test
    void aNewClusterIsClosedFromItsStart() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(
                        directory, 3, "archive = " + Files.createDirectory(directory.resolve("archive")) + "\n")
                .withUsers()
                .withoutProxies()) {
            cluster.start();
            try (Connection connection = DriverManager.getConnection(cluster.patientUrlOfAll());
                    Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE pay (id INT PRIMARY KEY)");
                statement.execute("INSERT INTO pay VALUES (1)");
                statement.execute("BACKUP TABLE pay AS 'first'");
                statement.execute("REVOKE ALL ON pay FROM PUBLIC");
                assertThatThrownBy(() -> statement.execute("REVOKE ALL ON pay FROM ann"))
                        .hasMessageContaining("partita policy detach");
            }
            assertStrangerIsRefused(cluster, "--credentials DIR", "--roles=router", "--no-auth");
            assertStrangerIsRefused(cluster, "another key", "--roles=storage,router");
            assertRaftPortIsClosed(cluster);
            assertDeletedUserIsGone(cluster);
            assertThat(TestUsers.run(cluster.credentials(1), "cluster", "status", "--at=" + cluster.contact(0)))
                    .contains("node-0")
                    .doesNotContain("stranger");
            for (Path folder : List.of(cluster.data(0), cluster.credentials(0), directory.resolve("archive"))) {
                try (Stream<Path> files = Files.walk(folder)) {
                    assertThat(files.filter(Files::isRegularFile))
                            .isNotEmpty()
                            .allSatisfy(file -> assertThat(
                                            PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                                    .as("%s", file)
                                    .isEqualTo("rw-------"));
                }
            }
        }
    }

    @Test
    @Tag("extended")
    void aClusterOfTheLastReleaseClosesAfterOneStep() throws Exception {
        try (ProcessCluster cluster =
                new ProcessCluster(directory, 3).withUsers().withoutProxies()) {
            for (int node = 0; node < cluster.size(); node++) {
                cluster.node(node).install(ReleasedJar.of(ReleasedJar.LAST));
            }
            cluster.start();
            try (LockingTransfers transfers = new LockingTransfers(cluster)) {
                for (int node = 0; node < cluster.size(); node++) {
                    cluster.node(node).stop();
                    cluster.node(node).awaitEnd();
                    cluster.node(node).install(System.getProperty("java.class.path"));
                    cluster.node(node).start();
                    cluster.awaitReady(node);
                    transfers.awaitCommits(100);
                }
                TestUsers.run(cluster.credentials(0), "cluster", "keep-users", "--at=" + cluster.contact(0));
                for (int node = 0; node < cluster.size(); node++) {
                    Path mark = cluster.data(node).resolve("USERS");
                    Eventually.holds(() -> assertThat(mark).exists());
                }
                transfers.awaitCommits(100);
                assertStrangerIsRefused(cluster, "--credentials DIR", "--roles=storage", "--no-auth");
                assertRaftPortIsClosed(cluster);
                cluster.node(1).kill();
                cluster.node(1).start();
                cluster.awaitReady(1);
                assertDeletedUserIsGone(cluster);
                assertThat(transfers.finish()).noneMatch(failure -> failure.startsWith("55P03"));
            }
        }
    }

    private void assertStrangerIsRefused(ProcessCluster cluster, String cure, String... options) throws Exception {
        Path own = Files.createTempDirectory(directory, "stranger");
        List<String> arguments = new ArrayList<>(List.of(
                "node",
                "--node-id=stranger",
                "--data=" + own.resolve("data"),
                "--listen=127.0.0.1:" + FreePorts.consecutive(2),
                "--join=" + cluster.contact(0)));
        arguments.addAll(List.of(options));
        try (ServingProcess stranger =
                new ServingProcess(FreePorts.one(), own.resolve("log"), arguments).start("-XX:TieredStopAtLevel=1")) {
            Eventually.holds(
                    () -> assertThat(Files.readString(own.resolve("log"))).contains(cure, "Management"));
            assertThatThrownBy(() -> {
                        try (Connection connection = DriverManager.getConnection(
                                        stranger.url() + "?retries=0&requestTimeout=2&" + cluster.key());
                                Statement statement = connection.createStatement()) {
                            statement.execute("SHOW TABLES");
                        }
                    })
                    .isInstanceOf(SQLException.class);
        }
    }

    /** A frame of Bolt begins with the byte 1 or 2. The port answers with the one byte that demands the secret. */
    private static void assertRaftPortIsClosed(ProcessCluster cluster) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.clientPort(0) - 1)) {
            socket.getOutputStream().write(new byte[] {1, 1, 0, 0});
            assertThat(socket.getInputStream().readAllBytes()).containsExactly(0xF2);
        }
    }

    private static void assertDeletedUserIsGone(ProcessCluster cluster) throws SQLException {
        String ann = TestUsers.create(cluster.credentials(1), "ann", "read-only");
        List<String> urls = IntStream.range(0, cluster.size())
                .mapToObj(node -> cluster.patientUrlOfOnly(node).replace(cluster.key(), ann))
                .toList();
        for (String url : urls) {
            DriverManager.getConnection(url).close();
        }
        assertThat(TestUsers.run(cluster.credentials(2), "user", "delete", "ann"))
                .doesNotContain("warning");
        for (String url : urls) {
            assertThatThrownBy(() -> DriverManager.getConnection(url))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            refusal -> assertThat(refusal.getSQLState()).isEqualTo("28000"));
        }
    }
}
