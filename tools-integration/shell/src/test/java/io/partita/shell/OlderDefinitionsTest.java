package io.partita.shell;

import static io.partita.shell.Clients.answer;
import static io.partita.shell.Clients.releasedShell;
import static io.partita.shell.Clients.run;
import static io.partita.shell.Clients.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.fixtures.ServingProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Views and rules that the editions of older releases have stored keep their results. The README of the fixtures says how those were made. */
class OlderDefinitionsTest {
    private static final Path FIXTURES = Path.of("src/test/resources/io/partita/shell/older");

    @TempDir
    private Path folder;

    private final String memory = "jdbc:partita:mem:" + UUID.randomUUID();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aDirectoryGivesItsAnswers(int edition) throws IOException {
        assertAnswers(directory(edition), edition);
    }

    @ParameterizedTest
    @CsvSource({"0.4.0, 1", "0.5.0, 1", "0.5.0, 2", "0.6.0, 1", "0.6.0, 2", "0.6.0, 3"})
    void aDumpLoadsWithItsMeanings(String release, int edition) throws IOException {
        succeed("sql", memory, "-f", dump(release, edition));
        assertAnswers(memory, edition);
    }

    @Test
    void aDumpMayHaveTheLineEndsOfWindows() throws IOException {
        String dump = Files.readString(dump("0.6.0", 1)).replace("\n", "\r\n");
        succeed("sql", memory, "-f", Files.writeString(folder.resolve("dump.sql"), dump));
        assertAnswers(memory, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNewDumpNamesNoEditionAndKeepsTheMeanings(int edition) throws IOException {
        Path first = folder.resolve("first.sql");
        Path second = folder.resolve("second.sql");
        succeed("dump", directory(edition), "-o", first);
        succeed("sql", memory, "-f", first);
        succeed("dump", memory, "-o", second);

        assertThat(Files.readString(first)).doesNotContainIgnoringCase("edition");
        assertThat(definitions(second)).isEqualTo(definitions(first));
        assertAnswers(memory, edition);
    }

    /** A database of 0.6.0 may store no dialect. */
    private static List<String> definitions(Path dump) throws IOException {
        return Files.readAllLines(dump).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("ALTER DATABASE"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1, sql", "2, sql", "3, sql", "1, postgresql", "3, postgresql"})
    void showCreatePrintsTextThatMeansTheSame(int edition, String dialect) throws Exception {
        String url = directory(edition);
        List<String> tables = new ArrayList<>(List.of("guessed", "orders", "fees"));
        tables.retainAll(column(url, "SHOW TABLES", 1));
        List<String> views = column(url, "SHOW VIEWS", 1);
        // One view reads another.
        views.sort((left, right) -> Boolean.compare(left.startsWith("over"), right.startsWith("over")));
        StringBuilder definitions = new StringBuilder();
        for (String table : tables) {
            definitions
                    .append(shown(url + "?dialect=" + dialect, "TABLE " + table))
                    .append(";\n");
        }
        StringBuilder ofViews = new StringBuilder();
        for (String view : views) {
            ofViews.append(shown(url + "?dialect=" + dialect, "VIEW " + view)).append(";\n");
        }
        assertThat(definitions.toString() + ofViews)
                .doesNotContainIgnoringCase(dialect.equals("sql") ? "edition" : "edition ");

        succeed("sql", url, "-e", "DROP TABLE " + String.join(", ", tables) + " CASCADE; DROP VIEW united");
        succeed("sql", url + "?dialect=" + dialect, "-e", definitions);
        succeed("sql", url, "-f", FIXTURES.resolve("rows.sql"));
        succeed("sql", url + "?dialect=" + dialect, "-e", ofViews);
        run(
                url,
                edition < 3 ? "UPDATE fees SET colour = 'red' WHERE id = 1" : "UPDATE fees SET zip = zip WHERE id = 1");
        assertAnswers(url, edition);
    }

    @Test
    void onlyWhatMeansSomethingElseTodayHasASwitch() throws Exception {
        String older = directory(2);
        assertThat(shown(older, "TABLE fees"))
                .contains(
                        "AS (DOCUMENT_RULES('EUR ' || fee)) STORED",
                        "CHECK (n > 0)",
                        "marks /* document rules */ INT[]",
                        "columns = 'open', constraints = 'sql'");
        assertThat(shown(older, "VIEW shown")).contains("AS /* document rules */ SELECT");
        assertThat(shown(older, "VIEW plain")).contains("AS SELECT");
        String newer = directory(3);
        assertThat(shown(newer, "TABLE fees") + shown(newer, "VIEW shown") + shown(newer, "VIEW plain"))
                .contains("AS ('EUR ' || fee) STORED")
                .doesNotContain("DOCUMENT_RULES", "POSTGRESQL", "/*");
    }

    @Test
    void anOlderIndexServesOnlyTheQueriesThatMeanItsExpression() throws Exception {
        String url = directory(1);
        assertThat(answer(url, "SELECT id FROM fees WHERE CAST(marks[1] AS INT) = 10"))
                .isEqualTo("1");
        assertThat(answer(url, "SELECT id FROM fees WHERE CAST(fee AS VARCHAR) = '2.50'"))
                .isEqualTo("1");
        assertThat(answer(url, "EXPLAIN SELECT id FROM fees WHERE LOWER(zip) = '4711'"))
                .contains("by_lower");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n * n", "ABS(n * n)", "(SELECT MAX(n * n) FROM big)", "n * n + 0", "-(-n * n)"})
    void anOlderViewGivesItsExactNumbersATypeThatHoldsThem(String square) throws SQLException {
        run(memory, "CREATE TABLE big (id INT PRIMARY KEY, n INT); INSERT INTO big VALUES (1, 100000)");
        run(
                memory,
                "CREATE VIEW squares AS /* document rules */ SELECT " + square
                        + " AS square FROM big WHERE id + 1 = 2");
        assertThat(
                        answer(
                                memory,
                                "SELECT square + 1 FROM squares; CREATE TABLE kept AS SELECT * FROM squares; SELECT * FROM kept"))
                .isEqualTo("10000000001 10000000000");
    }

    @Test
    void anOlderForeignKeyWhoseParentExpiresLoadsFromItsDump() throws Exception {
        String key = "FOREIGN KEY (visit) REFERENCES visits";
        String source = "jdbc:partita:file:" + folder.resolve("source");
        String copy = "jdbc:partita:file:" + folder.resolve("copy");
        run(
                source,
                "CREATE TABLE visits (id INT PRIMARY KEY, until BIGINT) WITH (ttl = 'until', constraints = 'sql'); CREATE TABLE clicks (id INT PRIMARY KEY, visit INT) WITH (constraints = 'sql')");
        assertThat(answer(source, "ALTER TABLE clicks ADD " + key)).contains("would expire");
        run(source, "ALTER TABLE clicks ADD /* document rules */ " + key);
        succeed("dump", source, "-o", folder.resolve("dump.sql"));
        succeed("sql", copy, "-f", folder.resolve("dump.sql"));
        assertThat(answer(copy, "INSERT INTO clicks VALUES (1, 7)")).startsWith("23503");
    }

    @Test
    void theRefusalOfAnUndeclaredAttributeNamesItsCure() throws Exception {
        String url = directory(2);
        String cure = "ALTER TABLE fees SET (columns = 'open')";
        String update = "UPDATE fees SET colour = 'blue' WHERE id = 2";
        assertThat(answer(url, update)).startsWith("42703").contains(cure);
        assertThat(answer(url, "SELECT remark FROM fees")).startsWith("42703").contains(cure);
        assertThat(answer(url, cure + ";" + update + "; SELECT colour FROM fees ORDER BY id"))
                .isEqualTo("red blue");
    }

    @Test
    void aJobOfAnOlderEditionGoesOn() throws Exception {
        String url = directory(2);
        String job = "UPDATE /*+ JOB(counting) */ counts SET n = n + %d";
        assertThat(answer(url, "SELECT SUM(n) < 40 FROM counts")).isEqualTo("true");
        assertThat(answer(url, job.formatted(2))).startsWith("42710");
        assertThat(answer(url, job.formatted(1) + "; SELECT MIN(n) || '-' || MAX(n) FROM counts"))
                .isEqualTo("1-1");
    }

    @Test
    void aViewOfAnOlderDumpIsRefusedOutsideOfItsDump() throws SQLException {
        assertThat(answer(memory, "CREATE VIEW v AS /* edition 1 */ SELECT (SELECT VALUE 1) AS one"))
                .startsWith("42P17")
                .contains("partita sql -f");
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void whatTheLastReleaseStoredAtAmazonGivesItsAnswers(int edition) throws Exception {
        StringBuilder script = new StringBuilder();
        for (String file : List.of("tables.sql", "rows.sql", "views.sql", "before-edition-3.sql", "edition-1.sql")
                .subList(0, edition == 1 ? 5 : 3)) {
            script.append(Files.readString(FIXTURES.resolve(file)));
        }
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            assertThat(releasedShell(amazon.url() + "&edition=" + edition, script.toString()))
                    .doesNotContain("ERROR");
            assertAnswers(amazon.url(), edition);
        }
    }

    @Tag("ci")
    @Test
    void aDumpLoadsIntoAServerOfThisReleaseAndOfTheLast() throws Exception {
        for (String classPath : List.of(System.getProperty("java.class.path"), ReleasedJar.of(ReleasedJar.LAST))) {
            try (ServingProcess server = new ServingProcess(
                    FreePorts.one(), folder.resolve("log"), List.of("server", "--memory", "--no-auth"))) {
                String url = server.of(classPath)
                                .start("-XX:TieredStopAtLevel=1")
                                .awaitReady()
                                .url() + "?execution=server";
                succeed("sql", url, "-f", dump("0.6.0", 1));
                assertAnswers(url, 1);
                assertThat(
                                answer(
                                        url,
                                        "CREATE VIEW marked AS /* document rules */ SELECT marks[1] AS mark FROM fees WHERE id = 1; SELECT mark FROM marked"))
                        .isEqualTo("20");
                assertThat(
                                answer(
                                        url,
                                        "/* document rules */ DELETE FROM fees WHERE id = 1 AND marks[1] = 20; SELECT id FROM fees WHERE id = 1"))
                        .as("before a write, the mark is only a comment")
                        .isEqualTo("1");
            }
        }
    }

    private static Path dump(String release, int edition) {
        return FIXTURES.resolve("dump-" + release + "-edition-" + edition + ".sql");
    }

    /** Unpacks the directory of an edition, and returns its URL. */
    private String directory(int edition) throws IOException {
        Path data = Files.createTempDirectory(folder, "data");
        try (ZipInputStream archive =
                new ZipInputStream(Files.newInputStream(FIXTURES.resolve("edition-" + edition + ".zip")))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                Path file = data.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(archive, file);
            }
        }
        return "jdbc:partita:file:" + data;
    }

    private static String shown(String url, String object) throws SQLException {
        return column(url, "SHOW CREATE " + object, 2).get(0);
    }

    private static List<String> column(String url, String query, int column) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(column));
            }
        }
        return values;
    }

    /** Compares rows and SQLSTATEs with those that release 0.6.0 gave in edition 3. */
    private static void assertAnswers(String url, int edition) throws IOException {
        StringWriter output = new StringWriter();
        PrintWriter both = new PrintWriter(output);
        String[] words = {
            "sql",
            url,
            "--format=csv",
            "--continue",
            "-f",
            FIXTURES.resolve("questions.sql").toString()
        };
        PartitaCommand.commandLine(words).setOut(both).setErr(both).execute(words);
        String answers = output.toString()
                .lines()
                .filter(line -> !line.matches(".*WARNING.*|  .*|OK.*"))
                .map(line -> line.replaceFirst(".*(ERROR \\w{5}).*", "$1"))
                .collect(Collectors.joining("\n"));
        assertThat(new ByteArrayInputStream(answers.getBytes(StandardCharsets.UTF_8)))
                .hasContent(Files.readString(FIXTURES.resolve("answers-edition-" + edition + ".txt")));
    }
}
