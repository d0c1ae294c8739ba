package io.partita.tck.sql.pgclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import liquibase.command.CommandScope;
import org.flywaydb.core.Flyway;
import org.jooq.codegen.GenerationTool;
import org.jooq.meta.jaxb.Configuration;
import org.jooq.meta.jaxb.Database;
import org.jooq.meta.jaxb.Generator;
import org.jooq.meta.jaxb.Jdbc;
import org.jooq.meta.jaxb.Target;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import schemacrawler.schema.Catalog;
import schemacrawler.schema.Table;
import schemacrawler.schemacrawler.LimitOptionsBuilder;
import schemacrawler.schemacrawler.LoadOptionsBuilder;
import schemacrawler.schemacrawler.SchemaCrawlerOptions;
import schemacrawler.schemacrawler.SchemaCrawlerOptionsBuilder;
import schemacrawler.schemacrawler.SchemaInfoLevelBuilder;
import schemacrawler.tools.utility.SchemaCrawlerUtility;
import us.fatehi.utility.datasource.DatabaseConnectionSources;

/** Stock Java programs read and clean a schema through pgjdbc, and come to the same result as on PostgreSQL. */
@Tag("extended")
@Timeout(600)
class SchemaToolsTest {
    @TempDir
    private static Path directory;

    private static PostgreSqlServer postgresql;
    private static ServingProcess partita;
    private static String port;

    private interface SchemaTool {
        List<String> run(String url, Path output) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        System.setProperty("liquibase.analytics.enabled", "false");
        port = String.valueOf(FreePorts.one());
        partita = new ServingProcess(
                        FreePorts.one(),
                        directory.resolve("server.log"),
                        List.of("server", "--memory", "--no-auth", "--pg-port=" + port))
                .start("-XX:TieredStopAtLevel=1");
        postgresql = PostgreSqlServer.start();
        partita.awaitReady();
    }

    @AfterAll
    static void stop() throws IOException {
        partita.close();
        postgresql.close();
    }

    @Test
    void flywayCleans() throws Exception {
        compare("flyway", (url, output) -> {
            Files.writeString(output.resolve("V1__schema.sql"), schema());
            Flyway flyway = Flyway.configure()
                    .dataSource(url, null, null)
                    .locations("filesystem:" + output)
                    .cleanDisabled(false)
                    .load();
            flyway.clean();
            flyway.migrate();
            flyway.clean();
            return List.of(flyway.migrate().targetSchemaVersion);
        });
    }

    @Test
    void liquibaseGeneratesAChangelog() throws Exception {
        compare("liquibase", (url, output) -> {
            new CommandScope("generateChangelog")
                    .addArgumentValue("url", url)
                    .addArgumentValue("changelogFile", output.resolve("log.xml").toString())
                    .execute();
            return lines(output).stream()
                    .filter(line -> !line.contains("<changeSet "))
                    .sorted()
                    .toList();
        });
    }

    @Test
    void jooqGeneratesClasses() throws Exception {
        compare("jooq", (url, output) -> {
            GenerationTool.generate(new Configuration()
                    .withJdbc(new Jdbc().withUrl(url))
                    .withGenerator(new Generator()
                            .withDatabase(new Database().withInputSchema("public"))
                            .withTarget(new Target().withDirectory(output.toString()))));
            return lines(output);
        });
    }

    @Test
    void schemaCrawlerCrawls() throws Exception {
        compare("crawler", (url, output) -> {
            SchemaCrawlerOptions options = SchemaCrawlerOptionsBuilder.newSchemaCrawlerOptions()
                    .withLimitOptions(LimitOptionsBuilder.builder()
                            .includeSchemas(Pattern.compile("public"))
                            .includeAllSequences()
                            .toOptions())
                    .withLoadOptions(LoadOptionsBuilder.builder()
                            .withSchemaInfoLevel(SchemaInfoLevelBuilder.maximum())
                            .toOptions());
            try (Connection connection = DriverManager.getConnection(url)) {
                Catalog catalog =
                        SchemaCrawlerUtility.getCatalog(DatabaseConnectionSources.fromConnection(connection), options);
                return Stream.concat(
                                catalog.getTables().stream().flatMap(SchemaToolsTest::describe),
                                catalog.getSequences().stream().map(each -> each + " by " + each.getIncrement()))
                        .toList();
            }
        });
    }

    private static Stream<String> describe(Table table) {
        return Stream.of(
                        Stream.of(List.of(table, table.getTableType(), table.getRemarks())),
                        table.getColumns().stream()
                                .map(column -> Arrays.asList(
                                        column,
                                        column.getType(),
                                        column.getWidth(),
                                        column.isNullable(),
                                        column.getDefaultValue(),
                                        column.getRemarks())),
                        table.getIndexes().stream().map(index -> List.of(index, index.isUnique(), index.getColumns())),
                        table.getForeignKeys().stream()
                                .map(key -> List.of(key, key.getDeleteRule(), key.getColumnReferences())),
                        // PostgreSQL 15 makes up a check for each NOT NULL, and names it after OIDs.
                        table.getTableConstraints().stream()
                                .filter(rule -> !rule.getName().endsWith("_not_null"))
                                .map(rule -> List.of(rule, rule.getType(), rule.getDefinition())))
                .flatMap(parts -> parts.map(Object::toString));
    }

    private static void compare(String database, SchemaTool tool) throws Exception {
        assertThat(run(tool, port, database))
                .isNotEmpty()
                .containsExactlyElementsOf(run(tool, postgresql.environment().get("PGPORT"), database));
    }

    private static List<String> run(SchemaTool tool, String serverPort, String database) throws Exception {
        execute(url(serverPort, "postgres"), "CREATE DATABASE " + database);
        execute(url(serverPort, database), schema());
        return tool.run(url(serverPort, database), Files.createTempDirectory(directory, database));
    }

    private static String schema() throws IOException {
        return Files.readString(Path.of("src/test/resources/pgclients/schema.sql"));
    }

    private static String url(String serverPort, String database) {
        return "jdbc:postgresql://127.0.0.1:" + serverPort + "/" + database + "?user="
                + postgresql.environment().get("PGUSER") + "&password="
                + postgresql.environment().get("PGPASSWORD");
    }

    private static void execute(String url, String script) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(script);
        }
    }

    /** The lines of all files, without the query of the view, which PostgreSQL spells in its own way. */
    private static List<String> lines(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                Files.readString(file)
                        .replaceAll("(?s)SELECT .*?active;?", "")
                        .lines()
                        .map(String::strip)
                        .forEach(lines::add);
            }
        }
        return lines;
    }
}
