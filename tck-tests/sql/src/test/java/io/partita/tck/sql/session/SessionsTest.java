package io.partita.tck.sql.session;

import static io.partita.tck.sql.session.Sql.run;
import static io.partita.tck.sql.session.Sql.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.PartitaStatement;
import io.partita.jdbc.TransactionOutcome;
import io.partita.jdbc.UnknownOutcomeException;
import io.partita.session.wire.SessionRequest;
import io.partita.tck.fixtures.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@Tag("ci")
class SessionsTest {
    private static final String NUMBERS =
            "WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r WHERE i < 3000) ";
    private static final String BALANCES = "SELECT n FROM accounts ORDER BY id";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /** Whether the reads of sessions fail, while those that the driver sends itself succeed. */
    private volatile boolean isCutOff;

    private final ItemStore store =
            closing(new ForwardingStore(new EmbeddedItemStoreProvider().open(new StoreLocation.Memory())) {
                @Override
                public GetResponse get(GetRequest request) {
                    if (request.table().equals("accounts")
                            && isCutOff
                            && StackWalker.getInstance()
                                    .walk(frames -> frames.anyMatch(
                                            frame -> frame.getClassName().startsWith("io.partita.session.service")))) {
                        throw new StoreException(ErrorCode.UNAVAILABLE, "the partition has no leader");
                    }
                    return super.get(request);
                }
            });
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger itemRequests = new AtomicInteger();
    private final Set<String> operations = ConcurrentHashMap.newKeySet();
    private Relay relay;
    private Connection session;
    private Connection other;

    private <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    private PartitaServer serve(int maxSessions) throws IOException {
        return closing(PartitaServer.open(
                store,
                ServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE)
                        .maxSessions(maxSessions)
                        .observer(exchange -> {
                            operations.add(exchange.operation());
                            // A call that goes straight to the store has no body.
                            itemRequests.addAndGet(
                                    exchange.operation().contains("Item") && exchange.requestBytes() > 0 ? 1 : 0);
                        })
                        .build()));
    }

    private Connection connect(String execution, int... ports) throws SQLException {
        return closing(DriverManager.getConnection(IntStream.of(ports)
                .mapToObj(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(",", "jdbc:partita://", "?silenceTimeout=60&execution=" + execution))));
    }

    @BeforeEach
    void start() throws Exception {
        int port = serve(10).address().getPort();
        relay = closing(new Relay(port));
        session = connect("server", relay.port());
        other = connect("server", port);
        run(
                session,
                "CREATE TABLE accounts (id INT PRIMARY KEY, n INT)",
                "INSERT INTO accounts VALUES (1, 10), (2, 20)");
    }

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void aPreparedJoinIsOneRoundTrip() throws Exception {
        PreparedStatement join = session.prepareStatement(
                "SELECT a.n + b.n FROM accounts a JOIN accounts b ON b.id = a.id + 1 WHERE a.id = ?");
        join.setInt(1, 1);
        join.executeQuery().close();
        relay.requests.set(0);
        itemRequests.set(0);
        try (ResultSet rows = join.executeQuery()) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(30);
        }
        assertThat(relay.requests).hasValue(1);
        assertThat(itemRequests).hasValue(0);
        assertThat(join.unwrap(PartitaStatement.class).consumed().readUnits()).isPositive();
    }

    @Test
    void byDefaultWritesAndACommitAreOneRoundTripEachAndAreObserved() throws Exception {
        Connection plain =
                closing(DriverManager.getConnection("jdbc:partita://127.0.0.1:" + relay.port() + "?silenceTimeout=60"));
        run(plain, BALANCES);
        relay.requests.set(0);
        itemRequests.set(0);
        operations.clear();
        run(plain, "SELECT n FROM accounts WHERE id = 1");
        assertThat(operations).contains("GetItem");
        run(plain, "INSERT INTO accounts VALUES (3, 30)", "BEGIN", "DELETE FROM accounts WHERE id = 1", "COMMIT");
        assertThat(relay.requests).hasValue(4);
        assertThat(itemRequests).hasValue(0);
        assertThat(operations).contains("PutItem", "TransactWriteItems");
    }

    @Test
    void aTransactionThatLeftItsNodeDoesNotWeakenTheNextOne() throws Exception {
        String read = "SELECT n FROM accounts WHERE id = 1";
        run(session, read);
        itemRequests.set(0);
        isCutOff = true;
        run(session, "BEGIN ISOLATION LEVEL READ COMMITTED", read, "COMMIT");
        isCutOff = false;
        assertThat(itemRequests).hasPositiveValue();

        run(session, "BEGIN ISOLATION LEVEL SERIALIZABLE", read, "UPDATE accounts SET n = 0 WHERE id = 2");
        run(other, "UPDATE accounts SET n = 0 WHERE id = 1");
        assertThat(stateOf(() -> run(session, "COMMIT"))).isEqualTo("40001");
    }

    @Test
    void aBatchMayBeLargerThanARequest() throws Exception {
        PreparedStatement update = other.prepareStatement("UPDATE accounts SET n = n + LENGTH(?) WHERE id = 1");
        update.setString(1, "x".repeat(300_000));
        for (int i = 0; i < 80; i++) {
            update.addBatch();
        }
        other.setAutoCommit(false);
        run(other, "DELETE FROM accounts WHERE id = 2");
        assertThat(update.executeBatch()).hasSize(80).containsOnly(1);
        assertThat(run(other, BALANCES)).isEqualTo("24000010");
    }

    @Test
    void aRollbackEndsTheWaitOfAnotherThread() throws Exception {
        String lock = "SELECT n FROM accounts WHERE id = 1 FOR UPDATE";
        run(other, "BEGIN", lock);
        Connection shared = connect("server&lockTimeout=300", relay.port());
        shared.setAutoCommit(false);
        relay.requests.set(0);
        Future<String> state = threads.submit(() -> stateOf(() -> run(shared, lock)));
        Eventually.holds(() -> assertThat(relay.requests).hasValue(1));
        shared.rollback();
        assertThat(state.get()).isEqualTo("57014");
        assertThat(run(shared, BALANCES)).isEqualTo("10 20");
    }

    @Test
    void aListenerAndOtherThreadsUseABusyConnection() throws Exception {
        run(session, "CREATE TABLE steps (id INT PRIMARY KEY)");
        Sql.Attempt note = () -> run(session, "UPSERT INTO steps VALUES (1)");
        PartitaStatement statement = session.createStatement().unwrap(PartitaStatement.class);
        statement.setProgressListener((task, rows, total) -> {
            assertThat(stateOf(note)).isEqualTo("done");
            assertThat(CompletableFuture.supplyAsync(() -> stateOf(note), threads)
                            .join())
                    .isEqualTo("done");
        });
        statement.execute("ALTER TABLE accounts ADD CHECK (n > 0)");
        assertThat(run(session, "SELECT id FROM steps")).isEqualTo("1");
    }

    @Test
    void aNewClientSeesTheTablesAsTheyAre() throws Exception {
        run(session, "SELECT * FROM accounts");
        run(connect("driver", serve(0).address().getPort()), "ALTER TABLE accounts ADD m INT DEFAULT 5");
        Connection fresh = connect("server", closing(new Relay(relay.port())).port());
        assertThat(run(fresh, "SELECT * FROM accounts WHERE id = 1")).isEqualTo("1 10 5");
    }

    @Test
    void drawnNumbersOutliveTheSession() throws Exception {
        run(session, "CREATE SEQUENCE tickets START WITH 7", "SELECT NEXTVAL('tickets')");
        relay.cutSessions();
        assertThat(run(session, "SELECT CURRVAL('tickets'), LASTVAL()")).isEqualTo("7 7");
    }

    @Test
    void aReadGoesOnAtAnotherNodeAndReturnsLater() throws Exception {
        Relay second = closing(new Relay(serve(10).address().getPort()));
        Connection moving = connect("server", relay.port(), second.port());
        relay.cutBefore.set(SessionRequest.Execute.class);
        assertThat(run(moving, BALANCES)).isEqualTo("10 20");
        assertThat(second.requests).hasValue(1);
        relay.requests.set(0);
        Eventually.holds(() -> {
            run(moving, BALANCES);
            assertThat(relay.requests).hasPositiveValue();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"silenceTimeout=4", "silenceTimeout=3600&requestTimeout=6"})
    @Tag("extended")
    void aFrozenSessionIsLeft(String limits) throws Exception {
        Connection impatient = closing(DriverManager.getConnection(
                "jdbc:partita://127.0.0.1:" + relay.port() + "?execution=server&" + limits));
        run(impatient, BALANCES);
        relay.freezeSessions();
        assertThat(run(impatient, BALANCES)).isEqualTo("10 20");
        relay.freezeSessions();
        Statement write = impatient.createStatement();
        assertThat(stateOf(() -> write.execute("DELETE FROM accounts WHERE id = 1")))
                .isEqualTo("08007");
    }

    @Test
    void aCommitThatArrivesAfterItWasSettledIsRefused() throws Exception {
        run(session, "BEGIN", "UPDATE accounts SET n = 0 WHERE id = 1");
        relay.delays = true;
        relay.cutBefore.set(SessionRequest.Commit.class);
        assertThat(stateOf(session::commit)).isEqualTo("40001");
        relay.deliverLate();
        assertThat(run(other, BALANCES)).isEqualTo("10 20");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manyResultsStreamSideBySide(boolean inTransaction) throws Exception {
        session.setAutoCommit(!inTransaction);
        run(session, "INSERT INTO accounts VALUES (3, 30)");
        for (ResultSet each : open(session, 150)) {
            assertThat(each.next()).isTrue();
            assertThat(each.getInt(1)).isEqualTo(20);
        }
    }

    /** Opens results, and reads the first row of each. */
    private static List<ResultSet> open(Connection connection, int count) throws SQLException {
        List<ResultSet> results = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Statement statement = connection.createStatement();
            statement.setFetchSize(1);
            results.add(statement.executeQuery(BALANCES));
            assertThat(results.get(i).next()).isTrue();
        }
        return results;
    }

    @Test
    void resultsStreamSideBySideUpToTheirBound() throws Exception {
        run(other, "BEGIN", "SAVEPOINT bound");
        List<ResultSet> results = open(other, 1_001);
        assertThat(stateOf(results.get(0)::next)).isEqualTo("54000");
        assertThat(results.get(1).next()).isTrue();
        assertThat(results.get(1).getInt(1)).isEqualTo(20);
        assertThat(run(session, NUMBERS + "SELECT i FROM r").split(" ", -1))
                .hasSize(3000)
                .doesNotHaveDuplicates();
    }

    @Test
    void cancelAndTimeOutLeaveTheTransaction() throws Exception {
        run(other, "BEGIN", "SELECT n FROM accounts WHERE id = 1 FOR UPDATE");
        run(session, "BEGIN", "UPDATE accounts SET n = 21 WHERE id = 2");
        Statement waiting = session.createStatement();
        Sql.Attempt lock = () -> waiting.execute("SELECT n FROM accounts WHERE id = 1 FOR UPDATE");
        relay.requests.set(0);
        Future<String> state = threads.submit(() -> stateOf(lock));
        Eventually.holds(() -> assertThat(relay.requests).hasValue(1));
        waiting.cancel();
        assertThat(state.get()).isEqualTo("57014");
        waiting.setQueryTimeout(1);
        assertThat(stateOf(lock)).isEqualTo("57P05");
        assertThat(run(session, "COMMIT", BALANCES)).isEqualTo("10 21");
    }

    @Test
    void aLostReadIsRepeatedAndALostWriteIsUnknown() throws Exception {
        relay.cutAfter.set(SessionRequest.Execute.class);
        assertThat(run(session, BALANCES)).isEqualTo("10 20");
        relay.cutBefore.set(SessionRequest.Execute.class);
        assertThat(stateOf(() -> run(session, "UPDATE accounts SET n = 0 WHERE id = 1")))
                .isEqualTo("08007");
        assertThat(run(session, BALANCES)).isEqualTo("10 20");
    }

    @Test
    void aLostTransactionFailsToItsEndAndFreesItsLocks() throws Exception {
        session.setAutoCommit(false);
        run(session, "SELECT n FROM accounts WHERE id = 1 FOR UPDATE", "UPDATE accounts SET n = 0 WHERE id = 1");
        relay.cutSessions();
        for (int i = 0; i < 2; i++) {
            assertThat(stateOf(() -> run(session, "UPDATE accounts SET n = 30 WHERE id = 2")))
                    .isEqualTo("40001");
        }
        assertThat(stateOf(session::commit)).isEqualTo("40001");
        assertThat(run(other, "BEGIN", "SELECT n FROM accounts WHERE id = 1 FOR UPDATE"))
                .isEqualTo("10");
        assertThat(run(session, BALANCES)).isEqualTo("10 20");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostCommitHappensOnce(boolean arrives) throws Exception {
        run(
                session,
                "BEGIN ISOLATION LEVEL SERIALIZABLE",
                BALANCES,
                "UPDATE accounts SET n = n + 1 WHERE id = 1",
                "INSERT INTO accounts VALUES (3, 30)");
        (arrives ? relay.cutAfter : relay.cutBefore).set(SessionRequest.Commit.class);
        boolean isCommitted = true;
        try {
            session.commit();
        } catch (UnknownOutcomeException unknown) {
            PartitaConnection asking = session.unwrap(PartitaConnection.class);
            Eventually.holds(
                    () -> assertThat(asking.resolve(unknown.token())).isNotEqualTo(TransactionOutcome.UNKNOWN));
            isCommitted = asking.resolve(unknown.token()) == TransactionOutcome.COMMITTED;
        } catch (SQLTransactionRollbackException settled) {
            isCommitted = false;
        }
        assertThat(run(session, BALANCES)).isEqualTo(isCommitted ? "11 20 30" : "10 20");
    }

    @Test
    void aChangeOfATableGoesOnWithoutItsClient() throws Exception {
        relay.cutAfter.set(SessionRequest.Execute.class);
        assertThat(stateOf(() -> run(session, "ALTER TABLE accounts RENAME COLUMN n TO balance")))
                .isEqualTo("08007");
        Eventually.holds(() -> assertThat(store.scan(new ScanRequest("accounts", null, 0, 1, ReadOptions.DEFAULT))
                        .items())
                .hasSize(2)
                .allMatch(item -> item.get("balance") != null && item.get("n") == null));
    }

    @Test
    void aTransactionWhoseOnlyStatementFailedCommitsNothing() throws Exception {
        PreparedStatement stale = session.prepareStatement(BALANCES);
        run(other, "DROP TABLE accounts");
        session.setAutoCommit(false);
        assertThat(stateOf(stale::execute)).isEqualTo("42P01");
        assertThat(stateOf(session::commit)).isEqualTo("done");
    }

    @Test
    void progressReachesTheListener() throws Exception {
        List<String> tasks = new ArrayList<>();
        PartitaStatement statement = session.createStatement().unwrap(PartitaStatement.class);
        statement.setProgressListener((task, rows, total) -> tasks.add(task));
        statement.execute("ALTER TABLE accounts ADD CHECK (n > 0)");
        assertThat(tasks).contains("checking accounts");
    }

    @Test
    void aFollowingQueryLeavesTheSessionFree() throws Exception {
        run(session, "ALTER TABLE accounts SET (stream = 'new_and_old')");
        ResultSet changes = session.createStatement().executeQuery("SELECT * FROM CHANGES(accounts) FOLLOW");
        Future<Boolean> next = threads.submit(changes::next);
        Eventually.holds(() -> {
            run(session, "UPDATE accounts SET n = n + 1 WHERE id = 1");
            assertThat(next.isDone()).isTrue();
        });
        assertThat(next.get()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void aServerThatStopsHandsOverAfterTheTransaction(int sessionsOfTheNext) throws Exception {
        PartitaServer first = serve(10);
        Connection moving = connect(
                "server",
                first.address().getPort(),
                serve(sessionsOfTheNext).address().getPort());
        moving.setAutoCommit(false);
        run(moving, "UPDATE accounts SET n = n - 1 WHERE id = 1");
        Future<?> stop = threads.submit(first::close);
        Eventually.holds(() -> assertThat(first.isListening()).isFalse());
        run(moving, "UPDATE accounts SET n = n + 1 WHERE id = 2", "COMMIT");
        stop.get();
        assertThat(run(moving, "UPDATE accounts SET n = n * 2 WHERE id = 1", "COMMIT", BALANCES))
                .isEqualTo("18 21");
    }

    @Test
    void theDriverExecutesWhereThereIsNoSession() throws Exception {
        int full = serve(1).address().getPort();
        connect("server", full);
        relay.requests.set(0);
        assertThat(run(connect("driver", relay.port()), BALANCES)).isEqualTo("10 20");
        assertThat(run(connect("auto&cache=true", relay.port()), BALANCES)).isEqualTo("10 20");
        relay.passesUpgrades = false;
        for (int port : List.of(relay.port(), full, serve(0).address().getPort())) {
            Connection plain = connect("auto", port);
            assertThat(run(plain, "BEGIN", "DELETE FROM accounts WHERE id = 1", BALANCES))
                    .isEqualTo("20");
            run(plain, "ROLLBACK");
            assertThat(stateOf(() -> connect("server", port))).isEqualTo("08001");
        }
        assertThat(relay.requests).hasValue(0);
    }
}
