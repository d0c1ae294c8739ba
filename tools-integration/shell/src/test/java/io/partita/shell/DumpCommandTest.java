package io.partita.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.jdbc.PartitaConnection;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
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
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ExitCode;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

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
    @Tag("ci")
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
                Collections.nCopies(100_000, 1),
                Collections.nCopies(200_000, false),
                Collections.nCopies(136_000, new BigDecimal("99E+36")),
                List.of("\1".repeat(400_000), Map.of("set", Set.of("a"))));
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

    @ParameterizedTest
    @ValueSource(strings = {"\"public\".\"public\"", "public.public", "public.public.public"})
    void aTableMayBeNamedLikeTheSchema(String column) throws IOException {
        run(
                "sql",
                source,
                "-e",
                "CREATE TABLE public (public INT PRIMARY KEY); COMMENT ON COLUMN " + column
                        + " IS 'open'; CREATE SEQUENCE s OWNED BY public.public.public");

        assertThat(reload("")).contains("IS 'open'", "OWNED BY");
    }

    @Test
    void everyKindOfUniqueConstraintReturns() throws IOException {
        run("sql", source, "-e", """
                CREATE TABLE seats (id INT PRIMARY KEY, a INT, b TEXT, at TIMESTAMP UNIQUE, touched TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
                    CONSTRAINT "a and b" UNIQUE NULLS NOT DISTINCT (a, b), UNIQUE (id, a), UNIQUE (b) NOT ENFORCED) WITH (read_units = 5, write_units = 5);
                ALTER TABLE seats ALTER INDEX a_and_b SET (ordered = false, read_units = 9);
                CREATE UNIQUE INDEX folded ON seats (LOWER(b));
                CREATE TABLE guests (a INT, b TEXT, n INT UNIQUE, FOREIGN KEY (a, b) REFERENCES seats (a, b)) WITH (primary_key = 'none');
                CREATE TABLE notes (id STRING PARTITION KEY, title STRING UNIQUE);
                INSERT INTO seats (id, a, b, at) VALUES (1, 1, 'x', '2026-01-01 10:00'), (2, NULL, '', NULL);
                INSERT INTO guests VALUES (1, 'x', 1);
                INSERT INTO notes VALUE {'id': 'a', 'title': 'b'}""");

        assertThat(reload(""))
                .contains(
                        "\"a and b\"", "UNIQUE (id, a)", "NOT ENFORCED", "read_units = 9", "folded", "UNIQUE (title)");
    }

    @Test
    void whatAnSdkHasWrittenLoadsOrIsNamed() throws Exception {
        Path file = directory.resolve("dump.sql");
        try (ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
                PartitaServer server = PartitaServer.open(
                        store,
                        ServerOptions.of(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE))) {
            String address = "//127.0.0.1:" + server.address().getPort();
            run("sql", address, "-e", """
                    CREATE TABLE owners (id INT PRIMARY KEY, code INT UNIQUE) WITH (constraints = 'sql');
                    CREATE TABLE pets (id INT PRIMARY KEY, code INT REFERENCES owners (code)) WITH (constraints = 'sql');
                    INSERT INTO owners VALUES (1, 7)""");
            writeWithSdk(URI.create("http:" + address));

            assertThat(run("dump", address, "-o", file).errors())
                    .contains("\"pets\" has settings", "tags, deletion protection, a resource policy");
        }

        assertThat(CommandRun.of("sql", copy, "-f", file).errors())
                .contains("23505", "(code) = (7); change or delete the rows");
        assertThat(run("sql", copy, "--format=csv", "-e", "DELETE FROM owners WHERE id = 2 RETURNING id, code")
                        .output())
                .contains("2,7");
        String script = Files.readString(file);
        run("sql", copy, "-e", script.substring(script.indexOf("ALTER TABLE owners")));
        assertThat(run("sql", copy, "--format=csv", "-e", "CHECK TABLE pets").output())
                .contains("(code) = (9)");
    }

    /** Writes a duplicate, an orphan, and settings that SQL does not have. */
    private static void writeWithSdk(URI endpoint) {
        try (DynamoDbClient sdk = DynamoDbClient.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(() -> AwsBasicCredentials.create("any", "any"))
                .build()) {
            Map.of("owners", "7", "pets", "9")
                    .forEach((table, code) -> sdk.putItem(put -> put.tableName(table)
                            .item(Map.of("id", AttributeValue.fromN("2"), "code", AttributeValue.fromN(code)))));
            String arn = sdk.updateTable(update -> update.tableName("pets").deletionProtectionEnabled(true))
                    .tableDescription()
                    .tableArn();
            sdk.tagResource(request -> request.resourceArn(arn)
                    .tags(software.amazon.awssdk.services.dynamodb.model.Tag.builder()
                            .key("team")
                            .value("zoo")
                            .build()));
            String policy = """
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*", "Action": "dynamodb:DeleteItem", "Resource": "%s"}]}""".formatted(arn);
            sdk.putResourcePolicy(request -> request.resourceArn(arn).policy(policy));
        }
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
                "CREATE TABLE gone (id INT PARTITION KEY); CREATE VIEW v AS SELECT id\nFROM gone; DROP TABLE gone");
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
                "INSERT /*+ STORED */ INTO things VALUE ['no Base64'] --> not an item that a dump has encoded",
                "INSERT /*+ STORED */ INTO things VALUE ['AQUB'] --> not an item that a dump has encoded",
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
