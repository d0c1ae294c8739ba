package io.partita.tck.benchmark;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/** What readers of snapshots and writers of the same table cost each other on three nodes. */
final class SnapshotsBesideWrites {

    private static final int WRITERS = 8;
    private static final List<Integer> READERS = List.of(0, 1, 8);

    /** The compilers of four JVMs compete with the clients for the processors. */
    private static final Duration COMPILING = Duration.ofSeconds(50);

    private final Settings settings;
    private final Report report;
    private final Path directory;

    SnapshotsBesideWrites(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    private record Mix(int readers, int writers, boolean singly) {}

    void run() throws Exception {
        try (PartitaNodes nodes = PartitaNodes.start(directory, List.of("--split-load=0"))) {
            Bank bank = new Bank(
                            "three nodes",
                            () -> DriverManager.getConnection(
                                    "jdbc:partita://127.0.0.1:" + nodes.port(1) + "?consistentReads=true",
                                    "any",
                                    "any"),
                            false)
                    .open();
            round(bank, new Mix(1, 1, true), COMPILING);
            round(bank, new Mix(1, 1, false), COMPILING);
            report.heading("three nodes: read-only transactions beside " + WRITERS
                    + " writers of 2 items; per second, p50 ms, p99 ms");
            report.line("  %-28s %26s %26s", "", "reads", "writes");
            for (int readers : READERS) {
                if (readers > 0) {
                    measure(bank, "no writers", new Mix(readers, 0, true));
                }
                measure(bank, "each item alone", new Mix(readers, WRITERS, true));
                measure(bank, "transfers", new Mix(readers, WRITERS, false));
            }
        }
    }

    private void measure(Bank bank, String name, Mix mix) throws Exception {
        Series reads = new Series("reads");
        Series writes = new Series("writes");
        for (int round = 0; round < settings.rounds(); round++) {
            List<Round.Outcome> both = round(bank, mix, settings.round().multipliedBy(8));
            reads.add(both.get(0));
            writes.add(both.get(1));
        }
        report.line("  %-28s %26s %26s", mix.readers() + " reading, " + name, figures(reads), figures(writes));
    }

    private static String figures(Series series) {
        return series.perSecond() == 0
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%,8.0f %8.1f %8.1f",
                        series.perSecond(),
                        series.microseconds(0.50) / 1_000,
                        series.microseconds(0.99) / 1_000);
    }

    /** Returns the outcomes of the readers and of the writers. */
    private static List<Round.Outcome> round(Bank bank, Mix mix, Duration length) throws Exception {
        List<Workload.Operation> clients = new ArrayList<>();
        try {
            for (int i = 0; i < mix.readers() + mix.writers(); i++) {
                clients.add(
                        i < mix.readers()
                                ? new Inquiry(bank)
                                : new Transfer(bank, 2, Bank.ACCOUNTS, mix.singly(), i, new AtomicLong()));
            }
            FutureTask<Round.Outcome> reads = new FutureTask<>(() -> repeat(clients.subList(0, mix.readers()), length));
            new Thread(reads).start();
            Round.Outcome writes = repeat(clients.subList(mix.readers(), clients.size()), length);
            return List.of(reads.get(), writes);
        } finally {
            for (Workload.Operation client : clients) {
                client.close();
            }
        }
    }

    private static Round.Outcome repeat(List<Workload.Operation> clients, Duration length) throws Exception {
        return clients.isEmpty() ? new Round.Outcome(0, new Latencies()) : Round.run(clients, length);
    }

    /** Reads one account in a snapshot of all tables, so that opening it is nearly all of the work. */
    private static final class Inquiry implements Workload.Operation {

        private final Connection connection;
        private final PreparedStatement select;

        Inquiry(Bank bank) throws SQLException {
            this.connection = bank.connector().connect();
            connection.setReadOnly(true);
            connection.setAutoCommit(false);
            this.select = connection.prepareStatement("SELECT balance FROM " + bank.table() + " WHERE id = ?");
            select.setString(1, Bank.id(0));
        }

        @Override
        public long run() throws SQLException {
            try (ResultSet row = select.executeQuery()) {
                if (!row.next()) {
                    throw new IllegalStateException("the account is gone");
                }
            }
            connection.commit();
            return 1;
        }

        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }
}
