package io.partita.tck.sql.preservation;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.system.SystemTable;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.fixtures.Seeds;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

@Tag("ci")
@Timeout(900)
class PreservationTest {
    @TempDir
    private static Path directory;

    private static Installation current;

    enum Property {
        IDLE_TEXT,
        UNNAMED_VALUES,
        KEYS_AND_SCANS,
        USERS_BESIDE_MIGRATION;

        void check(Installation partita, long seed) throws Exception {
            Random random = new Random(seed);
            switch (this) {
                case IDLE_TEXT -> new IdleText(partita, random).check();
                case UNNAMED_VALUES -> new UnnamedValues(partita, random).check();
                case KEYS_AND_SCANS -> new KeysAndScans(partita, random).check();
                case USERS_BESIDE_MIGRATION -> UsersBesideMigration.onServer(partita, random);
            }
        }
    }

    private static Installation install(String release, Path place) throws Exception {
        Map<String, String> policies = new HashMap<>(KeptPrograms.POLICIES);
        policies.put("other", Installation.statement("Allow", "*", "*"));
        return new Installation(release, place, policies);
    }

    @BeforeAll
    static void start() throws Exception {
        current = install("", directory);
    }

    @AfterAll
    static void stop() {
        current.close();
    }

    @ParameterizedTest
    @EnumSource
    void holds(Property property) throws Exception {
        for (long seed : Seeds.several(Level.pick(1, 3)).toArray()) {
            System.out.println("Replay with -Dpartita.seed=" + seed);
            property.check(current, seed);
        }
    }

    @Test
    void whatWorksOnTheLastReleaseWorksHere(@TempDir Path place) throws Exception {
        try (Installation released = install(ReleasedJar.LAST, place)) {
            new KeptPrograms(released, current).check(new Random(Seeds.one()));
        }
    }

    @Test
    @Tag("extended")
    void aThousandAddressesConnect() throws Exception {
        List<Connection> clients = new ArrayList<>();
        try {
            while (clients.size() < 1_000) {
                clients.add(current.connectToPort("admin", clients.size(), ""));
            }
            Answers.run(clients.get(0), "CREATE TABLE crowd (id INT PRIMARY KEY)", "INSERT INTO crowd VALUES (7)");
            for (Connection client : clients) {
                assertThat(Answers.run(client, "SELECT id FROM crowd WHERE id = 7"))
                        .isEqualTo("7");
            }
        } finally {
            for (Connection client : clients) {
                client.close();
            }
        }
    }

    @Test
    @Tag("extended")
    void aHugeRowAndAFailedLargeWriteLeaveNoTrace() throws Exception {
        try (Connection session = current.connect("admin", "execution=server");
                Connection port = current.connectToPort("admin", 0, "")) {
            Answers.run(
                    session,
                    "CREATE TABLE texts (id INT PRIMARY KEY, body TEXT)",
                    "INSERT INTO texts VALUES (20000, 'a')");
            assertThat(Answers.attempt(
                            session,
                            "INSERT INTO texts SELECT n, REPEAT('x', 2000) FROM generate_series(1, 20000) g(n)"))
                    .startsWith("!23505");
            String wide = IntStream.range(0, 300)
                    .mapToObj(i -> "REPEAT(body, " + (1_000_000 - i) + ")")
                    .collect(Collectors.joining(", ", "SELECT ", " FROM texts"));
            for (Connection connection : List.of(session, port)) {
                assertThat(Answers.attempt(connection, wide)).startsWith("!22001");
                assertThat(Answers.run(connection, "SELECT COUNT(*) FROM texts"))
                        .isEqualTo("1");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "driver"})
    void rightsOnSequencesLocksAndViewsFollowFromTheTable(String execution) throws Exception {
        String properties = "dialect=postgresql&execution=" + execution + "&tablePrefix=" + execution + "_";
        try (Connection admin = current.connect("admin", properties);
                Connection user = current.connect("tables", properties)) {
            Answers.run(
                    admin,
                    "CREATE TABLE orders (id SERIAL PRIMARY KEY, n INT)",
                    "CREATE TABLE pay (id SERIAL PRIMARY KEY)",
                    "CREATE VIEW hers AS SELECT n FROM orders",
                    "CREATE VIEW secret AS SELECT id FROM pay");
            assertThat(Answers.run(user, "INSERT INTO orders (n) VALUES (5) RETURNING id"))
                    .isEqualTo("1");
            assertThat(Answers.run(user, "BEGIN", "SELECT n FROM orders FOR UPDATE SKIP LOCKED"))
                    .isEqualTo("5");
            assertThat(Answers.run(user, "COMMIT", "SELECT n FROM hers")).isEqualTo("5");
            assertThat(Answers.run(user, "SHOW VIEWS")).contains("hers").doesNotContain("secret");
            assertThat(
                            Answers.run(
                                    user,
                                    "SELECT relname FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace"))
                    .isEqualTo("orders");
            assertThat(Answers.attempt(user, "SELECT setval('pay_id_seq', 1, false)"))
                    .contains("not authorized");
        }
    }

    @Test
    void aConnectionThatHasLostItsAdvisoryLockIsTold() throws Exception {
        String key = SystemTable.ROW_LOCKS.partitionKey();
        try (Connection holder = current.connectToPort("admin", 0, "");
                Connection rival = current.connect("admin", "")) {
            Answers.run(holder, "SELECT pg_advisory_lock(7)");
            // The lease expires like this while the server is paused.
            for (Map<String, AttributeValue> lock : current.sdk()
                    .scan(scan -> scan.tableName("partita_row_locks"))
                    .items()) {
                current.sdk()
                        .deleteItem(
                                delete -> delete.tableName("partita_row_locks").key(Map.of(key, lock.get(key))));
            }
            assertThat(Answers.run(rival, "SELECT pg_try_advisory_lock(7)")).isEqualTo("true");
            Eventually.holds(
                    () -> assertThat(Answers.attempt(holder, "SELECT 1")).startsWith("!55P03"));
        }
    }
}
