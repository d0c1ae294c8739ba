package io.partita.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The archive is unpacked in a path with a space. The tests call its command through a symbolic link. */
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class ArchiveIT {
    private static final String NAME = "partita-" + Checkout.VERSION;
    private static final String PAGE = "docs/start/install.md";

    @TempDir
    private static Path temporary;

    private static Path directory;

    @BeforeAll
    static void installAsTheManualSays() throws Exception {
        directory = Files.createDirectory(temporary.resolve("my programs"));
        Files.copy(Path.of("target", NAME + ".tar.gz"), directory.resolve(NAME + ".tar.gz"));

        assertThat(run(Checkout.blocks(PAGE, "## Unpack it", "sh").get(0)))
                .isEqualTo(Checkout.blocks(PAGE, "## Unpack it", "text").get(0));
        run("mkdir links; ln -s ../$1/bin/partita links/");
        run(Checkout.blocks(PAGE, "## Java and its options", "sh").get(0));
    }

    @Test
    void hasTheFilesThatTheManualLists() throws IOException {
        String table = Checkout.find("(?s)\\| in the archive (.*?)\n\n", Files.readString(Checkout.ROOT.resolve(PAGE)));

        assertThat(Pattern.compile("`(\\w+/[^`]*|[A-Z]+)`").matcher(table).results())
                .hasSizeGreaterThan(8)
                .allSatisfy(file -> assertThat(directory.resolve(NAME).resolve(file.group(1)))
                        .exists());
    }

    @Test
    void theProgramOfTheReadmeRunsWithTheDriver() throws Exception {
        Files.writeString(
                directory.resolve("Orders.java"),
                Checkout.blocks("README.md", "Orders.java", "java").get(0));

        assertThat(run("java -cp \"$PWD/$1\"/driver/*.jar Orders.java"))
                .isEqualTo(Checkout.blocks("README.md", "Orders.java", "text").get(0));
    }

    @Test
    void itsOwnReadmeNeedsNoCheckout() throws Exception {
        String readme = directory.resolve(NAME).resolve("README.md").toString();
        assertThat(run("cd $1\n" + Checkout.blocks(readme, "## Start", "sh").get(0)))
                .isEqualTo(Checkout.blocks(readme, "## Start", "text").get(0));
        assertThat(Pattern.compile("`([\\w/-]+\\.md)`")
                        .matcher(Files.readString(Path.of(readme)))
                        .results())
                .isNotEmpty()
                .allSatisfy(page -> assertThat(directory.resolve(NAME).resolve(page.group(1)))
                        .exists());
    }

    /** The pages for contributors may lead into the source. */
    @Test
    void hasTheFilesToWhichItsManualLinks() throws IOException {
        Path manual = directory.resolve(NAME).resolve("docs");
        Pattern link = Pattern.compile("]\\((\\.\\./[^)#]+)");
        try (Stream<Path> files = Files.walk(manual)) {
            assertThat(files.filter(file -> file.toString().endsWith(".md"))
                            .filter(page -> !page.startsWith(manual.resolve("internals"))))
                    .isNotEmpty()
                    .allSatisfy(page -> assertThat(
                                    link.matcher(Files.readString(page)).results())
                            .allSatisfy(found -> assertThat(page.resolveSibling(found.group(1)))
                                    .exists()));
        }
    }

    @Test
    void theShellHasTheSyntaxOfTheManual() throws Exception {
        assertThat(run("partita sql -e '\\h select'")).contains("GROUP BY", "See docs/");
    }

    @Test
    void bashCompletesCommandsAndOptions() throws Exception {
        assertThat(run("""
            set +e; source $1/completion/partita.bash
            complete_line() { COMP_LINE="$*" COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _complete_partita; echo "${COMPREPLY[@]}"; }
            complete_line partita du; complete_line partita dump --sch\
            """)).isEqualTo("dump\n--schema-only\n");
    }

    /** The commands get a directory and ports of this test, and listen only on this machine. */
    @Test
    @Tag("extended")
    void theCommandsOfTheServiceAndTheContainerServeOneDatabase() throws Exception {
        String unit = Files.readString(directory.resolve(NAME).resolve("systemd/partita.service"));
        String container = Files.readString(Path.of("Dockerfile"));
        assertThat(container).contains("VERSION=" + Checkout.VERSION, "--tls-cert");

        serve(
                Checkout.find("ExecStart=(.*)", unit),
                "sql -e 'CREATE TABLE things (id INT PRIMARY KEY); INSERT INTO things VALUES (4711)'");

        assertThat(serve(
                        "partita "
                                + Checkout.find("CMD \\[(.*)]", container)
                                        .replace(",", "")
                                        .replaceFirst("\"--tls-cert.*", ""),
                        "export --table things"))
                .isEqualTo("id\r\n4711\r\n");
    }

    private static String serve(String command, String client) throws Exception {
        String local = command.replace("/opt/partita", NAME)
                .replace("/var/lib/partita", "served")
                .replace("9100", "0")
                .replace("0.0.0.0", "127.0.0.1");
        try (TypedCommands server = new TypedCommands(directory, "exec " + local + " --port 0")) {
            String output =
                    run(". served/credentials/admin.env; partita " + client + " " + server.await("JDBC: (\\S+)\n"));
            assertThat(server.stop()).isEqualTo(143);
            return output;
        }
    }

    @Test
    void theWorkbenchServesItsPage() throws Exception {
        try (TypedCommands workbench = new TypedCommands(directory, "exec partita workbench --port 0")) {
            URI page = URI.create(workbench.await("(http://\\S+)\n"));

            assertThat(get(page.resolve(Checkout.find("<script[^>]* src=\"([^\"]+)\"", get(page)))))
                    .isNotBlank();
        }
    }

    private static String get(URI address) throws IOException {
        try (InputStream content = address.toURL().openStream()) {
            return new String(content.readAllBytes(), UTF_8);
        }
    }

    private static String run(String lines) throws Exception {
        return TypedCommands.run(directory, lines, NAME);
    }

    @Test
    void theLauncherLimitsInliningOnlyForAServerOrNodeThatWantsIt() throws Exception {
        String flags = "JAVA_OPTS='-XX:+PrintCommandLineFlags -Dpartita.compiler=%s -version' partita %s 2>&1";
        assertThat(run(flags.formatted("quick", "server"))).contains("FreqInlineSize=100");
        assertThat(run(flags.formatted("quick", "node"))).contains("FreqInlineSize=100");
        assertThat(run(flags.formatted("full", "server"))).doesNotContain("FreqInlineSize");
        assertThat(run(flags.formatted("quick", "sql"))).doesNotContain("FreqInlineSize");
    }
}
