package io.partita.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Maven builds an application with its own versions of our libraries, and runs the tests of the manual against {@code partita-test} and the archive's driver. */
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class ApplicationIT {
    private static final String PAGE = "docs/clients/testing.md";
    private static final Path APPLICATION = Path.of("src/test/application");

    @Test
    void theJarShowsAnApplicationOnlyOurOwnPackage() throws IOException {
        try (ZipFile jar =
                new ZipFile(jar("tools-integration/test", "partita-test").toFile())) {
            assertThat(jar.stream().filter(entry -> !entry.isDirectory()).map(ZipEntry::getName))
                    .allMatch(name -> name.matches("io/partita/test/.*|META-INF/(MANIFEST.MF|partita-test/.*\\.jar)"))
                    .noneMatch(name -> name.contains("rocksdb") || name.contains("junit"));
        }
    }

    @Test
    void theTestsOfTheManualPassInAnApplication(@TempDir Path temporary) throws Exception {
        Path project = temporary.resolve("my shop");
        Path tests = Files.createDirectories(project.resolve("src/test/java"));
        Files.writeString(
                project.resolve("pom.xml"),
                Files.readString(APPLICATION.resolve("pom.xml"))
                        .replace(
                                "<!-- The dependency of the manual. -->",
                                Checkout.blocks(PAGE, "", "xml").get(0)));
        Files.copy(APPLICATION.resolve("NeighboursTest.java"), tests.resolve("NeighboursTest.java"));
        for (String test : Checkout.blocks(PAGE, "", "java")) {
            Files.writeString(tests.resolve(Checkout.find("\nclass (\\w+)", test) + ".java"), test);
        }
        Files.createDirectories(project.resolve("repository"));
        TypedCommands.run(
                project,
                "tar xzf \"$1\" --strip-components=2 -C repository \"partita-$2/maven\"",
                Path.of("target/partita-" + Checkout.VERSION + ".tar.gz")
                        .toAbsolutePath()
                        .toString(),
                Checkout.VERSION);

        // The repository of the project links to the libraries of this build's repository, into which no Partita is
        // installed.
        String log = TypedCommands.run(
                project,
                """
                trap 'find repository -maxdepth 2 -type l -delete' EXIT
                for group in "$2"/* "$2"/io/*; do
                    [ -e "repository${group#"$2"}" ] || ln -s "$group" "repository${group#"$2"}"
                done
                unset MAVEN_PROJECTBASEDIR MAVEN_CMD_LINE_ARGS
                "$1/bin/mvn" -B -ntp "-Dmaven.repo.local=$PWD/repository" "-Dpartita.version=$3" test""",
                System.getProperty("maven.home"),
                System.getProperty("maven.repository"),
                Checkout.VERSION);

        assertThat(log).contains("Tests run: 8, Failures: 0, Errors: 0, Skipped: 0");
    }

    private static Path jar(String module, String artifact) {
        return Checkout.ROOT.resolve(module).resolve("target").resolve(artifact + "-" + Checkout.VERSION + ".jar");
    }
}
