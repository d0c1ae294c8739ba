package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.jdbc.PartitaStatement;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.traffic.CountingProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills a server or the nodes of a cluster during a migration. The driver executes it, so that the moment is exact. */
@Tag("extended")
@Timeout(900)
class KilledMigrationsTest {
    private static final String COMMITTED = "committed";

    private final List<ServingProcess> processes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void kill() {
        processes.forEach(ServingProcess::close);
    }

    private void install(int count) throws Exception {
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
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void seededScriptsLeaveTheOldStateOrTheNew(int count) throws Exception {
        install(count);
        URI endpoint = URI.create(processes.get(0).url().replace("jdbc:partita", "http"));
        for (long seed : Seeds.several(Integer.getInteger("migration.seeds", 4)).toArray()) {
            String script = "BEGIN\n" + String.join("\n", MigrationScript.succeeding(seed)) + "\nCOMMIT";
            AtomicInteger steps = new AtomicInteger();
            String before = prepare("whole" + seed);
            assertThat(migrate(endpoint, "whole" + seed, script, steps::incrementAndGet))
                    .isEqualTo(COMMITTED);
            String after = state("whole" + seed);

            // Each node leads some replica sets. The last two thirds of the steps include the commit.
            ServingProcess victim = processes.get(Math.floorMod(seed, count));
            steps.addAndGet(-1 - new SplittableRandom(seed).nextInt(2 * steps.get() / 3));
            prepare("killed" + seed);
            String outcome = migrate(endpoint, "killed" + seed, script, () -> {
                if (steps.decrementAndGet() == 0) {
                    victim.close();
                }
            });
            victim.close();
            victim.start("-XX:TieredStopAtLevel=1").awaitReady();
            assertThat(state("killed" + seed))
                    .as("seed " + seed + ", " + outcome)
                    .isIn(
                            outcome.equals(COMMITTED)
                                    ? List.of(after)
                                    : outcome.equals("08007") ? List.of(before, after) : List.of(before));
        }
        try (ItemStore store = new RemoteItemStoreProvider()
                .open(new StoreLocation.Endpoint(
                        List.of(endpoint), EndpointOptions.DEFAULT.withCredentials(new Credentials.Anonymous())))) {
            assertThat(store.listTables())
                    .filteredOn(table -> table.matches(".*partita_(next|former|journal)_.*"))
                    .allMatch(table -> store.scan(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT))
                                    .count()
                            == 0);
        }
    }

    private static Client connect(String url, String prefix) throws SQLException {
        return new Client(url + "?execution=driver&findRouters=false&lockTimeout=120&tablePrefix=" + prefix + "_");
    }

    private String prepare(String prefix) throws SQLException {
        try (Client client = connect(processes.get(0).url(), prefix)) {
            client.script(String.join("\n", MigrationScript.SCHEMA));
        }
        return state(prefix);
    }

    private String state(String prefix) throws SQLException {
        try (Client client = connect(processes.get(0).url(), prefix)) {
            return MigrationScript.probes().stream()
                            .map(sql -> MigrationScript.result(client, sql))
                            .toList()
                    + client.dump();
        }
    }

    /** Returns {@link #COMMITTED} or an SQLSTATE. */
    private static String migrate(URI endpoint, String prefix, String script, Runnable onStep) throws IOException {
        try (CountingProxy proxy = new CountingProxy(endpoint);
                Client client = connect("jdbc:partita://127.0.0.1:" + proxy.port(), prefix)) {
            proxy.onStep(onStep);
            client.script(script);
            return COMMITTED;
        } catch (SQLException failure) {
            return failure.getSQLState();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void killingAllLeavesTheOldStateUntilTheVerdict(int count) throws Exception {
        install(count);
        String url = processes.get(0).url() + "?dialect=postgresql&execution=driver&lockTimeout=120";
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
