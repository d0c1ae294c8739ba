package io.partita.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** {@code partita cluster demo} as a user starts it: three processes, one of which is killed while it is written to. */
@Timeout(480)
@Tag("extended")
class ClusterDemoTest {
    private static final Pattern READY = Pattern.compile("Node ([a-z]) is ready \\(process ([0-9]+)\\)\\.");
    private static final Pattern URL = Pattern.compile("JDBC: +(jdbc:\\S+)");
    private static final Pattern DATA =
            Pattern.compile("Data and logs are in ([^;]+); they are deleted when you stop this command\\.");
    private static final String UNKNOWN_OUTCOME = "08007";

    private final List<Long> processes = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    private String url = "";
    private Path data = Path.of("");

    @Test
    void goesOnWhenANodeIsKilledAndLeavesNothingBehind() throws Exception {
        int port = FreePorts.consecutive(23);
        Process demo = new ProcessBuilder(ProcessTest.command(
                        "cluster", "demo", "--port", String.valueOf(port), "--pg-port=" + (port + 20)))
                .redirectErrorStream(true)
                .start();
        try {
            read(demo);
            assertThat(Files.readAllLines(data.resolve("PORTS")))
                    .as("the ports between nodes")
                    .hasSize(3)
                    .allMatch(first -> Integer.parseInt(first) >= port + 3);
            try (Connection client = PostgresqlPortTest.connect(port + 21)) {
                client.createStatement().execute("CREATE TABLE visits (id INT PRIMARY KEY)");
                client.createStatement().execute("INSERT INTO visits VALUES (1); INSERT INTO visits VALUES (2)");
                assertThat(client.createStatement().executeUpdate("DELETE FROM visits"))
                        .isEqualTo(2);
            }
            useAndKill();
            String second = "--at=127.0.0.1:"
                    + Files.readAllLines(data.resolve("PORTS")).get(1);
            Process status = new ProcessBuilder(ProcessTest.command("cluster", "status", second))
                    .redirectErrorStream(true)
                    .start();
            assertThat(new String(status.getInputStream().readAllBytes(), UTF_8))
                    .contains("LEADER")
                    .doesNotContain("WARNING");
        } finally {
            demo.destroy();
            assertThat(demo.waitFor(60, TimeUnit.SECONDS)).isTrue();
            for (long process : processes) {
                ProcessHandle.of(process).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
        assertThat(processes)
                .as("the processes of the cluster end with the command")
                .noneMatch(process ->
                        ProcessHandle.of(process).map(ProcessHandle::isAlive).orElse(false));
        assertThat(data).as("the data").doesNotExist();
        for (String command : List.of("server", "node", "cluster")) {
            CommandLine serving = PartitaCommand.commandLine().getSubcommands().get(command);
            assertThat(serving.getSubcommands().getOrDefault("demo", serving).getUsageMessage())
                    .contains(demo.exitValue() + " by kill");
        }
    }

    @Test
    void namesTheNodeWhosePortIsTaken() throws Exception {
        int port = FreePorts.consecutive(23);
        try (ServerSocket taken = new ServerSocket(port + 21, 1, InetAddress.getLoopbackAddress())) {
            Process demo = new ProcessBuilder(
                            ProcessTest.command("cluster", "demo", "--port=" + port, "--pg-port=" + (port + 20)))
                    .redirectErrorStream(true)
                    .start();
            assertThat(new String(demo.getInputStream().readAllBytes(), UTF_8))
                    .contains("node b has ended", String.valueOf(taken.getLocalPort()))
                    .doesNotContain("Exception");
            assertThat(demo.waitFor()).isEqualTo(1);
        }
    }

    private void read(Process demo) throws IOException {
        BufferedReader output = new BufferedReader(new InputStreamReader(demo.getInputStream(), UTF_8));
        StringBuilder before = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            before.append(line).append('\n');
            Matcher ready = READY.matcher(line);
            Matcher jdbc = URL.matcher(line);
            Matcher directory = DATA.matcher(line);
            if (ready.matches()) {
                processes.add(Long.parseLong(ready.group(2)));
            } else if (jdbc.matches()) {
                url = jdbc.group(1) + "?consistentReads=true";
            } else if (directory.matches()) {
                data = Path.of(directory.group(1));
                assertThat(processes).as(before.toString()).hasSize(3);
                return;
            }
        }
        throw new IOException("the cluster has not started: " + before);
    }

    private void useAndKill() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("CREATE TABLE things (id STRING PARTITION KEY, n NUMBER)");
            }
            insert(connection, "before", 20);
            assertThat(acknowledged).hasSize(20);
            kill(0);
            insert(connection, "after", 60);
            assertThat(acknowledged).as("most writes are acknowledged").hasSizeGreaterThan(70);
            checkAcknowledged(connection);
        }
    }

    /** A write of which it is not known whether it happened is left out. */
    private void insert(Connection connection, String name, int count) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO things VALUE {'id': ?, 'n': ?}")) {
            for (int i = 0; i < count; i++) {
                insert.setString(1, name + i);
                insert.setInt(2, i);
                try {
                    insert.executeUpdate();
                    acknowledged.add(name + i);
                } catch (SQLException e) {
                    assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(UNKNOWN_OUTCOME);
                }
            }
        }
    }

    private void checkAcknowledged(Connection connection) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT n FROM things WHERE id = ?")) {
            for (String id : acknowledged) {
                select.setString(1, id);
                try (ResultSet rows = select.executeQuery()) {
                    assertThat(rows.next()).as(id).isTrue();
                }
            }
        }
    }

    private void kill(int node) {
        ProcessHandle.of(processes.get(node)).orElseThrow().destroyForcibly();
    }
}
