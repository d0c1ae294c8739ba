package io.partita.tck.sql.preservation;

import static io.partita.tck.sql.preservation.Answers.attempt;
import static io.partita.tck.sql.preservation.Answers.run;
import static io.partita.tck.sql.preservation.Installation.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.ReleasedJar;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.KeyType;
import software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType;

/** Jobs, journals, copies and samples are open only to the users of their tables. */
@Tag("ci")
@Timeout(300)
class DerivedRightsTest {
    private static final String DENIED = "!28000";
    private static final String MANUAL = String.join(
            ",",
            statement("Allow", "ListTables", "*"),
            statement("Allow", "*", "*.own* *partita_journal_* *partita_next_* *partita_former_* *pg_temp_*"),
            statement("Allow", "CreateTable DescribeTable GetItem PutItem Scan DeleteTable", "*partita_job_*"));
    private static final String FIRST_ROW = """
            {"Effect": "Allow", "Action": "dynamodb:*Item", "Resource": "arn:aws:dynamodb:*:*:table/*.pay",
             "Condition": {"ForAllValues:StringEquals": {"dynamodb:LeadingKeys": ["1"]}}}""";
    private static final String READS = statement("Allow", "Describe* List* *GetItem Query Scan", "*");

    private static Installation server;
    private static Driver released;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = new Installation(
                "",
                directory,
                Map.of(
                        "ann",
                        MANUAL,
                        "tenant",
                        MANUAL + "," + FIRST_ROW + "," + statement("Allow", "DescribeTable", "*.pay"),
                        "reader",
                        MANUAL + "," + READS,
                        "barred",
                        READS + "," + statement("Deny", "*", "*.pay"),
                        "clerk",
                        READS + "," + statement("Allow", "*Item", "*"),
                        "leaver",
                        READS,
                        "blind",
                        statement("Deny", "*GetItem Query Scan", "tickets tickets/*")));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** The loader stays open, because the threads of a driver outlive its connections. */
    private static synchronized Driver released() throws Exception {
        if (released == null) {
            released = new URLClassLoader(
                            new URL[] {
                                Path.of(ReleasedJar.of(ReleasedJar.LAST))
                                        .toUri()
                                        .toURL()
                            },
                            ClassLoader.getPlatformClassLoader())
                    .loadClass("io.partita.jdbc.PartitaDriver")
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
        }
        return released;
    }

    private static Connection connect(String user, String way, String prefix) throws Exception {
        String properties = "dialect=postgresql&tablePrefix=" + prefix + ".&execution=";
        return way.equals("released")
                ? released().connect(server.url(user, properties + "driver"), new Properties())
                : server.connect(user, properties + way);
    }

    private static void fill(Connection connection, String table) throws Exception {
        run(
                connection,
                "CREATE TABLE " + table + " (id INT PRIMARY KEY, n INT)",
                "INSERT INTO " + table + " VALUES (1, 10), (2, 20)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "driver", "released"})
    void aJobFollowsItsTable(String way) throws Exception {
        try (Connection admin = connect("admin", way, way)) {
            fill(admin, "pay");
            run(admin, "UPDATE /*+ JOB(bonus) */ pay SET n = 4711");
            for (String user : List.of("ann", "tenant", "barred")) {
                try (Connection other = connect(user, way, way)) {
                    assertThat(run(other, "SHOW JOBS")).isEmpty();
                    for (String sql : List.of(
                            "SHOW JOB bonus", "UNDO JOB bonus", "DROP JOB bonus", "SELECT * FROM partita_job_bonus")) {
                        assertThat(attempt(other, sql)).as(user + ": " + sql).startsWith(DENIED);
                    }
                }
            }
            try (Connection reader = connect("reader", way, way);
                    Connection tenant = connect("tenant", way, way)) {
                assertThat(run(reader, "SHOW JOBS")).contains("4711");
                assertThat(attempt(reader, "DROP JOB bonus")).startsWith(DENIED);
                assertThat(attempt(reader, "UNDO JOB bonus")).startsWith(DENIED);
                assertThat(run(tenant, "UPDATE /*+ JOB(mine) */ pay SET n = 5 WHERE id = 1", "SHOW JOBS"))
                        .startsWith("mine");
                assertThat(run(tenant, "UNDO JOB mine")).isEqualTo("#1");
                run(tenant, "DROP JOB mine");
            }
            assertThat(run(admin, "UNDO JOB bonus", "SELECT SUM(n) FROM pay")).isEqualTo("30");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "driver", "released"})
    void theGrantsOfTheManualServeTheOwnTables(String way) throws Exception {
        try (Connection ann = connect("ann", way, "manual" + way)) {
            fill(ann, "own");
            run(
                    ann,
                    "DELETE /*+ JOB(gone) */ FROM own",
                    "SHOW JOB gone",
                    "UNDO JOB gone",
                    "ALTER TABLE own ALTER id TYPE TEXT");
            run(
                    ann,
                    "BEGIN",
                    "CREATE TABLE own2 (id TEXT PRIMARY KEY, n INT UNIQUE)",
                    "CREATE TEMP TABLE w AS SELECT * FROM own",
                    "INSERT INTO own2 SELECT * FROM w",
                    "DROP TABLE own",
                    "COMMIT");
            assertThat(run(
                            ann,
                            "BEGIN",
                            "ALTER TABLE own2 RENAME TO own3",
                            "UPDATE own3 SET n = n + 1",
                            "COMMIT",
                            "DROP JOB gone",
                            "SELECT SUM(n) FROM own3"))
                    .isEqualTo("32");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "driver", "released"})
    void aJobCannotBeTurnedToAnotherTableOrUser(String way) throws Exception {
        try (Connection admin = connect("admin", way, "again" + way);
                Connection tenant = connect("tenant", way, "again" + way)) {
            fill(admin, "pay");
            assertThat(attempt(tenant, "UPDATE /*+ JOB(fix) */ pay SET n = 1 / (n - 10) WHERE id = 1"))
                    .startsWith("!22012");
            assertThat(attempt(tenant, "UPSERT INTO partita_job_fix (\"position\", \"table\") VALUES (0, 'secret')"))
                    .startsWith(DENIED);
            assertThat(run(tenant, "SHOW JOBS")).contains("preparing");

            assertThat(run(admin, "UPDATE /*+ JOB(fix) */ pay SET n = 0")).isEqualTo("#2");
            assertThat(attempt(tenant, "SHOW JOB fix")).startsWith(DENIED);
        }
    }

    @Test
    void theRowsOfAMigrationFollowTheirTable() throws Exception {
        List<String> answers = new ArrayList<>();
        try (Connection admin = connect("admin", "driver", "key");
                Statement migration = admin.createStatement()) {
            fill(admin, "pay");

            ProgressStages.follow(
                    migration,
                    stage -> server.sdk().listTablesPaginator().tableNames().stream()
                            .filter(table -> table.startsWith("key.partita_next"))
                            .forEach(table -> answers.addAll(answersToStrangers(table))));
            migration.execute("ALTER TABLE pay ALTER id TYPE TEXT");
            assertThat(answers).isNotEmpty().allMatch(answer -> answer.contains("not authorized"));
            assertThat(run(admin, "SELECT SUM(n) FROM pay")).isEqualTo("30");
        }
    }

    /** Release 0.5.0 may have left one, with the rows of any table. */
    @Test
    void aJournalNeedsTheRightsOnEveryTable() throws Exception {
        String journal = "left.partita_journal_0123abcd";
        try (Connection admin = connect("admin", "driver", "left")) {
            fill(admin, "pay");
            server.sdk()
                    .createTable(table -> table.tableName(journal)
                            .billingMode(BillingMode.PAY_PER_REQUEST)
                            .attributeDefinitions(AttributeDefinition.builder()
                                    .attributeName("position")
                                    .attributeType(ScalarAttributeType.N)
                                    .build())
                            .keySchema(KeySchemaElement.builder()
                                    .attributeName("position")
                                    .keyType(KeyType.HASH)
                                    .build()));

            assertThat(answersToStrangers(journal)).allMatch(answer -> answer.contains("not authorized"));
            assertThat(server.sdk().scan(scan -> scan.tableName(journal)).count())
                    .isZero();
        }
    }

    private static List<String> answersToStrangers(String table) {
        List<String> answers = new ArrayList<>();
        for (String user : List.of("ann", "tenant", "barred")) {
            try (DynamoDbClient sdk = server.sdkOf(user)) {
                answers.add(String.valueOf(catchThrowable(() -> sdk.scan(scan -> scan.tableName(table)))));
                answers.add(String.valueOf(catchThrowable(() -> sdk.deleteTable(drop -> drop.tableName(table)))));
            }
        }
        return answers;
    }

    @Test
    void aStatementThatNeedsAForkNamesTheMissingRights() throws Exception {
        try (Connection admin = connect("admin", "server", "large");
                Connection clerk = connect("clerk", "server", "large")) {
            fill(admin, "pay");

            assertThat(attempt(clerk, "INSERT INTO pay SELECT g, g FROM generate_series(3, 100100) g"))
                    .startsWith("!54P04")
                    .contains("could also create, alter and drop");
            assertThat(run(clerk, "SELECT count(*) FROM pay")).isEqualTo("2");
        }
    }

    @Test
    void aSampleEndsWithTheRightToRead() throws Exception {
        String explain = "EXPLAIN SELECT * FROM tickets WHERE state = 'urgent'";
        String view = "SELECT n_distinct FROM pg_stats WHERE tablename = 'tickets'";
        try (Connection admin = server.connect("admin", "");
                Connection port = server.connectToPort("leaver", 0, "");
                Connection driver = server.connect("leaver", "dialect=postgresql&execution=driver")) {
            run(
                    admin,
                    "CREATE TABLE tickets (id INT PRIMARY KEY, state TEXT)",
                    "CREATE INDEX by_state ON tickets (state)",
                    "INSERT INTO tickets SELECT g, CASE WHEN g <= 137 THEN 'urgent' ELSE 'done' END FROM generate_series(1, 900) g",
                    "ANALYZE tickets");
            for (Connection leaver : List.of(port, driver)) {
                assertThat(run(leaver, explain)).contains("137");
                assertThat(run(leaver, view)).isNotEmpty();
            }
            server.succeed(
                    "policy", "attach", "blind", "leaver", "--credentials=" + server.directory.resolve("credentials"));
            Eventually.holds(() -> assertThat(attempt(port, "SELECT * FROM tickets WHERE id = 1"))
                    .startsWith("!42501"));
            assertThat(run(port, explain)).doesNotContain("137");
            assertThat(run(port, view)).isEmpty();
            assertThat(run(driver, view)).isEmpty();
            assertThat(run(driver, explain)).doesNotContain("137");
        }
    }
}
