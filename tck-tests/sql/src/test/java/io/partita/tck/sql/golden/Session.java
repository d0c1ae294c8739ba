package io.partita.tck.sql.golden;

import io.partita.tck.sql.golden.home.Home;
import io.partita.tck.sql.golden.home.ServerHome;
import io.partita.tck.sql.store.Answer;
import io.partita.tck.sql.store.Database;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A database for one test, embedded or behind a server. */
final class Session implements AutoCloseable {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final Home home;
    private final String url;
    private final Database database;

    Session(boolean overHttp) throws SQLException {
        this.home = overHttp ? new ServerHome() : Home.at("jdbc:partita:mem:session-" + NUMBERS.incrementAndGet());
        this.url = home.open();
        this.database = new Database(url, Map.of("scanPolicy", "allow"));
    }

    Database database() {
        return database;
    }

    /** Opens another connection, with default properties. */
    Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    /** Executes a statement, and throws its error. */
    Answer run(String text) throws SQLException {
        Answer answer = Answer.of(database.connection(Map.of()), text, List.of());
        if (answer.error().isPresent()) {
            throw answer.error().get();
        }
        return answer;
    }

    List<String> rows(String query) throws SQLException {
        return run(query).rows().orElseThrow();
    }

    @Override
    public void close() throws SQLException {
        database.close();
        home.close();
    }
}
