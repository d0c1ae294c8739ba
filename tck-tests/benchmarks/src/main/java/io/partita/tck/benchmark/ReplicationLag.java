package io.partita.tck.benchmark;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.stream.ShardCursor;
import io.partita.engine.api.stream.ShardPosition;
import io.partita.engine.api.stream.StreamDescription;
import io.partita.engine.api.stream.StreamId;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.api.stream.Streams;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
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
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Two server processes on disk as regions: the lag of a global table, and the writes of one region while the other is away. */
final class ReplicationLag {
    private static final int WRITERS = 16;
    private static final int WARM_ROUNDS = 75;
    private static final String PAYLOAD = "x".repeat(Settings.PAYLOAD_BYTES);

    private final Settings settings;
    private final Report report;
    private final Path directory;
    private final AtomicLong ids = new AtomicLong();

    ReplicationLag(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    private ServingProcess region(String name, int port, String other, int otherPort) throws IOException {
        return new ServingProcess(
                        port,
                        directory.resolve("region-" + name + ".log"),
                        List.of(
                                "server",
                                "--no-auth",
                                "--data=" + directory.resolve("region-" + name),
                                "--region=" + name,
                                "--peer-region=" + other + "=http://127.0.0.1:" + otherPort))
                .start();
    }

    void run() throws Exception {
        report.heading("inserts of " + WRITERS + " connections into a global table of two regions");
        int port = FreePorts.consecutive(2);
        try (ServingProcess a = region("a", port, "b", port + 1);
                Connection connection =
                        DriverManager.getConnection(a.awaitReady().url());
                Statement statement = connection.createStatement()) {
            double highest;
            try (ServingProcess b = region("b", port + 1, "a", port)) {
                b.awaitReady();
                statement.execute("CREATE TABLE events (id BIGINT PRIMARY KEY, sent BIGINT, payload TEXT)");
                statement.execute("ALTER TABLE events ADD REPLICA 'b'");
                double unused = write(a, 0, WARM_ROUNDS);
                highest = write(a, 0, settings.rounds());
                awaitAll(b);
                long first = ids.get();
                double paced = write(a, highest / 2, 3 * settings.rounds());
                awaitAll(b);
                Latencies lag = lag(b, first);
                report.line(
                        "  at most %,.0f a second; at %,.0f, from the start of an insert to the other region: median %.0f ms, 99th percentile %.0f ms",
                        highest, paced, lag.microseconds(0.5) / 1000, lag.microseconds(0.99) / 1000);
            }
            double unused = write(a, 0, WARM_ROUNDS / 3);
            double alone = write(a, 0, settings.rounds());
            report.line("  after the other region was killed: %,.0f a second (%.2f)", alone, alone / highest);
        }
    }

    /** @param rate of all writers together, or 0 for as fast as they can */
    private double write(ServingProcess region, double rate, int rounds) throws Exception {
        List<Workload.Operation> writers = new ArrayList<>();
        long start = System.nanoTime();
        long first = ids.get();
        for (int i = 0; i < WRITERS; i++) {
            Connection connection = DriverManager.getConnection(region.url());
            PreparedStatement insert = connection.prepareStatement("INSERT INTO events VALUES (?, ?, ?)");
            writers.add(new Workload.Operation() {
                @Override
                public long run() throws SQLException {
                    long id = ids.incrementAndGet();
                    LockSupport.parkNanos(
                            rate == 0 ? 0 : start + (long) ((id - first) * 1e9 / rate) - System.nanoTime());
                    insert.setLong(1, id);
                    insert.setLong(2, System.currentTimeMillis());
                    insert.setString(3, PAYLOAD);
                    return insert.executeUpdate();
                }

                @Override
                public void close() throws SQLException {
                    connection.close();
                }
            });
        }
        try {
            return Round.run(writers, settings.round().multipliedBy(rounds)).perSecond();
        } finally {
            for (Workload.Operation writer : writers) {
                writer.close();
            }
        }
    }

    private void awaitAll(ServingProcess region) throws Exception {
        try (Connection connection = DriverManager.getConnection(region.url());
                Statement statement = connection.createStatement()) {
            Eventually.holds(() -> {
                try (ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM events")) {
                    if (!count.next() || count.getLong(1) != ids.get()) {
                        throw new AssertionError("the other region lacks rows");
                    }
                }
            });
        }
    }

    /** The stream of the other region says when each row has arrived. */
    private static Latencies lag(ServingProcess region, long after) throws SQLException {
        Latencies lag = new Latencies();
        try (StoreLease lease = SharedStores.OF_THIS_JVM.lease(
                ConnectionUrl.parse(region.url(), new Properties()).target())) {
            Streams streams = lease.items().streams();
            StreamId stream = streams.list("events").get(0);
            for (StreamDescription.Shard shard : streams.describe(stream).shards()) {
                ShardCursor cursor = new ShardCursor(streams, stream, shard, ShardPosition.End.TRIM_HORIZON);
                for (List<StreamRecord> records = cursor.read(Streams.MAX_RECORDS);
                        !records.isEmpty();
                        records = cursor.read(Streams.MAX_RECORDS)) {
                    for (StreamRecord record : records) {
                        StoredMap row = new StoredMap(
                                Objects.requireNonNull(record.newImage()).attributes());
                        if (row.number("id") > after) {
                            lag.add(TimeUnit.MILLISECONDS.toNanos(record.time().toEpochMilli() - row.number("sent")));
                        }
                    }
                }
            }
        }
        return lag;
    }
}
