package io.partita.shell.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One of the processes of a demonstration. */
final class DemoNode {
    /** Since when Java says so when a library of the machine is used. */
    private static final int NATIVE_ACCESS_IS_ASKED = 24;

    /** The processes share a few cores for a short time. With less inlining their JIT compilers finish minutes sooner. */
    private static final List<String> LESS_INLINING = List.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:FreqInlineSize=50",
            "-XX:InlineSmallCode=500",
            "-XX:MaxInlineLevel=6");

    private static final Duration PROBE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration ORDERLY_END = Duration.ofSeconds(15);

    private final String name;
    private final int port;
    private final int managementPort;
    private final Path directory;
    private @Nullable Process process;

    /**
     * A process that is to be started.
     *
     * @param port where it answers
     * @param directory of the demonstration
     */
    DemoNode(String name, int port, int managementPort, Path directory) {
        this.name = name;
        this.port = port;
        this.managementPort = managementPort;
        this.directory = directory;
    }

    String name() {
        return name;
    }

    /** Where it answers. */
    String answering() {
        return "127.0.0.1:" + port;
    }

    /** The id of the process. */
    long process() {
        return process == null ? -1 : process.pid();
    }

    /**
     * @param main the class of the command {@code partita}
     * @param arguments the subcommand, and the options that belong to it alone
     */
    void start(Class<?> main, List<String> arguments, List<String> options) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx384m");
        command.addAll(LESS_INLINING);
        if (Runtime.version().feature() >= NATIVE_ACCESS_IS_ASKED) {
            command.add("--enable-native-access=ALL-UNNAMED");
            command.add("--sun-misc-unsafe-memory-access=allow");
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        command.addAll(List.of(
                "--data=" + directory.resolve(name),
                "--port=" + port,
                "--management-port=" + managementPort,
                "--no-auth"));
        command.addAll(options);
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    private Path log() {
        return directory.resolve(name + ".log");
    }

    /** @throws IOException if one of all nodes has ended, or this one is not ready in time */
    void awaitReady(Duration patience, List<DemoNode> all) throws IOException, InterruptedException {
        HttpClient client = HttpClient.newBuilder().connectTimeout(PROBE).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + managementPort + "/ready"))
                .timeout(PROBE)
                .build();
        long start = System.nanoTime();
        while (!isReady(client, request)) {
            for (DemoNode node : all) {
                if (node.process == null || !node.process.isAlive()) {
                    throw new IOException("node " + node.name + " has ended: " + node.lastWords());
                }
            }
            if (System.nanoTime() - start > patience.toNanos()) {
                throw new IOException(
                        "node " + name + " was not ready after " + patience.toSeconds() + " s: " + lastWords());
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
        }
    }

    private static boolean isReady(HttpClient client, HttpRequest request) throws InterruptedException {
        try {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    private String lastWords() throws IOException {
        List<String> lines = Files.readAllLines(log(), StandardCharsets.UTF_8);
        return lines.isEmpty() ? "its log is empty" : lines.get(lines.size() - 1);
    }

    void stop() {
        if (process != null) {
            process.destroy();
        }
    }

    void awaitEnd() {
        Process started = process;
        try {
            if (started != null && !started.waitFor(ORDERLY_END.toMillis(), TimeUnit.MILLISECONDS)) {
                started.destroyForcibly();
            }
        } catch (InterruptedException e) {
            started.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
