package io.partita.tck.sql.golden;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.cluster.discovery.ReplicaStatus;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.sql.golden.home.ClusterHome;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What SQL costs on three nodes while its tables share a replica set, and how they leave it. */
@Tag("cluster")
@Execution(ExecutionMode.SAME_THREAD)
class ColocationTest {
    private static final AtomicInteger IDS = new AtomicInteger();
    private static ClusterHome cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = new ClusterHome(directory, 4);
        cluster.open();
        Eventually.holds(() -> assertThat(
                        cluster.sum(node -> node.state().tokenHomes().current().size()
                                - node.state().tokenHomes().earlier().size()))
                .isEqualTo(3 * 3));
        try (Connection connection = connect(0, "")) {
            run(connection, "CREATE TABLE buyers (id INT PRIMARY KEY, visits INT)");
            run(connection, "CREATE TABLE sales (id INT PRIMARY KEY, code INT UNIQUE, buyer INT REFERENCES buyers)");
            run(connection, "CREATE INDEX by_buyer ON sales (buyer)");
            run(connection, "INSERT INTO buyers VALUES (1, 0)");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    /** Nodes also talk and write in the background, so the cheapest of many runs counts. */
    @ParameterizedTest
    @ValueSource(ints = {1, 150})
    void aTransactionWithIndexesAUniqueValueAndAForeignKeyIsOneEntry(int sales) throws SQLException {
        for (int node = 0; node < 3; node++) {
            try (Connection connection = connect(node, "")) {
                connection.setAutoCommit(false);
                long entries = Long.MAX_VALUE;
                for (int attempt = 0; attempt < 50 && entries > 2; attempt++) {
                    long before = entries();
                    sell(connection, sales);
                    sell(connection, sales);
                    // A read of the index waits for any work that the commits have left.
                    assertThat(run(connection, "SELECT id FROM sales WHERE code = " + IDS.get()))
                            .hasSize(1);
                    entries = Math.min(entries, entries() - before);
                }
                assertThat(entries)
                        .as("entries of two transactions through node %d", node)
                        .isEqualTo(2);
            }
        }
    }

    /** Each sale is a row, a guard and a link, so these lie around the most that one entry takes. */
    @ParameterizedTest
    @ValueSource(ints = {330, 340, 500, 700})
    void aLargerTransactionTakesSeveralEntries(int sales) throws SQLException {
        try (Connection connection = connect(0, "")) {
            connection.setAutoCommit(false);
            int before = IDS.get();
            sell(connection, sales);
            assertThat(run(connection, "SELECT id FROM sales WHERE code > " + before))
                    .hasSize(sales);
        }
    }

    @Test
    void aLockingUpdateSendsNoMessageAtTheLeaderAndThreeElsewhere() throws SQLException {
        List<Long> fewest = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            try (Connection connection = connect(node, "")) {
                connection.setAutoCommit(false);
                long messages = Long.MAX_VALUE;
                for (int attempt = 0; attempt < 40; attempt++) {
                    long before = messages();
                    sell(connection, 0);
                    messages = Math.min(messages, messages() - before);
                }
                fewest.add(messages);
            }
        }
        assertThat(fewest).contains(0L).allMatch(messages -> messages <= 3);
    }

    @Test
    void aTableLeavesAndReturnsByItsOptionWithItsRules() throws Exception {
        try (Connection connection = connect(1, "")) {
            run(connection, "CREATE TABLE notes (id INT PRIMARY KEY, code INT UNIQUE, buyer INT REFERENCES buyers)");
            run(connection, "INSERT INTO notes SELECT n, n, 1 FROM generate_series(1, 200) g (n)");
            Set<String> home = partitions(connection, "buyers", "replica_set");
            assertThat(partitions(connection, "notes", "replica_set"))
                    .hasSize(1)
                    .isEqualTo(home);

            try (Connection writer = connect(2, "")) {
                writer.setAutoCommit(false);
                run(writer, "SELECT code FROM notes WHERE id = 1 FOR UPDATE");
                run(writer, "UPDATE notes SET code = -1 WHERE id = 1");
                run(connection, "ALTER TABLE notes SET (placement = 'spread')");
                writer.commit();
            }
            Eventually.holds(() ->
                    assertThat(partitions(connection, "notes", "replica_set")).hasSize(3));
            assertThat(partitions(connection, "notes", "reason")).containsExactly("the option placement");
            checkRules(connection);

            run(connection, "ALTER TABLE notes SET (placement = 'auto')");
            Eventually.holds(() ->
                    assertThat(partitions(connection, "notes", "placement")).containsExactly("colocated"));
            assertThat(partitions(connection, "notes", "replica_set")).isEqualTo(home);
            checkRules(connection);
            run(connection, "DROP TABLE notes");
        }
    }

    @Test
    void anIndexCountsTheHiddenKeyOfALaterOneOnce() throws SQLException {
        try (Connection connection = connect(0, "")) {
            for (String table : List.of("early", "later")) {
                run(connection, "CREATE TABLE " + table + " (id INT PRIMARY KEY, n INT, town TEXT)");
                run(connection, "CREATE INDEX " + table + "_n ON " + table + " (n)");
            }
            run(connection, "CREATE INDEX ON early (lower(town))");
            run(connection, "INSERT INTO early SELECT n, n, 'Town' FROM generate_series(1, 50) g (n)");
            run(connection, "INSERT INTO later SELECT * FROM early");
            run(connection, "CREATE INDEX ON later (lower(town))");
            for (String table : List.of("early", "later")) {
                run(connection, "UPDATE " + table + " SET n = n + 1 WHERE id <= 30");
                run(connection, "DELETE FROM " + table + " WHERE id > 20");
            }
            assertThat(values(connection, "SHOW INDEXES FROM later", "bytes"))
                    .doesNotContain("0")
                    .isEqualTo(values(connection, "SHOW INDEXES FROM early", "bytes"));
        }
    }

    private static void checkRules(Connection connection) throws SQLException {
        assertThatThrownBy(() -> run(connection, "INSERT INTO notes VALUES (0, 7, 1)"))
                .hasFieldOrPropertyWithValue("SQLState", "23505");
        assertThatThrownBy(() -> run(connection, "INSERT INTO notes VALUES (0, 0, 2)"))
                .hasFieldOrPropertyWithValue("SQLState", "23503");
        assertThat(run(connection, "SELECT id FROM notes WHERE code > 50 ORDER BY code DESC"))
                .isEqualTo(IntStream.range(0, 150)
                        .mapToObj(i -> String.valueOf(200 - i))
                        .toList());
    }

    @Test
    void aMigrationStaysAtHomeAndAnotherDatabaseGetsAnotherSet() throws SQLException {
        try (Connection connection = connect(0, "")) {
            for (String sql : List.of(
                    "CREATE DATABASE other",
                    "CREATE TABLE documents (id STRING PARTITION KEY)",
                    "BEGIN",
                    "CREATE TABLE drafted (id INT PRIMARY KEY, n INT UNIQUE)",
                    "COMMIT",
                    "BEGIN",
                    "TRUNCATE drafted",
                    "CREATE INDEX ON drafted (n, id)",
                    "COMMIT")) {
                run(connection, sql);
            }
            Set<String> home = partitions(connection, "buyers", "replica_set");
            assertThat(partitions(connection, "drafted", "replica_set")).isEqualTo(home);
            assertThat(partitions(connection, "documents", "replica_set")).hasSize(3);
            try (Connection other = connect(0, "&database=other")) {
                run(other, "CREATE TABLE things (id INT PRIMARY KEY)");
                assertThat(partitions(other, "things", "replica_set"))
                        .hasSize(1)
                        .isNotEqualTo(home);
            }
        }
    }

    private static void sell(Connection connection, int sales) throws SQLException {
        run(connection, "UPDATE buyers SET visits = visits + 1 WHERE id = 1");
        if (sales > 0) {
            run(
                    connection,
                    IntStream.generate(IDS::incrementAndGet)
                            .limit(sales)
                            .mapToObj(id -> "(" + id + ", " + id + ", 1)")
                            .collect(Collectors.joining(", ", "INSERT INTO sales VALUES ", "")));
        }
        connection.commit();
    }

    private static Connection connect(int node, String properties) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:partita://" + cluster.open().split("//|,", -1)[node + 1] + properties.replaceFirst("&", "?"),
                "any",
                "any");
    }

    private static Set<String> partitions(Connection connection, String table, String column) throws SQLException {
        return values(connection, "SHOW PARTITIONS " + table, column);
    }

    private static Set<String> values(Connection connection, String sql, String column) throws SQLException {
        Set<String> values = new TreeSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(column));
            }
        }
        return values;
    }

    private static List<String> run(Connection connection, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private static long messages() {
        return cluster.sum(node -> node.figures().asked().requests());
    }

    private static long entries() {
        return cluster.sum(node -> node.replicas().stream()
                .filter(ReplicaStatus::leads)
                .mapToLong(ReplicaStatus::applied)
                .sum());
    }
}
