package io.partita.shell.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.jdbc.PartitaConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.shell.session.DisplaySettings.Format;
import io.partita.shell.text.StatementAssembler;
import java.io.BufferedReader;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SessionTest {
    private final StringWriter output = new StringWriter();
    private final StringWriter errors = new StringWriter();
    private final DisplaySettings settings = DisplaySettings.plain();
    private Connection connection;
    private Session session;

    @BeforeEach
    void connect() throws SQLException {
        connection = DatabaseAddress.of("mem:", Map.of()).connect();
        session = new Session(connection, settings, new PrintWriter(output), new PrintWriter(errors));
        assertThat(type("""
                CREATE TABLE things (id STRING PARTITION KEY, size NUMBER SORT KEY, GLOBAL INDEX by_size (size PARTITION KEY));
                INSERT INTO things VALUE {'id': 'a', 'size': 1, 'note': NULL};
                INSERT INTO things VALUE {'id': 'a', 'size': 2, 'tags': ['x', {'y': 1.50}]};
                """)).isTrue();
        output.getBuffer().setLength(0);
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @Test
    void showsRowsAndTellsNullFromMissing() {
        type("SELECT size, note, tags FROM things WHERE id = 'a';");

        assertThat(output.toString()).isEqualTo("""
                         size | note    | tags
                        ------+---------+-----------------
                            1 | NULL    | MISSING
                            2 | MISSING | ["x",{"y":1.5}]
                        (2 rows)
                        """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit", "quit", " EXIT ; ", "\\quit", "SELECT 1; exit;", "-- done\nquit"})
    void leaves(String line) {
        assertThat(type(line + "\nSELECT 4711;")).isTrue();
        assertThat(session.hasEnded()).isTrue();
        assertThat(output.toString()).doesNotContain("4711");
    }

    @ParameterizedTest
    @CsvSource({
        "help,Tab completes",
        "HELP;,Tab completes",
        "\\dt,things",
        "\\dt+ th*,things",
        "\\dt x*,(0 rows)",
        "\\dv,view_name",
        "\\di,by_size",
        "\\di things,by_size",
        "\\d+ things,by_size",
        "\\ds,(0 rows)"
    })
    void knowsTheCommandsOfPsql(String line, String shown) {
        assertThat(type(line + "\nSELECT 1 AS\nexit\n;")).isTrue();
        assertThat(output.toString()).contains(shown);
        assertThat(session.hasEnded()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT '|x", "SELECT '|\n", "SELECT \"|x", "SELECT 1|\n+ 1", "/*|x", "--|x", "|-- x\n"})
    void refusesAStatementAsSoonAsItPassesTheLimit(String form) throws Exception {
        int limit = connection.getMetaData().getMaxStatementLength();
        String[] parts = form.split("\\|", -1);
        String statement = parts[0] + parts[1].repeat(2 * limit / parts[1].length());
        BufferedReader script = new BufferedReader(new StringReader("SELECT 1;\n" + statement));

        assertThat(session.run(script, "long.sql")).isFalse();
        assertThat(errors.toString())
                .startsWith("long.sql:2: ERROR 42601")
                .contains(limit + " characters")
                .hasLineCount(1);
        assertThat(script.skip(limit)).as("unread characters").isGreaterThan(limit / 2);
    }

    @Test
    void continuesAfterTheEndOfAStatementThatIsTooLong() throws IOException {
        session.setContinuing(true);
        String script = "SELECT '" + "; SELECT 13".repeat(200_000) + "'; SELECT 42;";

        assertThat(session.run(new BufferedReader(new StringReader(script)), ""))
                .isFalse();
        assertThat(errors.toString()).hasLineCount(1);
        assertThat(output.toString()).contains("42").doesNotContain("13");
    }

    /** The line is read in parts, which end at every place of the repeated comment. */
    @Test
    void runsALineThatIsLongerThanAStatementMayBe() throws IOException {
        settings.setFormat(DisplaySettings.Format.JSON);
        String script = ("SELECT " + "/*;*/".repeat(100_000) + "1 AS n;").repeat(3);

        assertThat(session.run(new BufferedReader(new StringReader(script)), ""))
                .isTrue();
        assertThat(output.toString()).isEqualTo("{\"n\":1}\n".repeat(3));
    }

    @Test
    void showsTheWarningsOfAStatementThatFailsInALaterRow() {
        assertThat(type("SELECT /*+ SCAN(warn) */ 1 / (size - 2) FROM things;")).isFalse();
        assertThat(errors.toString()).containsSubsequence("WARNING 01P01", "ERROR 22012");
    }

    @Test
    void countsWhatWasWritten() {
        type("DELETE FROM things WHERE id = 'a' AND size = 1; DELETE FROM things WHERE id = 'a' AND size = 7;");

        assertThat(output.toString()).isEqualTo("OK, 1 row\nOK, 0 rows\n");
    }

    @Test
    void pointsAtSyntaxErrors() {
        assertThat(type("SELECT\n  size FORM things;")).isFalse();

        assertThat(errors.toString())
                .startsWith("ERROR 42")
                .contains("\n  size FORM things\n")
                .contains("^");
    }

    @Test
    void showsTimeUnitsAndPlanWhenAsked() {
        type("\\timing on\n\\plan\nSELECT size FROM things WHERE id = 'a' AND size = 2;");

        assertThat(output.toString())
                .contains("timing is on\nplan is on\n")
                .containsPattern("Time: [0-9.,]+ ms, 1 read unit, 0 write units, 1 request, 1 item read")
                .contains("KeyLookup");
    }

    @Test
    void warnsOfAScanBesideItsRows() {
        assertThat(type("SELECT /*+ SCAN(warn) */ size FROM things;")).isTrue();

        assertThat(output.toString()).endsWith("(2 rows)\n");
        assertThat(errors.toString())
                .startsWith("WARNING 01P01: reads all of table \"things\"")
                .hasLineCount(1);
    }

    @Test
    void showsTheRefusalOfAScanWhole() throws SQLException {
        connection.unwrap(PartitaConnection.class).setProperty(ConnectionProperty.SCAN_LIMIT_UNITS, "0");
        assertThat(type("SELECT * FROM things;")).isFalse();

        assertThat(errors.toString()).startsWith("ERROR 54P01: ").contains("SCAN(allow)");
    }

    @Test
    void stopsAStatementThatIsCancelled() throws SQLException {
        try (Connection paged =
                DatabaseAddress.of("mem:", Map.of("fetchSize", "100")).connect()) {
            AtomicReference<Session> cancelled = new AtomicReference<>();
            Writer rows = new FilterWriter(output) {
                @Override
                public void write(String text, int from, int length) throws IOException {
                    super.write(text, from, length);
                    if (text.contains("page")) {
                        cancelled.get().cancel();
                    }
                }
            };
            settings.setFormat(Format.CSV);
            cancelled.set(new Session(paged, settings, new PrintWriter(rows), new PrintWriter(errors)));
            StringBuilder script =
                    new StringBuilder("CREATE TABLE pages (id STRING PARTITION KEY, n NUMBER SORT KEY);");
            for (int i = 0; i < 300; i++) {
                script.append("INSERT INTO pages VALUE {'id': 'page', 'n': ")
                        .append(i)
                        .append("};");
            }
            assertThat(cancelled.get().run(StatementAssembler.split(script.toString(), false)))
                    .isTrue();

            assertThat(cancelled
                            .get()
                            .run(StatementAssembler.split("SELECT id, n FROM pages WHERE id = 'page'", false)))
                    .isFalse();
            assertThat(errors.toString()).startsWith("ERROR 57014: ");
            assertThat(output.toString().lines().count()).isBetween(2L, 201L);
        }
    }

    @Test
    void describesViews() {
        type("CREATE VIEW large AS SELECT id, size FROM things WHERE size > 10;");
        output.getBuffer().setLength(0);
        type("\\d");
        assertThat(output.toString()).containsPattern(" large +\\| things +\\| SELECT id, size FROM things");
        output.getBuffer().setLength(0);

        assertThat(type("\\d LARGE;")).isTrue();
        assertThat(output.toString())
                .containsPattern(" size +\\| NUMBER +\\|")
                .contains("CREATE VIEW large AS SELECT id, size FROM things WHERE size > 10");
    }

    @Test
    void describesTables() {
        type("\\d");
        assertThat(output.toString()).containsPattern(" things +\\| id +\\| size +\\|");
        output.getBuffer().setLength(0);

        type("\\d THINGS;");
        assertThat(output.toString())
                .containsPattern(" id +\\| STRING +\\| partition key")
                .containsPattern(" size +\\| NUMBER +\\| sort key")
                .containsPattern(" tags +\\| LIST +\\| NULL")
                .contains(" by_size ");
        assertThat(type("\\d nothing")).isFalse();
        assertThat(errors.toString()).contains("there is no table \"nothing\"");
    }

    @Test
    void describesDefaultsAndConstraints() {
        type("CREATE TABLE stock (id INT PRIMARY KEY, amount INT NOT NULL DEFAULT 1 CHECK (amount > 0));\n\\d stock");

        assertThat(output.toString())
                .containsPattern(" amount +\\| INT +\\| NULL +\\| no ")
                .contains("DEFAULT 1", "CHECK (amount > 0)");
    }

    @Test
    void showsTextAsLines() {
        type("SHOW CREATE TABLE things; EXPLAIN SELECT * FROM things WHERE id = 'a'");

        assertThat(output.toString())
                .startsWith("CREATE TABLE things (\n    id ")
                .contains("\n  KeyQuery things");
    }

    @Test
    void changesTheFormOfRows() {
        type("\\format csv\nSELECT id, size FROM things WHERE id = 'a' AND size = 1;");
        assertThat(output.toString()).isEqualTo("id,size\n\"a\",1\n");
        output.getBuffer().setLength(0);

        settings.setFormat(Format.TABLE);
        type("\\x on\nSELECT id, size FROM things WHERE id = 'a' AND size = 1;");
        assertThat(output.toString())
                .isEqualTo("expanded output is on\n-[ row 1 ]----\n id   | a\n size | 1\n(1 row)\n");
    }

    @Test
    void refusesUnknownCommandsAndArguments() {
        assertThat(type("\\nothing")).isFalse();
        assertThat(type("\\timing maybe")).isFalse();
        assertThat(type("\\format xml")).isFalse();
        assertThat(errors.toString().lines())
                .containsExactly(
                        "there is no command \\nothing; \\? lists them",
                        "\\timing takes on or off",
                        "\\format takes table, csv or json");
    }

    @Test
    void stopsAScriptAtTheFirstErrorAndNamesTheLine() throws IOException {
        String script = "SELECT size FROM things\n WHERE id = 'b';\n\nSELECT;\nSELECT 1;\n";

        assertThat(session.run(new BufferedReader(new StringReader(script)), "test.sql"))
                .isFalse();
        assertThat(errors.toString()).startsWith("test.sql:4: ERROR 42601");
        assertThat(output.toString()).contains("(0 rows)").doesNotContain("(1 row)");
    }

    @Test
    void continuesAScriptWhenTold() throws IOException {
        session.setContinuing(true);
        String script = "SELECT;\nSELECT size FROM things WHERE id = 'a' AND size = 1";

        assertThat(session.run(new BufferedReader(new StringReader(script)), "test.sql"))
                .isFalse();
        assertThat(output.toString()).contains("(1 row)");
    }

    @Test
    void includesScriptsAndNoticesLoops(@TempDir Path directory) throws IOException {
        Path script = directory.resolve("loop.sql");
        Files.writeString(script, "\\i " + script + "\n");

        assertThat(type("\\i " + script)).isFalse();
        assertThat(errors.toString()).contains("include each other more than 16 levels deep");
        assertThat(type("\\i " + directory.resolve("none.sql"))).isFalse();
        assertThat(errors.toString()).contains("there is no file");
    }

    @Test
    void endsWhenAsked() {
        type("\\q\nSELECT 1;");

        assertThat(session.hasEnded()).isTrue();
        assertThat(output.toString()).isEmpty();
    }

    @Test
    void keepsTheLineBreaksOfALiteral() throws Exception {
        String script = "-- note\rSELECT HEX('a\rb\r\nc\nd')\r\n;\r\n\\q\r\n";
        assertThat(session.run(new BufferedReader(new StringReader(script)), "script"))
                .isTrue();
        assertThat(output.toString()).contains("610D620D0A630A64");
        assertThat(session.hasEnded()).isTrue();
    }

    @Test
    void escapesControlCharactersInErrors() {
        type("SELECT '\007' FROM \"a\033[2J\";");
        type("\\i b\033[2J");
        assertThat(errors.toString()).contains("a\\u001b[2J", "b\\u001b[2J").doesNotContain("\033", "\007");
    }

    @Test
    void indentsANestedValue() {
        type("\\x\nSELECT {'a': [1E-9, E'\\u009b']} AS v;");

        assertThat(output.toString()).contains("""
                 v | {
                   |   "a": [
                   |     0.000000001,
                   |     "\\u009b"
                   |   ]
                   | }
                """);
    }

    @Test
    void clipsOnlyTablesThatAreTooLong() {
        type(
                "\\maxrows 3\nSELECT * FROM GENERATE_SERIES(1, 3); DESCRIBE things;\n\\format csv\nSELECT * FROM GENERATE_SERIES(1, 9);");
        assertThat(output.toString()).doesNotContain("more");

        type("\\format table\n\\x\nSELECT * FROM GENERATE_SERIES(1, 9);");
        assertThat(output.toString())
                .containsSubsequence("[ row 2 ]", "6 more", "[ row 9 ]", "(9 rows)")
                .doesNotContain("[ row 3 ]");
    }

    @Test
    void writesWholeResultsToAFileUntilItIsClosed(@TempDir Path folder) {
        Path file = folder.resolve("two words.txt");

        assertThat(type("\\maxrows 1\n\\o '" + file + "'\nSELECT size FROM things WHERE id = 'a';\n\\o\nSELECT 4711;"))
                .isTrue();

        assertThat(file).hasContent(" size\n------\n    1\n    2\n(2 rows)\n");
        assertThat(output.toString()).contains("4711").doesNotContain("size");
    }

    @ParameterizedTest
    @CsvSource({
        "\\o nowhere/a.txt,there is no folder",
        "\\o |less,starts no program",
        "\\e,at the prompt",
        "\\maxrows 0,takes a number",
        ".schema things,\\d TABLE",
        ".nothing,\\? lists"
    })
    void namesTheCureForACommandThatCannotRun(String line, String cure) {
        assertThat(type(line)).isFalse();
        assertThat(errors.toString()).contains(cure);
    }

    private boolean type(String text) {
        return session.run(StatementAssembler.split(text, false));
    }

    @Test
    void skipsTheGuardsOfPgDump() {
        assertThat(type("--\n\\restrict aB3\n\nSELECT 4711;\n\\unrestrict aB3\n"))
                .isTrue();
        assertThat(output.toString()).contains("4711");
        assertThat(errors.toString()).isEmpty();
    }
}
