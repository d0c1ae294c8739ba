package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What statements and transactions see beside writers: embedded, through a server, and in a cluster. */
@Tag("ci")
class OneStateTest {

    @Nested
    class Embedded extends Reads {
        @Override
        Home home() {
            return Home.at("jdbc:partita:mem:states-" + UUID.randomUUID());
        }
    }

    @Nested
    class OnAServer extends Reads {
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
    class InACluster extends Reads {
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

    abstract static class Reads extends TwoConnections {

        private static final String SERIALIZABLE = "BEGIN ISOLATION LEVEL SERIALIZABLE";

        private void accounts(int count) throws SQLException {
            run(
                    one,
                    "CREATE TABLE accounts (bank INT, id INT, kind INT, n INT, PRIMARY KEY (bank, id), INDEX by_kind (kind))",
                    IntStream.range(0, count)
                            .mapToObj(id -> "(" + id % 3 + ", " + id + ", 1, 100)")
                            .collect(Collectors.joining(", ", "INSERT INTO accounts VALUES ", "")));
        }

        private static void transfer(Connection connection, int from, int to) throws SQLException {
            run(
                    connection,
                    "BEGIN",
                    "UPDATE accounts SET n = n - 7 WHERE bank = " + from % 3 + " AND id = " + from,
                    "UPDATE accounts SET n = n + 7 WHERE bank = " + to % 3 + " AND id = " + to,
                    "COMMIT");
        }

        @Test
        void noSumHasHalfOfATransfer() throws Exception {
            accounts(6);
            List<String> sums = List.of(
                    "SELECT SUM(n) FROM accounts",
                    "SELECT SUM(n) FROM accounts WHERE kind = 1",
                    "SELECT SUM(b.n) FROM accounts a JOIN accounts b ON b.bank = a.bank AND b.id = a.id WHERE a.kind = 1",
                    "SELECT (SELECT SUM(n) FROM accounts WHERE bank = 0) + (SELECT SUM(n) FROM accounts WHERE bank IN (1, 2))",
                    "SELECT SUM(n) FROM accounts WHERE bank IN (0, 1, 2)",
                    "SELECT SUM(n) FROM accounts WHERE bank IN (0, 1, 2) AND id IN (0, 1, 2, 3, 4, 5)",
                    "SELECT (SELECT SUM(n) FROM accounts WHERE bank = 0) + (SELECT SUM(n) FROM accounts WHERE bank > 0)");
            AtomicBoolean isRead = new AtomicBoolean();
            together(2, (connection, number) -> {
                try (Connection plain = DriverManager.getConnection(url.substring(0, url.indexOf('?')))) {
                    for (int i = 0; number == 0 ? !isRead.get() : i < 84; i++) {
                        if (number == 0) {
                            transfer(connection, i % 6, (i + 1) % 6);
                        } else {
                            assertThat(number(plain, sums.get(i % sums.size())))
                                    .as(sums.get(i % sums.size()))
                                    .isEqualTo(600);
                        }
                    }
                } finally {
                    isRead.set(true);
                }
            });
        }

        @ParameterizedTest
        @ValueSource(
                strings = {"", " WHERE bank = 0", " WHERE kind = 1", " a JOIN rooms r ON r.id = a.kind WHERE a.bank = 0"
                })
        void aCursorStaysInItsStateFromPageToPage(String rest) throws SQLException {
            accounts(30);
            String query = "SELECT " + (rest.contains("JOIN") ? "a.n + r.n" : "n") + " FROM accounts" + rest;
            int expected = number(one, "SELECT COUNT(*) FROM accounts" + rest);
            try (Statement statement = one.createStatement()) {
                statement.setFetchSize(2);
                int rows = 0;
                for (ResultSet cursor = statement.executeQuery(query); cursor.next(); rows++) {
                    assertThat(cursor.getInt(1)).isEqualTo(100);
                    if (rows == 0) {
                        run(
                                other,
                                "UPDATE rooms SET n = 5",
                                "DELETE FROM accounts WHERE id > 20",
                                "UPDATE accounts SET n = 0");
                    }
                }
                assertThat(rows).isEqualTo(expected);
            }
        }

        @Test
        void aReadOnlyTransactionReadsOneStateUntilItEnds() throws SQLException {
            accounts(3);
            one.setAutoCommit(false);
            one.setReadOnly(true);
            assertThat(number(one, "SELECT n FROM accounts WHERE bank = 0 AND id = 0"))
                    .isEqualTo(100);
            transfer(other, 0, 1);
            run(other, "INSERT INTO bookings VALUES (1, 1)");
            assertThat(number(one, "SELECT MAX(n) FROM accounts WHERE kind = 1"))
                    .isEqualTo(100);
            assertThat(number(one, "SELECT COUNT(*) FROM bookings")).isZero();
            run(other, "CREATE TABLE newer (id INT PRIMARY KEY)");
            assertThatThrownBy(() -> number(one, "SELECT id FROM newer"))
                    .hasFieldOrPropertyWithValue("SQLState", "72000")
                    .hasMessageContaining("again");
            one.commit();
            assertThat(number(one, "SELECT MAX(n) FROM accounts")).isEqualTo(107);
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', textBlock = """
                BEGIN READ ONLY | RENAME COLUMN n TO m | SELECT SUM(m) FROM rooms
                BEGIN READ ONLY | ADD COLUMN m INT NOT NULL DEFAULT 7 | SELECT m FROM rooms WHERE id = 1
                BEGIN READ ONLY | ALTER COLUMN n TYPE TEXT USING 'x' | SELECT (SELECT COUNT(*) FROM rooms WHERE n = 'x')
                BEGIN ISOLATION LEVEL SERIALIZABLE | ADD COLUMN m INT DEFAULT 7 | SELECT SUM(m) FROM rooms
                BEGIN ISOLATION LEVEL SERIALIZABLE | RENAME COLUMN n TO m | DELETE FROM rooms WHERE id = 1 AND m = 0
                """)
        void oldRowsAreNotReadByNewColumns(String begin, String change, String statement) throws SQLException {
            run(one, begin);
            assertThat(number(one, "SELECT COUNT(*) FROM bookings")).isZero();
            run(other, "ALTER TABLE rooms " + change);
            assertThatThrownBy(() -> run(one, statement))
                    .hasFieldOrPropertyWithValue("SQLState", "72000")
                    .hasMessageContainingAll("rooms", "again");
            run(one, "ROLLBACK", begin, "SELECT COUNT(*) FROM bookings", statement, "COMMIT");
        }

        @Test
        void aRowThatWasReadByKeyIsNotReadAgainByNewColumns() throws SQLException {
            run(one, SERIALIZABLE, "SELECT n FROM rooms WHERE id = 1");
            run(other, "ALTER TABLE rooms RENAME COLUMN n TO m");
            assertThatThrownBy(() -> run(one, "SELECT m FROM rooms WHERE id = 1"))
                    .hasFieldOrPropertyWithValue("SQLState", "40001");
        }

        @Test
        void changesThatLeaveTheRowsAloneLeaveASnapshotReadable() throws SQLException {
            run(one, "BEGIN READ ONLY");
            assertThat(number(one, "SELECT SUM(n) FROM rooms")).isZero();
            run(
                    other,
                    "UPDATE rooms SET n = 1",
                    "COMMENT ON COLUMN rooms.n IS 'guests'",
                    "ALTER TABLE rooms ADD COLUMN note TEXT, ALTER COLUMN n SET DEFAULT 1",
                    "ALTER TABLE bookings ADD FOREIGN KEY (room) REFERENCES rooms");
            assertThat(number(one, "SELECT SUM(n) + COUNT(note) FROM rooms")).isZero();
        }

        @Test
        void withoutSnapshotsAReadOnlyTransactionSeesLaterCommits() throws SQLException {
            try (Connection plain = DriverManager.getConnection(url + "&snapshotAge=0")) {
                run(plain, "BEGIN READ ONLY", "SELECT COUNT(*) FROM bookings");
                run(other, "INSERT INTO bookings VALUES (1, 1)");
                assertThat(number(plain, "SELECT COUNT(*) FROM bookings")).isOne();
            }
        }

        @ParameterizedTest
        @ValueSource(strings = {"WHERE bank = 0", "WHERE kind = 1", "", "WHERE n > 0"})
        void ofTwoTransactionsThatInsertIntoWhatBothHaveCountedOneFails(String condition) throws SQLException {
            accounts(3);
            String count = "SELECT COUNT(*) FROM accounts " + condition;
            run(one, SERIALIZABLE, count, "INSERT INTO accounts VALUES (0, 10, 1, 1)");
            run(other, SERIALIZABLE, count, "INSERT INTO accounts VALUES (0, 11, 1, 1)");
            assertThat(number(one, count)).isEqualTo(number(other, count));
            run(one, "COMMIT");
            assertConflict(other);
            assertThat(number(other, "SELECT COUNT(*) FROM accounts")).isEqualTo(4);
        }

        @Test
        void transactionsThatReadOtherRowsOfOneTableBothCommit() throws SQLException {
            accounts(6);
            run(
                    one,
                    SERIALIZABLE,
                    "UPDATE accounts SET n = 1 WHERE id + 0 = 1",
                    "DELETE FROM accounts WHERE bank = 1 AND n = 1");
            run(
                    other,
                    SERIALIZABLE,
                    "SELECT SUM(n) FROM accounts WHERE bank = 2",
                    "INSERT INTO bookings VALUES (1, 1)");
            run(one, "COMMIT");
            run(other, "COMMIT");
            assertThat(number(one, "SELECT COUNT(*) FROM accounts")).isEqualTo(5);
        }

        @Test
        void aTransactionThatOnlyReadsRangesNeverFails() throws SQLException {
            accounts(3);
            run(one, SERIALIZABLE, "SELECT COUNT(*) FROM accounts");
            transfer(other, 0, 1);
            assertThat(number(one, "SELECT n FROM accounts WHERE bank = 1 AND id = 1"))
                    .isEqualTo(100);
            run(one, "COMMIT");
        }

        @Test
        void aRangeNeverContradictsARowThatWasReadBeforeIt() throws SQLException {
            accounts(3);
            run(one, SERIALIZABLE, "SELECT n FROM accounts WHERE bank = 0 AND id = 0");
            transfer(other, 0, 1);
            assertThatThrownBy(() -> number(one, "SELECT SUM(n) FROM accounts"))
                    .hasFieldOrPropertyWithValue("SQLState", "40001");
            assertConflict(one);
        }

        @Test
        void concurrentBookingsNeverPassTheCapacityOfARoom() throws Exception {
            together(4, (connection, number) -> {
                for (int guest = number * 1_000; ; guest++) {
                    run(connection, SERIALIZABLE);
                    if (number(connection, "SELECT COUNT(*) FROM bookings WHERE room = 1") >= 10) {
                        return;
                    }
                    try {
                        run(connection, "INSERT INTO bookings VALUES (1, " + guest + ")", "COMMIT");
                    } catch (SQLException conflict) {
                        assertThat(conflict.getSQLState()).isEqualTo("40001");
                    }
                }
            });
            assertThat(number(one, "SELECT COUNT(*) FROM bookings")).isEqualTo(10);
        }
    }
}
