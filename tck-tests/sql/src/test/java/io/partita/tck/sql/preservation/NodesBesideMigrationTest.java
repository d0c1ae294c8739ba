package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Seeds;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The users of a migration connect to three nodes, each a process. */
@Tag("extended")
@Timeout(900)
class NodesBesideMigrationTest {
    @Test
    void everyNodeSeesEachDefinitionAtOnce(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(15);
        Path log = directory.resolve("log");
        Process demo = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.partita.shell.PartitaCommand",
                        "cluster",
                        "demo",
                        "--data=" + directory.resolve("data"),
                        "--pg-port=" + port,
                        "--port=" + (port + 3))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Eventually.holds(() -> assertThat(log).content().contains("jdbc:partita://"));
            List<Connection> connections = new ArrayList<>();
            for (int node = 0; node < 3; node++) {
                connections.add(DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + (port + node) + "/partita", "anyone", ""));
            }
            String properties = "?dialect=postgresql&silenceTimeout=60&execution=";
            connections.add(
                    DriverManager.getConnection("jdbc:partita://127.0.0.1:" + (port + 4) + properties + "server"));
            connections.add(
                    DriverManager.getConnection("jdbc:partita://127.0.0.1:" + (port + 5) + properties + "driver"));
            new UsersBesideMigration().check(connections, new Random(Seeds.one()));
        } finally {
            Stream.concat(demo.descendants(), Stream.of(demo.toHandle()))
                    .toList()
                    .forEach(process -> {
                        process.destroyForcibly();
                        process.onExit().join();
                    });
        }
    }
}
