package io.partita.tck.sql.ranges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.jdbc.PartitaStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges beside other connections, with little memory, and under the limits of JDBC. */
class RangeReadsTest {
    private final String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?timeZone=UTC";
    private Connection one;
    private Connection other;

    @BeforeEach
    void connect() throws SQLException {

        one = DriverManager.getConnection(url);
        other = DriverManager.getConnection(url);
        run(
                one,
                "CREATE TABLE jobs (id INT PRIMARY KEY, due INT, owner INT, note TEXT, INDEX by_due (due), INDEX by_owner (owner))");
        run(
                one,
                "INSERT INTO jobs (id, due, owner, note) SELECT n, 10 * n, MOD(n, 20), REPEAT('x', 200) FROM GENERATE_SERIES(1, 400) s (n)");
    }

    @AfterEach
    void close() throws SQLException {
        one.close();
        other.close();
    }

    @Test
    void maxRowsEndsTheRead() throws SQLException {
        try (Statement statement = one.createStatement()) {
            statement.setMaxRows(2);
            assertThat(numbers(statement.executeQuery("SELECT id FROM jobs ORDER BY due DESC")))
                    .containsExactly(400, 399);
            assertThat(statement.unwrap(PartitaStatement.class).consumed().itemsRead())
                    .isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ORDER BY due", "WHERE due BETWEEN 0 AND 9000 ORDER BY due", "ORDER BY due LIMIT 500"})
    void pagesShowOneState(String clauses) throws SQLException {
        try (Statement statement = one.createStatement()) {
            statement.setFetchSize(10);
            ResultSet rows = statement.executeQuery("SELECT id FROM jobs " + clauses);
            run(other, "UPDATE jobs SET due = 8000 WHERE id = 1");
            run(other, "DELETE FROM jobs WHERE id = 300");
            assertThat(numbers(rows)).hasSize(400).isSorted();
        }
    }

    @Test
    void aNewRowWithinTheRangeFailsASerializableTransaction() throws SQLException {
        readFirstJobsWhileOneIsAdded(15);
        assertThat(catchThrowableOfType(SQLException.class, one::commit).getSQLState())
                .isEqualTo("40001");
    }

    @Test
    void aNewRowBeyondTheLimitDoesNot() throws SQLException {
        readFirstJobsWhileOneIsAdded(95);
        one.commit();
        assertThat(run(other, "SELECT MAX(owner) FROM jobs")).containsExactly(99);
    }

    private void readFirstJobsWhileOneIsAdded(int due) throws SQLException {
        one.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        one.setAutoCommit(false);
        assertThat(run(one, "SELECT id FROM jobs ORDER BY due LIMIT 3")).containsExactly(1, 2, 3);
        run(other, "INSERT INTO jobs (id, due) VALUES (500, " + due + ")");
        assertThat(run(one, "SELECT id FROM jobs ORDER BY due LIMIT 3")).containsExactly(1, 2, 3);
        run(one, "UPDATE jobs SET owner = 99 WHERE id = 1");
    }

    @Test
    void workersTakeTheNextRowsThatAreNotLocked() throws SQLException {
        String take = "SELECT id FROM jobs WHERE due < 1000 ORDER BY due LIMIT 2 FOR UPDATE SKIP LOCKED";
        one.setAutoCommit(false);
        other.setAutoCommit(false);
        assertThat(run(one, take)).containsExactly(1, 2);
        assertThat(run(other, take)).containsExactly(3, 4);
    }

    @Test
    void aJoinKeepsItsOrderWhenPartnersDoNotFitIntoMemory() throws SQLException {
        try (Connection tight = DriverManager.getConnection(url + "&maxIntermediateBytes=8000");
                Statement statement = tight.createStatement()) {
            ResultSet rows = statement.executeQuery(
                    "SELECT a.id, b.note FROM jobs a JOIN jobs b ON b.owner = a.id WHERE a.id BETWEEN 1 AND 9 ORDER BY a.id LIMIT 200");
            assertThat(numbers(rows)).hasSize(180).isSorted();
            assertThat(statement.unwrap(PartitaStatement.class).plan()).doesNotContain("Sort");
        }
    }

    @Test
    void anIndexWithoutTheColumnsFetchesItsRowsInOrder() throws SQLException {
        run(one, "DROP INDEX by_due");
        run(one, "CREATE INDEX by_due ON jobs (due) PROJECTION KEYS");
        one.setAutoCommit(false);
        run(one, "INSERT INTO jobs (id, due, owner) VALUES (500, NULL, 77), (501, 3995, 88)");
        assertThat(run(one, "SELECT /*+ INDEX(jobs by_due) */ owner FROM jobs ORDER BY due DESC LIMIT 4"))
                .containsExactly(77, 0, 88, 19);
    }

    @Test
    void anUpdatedInstantKeepsTheSpellingThatAnIndexFinds() throws SQLException {
        run(one, "CREATE TABLE events (id INT PRIMARY KEY, at TIMESTAMP, INDEX by_at (at))");
        run(one, "INSERT INTO events VALUES (1, '2024-05-01 10:00:00.123456Z')");
        run(one, "UPDATE events SET at = '2024-05-02 12:00:00' WHERE id = 1");
        assertThat(run(one, "SELECT id FROM events WHERE at = '2024-05-02 12:00:00'"))
                .containsExactly(1);
    }

    private static List<Integer> run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql) ? numbers(statement.getResultSet()) : List.of();
        }
    }

    private static List<Integer> numbers(ResultSet rows) throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        while (rows.next()) {
            numbers.add(rows.getInt(1));
        }
        return numbers;
    }
}
