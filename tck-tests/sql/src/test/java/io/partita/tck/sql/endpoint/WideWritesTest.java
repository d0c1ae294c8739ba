package io.partita.tck.sql.endpoint;

import static io.partita.tck.sql.endpoint.DoctoredDatabase.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes whose conditions would have more than DynamoDB's 300 operators. */
@Tag("ci")
class WideWritesTest {
    private final AmazonImitation amazon = new AmazonImitation(table -> true, false);

    @AfterEach
    void close() throws Exception {
        amazon.close();
    }

    private Connection connect(boolean atAmazon) throws SQLException {
        return DriverManager.getConnection(atAmazon ? amazon.url() : "jdbc:partita:mem:" + UUID.randomUUID());
    }

    /** The text for each of so many columns, with its name in place of {@code #}. */
    private static String each(int columns, String text, String separator) {
        return IntStream.range(0, columns)
                .mapToObj(i -> text.replace("#", "c" + i))
                .collect(Collectors.joining(separator));
    }

    private static void create(Connection connection, int columns, String more) throws SQLException {
        run(connection, "CREATE TABLE wide (id INT PRIMARY KEY, " + each(columns, "# INT", ", ") + more + ")");
        run(
                connection,
                "INSERT INTO wide VALUES (1, " + each(columns, "1", ", ") + "), (2, " + each(columns, "2", ", ") + ")");
    }

    private static int count(Connection connection, String write) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate(write);
        }
    }

    @ParameterizedTest(name = "at Amazon: {0}, {1} columns, auto-commit: {2}{3}")
    @CsvSource(delimiter = '|', textBlock = """
    false | 200 | true  | ''
    false | 200 | false | ''
    false | 200 | true  | , UNIQUE (c0), CHECK (c1 > 0)
    true  | 140 | true  | ''
    true  | 140 | false | ''
    """)
    void wideWritesRun(boolean atAmazon, int columns, boolean commits, String more) throws SQLException {
        try (Connection connection = connect(atAmazon)) {
            create(connection, columns, more);
            connection.setAutoCommit(commits);
            String raise = "UPDATE wide SET " + each(columns, "# = # + 10", ", ");
            assertThat(count(connection, raise + " WHERE id = 1")).isOne();
            assertThat(count(connection, raise + " WHERE id = 3")).isZero();
            assertThat(count(connection, raise)).isEqualTo(2);
            assertThat(count(
                            connection,
                            "INSERT INTO wide (id, c1) VALUES (1, 5) ON CONFLICT (id) DO UPDATE SET "
                                    + each(columns, "# = COALESCE(EXCLUDED.#, wide.#)", ", ")))
                    .isOne();
            String all = each(columns, "# >= 5", " AND ");
            assertThat(count(connection, "UPDATE wide SET c2 = 6 WHERE id = 1 AND " + all))
                    .isOne();
            assertThat(count(connection, "UPDATE wide SET c2 = 7 WHERE id = 1 AND " + all + " AND c3 < 5"))
                    .isZero();
            assertThat(count(connection, "UPDATE wide SET c3 = 8 WHERE " + all)).isEqualTo(2);
            String any = " (" + each(columns, "# = 12", " OR ") + ")";
            assertThat(count(connection, "DELETE FROM wide WHERE id = 1 AND" + any))
                    .isZero();
            assertThat(count(connection, "DELETE FROM wide WHERE id = 2 AND" + any))
                    .isOne();
            connection.setAutoCommit(true);
            assertThat(run(connection, "SELECT CONCAT_WS(' ', id, c0, c1, c2, c3, c139) FROM wide"))
                    .containsExactly("1 21 5 6 8 21");
        }
    }

    @Test
    void aWriteOfAnotherClientIsNotLost() throws SQLException {
        try (Connection connection = connect(true);
                Connection other = DriverManager.getConnection(amazon.urlOfAnotherProcess())) {
            create(connection, 100, "");
            AtomicInteger updates = new AtomicInteger();
            amazon.with((request, service) -> {
                if (request.is("UpdateItem") && updates.incrementAndGet() == 2) {
                    try {
                        run(other, "UPDATE wide SET c7 = 50 WHERE id = 1");
                    } catch (SQLException failure) {
                        throw new IllegalStateException(failure);
                    }
                }
                return service.apply(request);
            });
            run(connection, "UPDATE wide SET " + each(100, "# = # + 1", ", ") + " WHERE id = 1");
            assertThat(run(connection, "SELECT c6 + c7 FROM wide WHERE id = 1")).containsExactly("53");
        }
    }

    @Test
    void aTransactionAtAmazonIsRefusedAtTheStatement() throws SQLException {
        try (Connection connection = connect(true)) {
            create(connection, 200, "");
            connection.setAutoCommit(false);
            run(connection, "UPDATE wide SET " + each(200, "# = 5", ", ") + " WHERE id = 1");
            assertThat(DoctoredDatabase.state(() -> run(connection, "UPDATE wide SET c0 = 6 WHERE id = 1")))
                    .isEqualTo("54P04");
            assertThat(DoctoredDatabase.state(
                            () -> run(connection, "UPDATE wide SET " + each(200, "# = # + 1", ", ") + " WHERE id = 2")))
                    .isEqualTo("54P04");
            connection.commit();
            assertThat(run(connection, "SELECT c0, c199 FROM wide ORDER BY id")).containsExactly("5|5", "2|2");
        }
    }

    @Test
    void amazonRefusesWhatItCannotCheck() throws SQLException {
        try (Connection connection = connect(true)) {
            create(connection, 200, "");
            assertThatThrownBy(
                            () -> run(connection, "UPDATE wide SET " + each(200, "# = # + 1", ", ") + " WHERE id = 1"))
                    .hasMessageContaining("split it")
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failure -> assertThat(failure.getSQLState()).isEqualTo("54P04"));
            assertThat(count(
                            connection,
                            "INSERT INTO wide VALUES (1, " + each(200, "9", ", ") + ") ON CONFLICT (id) DO UPDATE SET "
                                    + each(200, "# = COALESCE(EXCLUDED.#, wide.#)", ", ")))
                    .isOne();
        }
    }
}
