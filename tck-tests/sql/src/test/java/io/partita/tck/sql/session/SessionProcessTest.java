package io.partita.tck.sql.session;

import static io.partita.tck.sql.session.Sql.run;
import static io.partita.tck.sql.session.Sql.stateOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.TransactionOutcome;
import io.partita.jdbc.UnknownOutcomeException;
import io.partita.session.wire.SessionRequest;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server in a process with a heap of 512 MB. */
@Timeout(600)
@Tag("extended")
class SessionProcessTest {
    private static final String LOOKUP = "SELECT id FROM wide WHERE id = 7";

    private final List<Connection> sessions = new ArrayList<>();

    @AfterEach
    void close() throws SQLException {
        for (Connection session : sessions) {
            session.close();
        }
    }

    @Test
    void aThousandSessionsWorkBesideGreedyOnes(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        try (ServingProcess server =
                new ServingProcess(FreePorts.one(), log, List.of("server", "--memory", "--no-auth"))) {
            server.start("-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError")
                    .awaitReady();
            while (sessions.size() < 1_000) {
                sessions.add(DriverManager.getConnection(server.url()
                        + "?execution=server&scanPolicy=allow&silenceTimeout=60&maxIntermediateBytes=9000000000"));
            }
            Connection greedy = sessions.get(0);
            run(
                    greedy,
                    "CREATE TABLE wide (id INT PRIMARY KEY, body TEXT)",
                    "INSERT INTO wide WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r WHERE i < 100) SELECT i, repeat('x', 20000) FROM r");

            // A sort of 200 MB goes on in files, and its reader stalls.
            ResultSet stalled = sessions.get(1)
                    .createStatement()
                    .executeQuery("SELECT a.body || b.id AS s FROM wide a, wide b ORDER BY a.id * b.id");
            assertThat(stalled.next()).isTrue();

            // Open results of 600 MB in all end their own session.
            ResultSet first = hoard(greedy);
            for (int i = 0; i < 75; i++) {
                assertThat(stateOf(() -> hoard(greedy))).isIn("done", "54P03");
            }

            // Two sessions send new statements without a pause, until all others have their answers.
            ExecutorService threads = Executors.newFixedThreadPool(100);
            AtomicBoolean isOver = new AtomicBoolean();
            List<Future<Integer>> floods = sessions.subList(2, 4).stream()
                    .map(session -> threads.submit(() -> flood(session, isOver)))
                    .toList();
            List<Future<String>> answers = sessions.stream()
                    .skip(1)
                    .map(session -> threads.submit(() -> run(session, LOOKUP)))
                    .toList();
            threads.shutdown();
            for (Future<String> answer : answers) {
                assertThat(answer.get()).isEqualTo("7");
            }
            isOver.set(true);
            for (Future<Integer> flood : floods) {
                assertThat(flood.get()).isPositive();
            }
            assertThat(stateOf(() -> count(first))).isEqualTo("08006");
            assertThat(count(stalled)).isEqualTo(9_999);
            assertThat(Files.readString(log)).doesNotContain("Exception");
        }
    }

    @Test
    void theDriverResolvesTheCommitOfAnotherProcess(@TempDir Path directory) throws Exception {
        int port = FreePorts.one();
        try (ServingProcess server =
                        new ServingProcess(port, directory.resolve("log"), List.of("server", "--memory", "--no-auth"));
                Relay relay = new Relay(port)) {
            server.start("-XX:TieredStopAtLevel=1").awaitReady();
            PartitaConnection session = DriverManager.getConnection(
                            "jdbc:partita://127.0.0.1:" + relay.port() + "?execution=server&silenceTimeout=60")
                    .unwrap(PartitaConnection.class);
            sessions.add(session);
            run(
                    session,
                    "CREATE TABLE docs (id NUMBER PARTITION KEY)",
                    "INSERT INTO docs VALUE {'id': 1, 'n': 1}",
                    "BEGIN",
                    "UPDATE docs SET n = n + 1 WHERE id = 1",
                    "INSERT INTO docs VALUE {'id': 2, 'z': {'q': 1, 'b': 2, 'x': 3, 'e': 4}, 's': <<'q', 'b', 'x', 'e'>>, 'a': 1, 'm': 2}");
            relay.losesReply.set(SessionRequest.Commit.class);
            UnknownOutcomeException unknown = catchThrowableOfType(UnknownOutcomeException.class, session::commit);
            if (unknown != null) {
                Eventually.holds(
                        () -> assertThat(session.resolve(unknown.token())).isEqualTo(TransactionOutcome.COMMITTED));
            }
            assertThat(run(session, "SELECT COUNT(*), SUM(n) FROM docs")).isEqualTo("2 2");
        }
    }

    private static int flood(Connection session, AtomicBoolean isOver) throws SQLException {
        int sent = 0;
        while (sent < 500 || !isOver.get()) {
            assertThat(run(session, "SELECT id AS c" + sent++ + " FROM wide WHERE id = 7"))
                    .isEqualTo("7");
        }
        return sent;
    }

    private static ResultSet hoard(Connection session) throws SQLException {
        return session.createStatement()
                .executeQuery("SELECT a.body || b.id AS s FROM wide a, wide b WHERE b.id <= 4 ORDER BY s");
    }

    private static int count(ResultSet rows) throws SQLException {
        int count = 0;
        while (rows.next()) {
            count++;
        }
        return count;
    }
}
