package io.partita.tck.sql.schedules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.Prelude;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two and three connections have no outcome that PostgreSQL's isolation level of the same name forbids.
 *
 * <p>Source: <a href="https://www.postgresql.org/docs/15/transaction-iso.html">Transaction Isolation</a>.
 */
@Tag("ci")
class SchedulesTest {
    private static final int SCHEDULES = Integer.getInteger("schedules", Level.pick(160, 400));

    /** One thread runs all connections, so a statement that would wait for a lock has to fail. */
    private static final String NO_WAITS = "?lockTimeout=0";

    private interface Connector {
        Connection connect() throws SQLException;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void embedded(boolean writeLocks) throws SQLException {
        checkLevels(inMemory(writeLocks), SCHEDULES);
    }

    @ParameterizedTest
    @EnumSource(names = {"TEMPORARY_TABLE", "SPILL"})
    void afterAPrelude(Prelude prelude) throws SQLException {
        String url = "jdbc:partita:mem:schedules-" + UUID.randomUUID() + NO_WAITS;
        checkLevels(() -> prelude.connect(url), SCHEDULES / Level.pick(8, 1));
    }

    @Test
    void onAServer() throws SQLException {
        Home server = new ServerHome();
        try {
            checkLevels(at(server.open()), SCHEDULES / 16);
        } finally {
            server.close();
        }
    }

    @Test
    @Tag("cluster")
    @Tag("extended")
    void inACluster(@TempDir Path directory) throws Exception {
        ClusterHome cluster = new ClusterHome(directory, 4);
        try {
            checkLevels(at(cluster.open()), SCHEDULES / 16);
        } finally {
            cluster.stop();
        }
    }

    /** So the rules are those of PostgreSQL. A statement that would wait for a lock fails there instead. */
    @Test
    @Tag("postgresql")
    @Tag("extended")
    void postgreSqlKeepsTheSameRules() throws Exception {
        try (PostgreSqlServer server = PostgreSqlServer.start()) {
            Connector database = () -> server.connect("options=-c%20lock_timeout=5");
            check(
                    database,
                    SCHEDULES,
                    Connection.TRANSACTION_SERIALIZABLE,
                    Schedule::isSerializableButForSkippedInserts);
            check(database, SCHEDULES, Connection.TRANSACTION_READ_COMMITTED, SchedulesTest::isReadCommitted);
        }
    }

    /** So the schedules contain what the stronger level has to prevent. */
    @Test
    void readCommittedIsNotSerializable() {
        assertThatThrownBy(() -> check(
                        inMemory(false), SCHEDULES, Connection.TRANSACTION_READ_COMMITTED, Schedule::isSerializable))
                .hasMessageContaining("the schedule on");
    }

    private static Connector inMemory(boolean writeLocks) {
        String url = "jdbc:partita:mem:schedules-" + UUID.randomUUID() + NO_WAITS + "&writeLocks=" + writeLocks;
        return () -> DriverManager.getConnection(url);
    }

    private static Connector at(String url) {
        return () -> DriverManager.getConnection(url + NO_WAITS);
    }

    private static void checkLevels(Connector database, int schedules) throws SQLException {
        check(database, schedules, Connection.TRANSACTION_SERIALIZABLE, Schedule::isSerializable);
        check(database, schedules, Connection.TRANSACTION_READ_COMMITTED, SchedulesTest::isReadCommitted);
        checkSkippedInsert(database);
    }

    /** Each transaction deletes the row for which the other has skipped an insert. Random schedules seldom have this write skew.
     * With locks of writes, the first delete has to wait. */
    private static void checkSkippedInsert(Connector database) throws SQLException {
        try (Connection first = database.connect();
                Connection second = database.connect()) {
            RowStatement.insert(0, 1).run(first);
            RowStatement.insert(1, 1).run(first);
            for (Connection connection : List.of(first, second)) {
                connection.setAutoCommit(false);
                connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            }
            assertThat(RowStatement.insert(0, 2).run(first)).containsExactly(0);
            assertThat(RowStatement.insert(1, 2).run(second)).containsExactly(0);
            if (Boolean.parseBoolean(
                    first.unwrap(PartitaConnection.class).getProperty(ConnectionProperty.WRITE_LOCKS))) {
                assertThatThrownBy(() -> RowStatement.delete(1).run(first))
                        .hasFieldOrPropertyWithValue("SQLState", "55P03");
                return;
            }
            RowStatement.delete(1).run(first);
            RowStatement.delete(0).run(second);
            first.commit();
            assertThatThrownBy(second::commit)
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            refusal -> assertThat(refusal.getSQLState()).isEqualTo("40001"));
        }
    }

    private static boolean isReadCommitted(Schedule schedule) {
        return schedule.readsWhatIsCommitted() && schedule.losesNoUpdate() && schedule.keepsLockedRows();
    }

    private static void check(Connector database, int schedules, int isolation, Predicate<Schedule> isAllowed)
            throws SQLException {
        Random random = new Random(Seeds.one());
        try (Connection observer = database.connect();
                Connection first = database.connect();
                Connection second = database.connect();
                Connection third = database.connect();
                Statement statement = observer.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS cells");
            statement.execute(RowStatement.TABLE);
            statement.execute(RowStatement.INDEX);
            List<Connection> connections = List.of(first, second, third);
            for (Connection connection : connections) {
                connection.setAutoCommit(false);
                connection.setTransactionIsolation(isolation);
            }
            int commits = 0;
            for (int i = 0; i < schedules; i++) {
                Schedule schedule = new Schedule(random, connections.subList(0, 2 + i % 2), observer);
                assertThat(isAllowed.test(schedule))
                        .as("%s is allowed", schedule)
                        .isTrue();
                commits += schedule.commits();
            }
            assertThat(commits)
                    .as("more than one transaction of a schedule commits")
                    .isGreaterThan(schedules * 5 / 4);
        }
    }
}
