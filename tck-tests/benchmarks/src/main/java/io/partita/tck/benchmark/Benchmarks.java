package io.partita.tck.benchmark;

import io.partita.tck.benchmark.process.RunningPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Runs all sections, one after another, and prints what they measured. */
public final class Benchmarks {
    private Benchmarks() {}

    /**
     * The command line, as {@code docs/operations/performance.md} describes it.
     *
     * @throws Exception whatever a database throws; a benchmark that fails prints no numbers
     */
    public static void main(String[] arguments) throws Exception {
        Settings settings = Settings.of(arguments);
        Report report = new Report(System.out);
        if (settings.only().isPresent()) {
            runHere(settings.only().get(), settings, report);
        } else {
            runAll(List.of(arguments), report);
        }
    }

    /** Each section gets a JVM of its own, so that it inherits no compiled code and no garbage from another. */
    private static void runAll(List<String> arguments, Report report) throws IOException, InterruptedException {
        List<BenchmarkSection> failed = new ArrayList<>();
        List<BenchmarkSection> all = List.of(BenchmarkSection.values());
        for (BenchmarkSection section : all) {
            report.line("%n== %s (%d of %d)", section, all.indexOf(section) + 1, all.size());
            List<String> command = RunningPeer.java(
                    ManagementFactory.getRuntimeMXBean().getInputArguments(),
                    Benchmarks.class,
                    Stream.concat(Stream.of("--only", section.toString()), arguments.stream())
                            .toList());
            if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
                failed.add(section);
            }
        }
        if (!failed.isEmpty()) {
            throw new IOException("these sections have failed, each with its cause above: " + failed);
        }
    }

    private static void runHere(BenchmarkSection section, Settings settings, Report report) throws Exception {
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
            section.run(settings, report, directory);
        } finally {
            delete(directory);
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
