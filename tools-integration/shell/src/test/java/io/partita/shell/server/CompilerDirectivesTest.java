package io.partita.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompilerDirectivesTest {
    /** Installs the directives, and prints those that the JVM has then. */
    public static void main(String[] arguments) throws JMException {
        CompilerDirectives.warnOfUnknownSetting();
        CompilerDirectives.install();
        System.out.println(ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "compilerDirectivesPrint",
                        null,
                        null));
    }

    private static String outputWith(String option) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        option,
                        "-cp",
                        System.getProperty("java.class.path"),
                        CompilerDirectivesTest.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    void aJvmWithoutOptionsTakesThem(@TempDir Path directory) throws Exception {
        Path temporary = Files.createDirectory(directory.resolve("two words"));

        assertThat(outputWith("-Djava.io.tmpdir=" + temporary))
                .contains("io/netty/*.*", "Exclude:true")
                .doesNotContain("has taken no", "quick or full");
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void aJvmWithLessInliningTakesNone() throws Exception {
        assertThat(outputWith("-XX:FreqInlineSize=100")).doesNotContain("Exclude:true", "has taken no");
    }

    @Test
    void aFailureOnlyWarns(@TempDir Path directory) throws Exception {
        assertThat(outputWith("-Djava.io.tmpdir=" + directory.resolve("missing")))
                .contains("has taken no")
                .doesNotContain("Exclude:true");
    }

    @Test
    void anUnknownSettingOnlyWarnsAServer() throws Exception {
        assertThat(outputWith("-D" + CompilerDirectives.PROPERTY + "=fast"))
                .contains("must be quick or full, not fast; the server starts with its default");
    }

    @Test
    void theyNameOnlyPackagesThatExist() throws IOException {
        try (InputStream directives = CompilerDirectives.class.getResourceAsStream("node.directives")) {
            String text = new String(directives.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Pattern.compile("io/partita/[a-z/]+/")
                            .matcher(text)
                            .results()
                            .map(MatchResult::group))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(getClass().getResource("/" + name))
                            .as(name)
                            .isNotNull());
        }
    }

    @Test
    void theCoresDecideUnlessThePropertyDoes() {
        assertThat(CompilerDirectives.areWanted(null, 4)).isTrue();
        assertThat(CompilerDirectives.areWanted(null, 5)).isFalse();
        assertThat(CompilerDirectives.areWanted("quick", 64)).isTrue();
        assertThat(CompilerDirectives.areWanted("full", 1)).isFalse();
        assertThatThrownBy(() -> CompilerDirectives.areWanted("fast", 2)).hasMessageContaining("quick or full");
    }
}
