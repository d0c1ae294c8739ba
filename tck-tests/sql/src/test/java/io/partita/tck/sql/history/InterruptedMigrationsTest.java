package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.backup.RestoreRequest;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.engine.remote.doctored.DoctoredEndpoint.Request;
import io.partita.planner.statements.execute.BatchResult;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.migration.MigrationScript;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stops a transaction of definitions and writes at each request. Another client then finds all of it or nothing, and no staged data. */
@Tag("ci")
class InterruptedMigrationsTest {
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE bids (id INT PRIMARY KEY, price INT, note TEXT UNIQUE) WITH (stream = 'NEW_AND_OLD_IMAGES')",
            "CREATE TABLE lots (id INT PRIMARY KEY)",
            "CREATE TABLE logs (id INT PRIMARY KEY)",
            "CREATE TABLE junk (id INT PRIMARY KEY)",
            "INSERT INTO bids VALUES (1, 10, 'a'), (2, 20, 'b')",
            "INSERT INTO lots VALUES (1)",
            "INSERT INTO logs VALUES (1)");
    private static final List<String> MIGRATION = List.of(
            "UPDATE bids SET price = price * 100",
            "ALTER TABLE lots RENAME TO old_lots",
            "CREATE TABLE lots (id INT PRIMARY KEY, name TEXT UNIQUE)",
            "INSERT INTO lots SELECT id, 'first' FROM old_lots",
            "ALTER TABLE bids ADD COLUMN lot INT DEFAULT 1 REFERENCES lots",
            "CREATE INDEX by_price ON bids (price)",
            "TRUNCATE logs",
            "INSERT INTO logs VALUES (2)",
            "DROP TABLE junk",
            "CREATE VIEW dear AS SELECT id FROM bids WHERE price > 1500");

    /** The writes come first, so that they meet the holds. */
    private static final List<String> SURVEY = List.of(
            "DELETE FROM logs WHERE id = 0",
            "INSERT INTO bids (id, note) VALUES (3, 'a')",
            "INSERT INTO lots VALUES (2, 'first')",
            "SELECT * FROM dear",
            "SELECT * FROM old_lots",
            "SELECT * FROM lots",
            "SELECT * FROM logs",
            "SELECT * FROM junk",
            "SELECT * FROM bids ORDER BY id",
            "SELECT id FROM bids WHERE price = 1000",
            "SELECT MAX(new.price) FROM CHANGES(bids)");

    /** The gateway leaves out the user agent, without which a server does not report changes of its catalog. */
    private static final Behaviour OF_DRIVER = (request, service) -> service.apply(
            new Request(request.target(), request.headers() + "\r\nUser-Agent: test partita", request.body()));

    /** Locks do not follow the virtual clock. So a client that has waited out a lease is not shown the heartbeat of the silent draft. */
    private static final Behaviour AFTER_LEASES =
            (request, service) -> request.operation().contains("Lock")
                    ? Answer.error(400, "AccessDeniedException")
                    : OF_DRIVER.answer(request, service);

    private static final Behaviour HONEST = (request, service) -> service.apply(request);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaveTheOldStateOrTheNew(boolean dies) throws IOException {
        Trial trial = new Trial(SCHEMA, MIGRATION, SURVEY);
        assertThat(trial.after).isEqualTo(trial.stateAfter(client -> client.prepare(MIGRATION)));
        trial.interruptEvery(Level.pick(29, 1), step -> dies);
    }

    @Test
    @Tag("extended")
    void seededScriptsDoSoToo() throws IOException, SQLException {
        List<String> survey = Stream.concat(MigrationScript.probes().stream(), MigrationScript.survey().stream())
                .toList();
        for (long seed : Seeds.several(Integer.getInteger("migration.seeds", 2)).toArray()) {
            new Trial(MigrationScript.SCHEMA, MigrationScript.succeeding(seed), survey)
                    .interruptEvery(1, step -> step % 3 > 0);
        }
    }

    @Test
    @Tag("extended")
    void aDraftThatOnlyCreatesCanBeRunAgain() throws IOException {
        new Trial(
                        List.of(),
                        List.of(
                                "CREATE TABLE lots (id INT PRIMARY KEY, name TEXT UNIQUE)",
                                "INSERT INTO lots VALUES (1, 'a')"),
                        List.of(
                                "SELECT * FROM lots",
                                "SELECT table_name FROM information_schema.tables WHERE table_name = 'lots'"))
                .interruptEvery(1, step -> true);
    }

    @Test
    void whatWasRolledBackReachesNoSdkAndNoRestore() throws IOException {
        try (World world = new World(World.Kind.SERVER)) {
            Client owner = world.client(Duration.ZERO);
            Client other = world.client(Duration.ZERO);
            other.prepare(List.of(
                    "CREATE TABLE bids (id INT PRIMARY KEY, price INT) WITH (pitr = true)",
                    "INSERT INTO bids VALUES (1, 10)"));
            Page items = scan(world, "bids");
            List<String> copies = new ArrayList<>();
            List<Page> seen = new ArrayList<>();
            Behaviour refusingTheVerdict = (request, service) -> {
                if (request.is("CommitDraft")) {
                    return Answer.error(400, "AccessDeniedException");
                }
                Answer answer = service.apply(request);
                if (request.is("AlterSchema") || request.is("StepDraft")) {
                    seen.add(scan(world, "bids"));
                    copies.add("copy" + copies.size());
                    world.store().backups().restore(RestoreRequest.at("bids", null, copies.get(copies.size() - 1)));
                }
                return answer;
            };
            assertThat(world.behind(
                            refusingTheVerdict,
                            () -> owner.migrate(List.of(
                                    "UPDATE bids SET price = 0",
                                    "ALTER TABLE bids RENAME COLUMN price TO cents",
                                    "ALTER TABLE bids ADD z INT"))))
                    .isNotEqualTo(Client.DONE);
            assertThat(seen).hasSizeGreaterThan(3).allMatch(page -> page.items().equals(items.items()));
            for (String copy : copies) {
                other.prepare(List.of("INSERT INTO " + copy + " VALUES (2, 20)"));
                assertThat(other.run("SELECT * FROM " + copy + " ORDER BY id"))
                        .as(copy)
                        .isEqualTo("id=1 price=10; id=2 price=20");
            }
        }
    }

    @Test
    void aBatchMissesNoRowThatACommitIsReplacing() throws IOException {
        try (World world = new World(World.Kind.SERVER)) {
            Client owner = world.client(Duration.ZERO);
            Client other = world.client(Duration.ZERO);
            other.prepare(List.of(
                    "CREATE TABLE bids (id INT PRIMARY KEY, note TEXT UNIQUE)", "INSERT INTO bids VALUES (1, 'a')"));
            AtomicBoolean isDead = new AtomicBoolean();
            Behaviour dying = (request, service) -> !request.operation().contains("Lock")
                            && (isDead.get() || isDead.getAndSet(request.is("CommitDraft")))
                    ? Answer.error(400, "AccessDeniedException")
                    : service.apply(request);
            world.behind(dying, () -> owner.migrate(List.of("TRUNCATE bids", "INSERT INTO bids VALUES (1, 'b')")));
            assertThat(scan(world, "bids").items())
                    .extracting(item -> item.get("note"))
                    .containsExactly(AttributeValue.of("b"));
            assertThat(world.behind(OF_DRIVER, () -> other.batch("DELETE FROM bids WHERE id = 1")))
                    .containsExactly(new BatchResult.Done(1));
        }
    }

    private static Page scan(World world, String table) {
        return world.store().scan(new ScanRequest(table, null, 0, 1, ReadOptions.DEFAULT));
    }

    @Test
    void aPlantedHalfCommitIsFound() throws IOException {
        Trial trial = new Trial(SCHEMA, MIGRATION, SURVEY);
        Behaviour keepingTables = (request, service) -> service.apply(
                request.is("CommitDraft")
                        ? new Request(
                                request.target(),
                                request.headers(),
                                request.body().replaceFirst(",\\{[^{}]*\"junk\"[^{}]*}", ""))
                        : request);
        assertThatThrownBy(() -> trial.interrupt(Integer.MAX_VALUE, false, keepingTables))
                .isInstanceOf(AssertionError.class);
    }

    private static final class Trial {
        private final List<String> schema;
        private final List<String> migration;
        private final List<String> survey;
        private final List<String> before;
        private final List<String> after;

        Trial(List<String> schema, List<String> migration, List<String> survey) throws IOException {
            this.schema = schema;
            this.migration = migration;
            this.survey = survey;
            this.before = stateAfter(client -> {});
            this.after = stateAfter(client -> assertThat(client.migrate(migration))
                    .as(client.lastMessage())
                    .isEqualTo(Client.DONE));
            assertThat(after).isNotEqualTo(before);
        }

        List<String> stateAfter(Consumer<Client> work) throws IOException {
            try (World world = new World(World.Kind.SERVER)) {
                Client client = world.client(Duration.ZERO);
                client.prepare(schema);
                work.accept(client);
                return survey(client);
            }
        }

        private List<String> survey(Client client) {
            return survey.stream().map(client::run).toList();
        }

        void interruptEvery(int stride, IntPredicate dies) throws IOException {
            int step = 0;
            while (interrupt(step, dies.test(step), HONEST)) {
                step += stride;
            }
            assertThat(step).isGreaterThan(10);
        }

        /** A client that does not die goes on after the other one has taken over. Returns false if there are fewer steps. */
        boolean interrupt(int step, boolean dies, Behaviour server) throws IOException {
            try (World world = new World(World.Kind.SERVER)) {
                Client owner = world.client(Duration.ZERO);
                Client other = world.client(Duration.ZERO);
                other.prepare(schema);
                AtomicBoolean isDead = new AtomicBoolean();
                List<List<String>> meanwhile = new ArrayList<>();
                Interruption stop = new Interruption(
                        World.Kind.SERVER,
                        step,
                        dies
                                ? () -> isDead.set(true)
                                : () -> meanwhile.add(world.behind(AFTER_LEASES, () -> survey(other))));
                // Locks end with the connection of a process, and do not follow the virtual clock.
                Behaviour gateway = (request, service) -> request.operation().contains("Lock")
                        ? service.apply(request)
                        : stop.answer(
                                request,
                                passed -> isDead.get()
                                        ? Answer.error(400, "AccessDeniedException")
                                        : server.answer(passed, service));
                String outcome = world.behind(gateway, () -> owner.migrate(migration));
                List<String> state = world.behind(OF_DRIVER, () -> survey(other));
                String place =
                        migration + " step " + step + ", " + stop.place() + ": " + outcome + " " + owner.lastMessage();
                assertThat(meanwhile).as(place).isSubsetOf(List.of(before, state));
                assertThat(state).as(place).isEqualTo(outcome.equals(Client.DONE) ? after : before);
                for (String table : staged(world)) {
                    assertThat(scan(world, table).items()).as(place).isEmpty();
                }
                if (!staged(world).isEmpty()) {
                    // One later commit notes the silence of an empty table, and another drops it.
                    assertThat(other.migrate(migration))
                            .as(place + " " + other.lastMessage())
                            .isEqualTo(Client.DONE);
                    world.pass(Duration.ofMinutes(1));
                    other.migrate(List.of("CREATE TABLE later (id INT PRIMARY KEY)"));
                    assertThat(staged(world)).as(place).isEmpty();
                }
                return stop.place() != null;
            }
        }

        private static List<String> staged(World world) {
            return world.tables().stream()
                    .filter(table -> table.matches("partita_(next|former|journal)_.*"))
                    .toList();
        }
    }
}
