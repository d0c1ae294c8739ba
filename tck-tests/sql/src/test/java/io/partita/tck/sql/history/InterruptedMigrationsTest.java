package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.Answer;
import io.partita.engine.remote.doctored.Behaviour;
import io.partita.tck.fixtures.Level;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaveTheOldStateOrTheNew(boolean dies) throws IOException {
        List<String> before = stateAfter(List.of());
        List<String> after = stateAfter(MIGRATION);
        assertThat(after).isNotEqualTo(before);
        int step = 0;
        while (interrupt(step, dies, before, after, (request, service) -> service.apply(request))) {
            step += Level.pick(11, 1);
        }
        assertThat(step).isGreaterThan(40);
    }

    @Test
    void aPlantedHalfCommitIsFound() throws IOException {
        List<String> before = stateAfter(List.of());
        List<String> after = stateAfter(MIGRATION);
        Behaviour keepingTables = (request, service) ->
                request.is("DeleteTable") ? Answer.error(400, "ResourceNotFoundException") : service.apply(request);
        assertThatThrownBy(() -> interrupt(Integer.MAX_VALUE, false, before, after, keepingTables))
                .isInstanceOf(AssertionError.class);
    }

    /** The statements run one by one, without a draft. */
    private static List<String> stateAfter(List<String> statements) throws IOException {
        try (World world = new World(World.Kind.SERVER)) {
            Client client = world.client(Duration.ZERO);
            client.prepare(SCHEMA);
            client.prepare(statements);
            return survey(client);
        }
    }

    private static List<String> survey(Client client) {
        return SURVEY.stream().map(client::run).toList();
    }

    /** A client that does not die goes on after the other one has taken over. Returns false if there are fewer steps. */
    private static boolean interrupt(int step, boolean dies, List<String> before, List<String> after, Behaviour server)
            throws IOException {
        try (World world = new World(World.Kind.SERVER)) {
            Client owner = world.client(Duration.ZERO);
            Client other = world.client(Duration.ZERO);
            other.prepare(SCHEMA);
            AtomicBoolean isDead = new AtomicBoolean();
            List<List<String>> meanwhile = new ArrayList<>();
            Interruption stop = new Interruption(
                    World.Kind.SERVER, step, dies ? () -> isDead.set(true) : () -> meanwhile.add(survey(other)));
            // Locks end with the connection of a process, and do not follow the virtual clock.
            Behaviour gateway = (request, service) -> request.operation().contains("Lock")
                    ? service.apply(request)
                    : stop.answer(
                            request,
                            passed -> isDead.get()
                                    ? Answer.error(400, "AccessDeniedException")
                                    : server.answer(passed, service));
            String outcome = world.behind(gateway, () -> owner.migrate(MIGRATION));
            List<String> state = survey(other);
            String place = "step " + step + ", " + stop.place() + ": " + outcome + " " + owner.lastMessage();
            assertThat(meanwhile).as(place).isSubsetOf(List.of(before, state));
            assertThat(state).as(place).isEqualTo(outcome.equals(Client.DONE) ? after : before);
            assertThat(world.tables()).as(place).noneMatch(table -> table.matches("partita_(next|former|journal)_.*"));
            return stop.place() != null;
        }
    }
}
