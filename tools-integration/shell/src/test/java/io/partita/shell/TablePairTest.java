package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.remote.doctored.AmazonImitation;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code partita copy}, {@code partita diff} and the dump of single tables. */
class TablePairTest {
    private static final String DOCUMENTS = """
   CREATE TABLE log (id STRING PARTITION KEY, at TIMESTAMP SORT KEY, GLOBAL INDEX by_n (n NUMBER PARTITION KEY) PROJECTION KEYS_ONLY);
   INSERT /*+ STORED */ INTO log VALUE [{'id': 'a', 'at': '2026-03-01T23:59:59Z', 'tags': <<'x', 'y'>>, 'none': NULL},
     {'id': 'a', 'at': '2026-03-01T23:59:59.000Z', 'm': {'b': X'01', 'l': [1.5]}}, {'id': 'b', 'at': 'never', 'n': 1}]""";
    private static final String ROWS = """
   CREATE TYPE mood AS ENUM ('good', 'bad');
   CREATE TYPE unused AS ENUM ('x');
   CREATE TABLE owners (id SERIAL PRIMARY KEY);
   CREATE TABLE pets (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, owner INT REFERENCES owners, name TEXT UNIQUE, m mood, loud TEXT GENERATED ALWAYS AS (UPPER(name)) STORED);
   CREATE INDEX by_mood ON pets (m, name);
   CREATE TABLE notes (body TEXT);
   CREATE VIEW names AS SELECT name FROM pets;
   INSERT INTO pets (name, m) VALUES ('rex', 'good'), ('tom', NULL);
   INSERT INTO notes VALUES ('twice'), ('twice')""";

    private final String source = "jdbc:partita:mem:" + UUID.randomUUID();
    private final String target = "jdbc:partita:mem:" + UUID.randomUUID();

    private static String run(Object... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.code()).as(run.errors() + run.output()).isEqualTo(ExitCode.OK);
        return run.output() + run.errors();
    }

    private static String sql(String url, String script) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            String last = "";
            for (String each : script.split(";", -1)) {
                last = statement.execute(each) && statement.getResultSet().next()
                        ? statement.getResultSet().getString(1)
                        : "";
            }
            return last;
        }
    }

    @Test
    void itemsArriveAsTheyAreStoredAndEachDifferenceIsNamed() throws SQLException {
        sql(source, DOCUMENTS);
        assertThat(run("copy", source, target, "--table", "LOG", "--rate", 9000, "--read-rate", 9000))
                .contains("3 copied");
        assertThat(run("diff", source, target, "--table", "log")).contains("3 equal");

        sql(
                target,
                "DROP INDEX by_n; UPDATE log SET tags = CAST(['x', 'y'] AS LIST) REMOVE none WHERE tags IS NOT MISSING; DELETE FROM log WHERE id = 'b'; INSERT /*+ STORED */ INTO log VALUE [{'id': 'c', 'at': 'x'}]");
        CommandRun diff = CommandRun.of("diff", source, target, "--table", "log");
        assertThat(diff.code()).isEqualTo(ExitCode.FAILED);
        assertThat(diff.output().lines())
                .containsExactly(
                        "- index by_n",
                        "~ id = 'a', at = '2026-03-01T23:59:59Z': none, tags",
                        "- id = 'b', at = 'never'",
                        "+ id = 'c', at = 'x'",
                        "1 equal, 1 different, 1 only in the source, 1 only in the target");

        assertThat(CommandRun.of("copy", source, target, "--table", "log").errors())
                .contains("--on-conflict");
        assertThat(run("copy", source, target, "--table", "log", "--on-conflict", "skip"))
                .contains("1 copied, 2 skipped");
        run("copy", source, target, "--table", "log", "--on-conflict", "replace");
        assertThat(CommandRun.of("diff", source, target, "--table", "log").output())
                .contains("3 equal, 0 different");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&tablePrefix=dev_"})
    @Tag("ci")
    void aCopyKeepsAVectorIndexAndADiffMissesIt(String properties) throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            String url = amazon.url() + properties;
            sql(url, """
      CREATE TABLE texts (id STRING PARTITION KEY);
      INSERT INTO texts VALUE {'id': 'a', 'n': 2, 'e': [1, 0.123456789012]};
      INSERT INTO texts VALUE {'id': 'misfit', 'n': 2, 'e': [1]};
      CREATE INDEX by_meaning ON texts USING hnsw (e vector_cosine_ops, n NUMBER PARTITION KEY) PROJECTION ALL WITH (dimensions = 2)""");
            assertThat(run("sql", url, "-e", "SHOW INDEXES")).containsPattern("by_meaning\\W+vector\\W+n\\W+e\\W+all");
            run("copy", url, target, "--table", "texts");
            assertThat(run("diff", url, target, "--table", "texts")).contains("2 equal");
            sql(target, "DROP INDEX by_meaning");
            CommandRun diff = CommandRun.of("diff", url, target, "--table", "texts");
            assertThat(diff.code()).isEqualTo(ExitCode.FAILED);
            assertThat(diff.output()).contains("- index by_meaning (vector)");
        }
    }

    @Test
    void aDumpKeepsAnItemThatDoesNotFitItsVectorIndex(@TempDir Path directory) throws Exception {
        sql(source, """
                CREATE TABLE texts (id STRING PARTITION KEY);
                INSERT /*+ STORED */ INTO texts VALUE [{'id': 'a', 'e': [1, 2]}, {'id': 'short', 'e': [1]}, {'id': 'text', 'e': 'none'}];
                CREATE INDEX by_meaning ON texts USING hnsw (e vector_l2_ops) WITH (dimensions = 2)""");
        Path dump = directory.resolve("dump.sql");

        run("dump", source, "--output", dump);
        run("sql", target, "-f", dump);

        assertThat(run("diff", source, target, "--table", "texts")).contains("3 equal");
        assertThat(sql(target, "SELECT id FROM texts ORDER BY e <-> '[0,0]' LIMIT 1"))
                .isEqualTo("a");
    }

    @Test
    @Tag("ci")
    void aSqlTableKeepsItsRulesAtAmazonUnderAnotherName() throws Exception {
        sql(source, ROWS);
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            String url = amazon.url() + "&tablePrefix=dev_";
            assertThat(run("copy", source, url, "--table", "pets", "--to", "animals"))
                    .contains("2 copied", "pets_owner_fkey");
            run("diff", source, url, "--table", "pets", "--to", "animals");
            assertThat(sql(url, "INSERT INTO animals (name) VALUES ('ben') RETURNING id || loud"))
                    .isEqualTo("3BEN");
            assertThatThrownBy(() -> sql(url, "INSERT INTO animals (name) VALUES ('rex')"))
                    .hasFieldOrPropertyWithValue("SQLState", "23505");
        }
    }

    @Test
    void rowsWithoutAKeyCountAsOftenAsTheyAreThere() throws SQLException {
        sql(source, ROWS);
        run("copy", source, target, "--table", "notes");
        sql(target, "INSERT INTO notes VALUES ('twice')");
        assertThat(CommandRun.of("diff", source, target, "--table", "notes").output())
                .contains("+ body = 'twice'", "2 equal");
        assertThat(CommandRun.of("copy", source, target, "--table", "notes", "--on-conflict", "skip")
                        .errors())
                .contains("empty it");
        assertThat(CommandRun.of("copy", source, target, "--table", "pets", "--to", "notes")
                        .errors())
                .contains("another key");
        assertThat(CommandRun.of("copy", source, target, "--table", "none").errors())
                .contains("there is no table");
    }

    @Test
    void aDumpOfOneTableHasOnlyWhatItNeeds(@TempDir Path directory) throws Exception {
        sql(source, ROWS);
        Path file = directory.resolve("pets.sql");
        assertThat(run("dump", source, "--table", "pets", "-o", file)).contains("a foreign key is left out");
        assertThat(file).content().doesNotContain("unused", "owners", "notes", "VIEW");
        run("sql", target, "-f", file);
        run("diff", source, target, "--table", "pets");
    }
}
