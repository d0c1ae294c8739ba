package io.partita.tck.sql.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.remote.doctored.AmazonImitation;
import io.partita.engine.remote.doctored.Answer;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.Level;
import io.partita.tck.fixtures.PostgreSqlServer;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.sql.estimates.Client;
import io.partita.tck.sql.production.Production;
import io.partita.tck.sql.production.Tenant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import liquibase.Scope;
import liquibase.command.CommandScope;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A migration of a real tool that fails leaves the dump as it was. Two processes then apply the corrected one once. */
@Tag("ci")
@Timeout(600)
class MigrationToolsTest {
    private static final String FIRST = """
    CREATE TABLE bids (id INT PRIMARY KEY, price INT, note TEXT);
    CREATE TABLE junk (id INT PRIMARY KEY);
    INSERT INTO bids VALUES (1, 5, 'a'), (2, 20, 'b');
    """;
    private static final String SECOND = """
    CREATE TABLE notes (id SERIAL PRIMARY KEY, bid INT REFERENCES bids, body TEXT UNIQUE);
    INSERT INTO notes (bid, body) SELECT id, note FROM bids ORDER BY id;
    DO $$ DECLARE r RECORD; BEGIN FOR r IN SELECT id FROM bids LOOP UPDATE bids SET price = price * 100 WHERE id = r.id; END LOOP; END $$;
    DO $$ BEGIN ALTER TABLE bids ADD note TEXT; EXCEPTION WHEN duplicate_column THEN NULL; END $$;
    ALTER TABLE bids RENAME COLUMN price TO cents;
    ALTER TABLE bids DROP COLUMN note;
    ALTER TABLE bids RENAME TO offers;
    DROP TABLE junk;
    ALTER TABLE offers ADD CONSTRAINT modest CHECK (cents < LIMIT);
    """;

    private static final String ROWS =
            "SELECT STRING_AGG(n.id || body || cents, ' ' ORDER BY n.id) FROM offers o JOIN notes n ON bid = o.id";

    private static final int ITEMS = 10_000;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @Tag("extended")
    @CsvSource({"flyway, true", "flyway, false", "liquibase, true", "liquibase, false"})
    void ofJava(String tool, boolean usesPgjdbc) throws Exception {
        check(tool, usesPgjdbc);
    }

    @Test
    @Tag("clients")
    void alembic() throws Exception {
        check("alembic", true);
    }

    /** A correction that no transaction takes changes nothing. The job that it prints is interrupted, and the next run finishes it. */
    @ParameterizedTest
    @Tag("extended")
    @ValueSource(strings = {"flyway", "liquibase"})
    void aLargeCorrectionAtAmazon(String tool) throws Exception {
        AtomicInteger allowed = new AtomicInteger(ITEMS / 3);
        try (AmazonImitation amazon = new AmazonImitation(table -> true, true)
                .with((request, service) -> request.is("UpdateItem")
                                && request.body().contains("\"TableName\":\"prices\"")
                                && allowed.getAndDecrement() <= 0
                        ? Answer.error(400, "ExpiredTokenException")
                        : service.apply(request))) {
            script(
                    1,
                    "CREATE TABLE prices (id INT PRIMARY KEY, price INT); CREATE TABLE drafts (id INT PRIMARY KEY); INSERT INTO drafts VALUES (1)");
            migrate(tool, amazon.url());
            amazon.store()
                    .writeEach(IntStream.range(0, ITEMS)
                            .<WriteRequest>mapToObj(id -> new WriteRequest.Put(
                                    "prices",
                                    Item.of(Map.of("id", AttributeValue.of(id), "price", AttributeValue.of(2))),
                                    WriteOptions.DEFAULT))
                            .toList());

            script(2, "UPDATE prices SET price = price * 100");
            Matcher printed = Pattern.compile("UPDATE /\\*\\+ JOB\\((\\w+)\\) \\*/ prices SET price = price \\* 100")
                    .matcher(catchThrowable(() -> migrate(tool, amazon.url())).getMessage());
            assertThat(printed.find()).isTrue();
            assertThat(prices(amazon)).containsExactly("2: " + ITEMS);

            script(2, printed.group());
            assertThatThrownBy(() -> migrateAgain(tool, amazon.url())).hasMessageContaining(printed.group(1));
            assertThat(prices(amazon)).containsExactly("2: " + (ITEMS - ITEMS / 3), "200: " + ITEMS / 3);

            allowed.set(Integer.MAX_VALUE);
            script(3, "DROP JOB " + printed.group(1) + "; DROP TABLE drafts");
            migrateAgain(tool, amazon.url());
            assertThat(prices(amazon)).containsExactly("200: " + ITEMS);
            assertThat(amazon.store().listTables())
                    .noneMatch(name -> name.equals("drafts") || name.startsWith("partita_job_"));
        }
    }

    /** Writes the last script of both tools. */
    private void script(int version, String statements) throws IOException {
        Files.writeString(folder.resolve("V" + version + "__step.sql"), statements.replace("; ", ";\n") + ";\n");
        Files.writeString(
                folder.resolve("log.yaml"),
                IntStream.rangeClosed(1, version)
                        .mapToObj(each -> changeSet("V" + each + "__step"))
                        .collect(Collectors.joining(", ", "databaseChangeLog: [", "]")));
    }

    /** At Amazon, Flyway has recorded the failure. */
    private void migrateAgain(String tool, String url) throws Exception {
        migrate(tool.equals("flyway") ? "flyway-repair" : tool, url);
    }

    private static List<String> prices(AmazonImitation amazon) throws SQLException {
        try (Client client = new Client(amazon.url() + "&consistentReads=true")) {
            return client.run("SELECT price || ': ' || COUNT(*) FROM prices GROUP BY price ORDER BY price");
        }
    }

    static Stream<Boolean> drivers() {
        return Stream.of(true, false).limit(Level.pick(1, 2));
    }

    @ParameterizedTest
    @Tag("postgresql")
    @Tag("production")
    @MethodSource("drivers")
    void flywayInProduction(boolean usesPgjdbc, @TempDir Path place) throws Exception {
        checkInProduction(1, usesPgjdbc, place);
    }

    @ParameterizedTest
    @Tag("extended")
    @Tag("cluster")
    @Tag("production")
    @MethodSource("drivers")
    void flywayOnThreeNodes(boolean usesPgjdbc, @TempDir Path place) throws Exception {
        checkInProduction(3, usesPgjdbc, place);
    }

    private void checkInProduction(int processes, boolean usesPgjdbc, Path place) throws Exception {
        try (Production production = new Production(place, processes);
                Tenant tenant = production.newDatabase()) {
            String own = tenant.url() + "&dialect=postgresql";
            check("flyway", usesPgjdbc ? tenant.urlOfPort() : own, own, () -> {
                tenant.protect();
                tenant.beginBackup();
            });
            assertThat(tenant.restoreBackups())
                    .hasSize(2)
                    .allSatisfy(tables ->
                            assertThat(tables.containsKey("junk")).isNotEqualTo(tables.containsKey("offers")));
            tenant.protect();
            tenant.checkHistories();
        }
    }

    private void check(String tool, boolean usesPort) throws Exception {
        int port = FreePorts.one();
        try (ServingProcess server = new ServingProcess(
                        FreePorts.one(),
                        folder.resolve("server.log"),
                        List.of("server", "--memory", "--no-auth", "--pg-port=" + port))
                .start("-XX:TieredStopAtLevel=1")
                .awaitReady()) {
            String own = server.url() + "?dialect=postgresql";
            String url = usesPort ? "jdbc:postgresql://127.0.0.1:" + port + "/partita?user=ann" : own;
            check(tool, url, own, () -> {});
        }
    }

    private void check(String tool, String url, String own, Runnable beforeSecond) throws Exception {
        Files.writeString(folder.resolve("V1__first.sql"), FIRST);
        Files.writeString(folder.resolve("log.yaml"), "databaseChangeLog: [" + changeSet("V1__first") + "]");
        migrate(tool, url);
        beforeSecond.run();
        String before = dump(own);

        Files.writeString(folder.resolve("V2__second.sql"), SECOND.replace("LIMIT", "999"));
        Files.writeString(
                folder.resolve("log.yaml"),
                "databaseChangeLog: [" + changeSet("V1__first") + ", " + changeSet("V2__second") + "]");
        assertThatThrownBy(() -> migrate(tool, url)).hasMessageContaining("modest");
        assertThat(dump(own)).contains("junk").isEqualTo(before);

        Files.writeString(folder.resolve("V2__second.sql"), SECOND.replace("LIMIT", "999999"));
        FutureTask<Path> rival = new FutureTask<>(() -> migrate(tool, url));
        new Thread(rival).start();
        beforeSecond.run();
        migrate(tool, url);
        rival.get();
        try (Client client = new Client(own)) {
            assertThat(client.run(ROWS)).containsExactly(rowsOfPostgreSql()).containsExactly("1a500 2b2000");
        }
    }

    private static String changeSet(String name) {
        return "{changeSet: {id: " + name + ", author: ann, changes: [{sqlFile: {path: " + name
                + ".sql, endDelimiter: ';\\n'}}]}}";
    }

    /** Runs a tool in a process of its own, and returns its output. */
    private Path migrate(String tool, String url) throws Exception {
        Path output = Files.createTempFile(folder, tool, ".out");
        List<String> command = tool.equals("alembic")
                ? List.of(
                        "/usr/bin/python3",
                        "src/test/resources/pgclients/with_alembic.py",
                        url.substring("jdbc:".length()),
                        folder.toString())
                : List.of(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Migrator.class.getName(),
                        tool,
                        url,
                        folder.toString());
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.of(
                        "LIQUIBASE_ANALYTICS_ENABLED",
                        "false",
                        "REDGATE_DISABLE_TELEMETRY",
                        "true",
                        "LIQUIBASE_CHANGELOG_LOCK_POLL_RATE",
                        "1"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor()).as(Files.readString(output)).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    private static String dump(String url) throws SQLException {
        try (Client client = new Client(url)) {
            return client.dump();
        }
    }

    private static String rowsOfPostgreSql() throws Exception {
        try (PostgreSqlServer server = PostgreSqlServer.start();
                Connection connection = server.connect("");
                Statement statement = connection.createStatement()) {
            statement.execute(FIRST + SECOND.replace("LIMIT", "999999"));
            ResultSet rows = statement.executeQuery(ROWS);
            rows.next();
            return rows.getString(1);
        }
    }

    /** Its arguments are the tool, the URL and the folder of the scripts. */
    static final class Migrator {
        private Migrator() {}

        public static void main(String[] arguments) throws Exception {
            if (arguments[0].startsWith("flyway")) {
                Flyway flyway = Flyway.configure()
                        .dataSource(arguments[1], null, null)
                        .locations("filesystem:" + arguments[2])
                        .load();
                if (arguments[0].endsWith("repair")) {
                    flyway.repair();
                }
                flyway.migrate();
            } else {
                Scope.child(
                        Scope.Attr.resourceAccessor,
                        new DirectoryResourceAccessor(Path.of(arguments[2])),
                        () -> new CommandScope("update")
                                .addArgumentValue("url", arguments[1])
                                .addArgumentValue("changelogFile", "log.yaml")
                                .execute());
            }
        }
    }
}
