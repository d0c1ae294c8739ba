package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.tck.cluster.LocalNodes;
import io.partita.tck.sql.golden.home.ClusterHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the reads of an application cost in tables that are spread over three nodes, in messages, log entries and paused writes. */
@Tag("cluster")
@Execution(ExecutionMode.SAME_THREAD)
@Tag("extended")
class ClusterReadsTest {
    private static final String BY_MAIL = "SELECT id FROM buyers WHERE mail = 'm7'";
    private static final String BY_BUYER = "SELECT id, placed FROM sales WHERE buyer = 7";
    private static final String NEWEST = "SELECT id FROM sales ORDER BY placed DESC LIMIT 20";
    private static final String JOIN = "SELECT b.mail, g.stock FROM sales s JOIN buyers b ON b.id = s.buyer"
            + " JOIN sale_lines l ON l.sale = s.id JOIN goods g ON g.id = l.good WHERE s.id = 7";
    private static final String TOTAL =
            "SELECT (SELECT stock FROM goods WHERE id = 11) + (SELECT stock FROM goods WHERE id = 12)"
                    + " + (SELECT stock FROM goods WHERE id = 13)";
    private static final String TRANSFER =
            "UPDATE goods SET stock = stock + CASE id WHEN 11 THEN -2 ELSE 1 END WHERE id IN (11, 12, 13)";

    private static ClusterHome cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws SQLException {
        cluster = new ClusterHome(directory, LocalNodes.STEADY.withPartitionsPerTable(6));
        try (Connection connection = connect("")) {
            for (String sql : List.of(
                    "CREATE TABLE buyers (id INT PRIMARY KEY, mail VARCHAR(80) UNIQUE, visits INT) WITH (placement = 'spread')",
                    "CREATE TABLE goods (id INT PRIMARY KEY, stock INT) WITH (placement = 'spread')",
                    "CREATE TABLE sales (id INT PRIMARY KEY, buyer INT REFERENCES buyers, placed INT) WITH (placement = 'spread')",
                    "CREATE INDEX by_buyer ON sales (buyer)",
                    "CREATE INDEX by_placed ON sales (placed)",
                    "CREATE TABLE sale_lines (sale INT, line INT, good INT, PRIMARY KEY (sale, line)) WITH (placement = 'spread')",
                    "INSERT INTO buyers SELECT n, 'm' || n, 0 FROM generate_series(0, 39) AS t(n)",
                    "INSERT INTO goods SELECT n, 100 FROM generate_series(0, 19) AS t(n)",
                    "INSERT INTO sales SELECT n, MOD(n, 40), n FROM generate_series(0, 399) AS t(n)",
                    "INSERT INTO sale_lines VALUES (7, 1, 1), (7, 2, 2)")) {
                run(connection, sql);
            }
        }
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    static Stream<Arguments> typicalReads() {
        return Stream.of(
                Arguments.of("SELECT buyer FROM sales WHERE id = 7", 1, 1),
                Arguments.of("SELECT good FROM sale_lines WHERE sale = 7", 2, 1),
                Arguments.of(BY_MAIL, 1, 3),
                Arguments.of(BY_BUYER, 10, 3),
                Arguments.of(JOIN, 2, 3),
                Arguments.of(NEWEST, 20, 3));
    }

    /** Nodes also talk and write in the background, so the cheapest of many runs counts. */
    @ParameterizedTest
    @MethodSource("typicalReads")
    void aReadSendsOneMessageToEachOfItsReplicaSetsAndWritesNoLog(String query, int rows, int mostMessages)
            throws SQLException {
        try (Connection connection = connect("")) {
            long messages = Long.MAX_VALUE;
            long entries = Long.MAX_VALUE;
            for (int run = 0; run < 2_000 && (messages > mostMessages || entries > 0); run++) {
                long sent = messages();
                long applied = entries();
                assertThat(run(connection, query)).hasSize(rows);
                messages = Math.min(messages, messages() - sent);
                entries = Math.min(entries, entries() - applied);
            }
            assertThat(messages).isBetween(1L, (long) mostMessages);
            assertThat(entries).isZero();
        }
    }

    @Test
    void readsByKeysAndIndexesPauseNoWriterOfTheirTables() throws Exception {
        long paused = pausedWrites();
        try (Connection session = connect("");
                Connection transaction = connect("");
                Connection driver = connect("&execution=driver")) {
            transaction.setAutoCommit(false);
            beside(number -> "INSERT INTO sales VALUES (" + (1_000 + number) + ", 0, -1)", () -> {
                for (String query : List.of(BY_MAIL, BY_BUYER, JOIN, NEWEST)) {
                    assertThat(run(session, query)).isNotEmpty().isEqualTo(run(transaction, query));
                }
                assertThat(run(driver, BY_BUYER)).hasSize(10);
                run(transaction, "DELETE FROM sales WHERE buyer = 8");
                transaction.rollback();
            });
        }
        assertThat(pausedWrites()).isEqualTo(paused);
    }

    @Test
    void rowsThatChangeAllTheTimeAreReadInOneState() throws Exception {
        try (Connection connection = connect("")) {
            beside(number -> TRANSFER, () -> assertThat(run(connection, TOTAL)).containsExactly(300));
        }
    }

    @Test
    void aReadOnlyTransactionSeesWholeTransactions() throws Exception {
        try (Connection connection = connect("")) {
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
            beside(number -> TRANSFER, () -> {
                List<Object> stocks = run(connection, "SELECT stock FROM goods ORDER BY id");
                assertThat(run(connection, TOTAL)).containsExactly(300);
                assertThat(run(connection, BY_BUYER)).hasSize(10);
                assertThat(run(connection, "SELECT stock FROM goods ORDER BY id"))
                        .isEqualTo(stocks);
                connection.commit();
            });
        }
    }

    @Test
    void anIndexShowsEachWriteAtOnceAndARepeatedReadDrawsNoNumberTwice() throws SQLException {
        try (Connection connection = connect("")) {
            run(connection, "CREATE SEQUENCE visits");
            for (int visit = 1; visit <= 5; visit++) {
                run(connection, "UPDATE buyers SET visits = visits + 1 WHERE mail = 'm9'");
                assertThat(run(connection, "SELECT visits FROM buyers WHERE mail = 'm9'"))
                        .containsExactly(visit);
                run(connection, "UPDATE buyers SET visits = visits + 1 WHERE id = 10");
                assertThat(run(connection, "SELECT nextval('visits') FROM buyers WHERE mail = 'm10'"))
                        .containsExactly(visit);
            }
        }
    }

    @Test
    void largeResultsAndErrorsAreThoseOfASnapshot() throws SQLException {
        try (Connection connection = connect("")) {
            assertThat(run(connection, "SELECT id, REPEAT('x', 300000 + id) FROM sales WHERE buyer = 7"))
                    .hasSize(10);
            assertThatThrownBy(() -> run(connection, "SELECT 1 / (placed - 47) FROM sales WHERE buyer = 7"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failure -> assertThat(failure.getSQLState()).isEqualTo("22012"));
        }
    }

    /** Without time to wait, a commit that meets a lock would fail. */
    @Test
    void newChildrenOfOneParentDoNotConflict() throws Exception {
        AtomicInteger ids = new AtomicInteger(10_000);
        Supplier<String> insert = () -> "INSERT INTO sales VALUES (" + ids.incrementAndGet() + ", 1, -1)";
        try (Connection alone = connect("&lockTimeout=0");
                Connection transaction = connect("&lockTimeout=0")) {
            transaction.setAutoCommit(false);
            beside(number -> insert.get(), () -> {
                run(alone, insert.get());
                run(transaction, insert.get());
                run(transaction, insert.get());
                transaction.commit();
            });
            assertThat(run(alone, "SELECT COUNT(*) FROM sales WHERE id > 10000"))
                    .containsExactly(ids.get() - 10_000);
            assertThatThrownBy(() -> run(alone, "DELETE FROM buyers WHERE id = 1"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failure -> assertThat(failure.getSQLState()).isEqualTo("23503"));
        }
    }

    private interface Reading {
        void run() throws SQLException;
    }

    /** Repeats a reading until another connection has done thirty writes. */
    private static void beside(IntFunction<String> write, Reading reading) throws Exception {
        reading.run();
        FutureTask<Boolean> writer = new FutureTask<>(() -> {
            try (Connection connection = connect("")) {
                for (int number = 0; number < 30; number++) {
                    run(connection, write.apply(number));
                }
            }
            return true;
        });
        new Thread(writer).start();
        try {
            while (!writer.isDone()) {
                reading.run();
            }
        } finally {
            writer.get();
        }
    }

    private static Connection connect(String properties) throws SQLException {
        return DriverManager.getConnection(cluster.open() + "?consistentReads=true" + properties, "any", "any");
    }

    /** Returns the first column, with numbers as integers. */
    private static List<Object> run(Connection connection, String sql) throws SQLException {
        List<Object> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
            while (rows != null && rows.next()) {
                values.add(rows.getObject(1) instanceof Number number ? number.intValue() : rows.getObject(1));
            }
        }
        return values;
    }

    private static long messages() {
        return cluster.sum(node -> node.figures().asked().requests());
    }

    private static long entries() {
        return cluster.sum(node ->
                node.replicas().stream().mapToLong(ReplicaStatus::applied).sum());
    }

    private static long pausedWrites() {
        return cluster.sum(node -> node.figures().pausedWrites().values().stream()
                .mapToLong(Long::longValue)
                .sum());
    }
}
