package io.partita.tck.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Runs all sections, one after another, and prints what they measured. */
public final class Benchmarks {
    private Benchmarks() {}

    /**
     * The command line, as {@code docs/performance.md} describes it.
     *
     * @throws Exception whatever a database throws; a benchmark that fails prints no numbers
     */
    public static void main(String[] arguments) throws Exception {
        Settings settings = Settings.of(arguments);
        Report report = new Report(System.out);
        Path directory = settings.directory().isPresent()
                ? Files.createTempDirectory(
                        Files.createDirectories(settings.directory().get()), "benchmark")
                : Files.createTempDirectory("partita-benchmark");
        report.line(
                "Java %s, %d processors, heap %d MiB, files in %s",
                Runtime.version(),
                Runtime.getRuntime().availableProcessors(),
                Runtime.getRuntime().maxMemory() >> 20,
                directory);
        try {
            run(settings, report, directory);
        } finally {
            delete(directory);
        }
    }

    private static void run(Settings settings, Report report, Path directory) throws Exception {
        if (settings.wants("start")) {
            new ColdStart(settings, report).run();
        }
        if (settings.wants("yardsticks")) {
            new Yardsticks(settings, report, directory).run();
        }
        if (settings.wants("planning")) {
            new Planning(settings, report).run();
        }
        if (settings.wants("tools")) {
            new ToolPlanning(report).run();
        }
        if (settings.wants("metadata")) {
            new MetadataListing(settings, report, directory).run();
        }
        if (settings.wants("pool")) {
            new PooledConnections(settings, report, directory.resolve("pool")).run();
        }
        if (settings.wants("tpch")) {
            new TpchQueries(settings, report).run();
        }
        if (settings.wants("joins")) {
            new JoinQueries(settings, report).run();
        }
        if (settings.wants("wide")) {
            new WideRows(settings, report).run();
        }
        if (settings.wants("reports")) {
            new ReportQueries(report, directory).run();
        }
        if (settings.wants("spill")) {
            new SpilledQueries(report).run();
        }
        if (settings.wants("access")) {
            new RequestAccess(settings, report).run();
        }
        if (settings.wants("protocol")) {
            new Protocol(settings, report, directory).run();
        }
        if (settings.wants("served")) {
            ServerComparison.run(settings, report, directory.resolve("served"), new ServedStatements(settings.rows()));
        }
        if (settings.wants("ycsb")) {
            ServerComparison.run(settings, report, directory.resolve("ycsb"), new Ycsb(settings.rows()));
        }
        if (settings.wants("cluster")) {
            new ClusterRates(settings, report, directory).run();
        }
        if (settings.wants("reads")) {
            new StrongReads(settings, report, directory.resolve("reads")).run();
        }
        if (settings.wants("growth")) {
            new Growth(settings, report, directory.resolve("growth")).run();
        }
        if (settings.wants("splits")) {
            new Splits(report, directory.resolve("splits")).run();
        }
        if (settings.wants("replacement")) {
            new Replacement(report, directory.resolve("replacement")).run();
        }
        if (settings.wants("transactions")) {
            new Transactions(settings, report, directory.resolve("transactions")).run();
        }
        if (settings.wants("constraints")) {
            new Constraints(settings, report, directory).run();
        }
        if (settings.wants("large")) {
            new LargeTransactions(settings, report, directory).run();
        }
        if (settings.wants("changes")) {
            new Changes(settings, report, directory).run();
        }
        if (settings.wants("cache")) {
            new CachedReads(settings, report, directory).run();
        }
        if (settings.wants("regions")) {
            new ReplicationLag(settings, report, directory).run();
        }
        if (settings.wants("capacity")) {
            new Throttles(report).run();
        }
        if (settings.wants("release")) {
            new BesideRelease(settings, report, directory).run();
        }
        if (settings.wants("statements")) {
            new Statements(settings, report, Contender.all(directory)).run();
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }
}
