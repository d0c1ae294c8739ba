package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A group of three {@code partita cache} with users, in front of a server. */
@Tag("cluster")
@Tag("extended")
@Timeout(400)
final class CacheProcessesTest {
    private static final String QUICK = "-XX:TieredStopAtLevel=1";
    private static final int KEYS = 10;

    @TempDir
    private Path directory;

    private final List<ServingProcess> caches = new ArrayList<>();
    private ServingProcess server;
    private String admin;
    private List<String> members;

    @BeforeEach
    void start() throws Exception {
        admin = "?" + TestUsers.create(directory.resolve("users"), "anna", "full-access");
        server = new ServingProcess(
                        FreePorts.one(), directory.resolve("server.log"), List.of("server", "--memory", "--no-auth"))
                .start(QUICK)
                .awaitReady();
        SqlRows.of(server.url(), "CREATE TABLE counts (id INT PRIMARY KEY, n INT)");
        members = Stream.generate(() -> "127.0.0.1:" + FreePorts.consecutive(2))
                .limit(3)
                .toList();
        for (String member : members) {
            caches.add(new ServingProcess(
                            FreePorts.one(),
                            directory.resolve(caches.size() + ".log"),
                            List.of(
                                    "cache",
                                    "--upstream=" + server.url(),
                                    "--credentials=" + directory.resolve("users"),
                                    "--listen=" + member,
                                    "--join=" + String.join(",", members)))
                    .start(QUICK, "-Djava.io.tmpdir=" + directory));
        }
        for (ServingProcess cache : caches) {
            cache.awaitReady();
        }
    }

    @AfterEach
    void stop() {
        caches.forEach(ServingProcess::close);
        server.close();
    }

    @Test
    void aKilledPrimaryLosesNoAcknowledgedWrite() throws Exception {
        for (int kill = 0; kill < 2; kill++) {
            ServingProcess primary = primary();
            List<ServingProcess> replicas =
                    caches.stream().filter(cache -> !cache.equals(primary)).toList();
            AtomicInteger acknowledged = new AtomicInteger(1_000 * kill);
            int first = acknowledged.get();
            CompletableFuture<Void> killer = CompletableFuture.runAsync(() -> assertDoesNotThrow(() -> {
                Eventually.holds(() -> assertThat(acknowledged.get()).isGreaterThan(first + 100));
                primary.close();
            }));
            try (Connection writer = DriverManager.getConnection(replicas.get(0).url() + admin);
                    Connection reader =
                            DriverManager.getConnection(replicas.get(1).url() + admin)) {
                while (!killer.isDone() || acknowledged.get() < first + 200 || acknowledged.get() % KEYS != 0) {
                    write(writer, reader, acknowledged);
                }
            }
            killer.join();
            primary.start(QUICK, "-Djava.io.tmpdir=" + directory).awaitReady();
            for (int n = acknowledged.get() - KEYS + 1; n <= acknowledged.get(); n++) {
                String query = "SELECT n FROM counts WHERE id = " + n % KEYS;
                List<String> expected = List.of(String.valueOf(n));
                assertThat(SqlRows.of(server.url(), query)).isEqualTo(expected);
                for (ServingProcess cache : caches) {
                    Eventually.holds(() ->
                            assertThat(SqlRows.of(cache.url() + admin, query)).isEqualTo(expected));
                }
            }
        }
        policiesAreCheckedOnHits(caches.get(0));
    }

    private static void write(Connection writer, Connection reader, AtomicInteger acknowledged) throws SQLException {
        int n = acknowledged.get() + 1;
        String query = "SELECT n FROM counts WHERE id = " + n % KEYS;
        try {
            SqlRows.of(writer, "UPSERT INTO counts VALUES (" + n % KEYS + ", " + n + ")");
        } catch (SQLException unknown) {
            assertThat(unknown.getSQLState()).as(unknown.getMessage()).matches("08...|40003");
            return;
        }
        acknowledged.set(n);
        assertThat(SqlRows.of(writer, query)).containsExactly(String.valueOf(n));
        SqlRows.of(reader, query);
    }

    private ServingProcess primary() throws Exception {
        List<ServingProcess> primaries = new ArrayList<>();
        Eventually.holds(() -> {
            primaries.clear();
            for (ServingProcess cache : caches) {
                primaries.addAll(cache.metric("partita_cache_primary") == 1 ? List.of(cache) : List.of());
            }
            assertThat(primaries).hasSize(1);
        });
        return primaries.get(0);
    }

    private void policiesAreCheckedOnHits(ServingProcess cache) throws Exception {
        Path policy = Files.writeString(directory.resolve("first.json"), """
                {"Version": "2012-10-17", "Statement": [
                  {"Effect": "Allow", "Action": ["dynamodb:Describe*", "dynamodb:List*", "dynamodb:Scan"], "Resource": "*"},
                  {"Effect": "Allow", "Action": "dynamodb:GetItem", "Resource": "*",
                   "Condition": {"ForAllValues:StringEquals": {"dynamodb:LeadingKeys": ["1"]}}}]}
                """);
        TestUsers.run(directory.resolve("users"), "policy", "put", "first", policy.toString());
        String limited = cache.url() + "?" + TestUsers.create(directory.resolve("users"), "ben", "first")
                + "&consistentReads=false";
        Eventually.holds(() -> assertThatCode(() -> SqlRows.of(limited, "SELECT n FROM counts WHERE id = 1"))
                .doesNotThrowAnyException());
        Eventually.holds(() -> {
            double hits = cache.metric("partita_cache_hits_total");
            SqlRows.of(cache.url() + admin + "&consistentReads=false", "SELECT n FROM counts WHERE id = 2");
            assertThat(cache.metric("partita_cache_hits_total")).isGreaterThan(hits);
            assertThatThrownBy(() -> SqlRows.of(limited, "SELECT n FROM counts WHERE id = 2"))
                    .hasMessageContaining("not authorized");
        });
    }

    @Test
    void aNodeWithoutTheKeyStaysOutOfTheGroup() throws Exception {
        caches.get(0).close();
        Path log = directory.resolve("stranger.log");
        try (ServingProcess stranger = new ServingProcess(
                        FreePorts.one(),
                        log,
                        List.of(
                                "cache",
                                "--upstream=" + server.url(),
                                "--no-auth",
                                "--listen=" + members.get(0),
                                "--join=" + String.join(",", members)))
                .start(QUICK, "-Djava.io.tmpdir=" + directory)) {
            Eventually.holds(() -> assertThat(log).content().contains("answers the DynamoDB protocol"));

            assertThatThrownBy(() -> SqlRows.of(stranger.url() + "?retries=0", "INSERT INTO counts VALUES (1, 1)"))
                    .isInstanceOf(SQLException.class);
            assertThat(SqlRows.of(server.url(), "SELECT n FROM counts WHERE id = 1"))
                    .isEmpty();
        }
    }
}
