package io.partita.faults.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ServingProcess;
import io.partita.tck.fixtures.ThreeNodes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Mirrors of a real server: in this process, and in a cluster whose nodes are killed. */
@Tag("cluster")
@Tag("extended")
@Timeout(400)
final class MirrorProcessesTest {

    private static final String QUICK = "-XX:TieredStopAtLevel=1";
    private static final String SUMS = "SELECT COUNT(*), SUM(n) FROM app";

    private static final String UNITS = "SELECT \"readUnits\" FROM partita_mirrors WHERE name = 'app'";

    @TempDir
    private Path directory;

    private ServingProcess source;

    @BeforeEach
    void startTheSource() throws Exception {
        source = new ServingProcess(
                        FreePorts.one(),
                        directory.resolve("source.log"),
                        List.of(
                                "server",
                                "--no-auth",
                                "--data=" + directory.resolve("source"),
                                "--buckets=" + directory))
                .start(QUICK)
                .awaitReady();
        run(source.url(), "CREATE TABLE app (pk STRING PARTITION KEY, sk STRING SORT KEY) WITH (stream = 'new')");
        run(
                source.url(),
                "INSERT INTO app (pk, sk, n, kind) SELECT 'P#' || i % 50, 'S#' || i, i, 'k' || i % 3 FROM generate_series(1, 3000) g (i)");
        run(source.url(), "CREATE INDEX by_kind ON app (kind STRING)");
    }

    @AfterEach
    void stopTheSource() {
        source.close();
    }

    private String address() {
        return source.url().substring("jdbc:partita:".length());
    }

    private static String run(String url, String text) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            return run(connection, text);
        }
    }

    /** The cells of all rows, with blanks between them. */
    private static String run(Connection connection, String text) throws SQLException {
        List<String> cells = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.execute(text) ? statement.getResultSet() : null) {
            while (rows != null && rows.next()) {
                for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                    cells.add(rows.getString(column));
                }
            }
        }
        return String.join(" ", cells);
    }

    @Test
    void anEmbeddedMirrorAnswersRefusesWritesAndIsDetached() throws Exception {
        String url = "jdbc:partita:file:" + directory.resolve("mirror") + "?mirror=" + address() + "&mirrorTables=app";
        String units;
        try (Connection mirror = DriverManager.getConnection(url)) {
            Eventually.holds(
                    () -> assertThat(run(mirror, "SHOW MIRRORS")).startsWith("app " + address() + " following"));
            assertThat(run(mirror, SUMS)).isEqualTo("3000 4501500");
            assertThat(run(mirror, "EXPLAIN SELECT n FROM app WHERE kind = 'k1'"))
                    .contains("by_kind");
            run(mirror, "CREATE VIEW firsts AS SELECT sk, n FROM app WHERE pk = 'P#1'");
            run(mirror, "CREATE INDEX by_n ON app (n NUMBER)");
            run(mirror, "CREATE TABLE notes (n INT PRIMARY KEY)");
            run(source.url(), "DELETE FROM app WHERE pk = 'P#1' AND n > 1");
            Eventually.holds(
                    () -> assertThat(run(mirror, "SELECT * FROM firsts")).isEqualTo("S#1 1"));

            units = run(mirror, UNITS);
            mirror.setAutoCommit(false);
            mirror.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            run(mirror, "INSERT INTO notes SELECT n FROM app WHERE n = 2");
            mirror.commit();
            mirror.setAutoCommit(true);
            for (String change : List.of(
                    "INSERT INTO app VALUE {'pk': 'a', 'sk': 'b'}",
                    "UPDATE app SET n = 0 WHERE pk = 'P#2'",
                    "DELETE FROM app WHERE pk = 'P#1' AND sk = 'S#1'",
                    "TRUNCATE app",
                    "ALTER TABLE app RENAME TO other",
                    "ALTER TABLE app ADD CHECK (n > 0)",
                    "ALTER TABLE app SET (ttl = 'n')",
                    "DROP TABLE partita_mirrors")) {
                assertThatThrownBy(() -> run(mirror, change)).as(change).hasMessageContaining("is a mirror of");
            }
        }
        try (Connection mirror = DriverManager.getConnection(url)) {
            assertThat(run(mirror, "SELECT n FROM notes")).isEqualTo("2");
            run(source.url(), "INSERT INTO app VALUE {'pk': 'P#1', 'sk': 'last', 'n': 7}");
            run(mirror, "ALTER TABLE app DETACH MIRROR");
            assertThat(run(mirror, UNITS)).as("a restart scans nothing").isEqualTo(units);
            run(mirror, "UPDATE app SET n = n + 1 WHERE pk = 'P#1' AND sk = 'last'");
            assertThat(run(mirror, "SELECT SUM(n) FROM firsts")).isEqualTo("9");
            assertThat(run(mirror, "SHOW MIRRORS")).contains("detached");
        }
    }

    @Test
    void aMistakeFailsTheConnectionWithItsCure() throws Exception {
        run(source.url(), "CREATE TABLE quiet (pk STRING PARTITION KEY)");
        run(source.url(), "CREATE TABLE keyless (n INT) WITH (stream = 'new')");
        run("jdbc:partita:mem:taken", "CREATE TABLE app (n INT PRIMARY KEY)");
        Map.of(
                        "mem:?mirrorTables=quiet",
                        "SET (stream = 'new')",
                        "mem:?mirrorTables=nothing",
                        "nothing of " + address() + " cannot be mirrored",
                        "mem:?mirrorTables=keyless",
                        "hidden keys",
                        "mem:taken?mirrorTables=app",
                        "that is no mirror",
                        "mem:?mirrorMaxLag=5",
                        "needs both properties")
                .forEach((url, cure) -> assertThatThrownBy(
                                () -> run("jdbc:partita:" + url + "&mirror=" + address(), "SELECT 1"))
                        .hasMessageContaining(cure));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DYNAMODB_JSON", "ION"})
    void aTableMovesByAnExportAndAnSdkGoesOn(String format) throws Exception {
        Path bucket = Files.createDirectory(directory.resolve("bucket"));
        run(source.url(), "ALTER TABLE app SET (pitr = true)");
        String export;
        try (DynamoDbClient sdk = sdk(source)) {
            String table = sdk.describeTable(request -> request.tableName("app"))
                    .table()
                    .tableArn();
            export = sdk.exportTableToPointInTime(request ->
                            request.tableArn(table).s3Bucket("bucket").exportFormat(format))
                    .exportDescription()
                    .exportArn();
            Eventually.holds(() -> assertThat(sdk.describeExport(request -> request.exportArn(export))
                            .exportDescription()
                            .exportStatusAsString())
                    .isEqualTo("COMPLETED"));
        }
        run(source.url(), "DELETE FROM app WHERE pk = 'P#1' AND n > 1");
        Path folder = bucket.resolve("AWSDynamoDB").resolve(export.substring(export.lastIndexOf('/') + 1));
        List<String> options = List.of(
                "server",
                "--no-auth",
                "--memory",
                "--mirror=" + address(),
                "--mirror-table=app",
                "--mirror-export=app=" + folder);
        try (ServingProcess mirror = new ServingProcess(FreePorts.one(), directory.resolve("log"), options)
                        .start(QUICK)
                        .awaitReady();
                DynamoDbClient sdk = sdk(mirror)) {
            assertThat(run(mirror.url(), SUMS)).isEqualTo(run(source.url(), SUMS));
            assertThat(run(mirror.url(), UNITS)).isEqualTo("0");
            run(mirror.url(), "ALTER TABLE app DETACH MIRROR");
            sdk.putItem(request -> request.tableName("app")
                    .item(Map.of(
                            "pk",
                            AttributeValue.fromS("a"),
                            "sk",
                            AttributeValue.fromS("b"),
                            "kind",
                            AttributeValue.fromS("new"))));
            assertThat(run(mirror.url(), "SELECT pk FROM app WHERE kind = 'new'"))
                    .isEqualTo("a");
        }
    }

    private static DynamoDbClient sdk(ServingProcess server) {
        return DynamoDbClient.builder()
                .endpointOverride(URI.create(server.url().replace("jdbc:partita:", "http:")))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")))
                .build();
    }

    @Test
    void anotherNodeGoesOnAfterEachOneWasKilled() throws Exception {
        try (ThreeNodes cluster =
                ThreeNodes.in(directory, i -> List.of("--no-auth", "--mirror=" + address(), "--mirror-table=app"))) {
            List<ServingProcess> nodes = cluster.nodes();
            for (ServingProcess node : nodes) {
                node.start(QUICK);
            }
            cluster.awaitReady();
            for (int killed = 0; killed < nodes.size(); killed++) {
                String other = nodes.get((killed + 1) % nodes.size()).url();
                run(source.url(), "UPDATE app SET n = n + 1 WHERE pk = 'P#2'");
                nodes.get(killed).close();
                run(source.url(), "DELETE FROM app WHERE pk = 'P#1" + killed + "'");
                String sums = run(source.url(), SUMS);
                Eventually.holds(() -> assertThatCode(
                                () -> assertThat(run(other, SUMS)).isEqualTo(sums))
                        .doesNotThrowAnyException());
                assertThatThrownBy(() -> run(other, "DELETE FROM app WHERE pk = 'P#3' AND sk = 'S#3'"))
                        .hasMessageContaining("is a mirror of");
                nodes.get(killed).start(QUICK).awaitReady();
            }
            assertThat(nodes.get(0).metric("partita_mirror_ready")).isOne();
            run(nodes.get(0).url() + "?execution=driver", "ALTER TABLE app DETACH MIRROR");
            run(nodes.get(1).url(), "DELETE FROM app WHERE pk = 'P#3' AND sk = 'S#3'");
        }
    }
}
