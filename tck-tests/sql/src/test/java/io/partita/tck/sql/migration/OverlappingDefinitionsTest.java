package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.util.concurrent.Uninterruptibles;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.golden.home.ServerHome;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two connections define objects with names from a small pool, in transactions that overlap. PostgreSQL then runs the committed statements in the
 * order of their commits. It must take them all, and end with the same objects.
 */
@Tag("postgresql")
class OverlappingDefinitionsTest {
    private static final int STEPS = 60;
    private static final List<String> FORMS = List.of(
            "CREATE TABLE %1$s (id INT PRIMARY KEY, n INT)",
            "CREATE TABLE %1$s (id INT PRIMARY KEY, n INT, m %3$s)",
            "CREATE TABLE %1$s (id INT PRIMARY KEY, n INT DEFAULT nextval('%2$s'))",
            "ALTER TABLE %1$s RENAME TO %2$s",
            "DROP TABLE %1$s",
            "CREATE VIEW %1$s AS SELECT 1 AS id",
            "CREATE VIEW %1$s AS SELECT id FROM %2$s",
            "DROP VIEW %1$s",
            "CREATE INDEX %1$s ON %2$s (n)",
            "DROP INDEX %1$s",
            "CREATE SEQUENCE %1$s",
            "DROP SEQUENCE %1$s",
            "CREATE TYPE %3$s AS ENUM ('first')",
            "ALTER TYPE %3$s ADD VALUE 'label%4$d'",
            "DROP TYPE %3$s");

    /** The names of tables, views, indexes and sequences, and the labels of enums. */
    private static final String OBJECTS = """
        SELECT relname || ' ' || relkind::text FROM pg_class WHERE relname IN ('a', 'b', 'c', 'd')
        UNION ALL SELECT typname || ' ' || enumlabel FROM pg_enum e JOIN pg_type t ON t.oid = e.enumtypid ORDER BY 1\
        """;

    private static PostgreSqlServer server;

    private final List<String> committed = Collections.synchronizedList(new ArrayList<>());
    private final List<String> schedule = Collections.synchronizedList(new ArrayList<>());

    @BeforeAll
    static void start() throws IOException {
        server = PostgreSqlServer.start();
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    static LongStream seeds() {
        return Seeds.several(Level.pick(10, 200));
    }

    @Test
    @Tag("extended")
    void onACluster(@TempDir Path directory) throws Exception {
        ClusterHome home = new ClusterHome(directory, 1);
        try {
            for (long seed : Seeds.several(20).toArray()) {
                String url = home.open() + "?dialect=postgresql";
                try (Connection connection = DriverManager.getConnection(url)) {
                    rows(connection, "CREATE DATABASE of_" + Long.toHexString(seed));
                }
                check(url + "&database=of_" + Long.toHexString(seed), seed);
            }
        } finally {
            home.stop();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void atAServer(long seed) throws Exception {
        ServerHome home = new ServerHome();
        try {
            check(home.open() + "?dialect=postgresql", seed);
        } finally {
            home.close();
        }
    }

    private void check(String url, long seed) throws Exception {
        Random random = new Random(seed);
        committed.clear();
        schedule.clear();
        try (Connection observer = DriverManager.getConnection(url);
                Connection judge = server.connect("")) {
            for (String definition :
                    List.of("CREATE TABLE a (id INT PRIMARY KEY, n INT)", "CREATE TYPE mood0 AS ENUM ('first')")) {
                rows(observer, definition);
                committed.add(definition);
            }
            try (Client first = new Client("A", url);
                    Client second = new Client("B", url)) {
                for (int step = 0; step < STEPS; step++) {
                    Client client = random.nextBoolean() ? first : second;
                    String definition = FORMS.get(random.nextInt(FORMS.size()))
                            .formatted(name(random), name(random), "mood" + random.nextInt(2), step);
                    int choice = random.nextInt(10);
                    (client.isBusy() ? (client.equals(first) ? second : first) : client).take(definition, choice);
                    // pg_locks does not show a wait for a table that a draft holds. Any overlap is valid, so a slow
                    // step may count as one.
                    AtomicInteger looks = new AtomicInteger();
                    Eventually.holds(() -> {
                        long busy =
                                Stream.of(first, second).filter(Client::isBusy).count();
                        assertThat(busy == 0
                                        || (busy == 1
                                                && (rows(observer, "SELECT 1 FROM pg_locks WHERE NOT granted")
                                                                        .size()
                                                                == 1
                                                        || (looks.incrementAndGet() > 50
                                                                && (first.isBusy() ? second : first)
                                                                        .isInTransaction()))))
                                .as("each has ended, or one waits for the other")
                                .isTrue();
                    });
                }
                first.end();
                second.end();
            }
            rows(judge, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");
            for (String definition : committed) {
                assertThatCode(() -> rows(judge, definition))
                        .as("%s in %s", definition, schedule)
                        .doesNotThrowAnyException();
            }
            assertThat(committed).hasSizeGreaterThan(2);
            assertThat(rows(observer, OBJECTS)).as("%s", schedule).isEqualTo(rows(judge, OBJECTS));
            for (String table :
                    rows(judge, "SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'")) {
                assertThat(rows(observer, "SELECT id FROM " + table))
                        .as("%s", schedule)
                        .isEqualTo(rows(judge, "SELECT id FROM " + table));
            }
            for (String write : rows(judge, """
                SELECT format('INSERT INTO %s VALUES (%s, 0, %L)', table_name, enumsortorder, enumlabel) FROM information_schema.columns
                JOIN pg_enum ON enumtypid = to_regtype(udt_name) WHERE table_schema = 'public' AND column_name = 'm'\
                """)) {
                assertThatCode(() -> rows(observer, write))
                        .as("%s after %s", write, schedule)
                        .doesNotThrowAnyException();
            }
        }
    }

    private static String name(Random random) {
        return String.valueOf((char) ('a' + random.nextInt(4)));
    }

    private static List<String> rows(Connection connection, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                rows.add(result.getString(1));
            }
        }
        return rows;
    }

    /** A connection with its own thread, on which a statement can wait for a lock. */
    private final class Client implements AutoCloseable {
        private final String name;
        private final Connection connection;
        private final List<String> open = new ArrayList<>();
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private Future<?> step = CompletableFuture.completedFuture(null);

        Client(String name, String url) throws SQLException {
            this.name = name;
            this.connection = DriverManager.getConnection(url);
        }

        boolean isBusy() {
            return !step.isDone();
        }

        boolean isInTransaction() throws SQLException {
            return !connection.getAutoCommit();
        }

        void take(String definition, int choice) throws Exception {
            step.get();
            step = thread.submit(() -> {
                if (connection.getAutoCommit() || choice > 2) {
                    connection.setAutoCommit(connection.getAutoCommit() && choice < 3);
                    define(definition);
                } else {
                    finish(choice > 0);
                }
                return null;
            });
        }

        private void define(String definition) throws SQLException {
            Savepoint before = connection.getAutoCommit() ? null : connection.setSavepoint();
            try {
                rows(connection, definition);
                schedule.add(name + ": " + definition);
                (connection.getAutoCommit() ? committed : open).add(definition);
            } catch (SQLException refusal) {
                schedule.add(name + ": " + definition + " fails with " + refusal.getSQLState());
                assertThat(refusal.getSQLState())
                        .as("%s in %s", refusal, schedule)
                        .matches("42...|2BP01|40P01");
                if (before != null && refusal.getSQLState().equals("40P01")) {
                    finish(false);
                } else if (before != null) {
                    connection.rollback(before);
                }
            }
        }

        /** The statements count as committed first, because a waiting one goes on before the commit returns. */
        private void finish(boolean commits) throws SQLException {
            schedule.add(name + (commits ? ": COMMIT" : ": ROLLBACK"));
            if (commits) {
                committed.addAll(open);
                connection.commit();
            } else {
                connection.rollback();
            }
            open.clear();
            connection.setAutoCommit(true);
        }

        void end() {
            Future<?> before = step;
            step = thread.submit(() -> {
                before.get();
                if (!connection.getAutoCommit()) {
                    finish(true);
                }
                return null;
            });
        }

        @Override
        public void close() throws SQLException, ExecutionException {
            try (connection;
                    thread) {
                Uninterruptibles.getUninterruptibly(step);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE SEQUENCE c", "CREATE VIEW c AS SELECT 1 AS id", "CREATE INDEX c ON b (n)"})
    void aRenamingSeesANameThatWasCommittedAfterItsBinding(String definition) throws SQLException {
        String url = "jdbc:partita:mem:" + UUID.randomUUID() + "?dialect=postgresql";
        try (Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url)) {
            rows(first, "CREATE TABLE a (id INT PRIMARY KEY)");
            rows(first, "CREATE TABLE b (id INT PRIMARY KEY, n INT)");
            rows(second, "BEGIN");
            rows(second, "ALTER TABLE a ADD n INT");
            try (PreparedStatement renaming = second.prepareStatement("ALTER TABLE a RENAME TO c")) {
                rows(first, definition);
                assertThatCode(renaming::execute).hasFieldOrPropertyWithValue("SQLState", "42P07");
            }
        }
    }

    @Test
    void aTableCannotTakeTheNameOfItsOwnIndex() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:partita:mem:?dialect=postgresql")) {
            rows(connection, "CREATE TABLE a (id INT PRIMARY KEY, n INT)");
            rows(connection, "CREATE INDEX d ON a (n)");

            assertThatCode(() -> rows(connection, "ALTER TABLE a RENAME TO d"))
                    .hasMessageContaining("an index of the table");
        }
    }
}
