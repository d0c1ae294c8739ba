package io.partita.tck.sql.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.remote.doctored.Answer;
import io.partita.jdbc.PartitaDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls that the endpoint never answers. Only their limit can end them before the test's own time-out. */
@Tag("ci")
final class HangingCallsTest extends DoctoredDatabase {
    private static final List<String> KINDS = List.of("//", "dynamodb://");
    private static final String READ = "SELECT n FROM things WHERE k = 'a'";
    private static final String WRITE = "UPDATE things SET n = n + 1 WHERE k = 'a'";

    private final Semaphore hanging = new Semaphore(0);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeEach
    void create() throws SQLException {
        Connection connection = connect("//");
        run(connection, "CREATE TABLE things (k STRING PARTITION KEY, n NUMBER)");
        run(connection, "INSERT INTO things (k, n) VALUES ('a', 1)");
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private void hang(String operations) {
        endpoint.doctor(request -> {
            if (!request.operation().matches(operations)) {
                return endpoint.forward(request);
            }
            hanging.release();
            return Answer.SILENCE;
        });
    }

    private Connection warm(String kind) throws SQLException {
        Connection connection = connect(kind);
        run(connection, READ);
        run(connection, WRITE);
        return connection;
    }

    private static Callable<String> timed(Connection connection, String sql) throws SQLException {
        Statement statement = connection.createStatement();
        statement.setQueryTimeout(1);
        return () -> state(() -> statement.execute(sql));
    }

    /** All at once, so that their seconds pass together. */
    @Test
    void everyTimeOutEndsItsCall() throws Exception {
        Map<Callable<String>, String> calls = new LinkedHashMap<>();
        for (String kind : KINDS) {
            calls.put(timed(connect(kind), READ), "57P05");
            calls.put(timed(warm(kind), READ), "57P05");
            // Each writer has a row of its own, so that none waits for a lock.
            calls.put(timed(warm(kind), "REPLACE INTO things (k, n) VALUES ('timed " + kind + "', 1)"), "08007");
            Connection checked = connect(kind);
            calls.put(() -> "valid " + checked.isValid(1), "valid false");
            Connection listing = connect(kind);
            listing.setNetworkTimeout(threads, 200);
            calls.put(
                    () -> state(() -> listing.getMetaData().getTables(null, null, "%", null)) + listing.isClosed(),
                    "08006true");
            Connection reading = warm(kind);
            reading.setNetworkTimeout(threads, 200);
            calls.put(
                    () -> state(() -> run(reading, "SELECT /*+ SEGMENTS(4) */ n FROM things")) + reading.isClosed(),
                    "08006true");
            Connection committing = connect(kind);
            committing.setAutoCommit(false);
            run(committing, "REPLACE INTO things (k, n) VALUES ('committed " + kind + "', 1)");
            committing.setNetworkTimeout(threads, 900);
            calls.put(() -> state(committing::commit) + committing.isClosed(), "08007true");
            for (String tls : List.of("", "&tls=true")) {
                PartitaDataSource source = new PartitaDataSource();
                source.setUrl(url(kind) + "&connectTimeout=60" + tls);
                source.setLoginTimeout(1);
                calls.put(
                        () -> catchThrowableOfType(SQLTimeoutException.class, source::getConnection)
                                .getSQLState(),
                        "08001");
            }
        }
        hang("(?!LockItems).*");
        assertThat(threads.invokeAll(calls.keySet())).extracting(Future::get).containsExactlyElementsOf(calls.values());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "DescribeTable|57014|" + READ,
                "GetItem|57014|" + READ,
                "Scan|57014|SELECT /*+ SEGMENTS(4) */ n FROM things",
                "Scan|57014|TRUNCATE TABLE things",
                "PutItem|08007|INSERT /*+ IN_PARTS */ INTO things (k) VALUES ('b'), ('c'), ('d')",
                "TransactWriteItems|08007|INSERT INTO things (k) VALUES ('b'), ('c'), ('d')"
            })
    void cancellingAndInterruptingEndAStatement(String operation, String expected, String sql) throws Exception {
        for (boolean interrupts : List.of(false, true)) {
            Connection connection = amazon(endpoint::forward);
            Statement statement = connection.createStatement();
            hanging.drainPermits();
            hang(operation);
            FutureTask<String> call = new FutureTask<>(() -> state(() -> {
                        if (statement.execute(sql)) {
                            rows(statement.getResultSet());
                        }
                    })
                    + Thread.interrupted());
            Thread thread = new Thread(call);
            thread.start();
            hanging.acquire();
            if (interrupts) {
                thread.interrupt();
            } else {
                statement.cancel();
            }
            assertThat(call.get()).isEqualTo(expected + interrupts);
            endpoint.doctor(endpoint::forward);
            assertThat(run(connection, READ)).containsExactly("1");
        }
    }

    @Test
    void connectionsWaitForASilentEndpointTogether() throws Exception {
        String url = url("dynamodb://");
        hang(".*");
        List<Future<String>> logins = Stream.generate(
                        () -> threads.submit(() -> state(() -> DriverManager.getConnection(url))))
                .limit(5)
                .toList();
        hanging.acquire(5);
        threads.shutdownNow();
        assertThat(logins).extracting(Future::get).containsOnly("08001");
    }

    @Test
    void anInterruptedThreadEndsAnEmbeddedStatement() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:")) {
            run(connection, "CREATE TABLE things (k STRING PARTITION KEY, n NUMBER)");
            Thread.currentThread().interrupt();
            try {
                assertThat(state(() -> run(connection, WRITE))).isEqualTo("57014");
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
        }
    }
}
