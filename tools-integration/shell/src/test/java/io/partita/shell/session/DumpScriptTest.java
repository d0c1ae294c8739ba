package io.partita.shell.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.shell.encoding.ScriptText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts with COPY, as pg_dump writes them. */
class DumpScriptTest {
    private final StringWriter output = new StringWriter();
    private final StringWriter errors = new StringWriter();

    @TempDir
    Path directory;

    private boolean run(String script) throws IOException, SQLException {
        Path file = Files.writeString(directory.resolve("dump.sql"), script, StandardCharsets.ISO_8859_1);
        try (Connection connection = DatabaseAddress.of("mem:", Map.of()).connect();
                BufferedReader text = ScriptText.open(file, null)) {
            Session session =
                    new Session(connection, DisplaySettings.plain(), new PrintWriter(output), new PrintWriter(errors));
            session.setContinuing(true);
            return session.run(text, "dump");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void loadsRowsInTheDeclaredEncoding(String lineEnd) throws Exception {
        assertThat(run("""
    SET client_encoding = 'LATIN1';
    CREATE TABLE towns (id INT PRIMARY KEY, "from x" TEXT);
    -- Data from the table
    COPY public.towns (id, "from x") FROM stdin;
    1\tKöln's; --
    \\.
    \\copy (SELECT 2, "from x" FROM towns) TO 'FILE' CSV
    \\copy towns FROM 'FILE' CSV
    COPY (SELECT * FROM towns ORDER BY id) TO STDOUT;
    """.replace("\n", lineEnd)
                        .replace("FILE", directory.resolve("a b.csv").toString())))
                .as(errors::toString)
                .isTrue();
        assertThat(output.toString()).endsWith("1\tKöln's; --\n2\tKöln's; --\n");
    }

    @Test
    void neverRunsDataAsStatements() throws Exception {
        assertThat(run("COPY absent FROM stdin;\nSELECT 4711;\n\\.\nSELECT x;\n"))
                .isFalse();
        assertThat(output.toString()).isEmpty();
        assertThat(errors.toString()).contains("dump:1: ERROR 42P01", "dump:4: ERROR 42703");
    }

    @Test
    void refusesADumpThatIsCutOff() throws Exception {
        assertThat(run("CREATE TABLE towns (id INT PRIMARY KEY);\nCOPY towns FROM stdin;\n1\n2"))
                .isFalse();
        assertThat(errors.toString()).contains("58030", "cut off");
    }
}
