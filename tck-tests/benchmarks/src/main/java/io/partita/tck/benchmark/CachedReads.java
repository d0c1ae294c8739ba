package io.partita.tck.benchmark;

import io.partita.tck.benchmark.data.Zipf;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** The cache of the driver in front of a server process: hits, misses and heap, with Zipf-distributed keys. */
final class CachedReads {
    private static final int ROWS = 100_000;

    private static final int WARM_ROUNDS = 12;

    private final Settings settings;
    private final Report report;
    private final Path directory;
    private final Zipf keys = new Zipf(ROWS);
    private final Random random = new Random(1);

    CachedReads(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    void run() throws Exception {
        report.heading(String.format(
                Locale.ROOT, "SELECT by key of %,d rows with Zipf keys, one connection to a server", ROWS));
        try (ServingProcess server = new ServingProcess(
                                FreePorts.one(),
                                directory.resolve("cached.log"),
                                List.of("server", "--memory", "--no-auth"))
                        .start()
                        .awaitReady();
                Connection plain =
                        DriverManager.getConnection(server.url() + "?execution=driver&consistentReads=false");
                Connection hitting = DriverManager.getConnection(server.url() + "?cache=true&cacheBytes=200000000");
                Connection missing = DriverManager.getConnection(server.url() + "?cache=true&cacheBytes=1")) {
            load(plain);
            measureHeap(server.url());
            readAll(hitting);
            List<Series> series = List.of(new Series("server"), new Series("hit"), new Series("miss"));
            List<Workload.Operation> operations = List.of(select(plain), select(hitting), select(missing));
            for (int round = -WARM_ROUNDS; round < 3 * settings.rounds(); round++) {
                for (int i = 0; i < series.size(); i++) {
                    Round.Outcome outcome = Round.run(
                            List.of(operations.get(i)), settings.round().dividedBy(2));
                    if (round >= 0) {
                        series.get(i).add(outcome);
                    }
                }
            }
            double direct = series.get(0).perSecond();
            report.line(
                    "  from the server %,.0f a second; hits %,.0f (%.0f times as fast); misses %,.0f (%.2f times the time)",
                    direct,
                    series.get(1).perSecond(),
                    series.get(1).perSecond() / direct,
                    series.get(2).perSecond(),
                    direct / series.get(2).perSecond());
        }
    }

    private static void load(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE items (id INT PRIMARY KEY, payload TEXT)");
        }
        try (PreparedStatement insert = connection.prepareStatement(
                "INSERT INTO items VALUES (?, REPEAT('x', " + Settings.PAYLOAD_BYTES + "))")) {
            for (int id = 0; id < ROWS; id++) {
                insert.setInt(1, id);
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    private Workload.Operation select(Connection connection) throws SQLException {
        PreparedStatement select = connection.prepareStatement("SELECT payload FROM items WHERE id = ?");
        return new Workload.Operation() {
            @Override
            public long run() throws SQLException {
                select.setInt(1, keys.next(random));
                try (ResultSet rows = select.executeQuery()) {
                    return rows.next() && rows.getString(1).length() == Settings.PAYLOAD_BYTES ? 1 : 0;
                }
            }

            @Override
            public void close() throws SQLException {
                select.close();
            }
        };
    }

    private static void readAll(Connection connection) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(
                "SELECT COUNT(payload) FROM items WHERE id IN (?" + ", ?".repeat(99) + ")")) {
            for (int id = 0; id < ROWS; id++) {
                select.setInt(1 + id % 100, id);
                if (id % 100 == 99) {
                    try (ResultSet count = select.executeQuery()) {
                        count.next();
                    }
                }
            }
        }
    }

    /** A first cache, which keeps nothing, loads the classes. */
    private void measureHeap(String url) throws Exception {
        long bound = (long) ROWS * Settings.PAYLOAD_BYTES / 10;
        long taken = 0;
        for (long bytes : List.of(2L, bound)) {
            try (Connection connection = DriverManager.getConnection(url + "?cache=true&cacheBytes=" + bytes);
                    Workload.Operation select = select(connection)) {
                select.run();
                long before = heap();
                readAll(connection);
                Round.Outcome unused = Round.run(List.of(select), settings.round());
                taken = heap() - before;
            }
        }
        report.line(
                "  after reading ten times the bound of %,d bytes, the heap has grown by %,d (%.2f)",
                bound, taken, (double) taken / bound);
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
