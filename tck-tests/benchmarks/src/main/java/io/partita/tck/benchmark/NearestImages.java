package io.partita.tck.benchmark;

import io.partita.tck.benchmark.data.FashionImages;
import io.partita.tck.benchmark.data.Orders;
import io.partita.tck.benchmark.process.BulkServer;
import io.partita.tck.benchmark.process.SingleServer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.postgresql.PGConnection;

/**
 * Vector search at a durable server of Partita and at PostgreSQL with pgvector, both through PostgreSQL's driver. Each runs with the least
 * {@code hnsw.ef_search} that gives it the wanted recall. {@code -Dpostgresql.bin} names a PostgreSQL that has the extension.
 */
record NearestImages(Report report, Path directory) {

    private static final List<Integer> SIZES = List.of(6_000, 60_000);
    private static final List<Integer> CANDIDATES = List.of(10, 12, 14, 16, 20, 24, 32, 40, 64, 100);
    private static final int QUERIES = 200;
    private static final int RESULTS = 10;
    private static final double RECALL = 0.95;
    private static final int WARM_UP_QUERIES = 30_000;
    private static final int ROUNDS = 5;
    private static final int QUERIES_OF_ROUND = 2_000;
    private static final int COPIED_ROWS = 2_000;
    private static final String SEARCH = "SELECT id FROM images %s ORDER BY e <-> ? LIMIT " + RESULTS;
    private static final String ROW = "  %-42s %10.2f %10.2f %7.2f";

    /** Some queries, and their right answers. */
    private record Questions(String sql, List<String> vectors, List<Set<Integer>> answers) {

        static Questions of(FashionImages images, FashionImages queries, String where, IntPredicate isAmong) {
            return new Questions(
                    SEARCH.formatted(where),
                    IntStream.range(0, QUERIES).mapToObj(queries::text).toList(),
                    queries.vectors().stream()
                            .map(query -> images.nearest(query, RESULTS, isAmong))
                            .toList());
        }

        /** Asks so many queries. A short result counts as one with wrong rows. */
        Outcome ask(Connection connection, int count) throws SQLException {
            int hits = 0;
            int fewest = RESULTS;
            long start = System.nanoTime();
            try (PreparedStatement search = connection.prepareStatement(sql)) {
                for (int i = 0; i < count; i++) {
                    // With a cast from text, PostgreSQL would parse the vector again for each row.
                    search.setObject(1, vectors.get(i % QUERIES), Types.OTHER);
                    int found = 0;
                    try (ResultSet rows = search.executeQuery()) {
                        for (; rows.next(); found++) {
                            hits += answers.get(i % QUERIES).contains(rows.getInt(1)) ? 1 : 0;
                        }
                    }
                    fewest = Math.min(fewest, found);
                }
            }
            return new Outcome((double) hits / count / RESULTS, fewest, count / seconds(start));
        }
    }

    private record Outcome(double recall, int fewest, double rate) {}

    void run() throws Exception {
        FashionImages queries = FashionImages.read("t10k", QUERIES);
        for (int size : SIZES) {
            int port = FreePorts.one();
            String[] options = Stream.concat(Stream.of(BulkServer.tuning()), Stream.of("-Xmx1g"))
                    .toArray(String[]::new);
            try (ServingProcess server = SingleServer.in(
                                    Files.createDirectories(directory.resolve("images-" + size)), port)
                            .start(options)
                            .awaitReady();
                    PostgreSqlServer peer =
                            PostgreSqlServer.startDurable("shared_buffers=1GB", "maintenance_work_mem=1GB");
                    Connection theirs = peer.connect("");
                    Connection ours =
                            DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/partita?user=ann")) {
                report.heading(
                        String.format(Locale.ROOT, "the nearest %d of %,d images of Fashion-MNIST", RESULTS, size));
                report.line("  %-42s %10s %10s %7s", "", "pgvector", "Partita", "ratio");
                FashionImages images = FashionImages.read("train", size);
                build(images, theirs, ours);
                compareRates(Questions.of(images, queries, "", id -> true), theirs, ours);
                report.line("  %-42s %10s %10d", "the server's memory without files, MB", "", server.ownBytes() >> 20);
                Orders.execute(theirs, "SET hnsw.iterative_scan = strict_order");
                compareRecall(
                        "a filter that keeps 1 %",
                        Questions.of(images, queries, "WHERE bucket = 7", id -> id % 100 == 7), theirs, ours);
                for (Connection each : List.of(theirs, ours)) {
                    Orders.execute(each, "DELETE FROM images WHERE bucket < 70");
                }
                compareRecall(
                        "after deleting 70 %", Questions.of(images, queries, "", id -> id % 100 >= 70), theirs, ours);
            }
        }
    }

    private void build(FashionImages images, Connection theirs, Connection ours) throws Exception {
        line("loading, s", load(theirs, images), load(ours, images));
        line("CREATE INDEX, s", index(theirs, "e vector_l2_ops"), index(ours, "e vector_l2_ops, bucket"));
    }

    private void line(String title, double theirSeconds, double ourSeconds) {
        report.line(ROW, title, theirSeconds, ourSeconds, theirSeconds / ourSeconds);
    }

    private static double load(Connection connection, FashionImages images) throws Exception {
        Orders.execute(connection, "CREATE EXTENSION vector");
        Orders.execute(
                connection,
                "CREATE TABLE images (id INT PRIMARY KEY, bucket INT, e vector(" + FashionImages.DIMENSIONS + "))");
        double seconds = 0;
        for (int first = 0; first < images.vectors().size(); first += COPIED_ROWS) {
            String rows = IntStream.range(first, first + COPIED_ROWS)
                    .mapToObj(id -> id + "\t" + id % 100 + "\t" + images.text(id) + "\n")
                    .collect(Collectors.joining());
            long start = System.nanoTime();
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY images FROM STDIN", new StringReader(rows));
            seconds += seconds(start);
        }
        return seconds;
    }

    private static double index(Connection connection, String columns) throws SQLException {
        long start = System.nanoTime();
        Orders.execute(connection, "CREATE INDEX near ON images USING hnsw (" + columns + ")");
        double seconds = seconds(start);
        Orders.execute(connection, "ANALYZE images");
        return seconds;
    }

    private void compareRates(Questions questions, Connection theirs, Connection ours) throws SQLException {
        report.line(
                "  %-42s %10d %10d",
                "hnsw.ef_search for a recall of " + RECALL, tune(questions, theirs), tune(questions, ours));
        report.line(
                "  %-42s %10.3f %10.3f",
                "recall",
                questions.ask(theirs, QUERIES).recall(),
                questions.ask(ours, QUERIES).recall());
        questions.ask(ours, WARM_UP_QUERIES);
        List<Double> theirRates = new ArrayList<>();
        List<Double> ourRates = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            theirRates.add(questions.ask(theirs, QUERIES_OF_ROUND).rate());
            ourRates.add(questions.ask(ours, QUERIES_OF_ROUND).rate());
        }
        double their = Series.median(theirRates);
        double our = Series.median(ourRates);
        report.line(ROW, "queries a second of one client, median", their, our, our / their);
    }

    private static int tune(Questions questions, Connection connection) throws SQLException {
        for (int candidates : CANDIDATES) {
            Orders.execute(connection, "SET hnsw.ef_search = " + candidates);
            if (questions.ask(connection, QUERIES).recall() >= RECALL) {
                return candidates;
            }
        }
        throw new IllegalStateException("no number of candidates gives the recall " + RECALL);
    }

    /** Both run with their default number of candidates. */
    private void compareRecall(String title, Questions questions, Connection theirs, Connection ours)
            throws SQLException {
        for (Connection each : List.of(theirs, ours)) {
            Orders.execute(each, "RESET hnsw.ef_search");
        }
        Outcome their = questions.ask(theirs, QUERIES);
        Outcome our = questions.ask(ours, QUERIES);
        report.line("  %-42s %10.3f %10.3f", title + ": recall", their.recall(), our.recall());
        report.line("  %-42s %10d %10d", "  the shortest result", their.fewest(), our.fewest());
        report.line(ROW, "  queries a second", their.rate(), our.rate(), our.rate() / their.rate());
    }

    private static double seconds(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}
