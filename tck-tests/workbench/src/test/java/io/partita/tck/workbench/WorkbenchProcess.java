package io.partita.tck.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.partita.shell.PartitaCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code partita workbench} in a process of its own, as a user starts it. */
final class WorkbenchProcess implements AutoCloseable {

    private final Process process;
    private final URI address;

    WorkbenchProcess(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                PartitaCommand.class.getName(),
                "workbench",
                "--port=0"));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        address = URI.create(process.inputReader(UTF_8)
                .lines()
                .filter(line -> line.contains("#token="))
                .findFirst()
                .orElseThrow()
                .strip());
    }

    URI address() {
        return address;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
