package io.partita.tck.benchmark.process;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A durable server or cluster, whose processor time shows when it has finished its work. */
public record BulkServer(List<ServingProcess> processes, int port) implements AutoCloseable {
    private static final Duration LOOK = Duration.ofMillis(500);

    /** A server is idle if it takes less than this part of one core. */
    private static final double IDLE = 0.06;

    /** Starts a server with a heap of 512 MB. */
    public static BulkServer start(Path directory) throws Exception {
        int port = FreePorts.one();
        return new BulkServer(
                List.of(SingleServer.in(Files.createDirectories(directory), port, "--pg-property=scanPolicy=allow")
                        .start(tuning())
                        .awaitReady()),
                port);
    }

    /** The options that the launcher gives to a server. */
    public static String[] tuning() throws IOException {
        List<String> options = new ArrayList<>();
        if (Runtime.getRuntime().availableProcessors() <= 4) {
            options.addAll(List.of("-XX:FreqInlineSize=100", "-XX:InlineSmallCode=700"));
        }
        Path hugePages = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        if (Files.exists(hugePages) && Files.readString(hugePages).contains("[madvise]")) {
            options.add("-XX:+UseTransparentHugePages");
        }
        return options.toArray(String[]::new);
    }

    /** For Partita's own driver and commands. */
    public String url() {
        return processes.get(0).url() + "?user=any&password=any";
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/partita", "loader", "");
    }

    public double cpuSeconds() {
        return processes.stream()
                        .mapToLong(process -> process.cpuTime().toMillis())
                        .sum()
                / 1e3;
    }

    /** Waits until it is idle, and returns the processor seconds that it has taken until then. */
    public double awaitIdle() throws InterruptedException {
        double first = cpuSeconds();
        double last;
        do {
            last = cpuSeconds();
            Thread.sleep(LOOK.toMillis());
        } while (cpuSeconds() - last > processes.size() * IDLE * LOOK.toMillis() / 1e3);
        return last - first;
    }

    @Override
    public void close() {
        processes.forEach(ServingProcess::close);
    }
}
