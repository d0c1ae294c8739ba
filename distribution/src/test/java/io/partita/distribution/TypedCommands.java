package io.partita.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Lines that a user types into bash, in a directory. Closing it kills what still runs. */
final class TypedCommands implements AutoCloseable {
    private static final int PATIENCE_MINUTES = 10;

    private final Path output;
    private final Path errors;
    private final Process process;

    /** Starts the lines. The words after them are {@code $1} and so on. */
    TypedCommands(Path directory, String lines, String... words) throws IOException {
        output = Files.createTempFile(directory, "output", ".txt");
        errors = Files.createTempFile(directory, "errors", ".txt");
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of("bash", "-e", "-o", "pipefail", "-c", lines, "bash"), Stream.of(words))
                                .toList())
                .directory(directory.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put(
                "PATH",
                directory.resolve("links") + ":" + Path.of(System.getProperty("java.home"), "bin") + ":"
                        + environment.get("PATH"));
        environment.merge("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1", (given, own) -> given + " " + own);
        process = builder.start();
        process.getOutputStream().close();
    }

    /** Runs lines that must succeed, and returns their standard output. */
    static String run(Path directory, String lines, String... words) throws Exception {
        try (TypedCommands commands = new TypedCommands(directory, lines, words)) {
            assertThat(commands.awaitEnd())
                    .as("%s%n%s", lines, commands.printed())
                    .isZero();
            return Files.readString(commands.output);
        }
    }

    /** Waits until a pattern has been printed, and returns its first group. */
    String await(String pattern) throws Exception {
        Eventually.holds(() -> assertThat(printed()).containsPattern(pattern));
        return Checkout.find(pattern, printed());
    }

    /** Stops the process as {@code kill} does, and returns its exit code. */
    int stop() throws Exception {
        process.destroy();
        return awaitEnd();
    }

    private int awaitEnd() throws Exception {
        assertThat(process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES))
                .as("%s", printed())
                .isTrue();
        return process.exitValue();
    }

    private String printed() throws IOException {
        return Files.readString(output) + Files.readString(errors);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
