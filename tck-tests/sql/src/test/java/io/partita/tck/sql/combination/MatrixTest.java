package io.partita.tck.sql.combination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.partita.tck.fixtures.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs every kind of statement on every kind of table, with and without a prefix, embedded and through a server, and with a prefix in a session. The runs
 * of a cell must give the same answers, and leave the same tables. {@code -Dmatrix.cell=PATTERN} chooses cells by their names.
 */
@Tag("scaled")
class MatrixTest {
    private static final Path FILES = Path.of("src/test/resources/combinations");
    private static final Pattern CHOSEN = Pattern.compile(System.getProperty("matrix.cell", ""));
    private static final String PREFIX = "tablePrefix=shop_";
    private static final List<Way> WAYS = List.of(
            new Way(Store.EMBEDDED, ""),
            new Way(Store.EMBEDDED, PREFIX),
            new Way(Store.SERVER, ""),
            new Way(Store.SERVER, PREFIX),
            new Way(Store.SESSION, PREFIX));
    private static final boolean DUMPS_EACH_CELL = Boolean.getBoolean("matrix.dumps");
    private static final int CI_TURNS = 13;
    private static final String ALL_BUT = "all but ";
    private static final String ROWS =
            "INSERT INTO $t (k, part, name, n) VALUES (1, 1, 'ann', 10), (2, 1, 'bob', 20), (3, 2, 'cy', 30)";

    @TempDir
    private Path directory;

    private record Way(Store store, String properties) {}

    /** A column of the matrix. */
    private record TableKind(String title, String name, List<String> definitions) {}

    /** A row of the matrix, with the kinds of tables that refuse it. */
    private record StatementKind(String title, List<String> steps, String refusedBy) {
        boolean isRefusedBy(TableKind table) {
            return refusedBy.startsWith(ALL_BUT)
                    != list(refusedBy.replace(ALL_BUT, "")).contains(table.title());
        }
    }

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> cells() throws IOException {
        List<TableKind> tables = lines("tables.txt")
                .map(line -> new TableKind(line[0], line[1], list(line[2])))
                .toList();
        List<StatementKind> statements = lines("statements.txt")
                .map(line -> new StatementKind(line[0], list(line[1]), line.length > 2 ? line[2] : ""))
                .toList();
        List<DynamicTest> cells = new ArrayList<>();
        for (StatementKind statement : statements) {
            int row = statements.indexOf(statement);
            List<TableKind> accepting = tables.stream()
                    .filter(table -> !statement.isRefusedBy(table))
                    .toList();
            for (TableKind table : tables) {
                List<Way> ways =
                        ways(row + 2 * tables.indexOf(table), table.equals(accepting.get(row % accepting.size())));
                if (!ways.isEmpty()) {
                    cells.add(dynamicTest(
                            statement.title() + " on " + table.title(), () -> compare(statement, table, ways)));
                }
            }
        }
        assertThat(tables)
                .allMatch(table ->
                        cells.stream().anyMatch(cell -> cell.getDisplayName().endsWith(" on " + table.title())));
        return cells.stream()
                .filter(cell -> CHOSEN.matcher(cell.getDisplayName()).find());
    }

    /** Each row has one sample for mvn verify, and CI has some other cells. They run embedded and in one more way. */
    private static List<Way> ways(int turn, boolean isSample) {
        List<Way> two = List.of(WAYS.get(0), WAYS.get(1 + turn % (WAYS.size() - 1)));
        return switch (CHOSEN.pattern().isEmpty() ? Level.CURRENT : Level.ALL) {
            case VERIFY -> isSample ? two : List.of();
            case CI -> isSample || turn % CI_TURNS != 0 ? List.of() : two;
            case ALL -> WAYS;
        };
    }

    private void compare(StatementKind statement, TableKind table, List<Way> ways) throws IOException {
        List<List<String>> runs = new ArrayList<>();
        for (Way way : ways) {
            Path files = Files.createTempDirectory(directory, "cell");
            try (Client client = new Client(way.store().inMemory(), files, way.properties())) {
                create(client, table);
                List<String> answers = answers(client, statement, table);
                answers.addAll(contents(client));
                runs.add(answers);
                assertThat(answers).containsExactlyElementsOf(runs.get(0));
                if (statement.title().equals("dump") || (DUMPS_EACH_CELL && runs.size() == 1)) {
                    checkDump(client, way.store(), files);
                }
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(statement.title() + " on " + table.title() + ", " + way, failure);
            }
        }
    }

    /** The dump loads into an empty database, which then has the same rows and the same dump. */
    private static void checkDump(Client source, Store store, Path files) throws Exception {
        source.run("partita dump -o $files/source.sql");
        try (Client copy = new Client(store.inMemory(), files, "")) {
            copy.run("partita sql -f $files/source.sql");
            copy.run("partita dump -o $files/copy.sql");
            assertThat(files.resolve("copy.sql")).hasSameTextualContentAs(files.resolve("source.sql"));
            for (String table : source.tables()) {
                assertThat(copy.run("SELECT * FROM " + table).text())
                        .isEqualTo(source.run("SELECT * FROM " + table).text());
            }
        }
    }

    private static void create(Client client, TableKind table) throws Exception {
        for (String definition : table.definitions()) {
            client.run(definition.replace("$t", table.name()).replace("$rows", ROWS.replace("$t", table.name())));
        }
    }

    /** Where the table refuses the statement, the steps end at the refusal, which must change nothing. */
    private static List<String> answers(Client client, StatementKind statement, TableKind table) throws Exception {
        boolean isRefused = statement.isRefusedBy(table);
        List<String> answers = new ArrayList<>();
        for (String text : statement.steps()) {
            Step step = Step.parse(text.replace("$t", table.name()));
            List<String> before = isRefused ? contents(client) : List.of();
            Outcome outcome = client.perform(step.action());
            answers.add(step.action() + " --> " + (step.varies() ? "" : outcome.text()));
            if (isRefused && outcome.isRefusal()) {
                assertThat(contents(client)).as("after the refusal of " + text).isEqualTo(before);
                return answers;
            }
            step.check(outcome);
        }
        assertThat(isRefused)
                .as("listed as refused, although all steps succeed")
                .isFalse();
        return answers;
    }

    /** The definitions and rows of all tables. */
    private static List<String> contents(Client client) throws Exception {
        List<String> contents = new ArrayList<>();
        for (String table : client.tables()) {
            contents.add(client.run("SHOW CREATE TABLE " + table).text());
            contents.add(client.run("SELECT * FROM " + table).text());
        }
        return contents;
    }

    private static Stream<String[]> lines(String file) throws IOException {
        return Files.readAllLines(FILES.resolve(file)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" \\| "));
    }

    private static List<String> list(String field) {
        return List.of(field.split("; "));
    }
}
