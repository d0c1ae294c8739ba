package io.partita.tck.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.shell.PartitaCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** {@code partita workbench} in a process of its own, as a user starts it. */
final class WorkbenchProcess implements AutoCloseable {

    private final Process process;
    private final URI address;

    WorkbenchProcess(String... arguments) throws IOException {
        process = partita(Stream.concat(Stream.of("workbench", "--port=0"), Stream.of(arguments))
                .toList());
        address = URI.create(process.inputReader(UTF_8)
                .lines()
                .filter(line -> line.contains("#token="))
                .findFirst()
                .orElseThrow()
                .strip());
    }

    /** Starts any command of {@code partita}. */
    static Process partita(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                PartitaCommand.class.getName()));
        command.addAll(arguments);
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    URI address() {
        return address;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
