package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs a copy of the script {@code partita} through a relative link in another directory. */
@DisabledOnOs(OS.WINDOWS)
@Tag("extended")
class LauncherTest {
    @TempDir
    private Path directory;

    private Path home;

    @BeforeEach
    void install() throws IOException {
        home = Files.createDirectory(directory.resolve("with space"));
        Files.copy(Path.of("../../partita"), home.resolve("partita"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("bin")).resolve("link"), Path.of("../with space/partita"));
    }

    @Test
    void namesTheCommandThatBuildsAMissingJar() throws Exception {
        assertThat(run(1, "--version")).contains("mvn -Pquick package", "with space");
    }

    @Test
    void passesArgumentsAndTheExitCode() throws Exception {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Main-Class", PartitaCommand.class.getName());
        manifest.getMainAttributes()
                .putValue(
                        "Class-Path",
                        Stream.of(System.getProperty("java.class.path").split(":", -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(home.resolve("partita.jar")), manifest).close();
        assertThat(run(2, "no  such *")).contains("no  such *");

        String version = run(0, "--version");
        Files.writeString(home.resolve("partita.jsa"), "an archive of another Java");
        assertThat(run(0, "--version")).isEqualTo(version);
    }

    private String run(int exitCode, String argument) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        directory.resolve("bin/link").toString(), argument)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
