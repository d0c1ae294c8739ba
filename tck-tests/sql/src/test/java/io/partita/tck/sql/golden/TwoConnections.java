package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.sql.golden.home.Home;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Two connections to a database with the tables rooms and bookings, and more on request. */
abstract class TwoConnections {
    private Home home;
    String url;
    Connection one;
    Connection other;

    abstract Home home();

    /** What follows the URL for the connection of a number. */
    String properties(int connection) {
        return "";
    }

    Prelude prelude() {
        return Prelude.NONE;
    }

    @BeforeEach
    void open() throws SQLException {
        home = home();
        url = home.open() + "?consistentReads=true&lockTimeout=300";
        one = prelude().connect(url + properties(0));
        other = prelude().connect(url + properties(1));
        run(
                one,
                "CREATE TABLE rooms (id INT PRIMARY KEY, n INT, closed BOOLEAN)",
                "CREATE TABLE bookings (room INT, guest INT, PRIMARY KEY (room, guest))",
                "INSERT INTO rooms (id, n) VALUES (1, 0), (2, 0)");
    }

    @AfterEach
    void close() throws SQLException {
        one.close();
        other.close();
        home.close();
    }

    void together(int connections, Work work) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(connections);
        try {
            List<Callable<Void>> tasks = IntStream.range(0, connections)
                    .<Callable<Void>>mapToObj(number -> () -> {
                        try (Connection connection = prelude().connect(url + properties(number))) {
                            work.on(connection, number);
                        }
                        return null;
                    })
                    .toList();
            // The first failure ends the wait, because the others may be waiting for that connection.
            CompletionService<Void> ended = new ExecutorCompletionService<>(threads);
            List<Future<Void>> running = tasks.stream().map(ended::submit).toList();
            for (int i = 0; i < running.size(); i++) {
                ended.take().get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    interface Work {
        void on(Connection connection, int number) throws Exception;
    }

    static int run(Connection connection, String... statements) throws SQLException {
        int count = 0;
        try (Statement statement = connection.createStatement()) {
            for (String text : statements) {
                count = statement.execute(text) ? 0 : statement.getUpdateCount();
            }
        }
        return count;
    }

    /** The first value of a query, or -1 if it has no row. */
    static int number(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getInt(1) : -1;
        }
    }

    static void assertFails(String state, Connection connection, String... statements) {
        for (String text : statements) {
            assertThatThrownBy(() -> run(connection, text), text).hasFieldOrPropertyWithValue("SQLState", state);
        }
    }

    static void assertConflict(Connection connection) {
        assertThatThrownBy(() -> run(connection, "COMMIT")).hasFieldOrPropertyWithValue("SQLState", "40001");
    }
}
