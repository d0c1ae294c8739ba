package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections that work on the same rows: embedded, through a server, and in a cluster. */
@Tag("ci")
class RacesTest {
    private static final int CONNECTIONS = 4;

    @Nested
    class Embedded extends Races {
        @Override
        Home home() {
            return Home.at("jdbc:partita:mem:races-" + UUID.randomUUID());
        }
    }

    @Nested
    class OnAServer extends Races {
        @Override
        Home home() {
            return new ServerHome();
        }
    }

    /** The tests share the nodes, and so run one after the other. */
    @Nested
    @Tag("cluster")
    @Tag("extended")
    @Execution(ExecutionMode.SAME_THREAD)
    class InACluster extends Races {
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

    abstract static class Races extends TwoConnections {
        /** Only queries lock here. {@link WriteLocksTest} has the writers that wait for each other. */
        @Override
        String properties(int connection) {
            return "&writeLocks=false";
        }

        @Test
        void incrementsUnderALockAllCommit() throws Exception {
            together(CONNECTIONS, (connection, number) -> {
                connection.setAutoCommit(false);
                for (int i = 0; i < 15; i++) {
                    int n = number(connection, "SELECT n FROM rooms WHERE id = 1 FOR UPDATE");
                    run(connection, "UPDATE rooms SET n = " + (n + 1) + " WHERE id = 1");
                    connection.commit();
                }
            });
            assertThat(number(one, "SELECT n FROM rooms WHERE id = 1")).isEqualTo(15 * CONNECTIONS);
        }

        @Test
        void aLockedParentGuardsItsChildren() throws Exception {
            together(CONNECTIONS, (connection, number) -> {
                run(connection, "BEGIN", "SELECT id FROM rooms WHERE id = 1 FOR UPDATE");
                if (number(connection, "SELECT COUNT(*) FROM bookings WHERE room = 1") == 0) {
                    run(connection, "INSERT INTO bookings VALUES (1, " + number + ")");
                }
                run(connection, "COMMIT");
            });
            assertThat(number(one, "SELECT COUNT(*) FROM bookings")).isOne();
        }

        @ParameterizedTest
        @ValueSource(strings = {"FOR UPDATE SKIP LOCKED", "FOR UPDATE"})
        void workersTakeEachJobOnce(String clause) throws Exception {
            run(
                    one,
                    "CREATE TABLE jobs (id INT PRIMARY KEY, state VARCHAR(9), INDEX by_state (state, id))",
                    IntStream.range(0, 24)
                            .mapToObj(id -> "(" + id + ", 'new')")
                            .collect(Collectors.joining(", ", "INSERT INTO jobs VALUES ", "")));
            String next = "SELECT id FROM jobs WHERE state = 'new' ORDER BY id LIMIT 1 " + clause;
            together(CONNECTIONS, (connection, number) -> {
                connection.setAutoCommit(false);
                for (int job = number(connection, next); job >= 0; job = number(connection, next)) {
                    run(
                            connection,
                            "UPDATE jobs SET state = 'done' WHERE id = " + job,
                            "INSERT INTO bookings VALUES (" + job + ", " + number + ")");
                    connection.commit();
                }
            });
            assertThat(number(one, "SELECT COUNT(*) FROM bookings")).isEqualTo(24);
            assertThat(number(one, "SELECT COUNT(DISTINCT room) FROM bookings")).isEqualTo(24);
            assertThat(number(one, "SELECT COUNT(*) FROM partita_row_locks")).isZero();
            assertThat(number(one, "SELECT id FROM jobs ORDER BY id FOR UPDATE NOWAIT"))
                    .isZero();
        }

        @Test
        void aLockingQueryCreatesTheTableOfLocksAgain() throws SQLException {
            String locking = "SELECT n FROM rooms WHERE id = 1 FOR UPDATE";
            run(one, locking, "DROP TABLE partita_row_locks", locking);
            assertThat(number(one, "SELECT COUNT(*) FROM partita_row_locks")).isZero();
        }

        @Test
        void oneTransactionOfADeadlockGivesWay() throws Exception {
            CyclicBarrier bothHoldOne = new CyclicBarrier(2);
            List<String> failures = new CopyOnWriteArrayList<>();
            together(2, (connection, number) -> {
                run(
                        connection,
                        "BEGIN",
                        "SELECT n FROM rooms WHERE id = " + (1 + number) + " FOR UPDATE",
                        "UPDATE rooms SET n = n + 1 WHERE id = " + (1 + number));
                bothHoldOne.await(5, TimeUnit.MINUTES);
                try {
                    run(connection, "SELECT n FROM rooms WHERE id = " + (2 - number) + " FOR UPDATE", "COMMIT");
                } catch (SQLException failure) {
                    failures.add(failure.getSQLState());
                    assertConflict(connection);
                }
            });
            assertThat(failures).containsExactly("40P01");
            assertThat(number(one, "SELECT SUM(n) FROM rooms")).isOne();
        }

        @Test
        void aLockOutlivesASavepointAndEndsWithItsConnection() throws SQLException {
            run(one, "BEGIN", "SAVEPOINT s", "SELECT n FROM rooms WHERE id = 1 FOR UPDATE", "ROLLBACK TO s");
            assertThat(number(other, "SELECT id FROM rooms ORDER BY id FOR UPDATE SKIP LOCKED"))
                    .isEqualTo(2);
            run(other, "UPDATE rooms SET closed = TRUE WHERE id = 1");
            assertConflict(one);
            run(one, "BEGIN", "SELECT n FROM rooms WHERE id = 1 FOR UPDATE");
            one.close();
            assertThat(number(other, "SELECT id FROM rooms WHERE id = 1 FOR UPDATE NOWAIT"))
                    .isOne();
        }

        @Test
        void statementsWithAutocommitRepeatTheirConflicts() throws Exception {
            together(CONNECTIONS, (connection, number) -> {
                for (int i = 0; i < 10; i++) {
                    run(
                            connection,
                            "UPDATE rooms SET n = LEAST(n + 1, 9999) WHERE id "
                                    + (number % 2 == 0 ? "= 1" : "IN (1, 2)"));
                }
            });
            assertThat(number(one, "SELECT n FROM rooms WHERE id = 1")).isEqualTo(40);
            assertThat(number(one, "SELECT n FROM rooms WHERE id = 2")).isEqualTo(20);
        }

        @Test
        void anIndexHasTheRowThatWasJustInserted() throws SQLException {
            run(one, "CREATE TABLE lines (id INT PRIMARY KEY, invoice INT, INDEX by_invoice (invoice))");
            try (Connection plain = DriverManager.getConnection(url.substring(0, url.indexOf('?')))) {
                for (int i = 0; i < 20; i++) {
                    run(plain, "INSERT INTO lines VALUES (" + i + ", " + i + ")");
                    if (i % 2 == 0) {
                        assertThat(number(plain, "SELECT id FROM lines WHERE invoice = " + i))
                                .isEqualTo(i);
                    }
                    assertThat(run(plain, "DELETE FROM lines WHERE invoice = " + i))
                            .isOne();
                }
            }
        }

        @Test
        void aReadAfterAWriteMakesTheWriteConflict() throws SQLException {
            String[] begin = {
                "BEGIN", "UPDATE rooms SET n = n + 1 WHERE id = 1", "SELECT COUNT(*) FROM bookings WHERE room = 1"
            };
            run(one, begin);
            run(other, begin);
            run(one, "INSERT INTO bookings VALUES (1, 1)", "COMMIT");
            run(other, "INSERT INTO bookings VALUES (1, 2)");
            assertConflict(other);
        }

        @Test
        void writesWithoutReadsCommute() throws SQLException {
            String[] transfer = {
                "BEGIN",
                "SELECT COUNT(*) FROM bookings",
                "UPDATE rooms SET n = n + 1 WHERE id = 1",
                "UPDATE rooms SET n = n - 1 WHERE id = 2"
            };
            run(one, transfer);
            run(other, transfer);
            run(one, "COMMIT");
            run(other, "COMMIT");
            assertThat(number(one, "SELECT n FROM rooms WHERE id = 1")).isEqualTo(2);
        }

        @Test
        void aStarHasReadTheDeclaredColumnsThatARowLacks() throws SQLException {
            String[] begin = {"BEGIN ISOLATION LEVEL SERIALIZABLE", "SELECT * FROM rooms WHERE id IN (1, 2)"};
            run(one, begin);
            run(other, begin);
            run(other, "UPDATE rooms SET closed = TRUE WHERE id = 2");
            run(one, "UPDATE rooms SET closed = TRUE WHERE id = 1", "COMMIT");
            assertConflict(other);
        }

        @Test
        void aTableIsNeitherAlteredNorDroppedUnderAnOpenWrite() throws SQLException {
            String alter = "ALTER TABLE rooms ADD COLUMN beds INT NOT NULL DEFAULT 2";
            run(one, "BEGIN", "INSERT INTO rooms (id) VALUES (3)", "INSERT INTO bookings VALUES (1, 1)");
            run(other, "SET lock_timeout = '5ms'");
            assertFails("55P03", other, alter, "DROP TABLE bookings");
            run(one, "COMMIT");
            run(other, "RESET lock_timeout", alter);
            assertThat(number(one, "SELECT beds FROM rooms WHERE id = 3")).isEqualTo(2);
            assertThat(number(one, "SELECT COUNT(*) FROM bookings")).isOne();
        }

        @Test
        void connectionsOfOneProcessLoseNoColumns() throws Exception {
            together(2, (connection, number) -> {
                for (int i = 0; i < 8; i++) {
                    run(
                            connection,
                            "ALTER TABLE rooms ADD COLUMN "
                                    + UUID.nameUUIDFromBytes(new byte[] {(byte) number, (byte) i})
                                            .toString()
                                            .replaceAll("^|-", "c")
                                    + " INT");
                }
            });
            List<String> added = new ArrayList<>();
            try (ResultSet columns = one.getMetaData().getColumns(null, null, "rooms", "c%c%c%c%")) {
                while (columns.next()) {
                    added.add(columns.getString("COLUMN_NAME"));
                }
            }
            assertThat(added).hasSize(16);
            // The declarations need fewer and fewer tags.
            for (String column : added) {
                run(one, "ALTER TABLE rooms DROP COLUMN " + column);
            }
            assertThat(run(other, "INSERT INTO rooms VALUES (3, 0, TRUE)")).isOne();
        }

        @Test
        void aLargeTransactionReadsItsWritesAndCommitsAllOrNothing() throws SQLException {
            for (boolean collides : List.of(true, false)) {
                one.setAutoCommit(false);
                try (PreparedStatement insert = one.prepareStatement("INSERT INTO bookings VALUES (?, ?)")) {
                    for (int guest = 0; guest < 1_000; guest++) {
                        insert.setInt(1, guest % 100);
                        insert.setInt(2, guest);
                        insert.addBatch();
                    }
                    insert.executeBatch();
                }
                assertThat(number(one, "SELECT COUNT(*) FROM bookings WHERE room = 7"))
                        .isEqualTo(10);
                if (collides) {
                    run(other, "INSERT INTO bookings VALUES (34, 934)");
                    assertThatThrownBy(one::commit)
                            .hasFieldOrPropertyWithValue("SQLState", "23505")
                            .hasMessageContaining("guest = 934");
                    assertThat(run(other, "DELETE FROM bookings")).isOne();
                }
            }
            one.commit();
            assertThat(run(other, "DELETE FROM bookings")).isEqualTo(1_000);
        }
    }
}
