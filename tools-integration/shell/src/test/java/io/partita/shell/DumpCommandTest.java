package io.partita.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.jdbc.PartitaConnection;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ExitCode;

/** A dump loads into an empty database, which then behaves as its source does. */
class DumpCommandTest {
    private static final Path FILES = Path.of("src/test/resources/io/partita/shell");

    private final String source = "jdbc:partita:mem:" + UUID.randomUUID();
    private final String copy = "jdbc:partita:mem:" + UUID.randomUUID();
    private PartitaConnection toSource;
    private Connection toCopy;

    @TempDir
    private Path directory;

    @BeforeEach
    void open() throws SQLException {
        toSource = DriverManager.getConnection(source).unwrap(PartitaConnection.class);
        toCopy = DriverManager.getConnection(copy);
    }

    @AfterEach
    void close() throws SQLException {
        toSource.close();
        toCopy.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sql", "postgresql"})
    void recreatesEveryKindOfDefinitionAndValueInEachDialect(String dialect) throws IOException {
        fillSource();

        String script = reload("?timeZone=Asia/Tokyo&dialect=" + dialect);

        assertThat(script).isEqualTo(Files.readString(FILES.resolve("dump-expected.sql")));
        for (String statement : List.of(
                "SELECT * FROM \"a \"\"view\"\"\" ORDER BY 1; SELECT * FROM whole_halves ORDER BY 1, 2",
                "SELECT NEXTVAL('moved'), NEXTVAL('it''s \"round\"'); SELECT NEXTVAL('spent')",
                "INSERT INTO teams (tags) VALUES ('{3}') RETURNING *",
                "INSERT INTO people (team) VALUES (10) RETURNING id; INSERT INTO people (team, mail) VALUES (10, 'ANN')",
                "INSERT INTO events (id, \"Tags\") VALUES (7, ['8']) RETURNING *",
                "CHECK TABLE people; DELETE FROM teams WHERE id = 15",
                "DELETE FROM teams WHERE id = 10; SELECT id FROM people ORDER BY id")) {
            assertThat(CommandRun.of("sql", copy, "-e", statement))
                    .isEqualTo(CommandRun.of("sql", source, "-e", statement));
        }
    }

    @Test
    void theSchemaAloneHasNeitherRowsNorPositions() throws IOException {
        fillSource();

        assertThat(reload("", "--schema-only"))
                .contains("CREATE VIEW", "FOREIGN KEY")
                .doesNotContain("INSERT", "SETVAL", "NOT VALID");
    }

    @Test
    void manyRowsLargeRowsAndEveryCharacterSurvive() throws Exception {
        run(
                "sql",
                source,
                "-e",
                "CREATE TABLE things (id INT PARTITION KEY); INSERT INTO things (id) SELECT * FROM GENERATE_SERIES(1000, 2500)");
        String characters =
                IntStream.range(0, 0x2100).mapToObj(Character::toString).collect(Collectors.joining());
        List<Object> values = List.of(
                characters,
                Map.of(characters.substring(0, 200), 1),
                new byte[400_000],
                "'".repeat(400_000),
                Collections.nCopies(100_000, 1));
        try (PreparedStatement insert = toSource.prepareStatement("INSERT INTO things VALUE ?")) {
            for (int id = 0; id < values.size(); id++) {
                insert.setObject(1, Map.of("id", id, "v", values.get(id)));
                insert.execute();
            }
        }

        reload("");

        String query = "SELECT id, v FROM things ORDER BY id";
        assertThat(run("sql", copy, "--format=json", "-e", query).output())
                .isEqualTo(run("sql", source, "--format=json", "-e", query).output());
    }

    @Test
    void allTablesAreOfOneMoment() throws SQLException {
        String script = dumpBeside(
                "UPDATE early SET v = 'new'; UPDATE late SET v = 'new'; INSERT INTO late (v) VALUES ('new')");

        assertThat(script).contains("'old'", "SETVAL('late_id_seq', 2)").doesNotContain("'new'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE early ADD n INT",
                "CREATE TABLE third (id INT PRIMARY KEY)",
                "CREATE VIEW v AS SELECT 1 AS one"
            })
    void aChangedDefinitionFailsTheDump(String change) throws SQLException {
        assertThatThrownBy(() -> dumpBeside(change)).hasMessageContaining("run the dump again");
        assertThat(toSource.isInTransaction()).isFalse();
    }

    @Test
    void aBrokenViewBecomesAComment() {
        run(
                "sql",
                source,
                "-e",
                "CREATE TABLE gone (id INT PRIMARY KEY); CREATE VIEW v AS SELECT id\nFROM gone; DROP TABLE gone");
        Path file = directory.resolve("dump.sql");

        assertThat(run("dump", source, "-o", file).errors()).contains("the view \"v\" is only a comment");
        run("sql", copy, "-f", file);
    }

    @Test
    void aFailedDumpLeavesNoFile() {
        run("sql", source + "?tablePrefix=shop_", "-e", "CREATE TABLE things (id SERIAL PRIMARY KEY)");

        assertThat(CommandRun.of("dump", source, "-o", directory.resolve("dump.sql"))
                        .errors())
                .contains("tablePrefix");
        assertThat(CommandRun.of("dump", directory.resolve("mistyped")).errors())
                .contains("there is no database");
        assertThat(CommandRun.of("dump").code()).isEqualTo(ExitCode.USAGE);
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT /*+ STORED */ INTO things (id) VALUES (1) RETURNING id --> the hint STORED takes",
                "UPSERT /*+ STORED */ INTO things (id) VALUES (1) --> the hint STORED takes",
                "INSERT /*+ STORED */ INTO things (id) VALUES (1, 2) --> 2 values for 1",
                "INSERT /*+ STORED */ INTO things VALUE [1] --> an item is a map",
                "INSERT /*+ STORED */ INTO things VALUE [{'id': -1}] --> 23514",
                "SELECT /*+ STORED */ * FROM things --> only for INSERT",
                "CREATE TABLE other (id INT PRIMARY KEY) WITH (primary_key = 'none') --> declares no key"
            })
    void theFormsOfADumpRefuseOtherUses(String statementAndError) {
        String[] parts = statementAndError.split(" --> ", 2);
        run("sql", source, "-e", "CREATE TABLE things (id INT PRIMARY KEY CHECK (id > 0))");

        assertThat(CommandRun.of("sql", source, "-e", parts[0]).errors()).contains(parts[1]);
    }

    /** Runs statements on another connection after the dump has read its first row. */
    private String dumpBeside(String statements) throws SQLException {
        for (String table : List.of("early", "late")) {
            run(
                    "sql",
                    source,
                    "-e",
                    "CREATE TABLE $t (id SERIAL PRIMARY KEY, v TEXT); INSERT INTO $t (v) VALUES ('old')"
                            .replace("$t", table));
        }
        StringWriter script = new StringWriter();
        toSource.dump(script, true, (task, rows, total) -> {
            assertThat(total).isEqualTo(2);
            if (rows == 1) {
                run("sql", source, "-e", statements);
            }
        });
        return script.toString();
    }

    private void fillSource() throws IOException {
        Iterator<String> dialects = List.of("sql", "postgresql", "partiql").iterator();
        for (String part : Files.readString(FILES.resolve("dump-source.sql")).split("-- next dialect", -1)) {
            run("sql", source + "?dialect=" + dialects.next(), "-e", "\n" + part);
        }
    }

    /** Loads the dump of the source into the copy, checks that both have the same dump, and returns it. */
    private String reload(String properties, String... options) throws IOException {
        Path first = dump(source + properties, "source.sql", options);
        run("sql", copy + properties, "-f", first);
        assertThat(dump(copy, "copy.sql", options)).usingCharset(UTF_8).hasSameTextualContentAs(first, UTF_8);
        return Files.readString(first);
    }

    private Path dump(String database, String name, String... options) {
        Path file = directory.resolve(name);
        run(Stream.concat(Stream.of("dump", database, "-o", file.toString()), Stream.of(options))
                .toArray());
        return file;
    }

    private static CommandRun run(Object... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.code()).as(run.errors()).isZero();
        return run;
    }
}
