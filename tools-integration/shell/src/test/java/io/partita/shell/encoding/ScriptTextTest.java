package io.partita.shell.encoding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScriptTextTest {
    /** Of ten bytes each, which is more than is checked of a pipe. */
    private static final int LINES = 200_000;

    @TempDir
    private Path directory;

    @Test
    void refusesAScriptForWhatStandsAtItsEnd() throws IOException {
        String long1 = "SELECT 1;\n".repeat(LINES);
        Path script = Files.write(directory.resolve("long.sql"), (long1 + "-- Köln\n").getBytes(ISO_8859_1));

        assertThatThrownBy(() -> ScriptText.open(script, null))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageStartingWith("line " + (LINES + 1) + " is not UTF-8");
        try (BufferedReader text = ScriptText.open(script, ISO_8859_1)) {
            assertThat(text.lines().skip(LINES)).containsExactly("-- Köln");
        }
    }

    @Test
    void refusesUtf16WithoutAMarkUnlessItIsNamed() throws IOException {
        Path rows = Files.write(directory.resolve("rows.csv"), "a,b\n".getBytes(UTF_16LE));

        assertThatThrownBy(() -> ScriptText.open(rows, null))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageContaining("--encoding UTF-16LE");
        try (BufferedReader text = ScriptText.open(rows, UTF_16LE)) {
            assertThat(text.lines()).containsExactly("a,b");
        }
    }

    @Test
    void aCharacterMayLieAcrossTheEndOfTheFirstMegabyte() throws IOException {
        String comment = "-- " + "😀".repeat(300_000);

        try (BufferedReader text = ScriptText.open(Files.writeString(directory.resolve("s.sql"), comment), null)) {
            assertThat(text.lines()).containsExactly(comment);
        }
    }

    @Test
    void readsARedirectedFileFromWhereItStands() throws IOException {
        Path script = Files.write(directory.resolve("s.sql"), "\uFEFFSELECT 'ö';\r\n".getBytes(UTF_16LE));

        try (FileInputStream file = new FileInputStream(script.toFile());
                BufferedReader text = ScriptText.open(file, file, null)) {
            assertThat(text.lines().collect(Collectors.joining("|"))).isEqualTo("SELECT 'ö';");
        }
    }
}
