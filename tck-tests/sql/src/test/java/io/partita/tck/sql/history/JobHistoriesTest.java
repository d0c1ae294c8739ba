package io.partita.tck.sql.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import io.partita.tck.fixtures.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs whose client stops at any write, and the pace of writes by a clock that only pauses advance. */
class JobHistoriesTest {
    private static final int ITEMS = 520;
    private static final String JOB = "UPDATE /*+ JOB(cents) */ prices SET total = total * 100";

    private final AtomicLong nanos = new AtomicLong();
    private final StoreLease lease = new SharedStores().lease(new StoreTarget.PrivateMemory(false));
    private final Client client = client(lease.items());

    @BeforeEach
    void fill() {
        client.prepare(List.of(
                "CREATE TABLE prices (id NUMBER PARTITION KEY)",
                "INSERT INTO prices (id, total) SELECT n, n FROM generate_series(1, " + ITEMS + ") g (n)"));
    }

    @AfterEach
    void close() {
        client.close();
        lease.close();
    }

    private Client client(ItemStore store) {
        return new Client(store, () -> Instant.EPOCH.plusNanos(nanos.get()), pause -> nanos.addAndGet(pause.toNanos()));
    }

    /** Runs a statement on a client that does something else after some writes to any table. */
    private String interrupted(String statement, int writes, Runnable event) {
        AtomicInteger left = new AtomicInteger(writes);
        try (Client other = client(new ForwardingStore(lease.items()) {
            @Override
            public void close() {
                // The next client needs the store.
            }

            @Override
            public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
                List<WriteOutcome> outcomes = new ArrayList<>();
                for (WriteRequest request : requests) {
                    if (left.getAndDecrement() == 0) {
                        event.run();
                    }
                    outcomes.addAll(super.writeEach(List.of(request)));
                }
                return outcomes;
            }
        })) {
            return other.run(statement);
        }
    }

    private void stopped(String statement, int writes) {
        assertThat(interrupted(statement, writes, () -> {
                    throw new StoreException(ErrorCode.ACCESS_DENIED, "the token has expired");
                }))
                .isNotEqualTo(Client.DONE);
    }

    /** A job writes its state, two batches, its state, 500 items, its state, the other items, and its state twice. */
    static IntStream stops() {
        return IntStream.of(250, 504, 2, 0, 3, 4, 505, 525, 526).limit(Level.pick(2, 9));
    }

    private void assertFactor(int factor) {
        assertThat(client.run("SELECT COUNT(*) FROM prices WHERE total = id * " + factor))
                .isEqualTo("COUNT(*)=" + ITEMS);
        assertThat(client.run("SHOW JOB cents")).isEqualTo(client.run("SELECT id FROM prices WHERE id = 0"));
    }

    @ParameterizedTest
    @MethodSource("stops")
    void aStoppedJobAndItsStoppedUndoChangeEachItemOnce(int writes) {
        stopped(JOB, writes);
        client.prepare(List.of(JOB));
        assertFactor(100);
        stopped("UNDO JOB cents", Math.min(writes, ITEMS));
        client.prepare(List.of("UNDO JOB cents"));
        assertFactor(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 300})
    void anUnfinishedJobCanBeUndone(int writes) {
        stopped(JOB, writes);
        client.prepare(List.of("UNDO JOB cents"));
        assertFactor(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 250})
    void aSecondClientTakesTheJobOver(int writes) {
        assertThat(interrupted(JOB, writes, () -> client.prepare(List.of(JOB)))).containsPattern("55000|WRONG_STATE");
        assertFactor(100);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE /*+ RATE(units 50) JOB(j) */ prices SET total = -total",
                "UPDATE /*+ RATE(units 50) */ prices SET text = REPEAT('x', 2500)",
                "DELETE /*+ RATE(units 50) */ FROM prices",
                "INSERT /*+ RATE(units 50) */ INTO prices (id) SELECT -id FROM prices"
            })
    void writesKeepTheirRate(String statement) {
        client.prepare(List.of(statement));
        assertThat(client.execution().tally().consumed().writeUnits() / (nanos.get() / 1e9))
                .isBetween(49.0, 51.0);
    }

    static Stream<Arguments> changesBeyondACondition() {
        String wide = IntStream.range(0, 120)
                .mapToObj(i -> "a" + i + " = 1")
                .collect(Collectors.joining(", ", "UPDATE /*+ JOB(cents) */ prices SET ", ""));
        return Stream.of(
                Arguments.of("DELETE /*+ JOB(cents) */ FROM prices", "note"),
                Arguments.of(wide, "a99"),
                Arguments.of(wide + ", b = total", "total"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("changesBeyondACondition")
    void aWriteBetweenTheReadAndTheWriteOfAJobSurvives(String job, String attribute) {
        String item = "SELECT total, note, a0, a99, b FROM prices WHERE id = 2";
        AtomicReference<String> expected = new AtomicReference<>();
        interrupted(job + " WHERE id = 2", 3, () -> {
            client.prepare(List.of("UPDATE prices SET " + attribute + " = 77 WHERE id = 2"));
            expected.set(client.run(item));
        });
        assertThat(client.run(item)).contains("77").isEqualTo(expected.get());
        assertThat(client.run("SHOW JOB cents")).contains("changed meanwhile: " + attribute);
    }
}
