package io.partita.tck.sql.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.table.KeySchema;
import io.partita.engine.cluster.administration.SplitPolicy;
import io.partita.engine.cluster.node.NodeOptions;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.jdbc.PartitaStatement;
import io.partita.tck.cluster.LocalNodes;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.Seeds;
import io.partita.tck.sql.golden.home.ClusterHome;
import io.partita.tck.sql.ranges.RandomRanges.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Ranges and orders give the rows of a table without keys. {@code -Dranges.seeds=500} tries more tables. */
@Tag("extended")
class RandomRangesTest {
    private static final int QUERIES = 40;
    private static final int WRITES = 4;

    /** Each type has the first column once. */
    static LongStream seeds() {
        return Seeds.orElse(LongStream.range(0, Long.getLong("ranges.seeds", KeyType.values().length)));
    }

    static LongStream seedsOfTimestamps() {
        return seeds().filter(
                        seed -> Seeds.isReplay() || RandomRanges.firstType(seed).compareTo(KeyType.TIMESTAMP) >= 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void giveTheRowsOfAScan(long seed) throws SQLException {
        compareWithScan("jdbc:partita:mem:ranges" + seed, "UTC", "", seed);
    }

    @ParameterizedTest
    @MethodSource("seedsOfTimestamps")
    void onKeysWithoutOrder(long seed) throws SQLException {
        compareWithScan("jdbc:partita:mem:hashed" + seed, "UTC", " WITH (ordered = false)", seed);
    }

    @ParameterizedTest
    @MethodSource("seedsOfTimestamps")
    void outsideUtc(long seed) throws SQLException {
        compareWithScan(
                "jdbc:partita:mem:zoned" + seed, seed % 3 == 2 ? "America/Los_Angeles" : "Europe/Berlin", "", seed);
    }

    @ParameterizedTest
    @MethodSource("seedsOfTimestamps")
    @Tag("dynalite")
    void onBucketsAtAmazon(long seed) throws IOException, SQLException {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false);
                Connection keyed =
                        DriverManager.getConnection(amazon.url() + "&timeZone=Europe/Berlin&atomicStatements=false");
                Connection reference = DriverManager.getConnection(
                        "jdbc:partita:mem:beside-buckets" + seed + "?timeZone=Europe/Berlin")) {
            new Comparison(seed, " WITH (ordered = true)", keyed, reference).run();
        }
    }

    @Test
    @Tag("postgresql")
    void giveTheRowsOfPostgreSql() throws IOException, SQLException {
        try (PostgreSqlServer server = PostgreSqlServer.start();
                Connection reference = server.connect("prepareThreshold=0");
                Connection keyed =
                        DriverManager.getConnection("jdbc:partita:mem:ranges-beside-postgresql?timeZone=UTC")) {
            execute(reference, "SET TIME ZONE 'UTC'");
            for (long seed : seeds().toArray()) {
                new Comparison(seed, "", keyed, reference).run();
            }
        }
    }

    @Test
    @Tag("cluster")
    void acrossSplits(@TempDir Path directory) throws Exception {
        ClusterHome cluster = new ClusterHome(
                directory,
                LocalNodes.STEADY
                        .withPartitionsPerTable(KeySchema.BUCKETS)
                        .withPart(NodeOptions.Part.DEFAULT.withSplits(
                                new SplitPolicy(100, Long.MAX_VALUE, 2 * KeySchema.BUCKETS))));
        try (Connection keyed = DriverManager.getConnection(cluster.open() + "?timeZone=UTC&consistentReads=true");
                Connection reference =
                        DriverManager.getConnection("jdbc:partita:mem:ranges-beside-a-cluster?timeZone=UTC")) {
            for (long seed :
                    seeds().filter(each -> Seeds.isReplay() || each % 10 == 9).toArray()) {
                Comparison comparison = new Comparison(seed, "", keyed, reference);
                comparison.repeat(QUERIES, comparison.random::query);
                Eventually.holds(() -> assertThat(partitions(keyed, comparison.random.table()))
                        .isGreaterThan(comparison.definitions.size() * KeySchema.BUCKETS));
                comparison.run();
            }
        } finally {
            cluster.stop();
        }
    }

    /** Of a table and its indexes. Each has a row for reads and one for writes. */
    private static int partitions(Connection connection, String table) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW PARTITIONS " + table)) {
            int count = 0;
            while (rows.next()) {
                count++;
            }
            return count / 2;
        }
    }

    private static void compareWithScan(String url, String zone, String options, long seed) throws SQLException {
        try (Connection keyed = DriverManager.getConnection(url + "?timeZone=" + zone);
                Connection reference = DriverManager.getConnection(url + "-scanned?timeZone=" + zone)) {
            new Comparison(seed, options, keyed, reference).run();
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** One table in two databases. */
    private static final class Comparison {
        private final RandomRanges random;
        private final List<String> definitions;
        private final Connection keyed;
        private final Connection reference;

        Comparison(long seed, String options, Connection keyed, Connection reference) throws SQLException {
            this.random = new RandomRanges(seed);
            this.definitions = new ArrayList<>(random.withKeys(options));
            if (keyed.getMetaData().getURL().contains("dynamodb://")) {
                // Only then do hidden keys serve reads at Amazon.
                definitions.add(1, "ALTER TABLE " + random.table() + " SET (writers = 'sql')");
            }
            this.keyed = keyed;
            this.reference = reference;
            for (String definition : definitions) {
                execute(keyed, definition);
            }
            execute(reference, random.withoutKeys());
            compare(random.load());
        }

        /** Queries the stored rows, then those of a transaction, and then what it has committed. */
        void run() throws SQLException {
            repeat(QUERIES, random::query);
            keyed.setAutoCommit(false);
            repeat(WRITES, random::write);
            repeat(QUERIES, random::query);
            keyed.setAutoCommit(true);
            repeat(WRITES, random::write);
            repeat(QUERIES / 4, random::query);
        }

        private void repeat(int times, Supplier<Step> steps) {
            Stream.generate(steps).limit(times).forEach(this::compare);
        }

        private void compare(Step step) {
            try (PreparedStatement byKeys = keyed.prepareStatement(step.sql());
                    PreparedStatement other = reference.prepareStatement(step.sql())) {
                List<String> answer = answer(byKeys, step);
                String plan = byKeys.unwrap(PartitaStatement.class).plan();
                // A query of an item collection returns local times beside instants in the order of their text.
                boolean isByText = step.isSorted()
                        && step.results().contains(KeyType.TIMESTAMP)
                        && !plan.matches("(?s).*\n *(Sort by|KeyRange|IndexRange) .*");
                if (isByText) {
                    assertThat(answer).as("%s%n%s", definitions, step).hasSameSizeAs(answer(other, step));
                } else {
                    assertThat(answer).as("%s%n%s%n%s", definitions, step, plan).isEqualTo(answer(other, step));
                }
            } catch (SQLException failure) {
                throw new AssertionError(definitions + "\n" + step + "\n" + failure, failure);
            }
        }

        private static List<String> answer(PreparedStatement statement, Step step) throws SQLException {
            for (int i = 0; i < step.parameters().size(); i++) {
                statement.setObject(i + 1, step.parameters().get(i));
            }
            statement.setMaxRows(step.maxRows());
            if (!statement.execute()) {
                return List.of(statement.getUpdateCount() + " written");
            }
            List<String> lines = new ArrayList<>();
            for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                StringJoiner line = new StringJoiner("|");
                for (int i = 0; i < step.results().size(); i++) {
                    line.add(step.results().get(i).read(rows, i + 1));
                }
                lines.add(line.toString());
            }

            return step.isSorted() ? lines : lines.stream().sorted().toList();
        }
    }
}
