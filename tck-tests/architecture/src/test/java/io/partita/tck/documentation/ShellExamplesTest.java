package io.partita.tck.documentation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.PartitaCommand;
import io.partita.tck.architecture.Repository;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The commands of the pages, typed into a shell as they stand there, in an empty folder for each page. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ShellExamplesTest {
    /** Stands in the output before what an example prints. */
    private static final String SEPARATOR = "\u001e";

    @TempDir
    private Path folder;

    static Stream<Page> pages() {
        Pattern wanted = Pattern.compile(System.getProperty(
                "manual.page", Level.CURRENT == Level.ALL ? "" : "README|tutorial|existing-table|dashboard"));
        return Page.all().stream()
                .filter(page -> wanted.matcher(page.toString()).find())
                .filter(page -> page.examples().stream().anyMatch(ShellExample::isShell));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void run(Page page) throws Exception {
        follow(page, page.hasFile("pom.xml") ? Set.of("mvn -q ") : Set.of());
    }

    @Test
    @Tag("clients")
    void runWithTheClientsOfOtherLanguages() throws Exception {
        follow(Page.at("docs/clients/sdk.md"), Set.of("aws ", "python3 ", "npm ", "node "));
    }

    @Test
    @Tag("clients")
    void runTheGuideWithAClientOfPostgresql() throws Exception {
        follow(Page.at("docs/start/existing-table.md"), Set.of("python3 "));
    }

    private void follow(Page page, Set<String> tools) throws Exception {
        List<Example> examples = page.examples().stream()
                .filter(example -> ShellExample.runsHere(example, tools))
                .toList();
        StringBuilder script = new StringBuilder();
        for (Example example : examples) {
            script.append("printf '").append(SEPARATOR).append("'\n").append(ShellExample.script(example));
        }
        String[] outputs = execute(page, script.toString()).split(SEPARATOR, -1);
        assertThat(outputs).hasSize(examples.size() + 1);
        for (int i = 0; i < examples.size(); i++) {
            List<String> expected = page.outputOf(examples.get(i));
            if (!expected.isEmpty()) {
                assertThat(outputs[i + 1])
                        .as("%s:%s", page, examples.get(i).line())
                        .matches(Output.pattern(expected));
            }
        }
    }

    private String execute(Page page, String script) throws IOException, InterruptedException {
        String ours = withFreePorts(prelude().replace("@SCRIPT@", script));
        Path file = Files.writeString(folder.resolve(".script"), ours);
        Path errors = folder.resolve(".errors");
        Process shell = new ProcessBuilder("bash", file.toString())
                .directory(folder.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            shell.getOutputStream().close();
            String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
            assertThat(shell.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(shell.exitValue())
                    .as("%s: %s", page, Files.readString(errors))
                    .isZero();
            return output;
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Puts free ports in the place of those that pages name, because others may listen there. */
    private static String withFreePorts(String script) {
        int first = FreePorts.consecutive(3);
        return script.replaceAll("\\b8000\\b", String.valueOf(first))
                .replaceAll("\\b8001\\b", String.valueOf(first + 1))
                .replaceAll("\\b5432\\b", String.valueOf(FreePorts.one()))
                .replaceAll("\\b9100\\b", String.valueOf(FreePorts.consecutive(3)));
    }

    /** If this build has packaged the command, its archive of classes lets each example start sooner. */
    private static String classes() {
        String classPath = System.getProperty("java.class.path");
        Path built = Repository.root().resolve("tools-integration/shell/target");
        return classPath.contains(built + "/partita-shell-")
                ? "'-XX:SharedArchiveFile=%1$s/partita.jsa' '-Xlog:cds*=off' -cp '%1$s/partita.jar:%2$s'"
                        .formatted(built, classPath)
                : "-cp '" + classPath + "'";
    }

    /** Makes {@code partita}, {@code java} and {@code mvn} run the classes under test, and servers go on while the next commands run. */
    private static String prelude() throws IOException {
        try (var text = ShellExamplesTest.class.getResourceAsStream("prelude.sh")) {
            return new String(text.readAllBytes(), UTF_8)
                    .replace(
                            "@JAVA@",
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString())
                    .replace("@CLASSES@", classes())
                    .replace("@MAVEN@", PageProject.class.getName())
                    .replace("@PYTHON@", System.getProperty("clients.python", "/usr/bin/python3"))
                    .replace("@COMMAND@", PartitaCommand.class.getName());
        }
    }
}
