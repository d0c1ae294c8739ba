package io.partita.tck.benchmark;

import io.partita.shell.PartitaCommand;
import io.partita.tck.benchmark.process.RunningPeer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A mirror of a server on this machine: its fill beside {@code partita copy}, and its lag. Each process has a heap of 512 MB. */
record MirrorRates(Settings settings, Report report, Path directory) {
    private static final int CHANGES_A_SECOND = 5_000;
    private static final int BATCH = 50;
    private static final int WARM_SECONDS = 15;
    private static final int SECONDS = 20;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The key of an item, and when its write began. */
    private record Sent(long id, long nanoTime) {}

    void run() throws Exception {
        try (ServingProcess source = server("source").start();
                Connection connection =
                        DriverManager.getConnection(source.awaitReady().url());
                Statement statement = connection.createStatement()) {
            String address = source.url().substring("jdbc:partita:".length());
            report.heading("a fill beside partita copy, both with the start of their process");
            report.line("  %10s %10s %10s %8s", "items", "fill s", "copy s", "ratio");
            List<Double> fills = new ArrayList<>();
            for (int items : List.of(0, settings.rows() / 10, settings.rows())) {
                String table = "app_" + items;
                statement.execute("CREATE TABLE " + table + " (pk STRING PARTITION KEY, sk STRING SORT KEY)");
                statement.execute("INSERT INTO " + table
                        + " (pk, sk, n, payload) SELECT 'P#' || i % 10000, 'S#' || i, i, REPEAT(MD5('' || i), 6) FROM generate_series(1, "
                        + items + ") g (i)");
                statement.execute("ALTER TABLE " + table + " SET (stream = 'new')");
                double copy = copy(address, table);
                long start = System.nanoTime();
                try (ServingProcess mirror = server(table, "--mirror=" + address, "--mirror-table=" + table)
                        .start()) {
                    while (mirror.metric("partita_mirror_ready") == 0) {
                        LockSupport.parkNanos(20 * POLL_NANOS);
                    }
                    double fill = secondsSince(start);
                    fills.add(fill);
                    report.line("  %,10d %10.1f %10.1f %8.2f", items, fill, copy, copy / fill);
                    if (items == settings.rows()) {
                        report.line(
                                "  without the start, ten times the items take %.1f times as long",
                                (fill - fills.get(0)) / (fills.get(1) - fills.get(0)));
                        follow(connection, mirror, table);
                    }
                }
            }
        }
    }

    private ServingProcess server(String name, String... options) {
        return new ServingProcess(
                FreePorts.one(),
                directory.resolve(name + ".log"),
                Stream.concat(Stream.of("server", "--no-auth", "--data=" + directory.resolve(name)), Stream.of(options))
                        .toList());
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    private double copy(String source, String table) throws IOException, InterruptedException {
        Path log = directory.resolve("copy.log");
        List<String> command = RunningPeer.java(
                List.of("-Xmx512m"),
                PartitaCommand.class,
                List.of("copy", source, directory.resolve("copy of " + table).toString(), "--table=" + table));
        long start = System.nanoTime();
        if (new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("the copy has failed: " + Files.readString(log));
        }
        return secondsSince(start);
    }

    private void follow(Connection source, ServingProcess mirror, String table) throws Exception {
        report.heading("from the start of a write to its row in the mirror");
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (Connection reader = DriverManager.getConnection(mirror.url())) {
            long first = settings.rows();
            for (int seconds : List.of(WARM_SECONDS, SECONDS)) {
                int batches = seconds * CHANGES_A_SECOND / BATCH;
                BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
                Future<Latencies> watching = thread.submit(() -> watch(reader, table, sent, batches));
                long start = System.nanoTime();
                write(source, table, first, batches, sent);
                double rate = batches * BATCH / secondsSince(start);
                Latencies lag = watching.get();
                first += (long) batches * BATCH;
                report.line(
                        "  %s at %,.0f changes a second: median %.0f ms, 99th percentile %.0f ms",
                        seconds == SECONDS ? "warm" : "cold",
                        rate,
                        lag.microseconds(0.5) / 1000,
                        lag.microseconds(0.99) / 1000);
            }
        } finally {
            thread.shutdownNow();
        }
    }

    private static void write(Connection source, String table, long first, int batches, BlockingQueue<Sent> sent)
            throws SQLException {
        try (PreparedStatement insert =
                source.prepareStatement("INSERT INTO " + table + " (pk, sk, n, payload) VALUES (?, ?, ?, ?)")) {
            long start = System.nanoTime();
            long id = first;
            for (int batch = 0; batch < batches; batch++) {
                LockSupport.parkNanos(
                        start + TimeUnit.SECONDS.toNanos((long) batch * BATCH) / CHANGES_A_SECOND - System.nanoTime());
                long begun = System.nanoTime();
                for (int row = 0; row < BATCH; row++) {
                    setKey(insert, ++id);
                    insert.setLong(3, id);
                    insert.setString(4, "x".repeat(Settings.PAYLOAD_BYTES));
                    insert.addBatch();
                }
                insert.executeBatch();
                sent.add(new Sent(id, begun));
            }
        }
    }

    private static void setKey(PreparedStatement statement, long id) throws SQLException {
        statement.setString(1, "P#" + id % 10_000);
        statement.setString(2, "S#" + id);
    }

    /** Looks for the last item of each batch until the mirror has it. */
    private static Latencies watch(Connection mirror, String table, BlockingQueue<Sent> sent, int batches)
            throws SQLException, InterruptedException {
        Latencies lag = new Latencies();
        try (PreparedStatement lookup =
                mirror.prepareStatement("SELECT n FROM " + table + " WHERE pk = ? AND sk = ?")) {
            for (int batch = 0; batch < batches; batch++) {
                Sent change = sent.take();
                setKey(lookup, change.id());
                while (!hasRow(lookup)) {
                    LockSupport.parkNanos(POLL_NANOS);
                }
                lag.add(System.nanoTime() - change.nanoTime());
            }
        }
        return lag;
    }

    private static boolean hasRow(PreparedStatement lookup) throws SQLException {
        try (ResultSet rows = lookup.executeQuery()) {
            return rows.next();
        }
    }
}
