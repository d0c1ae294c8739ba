package io.partita.tck.benchmark;

import io.partita.engine.api.capacity.Direction;
import io.partita.engine.api.capacity.ServiceQuotas;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** What throttling costs while it refuses nothing, and how well it shields a table from a neighbour that asks for too much. */
final class Throttles {
    private static final String WIDE = "wide";
    private static final int KEYS = 10_000;

    /** The most that a table may have. No request of this section exceeds it. */
    private static final int WIDE_UNITS = 40_000;

    private static final int CLIENTS = 4;
    private static final int ROUNDS = 15;
    private static final int OVERLOAD = 10;
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final Duration SPLITTING = Duration.ofMinutes(1);

    private final Report report;

    Throttles(Report report) {
        this.report = report;
    }

    private interface Request {
        void send(ItemRequests client) throws IOException;
    }

    private record Sender(ItemRequests client, Request request) implements Workload.Operation {
        @Override
        public long run() throws SQLException {
            try {
                request.send(client);
                return 1;
            } catch (IOException failure) {
                throw new SQLException(failure);
            }
        }

        @Override
        public void close() {
            // The round closes the client.
        }
    }

    void run() throws Exception {
        try (ServedPeer plain = ServedPeer.inMemory();
                ServedPeer throttling = ServedPeer.throttling()) {
            for (ServedPeer peer : List.of(plain, throttling)) {
                try (ItemRequests client = new ItemRequests(peer.uri().getPort(), 0)) {
                    client.createTable(WIDE, WIDE_UNITS);
                    if (peer.equals(throttling)) {
                        awaitPartitions(peer);
                    }
                    client.fill(WIDE, KEYS, Settings.PAYLOAD_BYTES);
                }
            }
            cost("GetItem", plain, throttling, client -> client.get(WIDE, KEYS, false));
            cost("PutItem", plain, throttling, client -> client.put(WIDE, KEYS));
            report.heading("GetItem from one client, while another table is offered ten times its write units");
            neighbour(throttling, 100);
            neighbour(throttling, 1_000);
        }
    }

    /** A new table splits until its partitions can serve its units, and is throttled by their limits meanwhile. */
    private static void awaitPartitions(ServedPeer peer) throws SQLException, TimeoutException {
        long deadline = System.nanoTime() + SPLITTING.toNanos();
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:partita://" + peer.uri().getAuthority());
                Statement statement = connection.createStatement()) {
            while (partitions(statement) * ServiceQuotas.PARTITION.get(Direction.WRITE) < WIDE_UNITS) {
                if (System.nanoTime() - deadline > 0) {
                    throw new TimeoutException("the table " + WIDE + " has too few partitions after " + SPLITTING);
                }
                LockSupport.parkNanos(ROUND.toNanos());
            }
        }
    }

    private static long partitions(Statement statement) throws SQLException {
        Set<Long> ids = new HashSet<>();
        try (ResultSet rows = statement.executeQuery("SHOW PARTITIONS " + WIDE)) {
            while (rows.next()) {
                ids.add(rows.getLong("partition_id"));
            }
        }
        return ids.size();
    }

    private static Round.Outcome round(ServedPeer peer, int clients, Duration time, Request request) throws Exception {
        List<Sender> senders = new ArrayList<>();
        try {
            for (int i = 0; i < clients; i++) {
                senders.add(new Sender(new ItemRequests(peer.uri().getPort(), i), request));
            }
            return Round.run(senders, time);
        } finally {
            for (Sender sender : senders) {
                sender.client().close();
            }
        }
    }

    private void cost(String operation, ServedPeer plain, ServedPeer throttling, Request request) throws Exception {
        Series without = new Series(plain.name());
        Series with = new Series(throttling.name());
        round(plain, CLIENTS, WARM_UP, request);
        round(throttling, CLIENTS, WARM_UP, request);
        for (int i = 0; i < ROUNDS; i++) {
            without.add(round(plain, CLIENTS, ROUND, request));
            with.add(round(throttling, CLIENTS, ROUND, request));
        }
        report.table(operation + ", " + CLIENTS + " clients", true, List.of(without, with));
        report.line("  throttling / none = %.2f", with.perSecond() / without.perSecond());
    }

    private void neighbour(ServedPeer peer, int units) throws Exception {
        String noisy = "noisy" + units;
        Request read = client -> client.get(WIDE, KEYS, false);
        Series alone = new Series("alone");
        Series beside = new Series("beside");
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (ItemRequests client = new ItemRequests(peer.uri().getPort(), 0)) {
            client.createTable(noisy, units);
            offer(client, noisy, OVERLOAD * units, WARM_UP);
            long admitted = 0;
            for (int i = 0; i < ROUNDS; i++) {
                alone.add(round(peer, 1, ROUND, read));
                Future<Long> noise = thread.submit(() -> offer(client, noisy, OVERLOAD * units, ROUND));
                beside.add(round(peer, 1, ROUND, read));
                admitted += noise.get();
            }
            report.line(
                    "  %,d units: p99 %.0f us alone, %.0f us beside it, ratio %.2f; %.0f %% of its writes were admitted",
                    units,
                    alone.microseconds(0.99),
                    beside.microseconds(0.99),
                    beside.microseconds(0.99) / alone.microseconds(0.99),
                    100.0 * admitted / (ROUNDS * OVERLOAD * units));
        } finally {
            thread.shutdownNow();
        }
    }

    /** Sends writes at an even pace, and returns how many were admitted. */
    private static long offer(ItemRequests client, String table, int perSecond, Duration time) throws IOException {
        long start = System.nanoTime();
        long admitted = 0;
        for (long i = 0; i < perSecond * time.toSeconds(); i++) {
            LockSupport.parkNanos(start + i * 1_000_000_000L / perSecond - System.nanoTime());
            try {
                client.put(table, KEYS);
                admitted++;
            } catch (IOException failure) {
                if (!String.valueOf(failure.getMessage()).contains("ProvisionedThroughputExceededException")) {
                    throw failure;
                }
            }
        }
        return admitted;
    }
}
