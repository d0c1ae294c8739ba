package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.golden.home.AmazonHome;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Writers with {@code writeLocks=true}, none of which repeats a transaction. */
@Tag("ci")
class WriteLocksTest {
    private static final int CONNECTIONS = Integer.getInteger("locks.connections", 4);
    private static final int ROUNDS = Integer.getInteger("locks.rounds", 6);

    @Nested
    class Embedded extends Writers {
        @Override
        Home home() {
            return Home.at("jdbc:partita:mem:writers-" + UUID.randomUUID());
        }
    }

    @Nested
    class OnAServer extends Writers {
        @Override
        Home home() {
            return new ServerHome();
        }
    }

    @Nested
    class AtAmazon extends Writers {
        @Override
        Home home() {
            return new AmazonHome();
        }

        /** Without snapshots, the clauses of a MERGE may read different states. */
        @Override
        String firstClauseOfMerge() {
            return "";
        }
    }

    /** The tests share the nodes, and so run one after the other. */
    @Nested
    @Tag("cluster")
    @Tag("extended")
    @Execution(ExecutionMode.SAME_THREAD)
    class InACluster extends Writers {
        private static ClusterHome cluster;

        @BeforeAll
        static void start(@TempDir Path directory) {
            cluster = new ClusterHome(directory, 4);
        }

        @AfterAll
        static void stop() throws Exception {
            cluster.stop();
        }

        @Override
        Home home() {
            return cluster;
        }
    }

    abstract static class Writers extends TwoConnections {
        private static final String FAMILY =
                "CREATE TABLE keycards (id INT PRIMARY KEY, code INT UNIQUE, n INT, room INT REFERENCES rooms ON DELETE CASCADE)";

        /** At a server, every other connection has no session. */
        @Override
        String properties(int connection) {
            return "&writeLocks=true&atomicStatements=always" + (connection % 2 == 1 ? "&execution=driver" : "");
        }

        String firstClauseOfMerge() {
            return " WHEN MATCHED AND MOD(r.n, 2) = 0 THEN UPDATE SET n = r.n + 1";
        }

        private Connection impatient() throws SQLException {
            return DriverManager.getConnection(url.replace("lockTimeout=300", "lockTimeout=0") + properties(0));
        }

        @Test
        void everyFormOfIncrementCommits() throws Exception {
            List<String> forms = List.of(
                    "UPDATE rooms SET n = n + 1 WHERE id = 1",
                    "UPDATE rooms SET n = n + 1 WHERE id < 2 AND n >= 0",
                    "INSERT INTO rooms (id, n) VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET n = rooms.n + 1",
                    "UPDATE rooms SET n = rooms.n + s.d FROM (VALUES (1, 1)) s (id, d) WHERE rooms.id = s.id",
                    "MERGE INTO rooms r USING (VALUES (1)) s (id) ON r.id = s.id" + firstClauseOfMerge()
                            + " WHEN MATCHED THEN UPDATE SET n = 1 + r.n");
            inRounds((connection, turn) -> {
                assertThat(run(connection, forms.get(turn % forms.size()))).isOne();
                run(connection, "SELECT n FROM rooms WHERE id = 1");
            });
            assertThat(number(one, "SELECT n FROM rooms WHERE id = 1")).isEqualTo(ROUNDS * CONNECTIONS);
        }

        /** Every third turn has auto-commit. */
        private void inRounds(Work work) throws Exception {
            together(CONNECTIONS, (connection, number) -> {
                for (int round = 0; round < ROUNDS; round++) {
                    int turn = round * CONNECTIONS + number;
                    connection.setAutoCommit(turn % 3 == 0);
                    work.on(connection, turn);
                    connection.setAutoCommit(true);
                }
            });
        }

        @Test
        void theNextWriterChecksItsConditionAgain() throws Exception {
            AtomicInteger taken = new AtomicInteger();
            inRounds((connection, turn) ->
                    taken.addAndGet(run(connection, "UPDATE rooms SET n = n + 1 WHERE id < 2 AND n < 5")));
            assertThat(taken).hasValue(5);
        }

        @Test
        void upsertsOfOneUniqueValueMeetDeletesAndUpdatesOfTheParent() throws Exception {
            run(one, FAMILY);
            AtomicInteger deleted = new AtomicInteger();
            inRounds((connection, turn) -> {
                run(
                        connection,
                        "INSERT INTO keycards VALUES (" + turn
                                + ", 7, 1, 1) ON CONFLICT (code) DO UPDATE SET n = keycards.n + 1");
                if (turn % 2 == 0) {
                    deleted.addAndGet(
                            Math.max(0, number(connection, "DELETE FROM keycards WHERE code + 0 = 7 RETURNING n")));
                }
                run(connection, "UPDATE rooms SET n = n + 1 WHERE id = 1");
            });
            assertThat(deleted.get() + number(one, "SELECT SUM(n) FROM keycards"))
                    .isEqualTo(ROUNDS * CONNECTIONS);
        }

        @Test
        void aChildFailsAtItsStatementOrGoesWithItsParent() throws Exception {
            run(one, FAMILY);
            inRounds((connection, turn) -> {
                if (turn % 4 == 0) {
                    run(
                            connection,
                            "DELETE FROM rooms WHERE id = 1",
                            "INSERT INTO rooms (id) VALUES (1) ON CONFLICT DO NOTHING");
                    return;
                }
                try {
                    run(connection, "INSERT INTO keycards VALUES (" + turn + ", " + turn + ", 0, 1)");
                } catch (SQLException orphan) {
                    assertThat(orphan.getSQLState()).isEqualTo("23503");
                }
            });
            run(one, "DELETE FROM rooms WHERE id = 1");
            assertThat(number(one, "SELECT COUNT(*) FROM keycards")).isZero();
        }

        @Test
        void aWriterWaitsOnlyForWhatConcernsIt() throws SQLException {
            run(
                    one,
                    FAMILY,
                    "BEGIN",
                    "INSERT INTO keycards VALUES (1, 7, 0, 1)",
                    "UPDATE rooms SET n = 1 WHERE id = 2 AND n = 9");
            try (Connection rival = impatient()) {
                assertFails(
                        "55P03",
                        rival,
                        "INSERT INTO keycards VALUES (1, 8, 0, 2)",
                        "INSERT INTO keycards VALUES (2, 7, 0, 2)",
                        "DELETE FROM rooms WHERE id = 1",
                        "UPDATE rooms SET id = 3 WHERE id = 1");
                run(rival, "UPDATE rooms SET n = 5", "INSERT INTO keycards VALUES (2, 8, 0, 1)");
                run(one, "SAVEPOINT s", "DELETE FROM rooms WHERE id = 2");
                assertFails(
                        "55P03",
                        rival,
                        "INSERT INTO keycards VALUES (3, 9, 0, 2)",
                        "SELECT n FROM rooms WHERE id = 2 FOR SHARE");
                run(one, "ROLLBACK TO s");
                run(rival, "INSERT INTO keycards VALUES (3, 9, 0, 2)");
                run(one, "SELECT n FROM rooms WHERE id = 2 FOR UPDATE");
                assertFails("55P03", rival, "UPDATE rooms SET n = 6 WHERE id = 2");
                run(one, "COMMIT");
                assertFails("23505", rival, "INSERT INTO keycards VALUES (4, 7, 0, 2)");
            }
        }

        @Test
        void workersTakeEachJobOnceInOneStatement() throws Exception {
            run(one, "INSERT INTO rooms (id, n) SELECT i, 0 FROM generate_series(3, 12) g (i)");
            String next = "SELECT id FROM rooms WHERE n = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";
            together(CONNECTIONS, (connection, number) -> {
                String take = number < 2
                        ? "UPDATE rooms SET n = n + 1 WHERE id = (" + next + ") RETURNING id"
                        : "WITH job AS (" + next
                                + ") UPDATE rooms SET n = n + 1 FROM job WHERE rooms.id = job.id RETURNING rooms.id";
                for (int job = number(connection, take); job >= 0; job = number(connection, take)) {
                    run(connection, "INSERT INTO bookings VALUES (" + job + ", 0)");
                }
            });
            assertThat(number(one, "SELECT COUNT(*) FROM rooms WHERE n = 1")).isEqualTo(12);
        }

        @Test
        void advisoryLocksOfBothKindsExcludeEachOther() throws Exception {
            together(CONNECTIONS, (connection, number) -> {
                run(connection, "BEGIN", number < 2 ? "SELECT pg_advisory_xact_lock(7)" : "SELECT pg_advisory_lock(7)");
                int n = number(connection, "SELECT n FROM rooms WHERE id = 1");
                run(connection, "UPDATE rooms SET n = " + (n + 1) + " WHERE id = 1", "COMMIT");
            });
            assertThat(number(one, "SELECT n FROM rooms WHERE id = 1")).isEqualTo(CONNECTIONS);
        }

        @Test
        void aDeadlockOfThreeHasOneVictim() throws Exception {
            run(one, "INSERT INTO rooms (id, n) VALUES (0, 0)");
            CyclicBarrier locked = new CyclicBarrier(3);
            together(3, (connection, number) -> {
                run(connection, "BEGIN", "UPDATE rooms SET n = n + 1 WHERE id = " + number);
                locked.await();
                try {
                    run(connection, "UPDATE rooms SET n = n + 1 WHERE id = " + ((number + 1) % 3), "COMMIT");
                } catch (SQLException victim) {
                    assertThat(victim.getSQLState()).isEqualTo("40P01");
                    assertConflict(connection);
                }
            });
            assertThat(number(one, "SELECT SUM(n) FROM rooms")).isEqualTo(4);
        }

        @Test
        void statementsThatWriteInOneOrderHaveNoDeadlock() throws Exception {
            inRounds((connection, turn) -> {
                for (String rows :
                        turn % 2 == 0 ? List.of("(1, 1), (2, 1), (3, 1)") : List.of("(1, 1)", "(2, 1)", "(3, 1)")) {
                    run(
                            connection,
                            "INSERT INTO rooms (id, n) VALUES " + rows
                                    + " ON CONFLICT (id) DO UPDATE SET n = rooms.n + 1");
                }
            });
            assertThat(number(one, "SELECT SUM(n) FROM rooms")).isEqualTo(3 * ROUNDS * CONNECTIONS);
        }

        @Test
        void aTimeOutEndsAWaitAndClosingEndsALock() throws SQLException {
            run(one, "BEGIN", "UPDATE rooms SET n = 1 WHERE id = 1");
            other.setAutoCommit(false);
            try (Statement waiting = other.createStatement()) {
                waiting.setQueryTimeout(1);
                assertThatThrownBy(() -> waiting.execute("DELETE FROM rooms WHERE id = 1"))
                        .isInstanceOf(SQLException.class)
                        .hasMessageContaining("time-out");
            }
            one.close();
            other.rollback();
            assertThat(number(other, "DELETE FROM rooms WHERE id = 1 RETURNING n"))
                    .isZero();
        }
    }
}
