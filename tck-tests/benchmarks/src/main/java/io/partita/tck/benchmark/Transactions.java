package io.partita.tck.benchmark;

import io.partita.tck.fixtures.PostgreSqlServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Transfers of money between accounts through JDBC, beside PostgreSQL and beside the same updates without a transaction. Every
 * acknowledged transfer is on disk.
 */
final class Transactions {
    private static final int CONNECTIONS = 16;
    private static final Shape TWO = new Shape("2 items", 2, Bank.ACCOUNTS, false);
    private static final Shape TEN = new Shape("10 items", 10, Bank.ACCOUNTS, false);
    private static final Shape SINGLY = new Shape("2 items, each alone", 2, Bank.ACCOUNTS, true);
    private static final Shape HOT = new Shape("2 of 10 hot items", 2, 10, false);

    /** For each JVM. Its compiler competes with the clients for the processors; until it is done, rates are far lower. */
    private static final Duration COMPILING = Duration.ofSeconds(30);

    private final Settings settings;
    private final Report report;
    private final Path directory;

    Transactions(Settings settings, Report report, Path directory) {
        this.settings = settings;
        this.report = report;
        this.directory = directory;
    }

    /** What a {@link Transfer} does. */
    private record Shape(String name, int items, int accounts, boolean singly) {}

    void run() throws Exception {
        embedded();
        driverLatency();
        cluster();
    }

    private void embedded() throws Exception {
        Bank.Connector partita = () -> DriverManager.getConnection("jdbc:partita:file:" + directory.resolve("bank"));
        try (Connection anchor = partita.connect();
                PostgreSqlServer server = PostgreSqlServer.startDurable()) {
            report.heading(anchor.getMetaData().getDatabaseProductName() + " embedded: transfers over " + CONNECTIONS
                    + " connections");
            compare(
                    COMPILING,
                    List.of(
                            new Bank("one replica set", partita, false).open(),
                            new Bank("one partition", partita, true).open(),
                            new Bank("PostgreSQL", () -> server.connect(""), false).open()));
        } catch (IOException absent) {
            report.line("  %s", absent.getMessage());
        }
    }

    private void driverLatency() throws Exception {
        Bank.Connector memory = () -> DriverManager.getConnection("jdbc:partita:mem:bank");
        try (Connection anchor = memory.connect();
                Transfer jdbc = transfer(new Bank("memory", memory, false).open(), TWO, 0, new AtomicLong());
                StoreTransfer direct = new StoreTransfer()) {
            report.heading(
                    anchor.getMetaData().getDatabaseProductName() + " in memory: one transfer of 2 items at a time");
            double withDriver = microseconds(jdbc);
            double without = microseconds(direct);
            report.line(
                    "  JDBC %.1f us, the store alone %.1f us: JDBC adds %.1f us",
                    withDriver, without, withDriver - without);
        }
    }

    private void cluster() throws Exception {
        try (PartitaNodes nodes = PartitaNodes.start(directory.resolve("nodes"), List.of("--split-load=0"))) {
            report.heading("three nodes: transfers over " + CONNECTIONS + " connections");
            Bank.Connector cluster =
                    () -> DriverManager.getConnection("jdbc:partita://127.0.0.1:" + nodes.port(1), "any", "any");
            Bank spread = new Bank("several replica sets", cluster, false).open();
            compare(
                    COMPILING.multipliedBy(nodes.size() + 1L),
                    List.of(spread, new Bank("one partition", cluster, true).open()));
            try (Transfer together = transfer(spread, TWO, 0, new AtomicLong());
                    Transfer singly = transfer(spread, SINGLY, 0, new AtomicLong())) {
                double transfer = microseconds(together);
                double commit = together.commits().microseconds(0.50);
                double write = microseconds(singly) / SINGLY.items();
                report.line(
                        "  one connection: transfer %,.0f us, its commit %,.0f us, a single write %,.0f us; commit / write = %.1f",
                        transfer, commit, write, commit / write);
            }
        }
    }

    private double microseconds(Workload.Operation operation) throws Exception {
        Round.run(List.of(operation), settings.warmUp().multipliedBy(10));
        return Round.run(List.of(operation), settings.round().multipliedBy(8))
                .latencies()
                .microseconds(0.50);
    }

    private void compare(Duration warmUp, List<Bank> banks) throws Exception {
        report.line(
                "  %-44s %10s %8s %8s %10s %13s", "", "per second", "p50 ms", "p99 ms", "conflicts", "first / this");
        List<Shape> shapes = List.of(TWO, TEN, SINGLY, HOT);
        for (Shape shape : shapes) {
            // Two connections leave the compilers their share of the processors.
            round(banks.get(0), shape, 2, warmUp.dividedBy(shapes.size()), new AtomicLong());
        }
        Map<Shape, Double> rates = new HashMap<>();
        for (Shape shape : shapes) {
            rates.put(shape, measure(banks, shape));
        }
        report.line(
                "  %s: %s / %s = %.2f",
                banks.get(0).name(), TWO.name(), SINGLY.name(), rates.get(TWO) / rates.get(SINGLY));
    }

    /** The banks take turns. Returns the rate of the first. */
    private double measure(List<Bank> banks, Shape shape) throws Exception {
        List<Series> series = banks.stream()
                .map(bank -> new Series(shape.name() + ", " + bank.name()))
                .toList();
        List<AtomicLong> conflicts =
                banks.stream().map(bank -> new AtomicLong()).toList();
        Duration length = settings.round().multipliedBy(4);
        for (Bank bank : banks) {
            round(bank, shape, CONNECTIONS, length, new AtomicLong());
        }
        for (int round = 0; round < settings.rounds(); round++) {
            for (int i = 0; i < banks.size(); i++) {
                series.get(i).add(round(banks.get(i), shape, CONNECTIONS, length, conflicts.get(i)));
            }
        }
        double first = series.get(0).perSecond();
        for (int i = 0; i < banks.size(); i++) {
            Series each = series.get(i);
            report.line(
                    "  %-44s %,10.0f %8.2f %8.2f %,10d %13.2f",
                    each.name(),
                    each.perSecond(),
                    each.microseconds(0.50) / 1_000,
                    each.microseconds(0.99) / 1_000,
                    conflicts.get(i).get(),
                    first / each.perSecond());
        }
        return first;
    }

    private Round.Outcome round(Bank bank, Shape shape, int connections, Duration length, AtomicLong conflicts)
            throws Exception {
        List<Transfer> transfers = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                transfers.add(transfer(bank, shape, i, conflicts));
            }
            // New connections prepare their statements first.
            Round.run(transfers, settings.warmUp());
            return Round.run(transfers, length);
        } finally {
            for (Transfer transfer : transfers) {
                transfer.close();
            }
        }
    }

    private static Transfer transfer(Bank bank, Shape shape, long seed, AtomicLong conflicts) throws SQLException {
        return new Transfer(bank, shape.items(), shape.accounts(), shape.singly(), seed, conflicts);
    }
}
