package io.partita.tck.benchmark;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.backup.Archive;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.shell.PartitaCommand;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A restore beside an import of the same rows, and what the archive needs while rows are loaded as fast as they go. All is embedded and on disk. */
final class Restores {
    private static final String PAYLOAD_TABLE = "CREATE TABLE %s (id BIGINT PRIMARY KEY, sent BIGINT, payload TEXT)";
    private static final int BATCH = 1_000;
    private static final double MB = 1e6;

    private final Settings settings;
    private final Report report;
    private final Path directory;

    Restores(Settings settings, Report report, Path directory) throws IOException {
        this.settings = settings;
        this.report = report;
        this.directory = Files.createTempDirectory(directory, "restores");
    }

    static StoreLease lease(String url) throws SQLException {
        return SharedStores.OF_THIS_JVM.lease(
                ConnectionUrl.parse(url, new Properties()).target());
    }

    private interface Timed {
        void run() throws Exception;
    }

    private static double seconds(Timed work) throws Exception {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1e9;
    }

    void run() throws Exception {
        int rows = settings.rows();
        String url = "jdbc:partita:file:" + directory.resolve("data");
        Path file = directory.resolve("rows.json");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                StoreLease lease = lease(url)) {
            statement.execute(PAYLOAD_TABLE.formatted("source") + " WITH (pitr = true)");
            load(connection, lease.items(), rows);
            long bytes = lease.items().describeTable("source").size().bytes();
            partita(
                    "export",
                    "--url",
                    url,
                    "--table",
                    "source",
                    "--output",
                    file.toString(),
                    "--format",
                    "dynamodb-json");
            statement.execute("BACKUP TABLE source");
            List<List<Double>> times = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            for (int round = 0; round < 3; round++) {
                statement.execute(PAYLOAD_TABLE.formatted("copy"));
                List<Timed> ways = List.of(
                        () -> partita("import", file.toString(), "--url", url, "--table", "copy"),
                        () -> statement.execute("RESTORE TABLE source AS copy FROM BACKUP"),
                        () -> statement.execute("RESTORE TABLE source AS copy AT NOW()"));
                for (int way = 0; way < ways.size(); way++) {
                    times.get(way).add(seconds(ways.get(way)));
                    if (lease.items().describeTable("copy").size().items() != rows) {
                        throw new IllegalStateException("the copy lacks rows");
                    }
                    statement.execute("DROP TABLE copy");
                }
            }
            List<String> names = List.of("partita import", "restore of a backup", "restore to a time");
            for (int way = 0; way < names.size(); way++) {
                double time = Series.median(times.get(way));
                report.line(
                        "  %s: %,.0f rows and %.1f MB a second (%.2f of the import)",
                        names.get(way), rows / time, bytes / MB / time, Series.median(times.get(0)) / time);
            }
        }
    }

    private void load(Connection connection, ItemStore store, int rows) throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        long[] peaks = new long[2];
        double time = seconds(() -> {
            try (PreparedStatement insert = connection.prepareStatement("INSERT INTO source VALUES (?, ?, ?)")) {
                for (int row = 1; row <= rows; row++) {
                    byte[] noise = new byte[Settings.PAYLOAD_BYTES / 2];
                    random.nextBytes(noise);
                    insert.setLong(1, row);
                    insert.setLong(2, System.nanoTime());
                    insert.setString(3, HexFormat.of().formatHex(noise));
                    insert.addBatch();
                    if (row % BATCH == 0) {
                        insert.executeBatch();
                        peaks[0] = Math.max(peaks[0], store.archive().figures().backlogBytes());
                        peaks[1] = Math.max(peaks[1], heapAfterCollections());
                    }
                }
            }
        });
        Archive.Moment unused = store.archive().moment("source", null);
        try (Stream<Path> files = Files.walk(directory.resolve("data/archive"))) {
            report.line(
                    "  %,d rows (%.0f MB) in batches, %,.0f a second: the archive has %.0f MB; at most %.0f MB waited for it, and %.0f MB of heap were in use after a collection",
                    rows,
                    store.describeTable("source").size().bytes() / MB,
                    rows / time,
                    files.mapToLong(each -> each.toFile().length()).sum() / MB,
                    peaks[0] / MB,
                    peaks[1] / MB);
        }
    }

    /** What the latest collection of each collector has left. */
    private static long heapAfterCollections() {
        List<String> heap = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getName)
                .toList();
        return ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
                .map(GarbageCollectorMXBean::getLastGcInfo)
                .filter(Objects::nonNull)
                .map(GcInfo::getMemoryUsageAfterGc)
                .mapToLong(pools -> heap.stream()
                        .map(pools::get)
                        .mapToLong(MemoryUsage::getUsed)
                        .sum())
                .max()
                .orElse(0);
    }

    private static void partita(String... arguments) {
        if (new CommandLine(new PartitaCommand())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .execute(arguments)
                != 0) {
            throw new IllegalStateException("partita " + arguments[0] + " has failed");
        }
    }
}
