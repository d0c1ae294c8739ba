package io.partita.shell.console;

import io.partita.shell.encoding.ScriptText;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The program that {@code \e} starts.
 *
 * @param command for the system's shell, so it may have arguments: {@code code --wait}
 */
record ExternalEditor(String command) {
    private static final boolean IS_WINDOWS = File.separatorChar == '\\';

    static ExternalEditor of(Map<String, String> environment) {
        return new ExternalEditor(Stream.of("VISUAL", "EDITOR")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(command -> !command.isBlank())
                .findFirst()
                .orElse(IS_WINDOWS ? "notepad" : "vi"));
    }

    /** Returns the text as the editor has saved it. */
    String edit(String text) throws IOException {
        Path file = Files.createTempFile("partita", ".sql");
        try {
            return edit(Files.writeString(file, text + "\n"));
        } finally {
            Files.deleteIfExists(file);
        }
    }

    String edit(Path file) throws IOException {
        String name = file.toAbsolutePath().toString();
        // The name is a variable, so the system's shell does not read it as a command.
        ProcessBuilder editor = IS_WINDOWS
                ? new ProcessBuilder("cmd", "/c", command, "\"%PARTITA_FILE%\"")
                : new ProcessBuilder("sh", "-c", command + " \"$PARTITA_FILE\"");
        editor.environment().put("PARTITA_FILE", name);
        int exitCode = editor.inheritIO().start().onExit().join().exitValue();
        if (exitCode != 0) {
            throw new IOException(
                    command + " ended with the exit code " + exitCode + "; VISUAL or EDITOR names the editor");
        }
        try (BufferedReader saved = ScriptText.open(file, null)) {
            return saved.lines().collect(Collectors.joining("\n")).strip();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }
}
