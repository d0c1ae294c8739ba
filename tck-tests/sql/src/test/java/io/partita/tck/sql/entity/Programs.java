package io.partita.tck.sql.entity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** Runs the applications of other languages in a folder of their own. */
record Programs(Path folder) {
    /** Puts a script of the test resources into the folder. */
    Programs with(String script) throws IOException {
        Files.copy(
                Path.of("src/test/resources/entity", script),
                Files.createDirectories(folder).resolve(script),
                StandardCopyOption.REPLACE_EXISTING);
        return this;
    }

    void install(String... packages) throws IOException, InterruptedException {
        List<String> unused = run(Stream.concat(
                        Stream.of(
                                "npm",
                                "install",
                                "--prefix=.",
                                "--ignore-scripts",
                                "--no-audit",
                                "--no-fund",
                                "--no-update-notifier"),
                        Stream.of(packages))
                .toArray(String[]::new));
    }

    /** Returns the lines that a command prints. It has to succeed. */
    List<String> run(String... command) throws IOException, InterruptedException {
        Path errors = folder.resolve("errors.txt");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectError(errors.toFile())
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        assertThat(status).as(Files.readString(errors) + output).isZero();
        return output.lines().toList();
    }
}
