package io.partita.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code partita copy} and {@code partita import} beside the table of an application. */
class LivingTablesTest {
    private final String source = "jdbc:partita:mem:" + UUID.randomUUID();
    private final String target = "jdbc:partita:mem:" + UUID.randomUUID();

    @TempDir
    private Path folder;

    private static String run(Object... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.code()).as(run.errors() + run.output()).isEqualTo(ExitCode.OK);
        return run.output() + run.errors();
    }

    private static String sql(String url, String script) {
        return run("sql", url, "--format", "csv", "-e", script);
    }

    @ParameterizedTest
    @CsvSource({", false", "drop, false", "keep, true"})
    void aCopySaysWhetherItExpiresAndWhatItCosts(String settings, boolean keeps) {
        sql(
                source,
                "CREATE TABLE app (pk STRING PARTITION KEY) WITH (ttl = 'until', read_units = 9000, write_units = 4000)");
        List<Object> words = new ArrayList<>(List.of("copy", source, target, "--table", "app"));
        if (settings != null) {
            words.addAll(List.of("--settings", settings));
        }
        assertThat(run(words.toArray())).contains(keeps ? "deletes its items" : "keeps its items", "read_units = 9000");
        String created = sql(target, "SHOW CREATE TABLE app");
        assertThat(List.of(created.contains("until"), created.contains("9000"))).containsOnly(keeps);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NULL", "''", "7"})
    @Tag("ci")
    void itemsThatAnIndexLeavesOutArriveToo(String value) throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            sql(
                    amazon.url(),
                    "CREATE TABLE app (pk STRING PARTITION KEY); INSERT INTO app VALUE {'pk': 'a', 'g': 'x'};"
                            + " INSERT INTO app VALUE {'pk': 'b', 'g': " + value
                            + "}");
            // SQL refuses such an index, but an SDK can add it.
            KeySchema key = new KeySchema(new KeySchema.KeyAttribute("g", AttributeType.S), null);
            amazon.store()
                    .updateTable(new TableUpdate.AddIndex(
                            "app",
                            new IndexDefinition("by_g", IndexDefinition.Scope.GLOBAL, key, IndexProjection.ALL)));
            assertThat(run("copy", amazon.url(), target, "--table", "app")).contains("2 copied", "pk = 'b'");
            assertThat(run("diff", amazon.url(), target, "--table", "app")).contains("2 equal");
        }
    }

    @Test
    @Tag("ci")
    void aUserWhoMayOnlyReadAndDescribeTheTableGetsACopyAndWarnings() throws Exception {
        try (AmazonImitation amazon = new AmazonImitation(table -> true, false)) {
            sql(amazon.url(), "CREATE TABLE app (pk STRING PARTITION KEY); INSERT INTO app VALUE {'pk': 'a'}");
            amazon.with((request, service) ->
                    Set.of("DescribeTable", "Scan", "Query", "GetItem").contains(request.operation())
                                    && request.body().contains("\"app\"")
                            ? service.apply(request)
                            : Answer.error(400, "AccessDeniedException"));
            assertThat(run("copy", amazon.urlOfAnotherProcess(), target, "--table", "app"))
                    .contains("1 copied", "may not read");
        }
    }

    @Test
    void anImportTakesTheTypesOfTheItems() throws Exception {
        sql(
                source,
                "CREATE TABLE app (pk STRING PARTITION KEY); INSERT INTO app VALUE {'pk': 'a', 'zip': '01067', 'tags': <<'x'>>, 'price': 1}");
        Path file = Files.writeString(
                folder.resolve("new.csv"), "pk,zip,tags,price\nb,10117,\"[\"\"a\"\"]\",2\nc,10118,,#DIV/0!\n");
        CommandRun imported = CommandRun.of("import", source, file, "--table", "app", "--max-errors", "1");
        assertThat(imported.errors()).contains("line 3", "is not a number");
        assertThat(sql(source, "SELECT TYPEOF(zip) || TYPEOF(tags) || TYPEOF(price) FROM app WHERE pk = 'b'"))
                .contains("SSSN");
    }

    @Test
    void anImportThroughAViewMakesTheKeysAndKeepsOtherAttributes() throws Exception {
        sql(source, """
    CREATE TABLE app (pk STRING PARTITION KEY); INSERT INTO app VALUE {'pk': 'U#1', 'mail': 'old', 'hash': 'h'};
    CREATE VIEW users AS SELECT SUBSTRING(pk, 3) AS id, mail, visits FROM app WHERE begins_with(pk, 'U#') WITH RULES (pk = 'U#' || id)""");
        Path file = Files.writeString(folder.resolve("users.csv"), "ID;Mail;visits\n1;a@x;3\n02;b@x;4\n");
        run("import", source, file, "--table", "users", "--on-conflict", "replace");
        assertThat(sql(source, "SELECT CONCAT_WS(' ', pk, mail, TYPEOF(visits), hash) FROM app"))
                .contains("U#1 a@x N h", "U#02 b@x N");
    }
}
