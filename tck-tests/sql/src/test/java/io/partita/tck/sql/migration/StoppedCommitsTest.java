package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.jdbc.PartitaStatement;
import io.partita.tck.sql.estimates.Client;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A migration that stands still or is cancelled just before or after its verdict. */
@Timeout(300)
class StoppedCommitsTest {
    private static final String STATE = "SELECT SUM(n) + (SELECT COUNT(*) FROM log) FROM orders";

    @TempDir
    private Path folder;

    private Client connect() throws SQLException {
        return new Client("jdbc:partita:file:" + folder + "?dialect=postgresql");
    }

    private static void begin(Client client) throws SQLException {
        client.script("""
                CREATE TABLE orders (id INT PRIMARY KEY, n INT, code INT)
                CREATE TABLE log (id INT PRIMARY KEY)
                INSERT INTO orders SELECT n, 1, n FROM generate_series(1, 100) g (n)
                BEGIN
                INSERT INTO log VALUES (1)
                CREATE UNIQUE INDEX by_code ON orders (code)
                UPDATE orders SET n = 2""");
    }

    /** Returns the outcome of an action that another thread takes while the client waits at a stage. */
    private static CompletableFuture<Throwable> at(String wanted, Client client, ThrowingCallable action)
            throws SQLException {
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        client.statement().unwrap(PartitaStatement.class).setProgressListener((stage, done, total) -> {
            if (stage.equals(wanted) && !outcome.isDone()) {
                outcome.completeAsync(() -> catchThrowable(action)).join();
            }
        });
        return outcome;
    }

    @ParameterizedTest
    @CsvSource({"preparing the commit, 100", "committing, 201"})
    void otherClientsGetAnswers(String stage, String expected) throws SQLException {
        try (Client client = connect();
                Client other = connect()) {
            begin(client);
            CompletableFuture<Throwable> outcome = at(stage, client, () -> {
                assertThat(other.run(STATE)).containsExactly(expected);
                other.run(
                        stage.equals("committing")
                                ? "INSERT INTO orders VALUES (0, 1, 0)"
                                : "INSERT INTO log VALUES (2)");
            });
            client.run("COMMIT");
            assertThat(outcome).isCompletedWithValue(null);
            assertThat(other.run(STATE)).containsExactly("202");
        }
    }

    @ParameterizedTest
    @CsvSource({"preparing the commit, false", "committing, true"})
    void aCancelLeavesWhatTheClientWasTold(String stage, boolean isCommitted) throws SQLException {
        try (Client client = connect();
                Client other = connect()) {
            begin(client);
            CompletableFuture<Throwable> outcome = at(stage, client, client.statement()::cancel);
            assertThat(catchThrowable(() -> client.run("COMMIT")) == null).isEqualTo(isCommitted);
            assertThat(outcome).isCompletedWithValue(null);
            assertThat(other.run(STATE)).containsExactly(isCommitted ? "201" : "100");
            other.run("INSERT INTO orders VALUES (0, 1, 1) ON CONFLICT DO NOTHING");
            assertThat(other.run(STATE)).containsExactly(isCommitted ? "201" : "101");
        }
    }
}
