package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.sql.estimates.Client;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills a server, or all nodes of a cluster and so each leader, in each stage of a migration. The driver executes it, so that the stage is exact. */
@Tag("extended")
@Timeout(900)
class KilledMigrationsTest {
    private final List<ServingProcess> processes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void kill() {
        processes.forEach(ServingProcess::close);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void leaveTheOldStateUntilTheVerdict(int count) throws Exception {
        List<String> nodes = Stream.generate(() -> "127.0.0.1:" + FreePorts.consecutive(2))
                .limit(count)
                .toList();
        for (int i = 0; i < count; i++) {
            String data = "--data=" + folder.resolve("data" + i);
            processes.add(new ServingProcess(
                    FreePorts.one(),
                    folder.resolve(i + ".log"),
                    count == 1
                            ? List.of("server", data, "--no-auth")
                            : List.of(
                                    "node",
                                    data,
                                    "--no-auth",
                                    "--node-id=n" + i,
                                    "--zone=z" + i,
                                    "--listen=" + nodes.get(i),
                                    "--advertise=" + nodes.get(i),
                                    "--join=" + String.join(",", nodes))));
        }
        start();
        String url = processes.get(0).url() + "?dialect=postgresql&edition=2&execution=driver&lockTimeout=120";
        try (Client client = new Client(url)) {
            client.script(
                    "CREATE TABLE bids (id INT PRIMARY KEY, price INT)\nINSERT INTO bids SELECT n, 1 FROM generate_series(1, 1200) g (n)");
        }
        for (String stage : List.of("checking bids", "preparing the commit", "committing")) {
            boolean isCommitted = stage.equals("committing");
            assertThat(migrateUntil(url, stage)).as(stage).isEqualTo(isCommitted);
            start();
            try (Client client = new Client(url)) {
                client.run("DELETE FROM bids WHERE id = 0");
                assertThat(client.run("SELECT SUM(price) FROM bids"))
                        .as(stage)
                        .containsExactly(isCommitted ? "120000" : "1200");
                assertThat(client.run("SHOW TABLES")).hasSize(isCommitted ? 2 : 1);
            }
        }
    }

    private void start() throws Exception {
        kill();
        for (ServingProcess process : processes) {
            process.start("-XX:TieredStopAtLevel=1");
        }
        for (ServingProcess process : processes) {
            process.awaitReady();
        }
    }

    /** Returns whether the client is told of a commit. */
    private boolean migrateUntil(String url, String fatal) {
        List<String> stages = new ArrayList<>();
        try (Client client = new Client(url)) {
            client.statement().unwrap(PartitaStatement.class).setProgressListener((stage, done, total) -> {
                stages.add(stage);
                if (stage.equals(fatal)) {
                    kill();
                }
            });
            client.script("""
    BEGIN
    UPDATE bids SET price = price * 100
    CREATE TABLE lots AS SELECT id FROM bids WHERE id < 9
    ALTER TABLE bids ADD CHECK (price > 1)
    COMMIT""");
            return true;
        } catch (SQLException failure) {
            assertThat(stages).as(failure.getMessage()).contains(fatal);
            return false;
        }
    }
}
