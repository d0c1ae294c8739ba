package io.partita.tck.benchmark;

import io.partita.engine.api.backup.Archive;
import io.partita.jdbc.open.StoreLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** What a stream, its reader and point-in-time recovery cost the writes of a table on disk, and how long a change takes to the reader. */
final class Changes {
    private static final int WRITERS = 16;
    private static final String PAYLOAD = "x".repeat(Settings.PAYLOAD_BYTES);

    private final Settings settings;
    private final Report report;
    private final Path directory;

    private enum Variant {
        NO_STREAM,
        STREAM,
        STREAM_AND_READER,
        ARCHIVE
    }

    Changes(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    void run() throws Exception {
        report.heading("inserts a second of " + WRITERS + " connections on disk; the reader is CHANGES(t) FOLLOW");
        List<List<Double>> rates = Stream.of(Variant.values())
                .<List<Double>>map(variant -> new ArrayList<>())
                .toList();
        Latencies latencies = new Latencies();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            // The first round is the warm-up.
            for (int round = 0; round <= settings.rounds(); round++) {
                int place = 0;
                for (Variant variant : Variant.values()) {
                    double rate = rate(variant, threads, round == 0 ? new Latencies() : latencies);
                    rates.get(place++).addAll(round == 0 ? List.of() : List.of(rate));
                }
            }
        } finally {
            threads.shutdownNow();
        }
        List<Double> medians = rates.stream().map(Series::median).toList();
        report.line(
                "  no stream %,.0f; stream %,.0f (%.2f); stream and reader %,.0f (%.2f of the stream alone)",
                medians.get(0),
                medians.get(1),
                medians.get(1) / medians.get(0),
                medians.get(2),
                medians.get(2) / medians.get(1));
        report.line(
                "  from the start of an insert to the reader: median %.1f ms, 99th percentile %.1f ms",
                latencies.microseconds(0.5) / 1000, latencies.microseconds(0.99) / 1000);
        report.line(
                "  point-in-time recovery %,.0f (%.2f of no stream), with the time to archive all of it",
                medians.get(3), medians.get(3) / medians.get(0));
        new Restores(settings, report, directory).run();
    }

    private double rate(Variant variant, ExecutorService threads, Latencies latencies)
            throws IOException, SQLException, InterruptedException, ExecutionException {
        String url = "jdbc:partita:file:" + Files.createTempDirectory(directory, "changes");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (id BIGINT PRIMARY KEY, sent BIGINT, payload TEXT) WITH (stream = '"
                    + (variant == Variant.NO_STREAM || variant == Variant.ARCHIVE ? "off" : "new_and_old")
                    + "', pitr = " + (variant == Variant.ARCHIVE) + ")");
            Future<Long> reader = threads.submit(() -> variant == Variant.STREAM_AND_READER ? read(url, latencies) : 0);
            AtomicLong written = new AtomicLong();
            long start = System.nanoTime();
            List<Callable<Void>> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                writers.add(() -> write(url, written, start + settings.round().toNanos()));
            }
            for (Future<Void> writer : threads.invokeAll(writers)) {
                writer.get();
            }
            if (variant == Variant.ARCHIVE) {
                // A round of the benchmark is shorter than one of the archiver, whose work would otherwise not count.
                try (StoreLease lease = Restores.lease(url)) {
                    Archive.Moment unused = lease.items().archive().moment("t", null);
                }
            }
            double rate = written.get() * 1e9 / (System.nanoTime() - start);
            statement.execute("ALTER TABLE t SET (stream = 'off')");
            if (reader.get() != (variant == Variant.STREAM_AND_READER ? written.get() : 0)) {
                throw new IllegalStateException("the reader has got " + reader.get() + " of " + written + " changes");
            }
            return rate;
        }
    }

    private static Void write(String url, AtomicLong written, long end) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?, ?)")) {
            for (long now = System.nanoTime(); now - end < 0; now = System.nanoTime()) {
                insert.setLong(1, written.incrementAndGet());
                insert.setLong(2, now);
                insert.setString(3, PAYLOAD);
                insert.executeUpdate();
            }
        }
        return null;
    }

    /** Reads until the stream is off. */
    private static long read(String url, Latencies latencies) throws SQLException {
        long read = 0;
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet changes =
                        statement.executeQuery("SELECT new.sent FROM CHANGES(t) SINCE DATE '2020-01-01' FOLLOW")) {
            for (; changes.next(); read++) {
                latencies.add(System.nanoTime() - changes.getLong(1));
            }
        }
        return read;
    }
}
