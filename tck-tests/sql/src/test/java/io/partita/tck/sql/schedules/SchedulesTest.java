package io.partita.tck.sql.schedules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Seeds;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Two and three connections have no outcome that PostgreSQL's isolation level of the same name forbids.
 *
 * <p>Source: <a href="https://www.postgresql.org/docs/15/transaction-iso.html">Transaction Isolation</a>.
 */
class SchedulesTest {

    private static final int SCHEDULES = Integer.getInteger("schedules", 400);

    @Test
    void serializableTransactionsHaveAnOrder() throws SQLException {
        check(Connection.TRANSACTION_SERIALIZABLE, Schedule::isSerializable);
    }

    @Test
    void readCommittedSeesNothingUncommittedAndLosesNoUpdate() throws SQLException {
        check(
                Connection.TRANSACTION_READ_COMMITTED,
                schedule -> schedule.readsWhatIsCommitted() && schedule.losesNoUpdate());
    }

    /** So the schedules contain what the stronger level has to prevent. */
    @Test
    void readCommittedIsNotSerializable() {
        assertThatThrownBy(() -> check(Connection.TRANSACTION_READ_COMMITTED, Schedule::isSerializable))
                .hasMessageContaining("the schedule on");
    }

    private static void check(int isolation, Predicate<Schedule> isAllowed) throws SQLException {
        Random random = new Random(Seeds.fresh());
        String url = "jdbc:partita:mem:schedules-" + UUID.randomUUID();
        try (Connection observer = DriverManager.getConnection(url);
                Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url);
                Connection third = DriverManager.getConnection(url);
                Statement statement = observer.createStatement()) {
            statement.execute(RowStatement.TABLE);
            statement.execute(RowStatement.INDEX);
            List<Connection> connections = List.of(first, second, third);
            for (Connection connection : connections) {
                connection.setAutoCommit(false);
                connection.setTransactionIsolation(isolation);
            }
            int commits = 0;
            for (int i = 0; i < SCHEDULES; i++) {
                Schedule schedule = new Schedule(random, connections.subList(0, 2 + i % 2), observer);
                assertThat(isAllowed.test(schedule))
                        .as("%s is allowed", schedule)
                        .isTrue();
                commits += schedule.commits();
            }
            assertThat(commits)
                    .as("more than one transaction of a schedule commits")
                    .isGreaterThan(SCHEDULES * 3 / 2);
        }
    }
}
