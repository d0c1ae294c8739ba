package io.partita.tck.sql.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.endpoint.Secret;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.ResourcePolicy;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.remote.RemoteItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.access.SignedAuthentication;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.KeyMaker;
import io.partita.engine.server.identity.KeyRecord;
import io.partita.engine.server.identity.LiveIdentities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user who may scan a table keeps the statements that its indexes now serve, and gains no others. */
class RangePoliciesTest {
    private static final String POLICY = """
            {"Version": "2012-10-17", "Statement": [
              {"Effect": "Allow", "Action": ["dynamodb:Describe*", "dynamodb:List*"], "Resource": "*"},
              {"Effect": "Allow", "Action": ["dynamodb:GetItem", "dynamodb:Scan"],
               "Resource": ["arn:aws:dynamodb:*:*:table/staff", "arn:aws:dynamodb:*:*:table/partly", "arn:aws:dynamodb:*:*:table/crowd"]},
              {"Effect": "Deny", "Action": "dynamodb:Scan", "Resource": "arn:aws:dynamodb:*:*:table/staff/index/by_pay"},
              {"Effect": "Deny", "Action": "dynamodb:Scan", "Resource": "arn:aws:dynamodb:*:*:table/crowd/index/by_pay"},
              {"Effect": "Allow", "Action": ["dynamodb:Query", "dynamodb:Scan"], "Resource": "arn:aws:dynamodb:*:*:table/pairs*"},
              {"Effect": "Allow", "Action": "dynamodb:Scan", "Resource": "arn:aws:dynamodb:*:*:table/wide",
               "Condition": {"ForAllValues:StringEquals": {"dynamodb:Attributes": ["id", "age"]},
                             "StringNotEquals": {"dynamodb:Select": "ALL_ATTRIBUTES"}}},
              {"Effect": "Allow", "Action": "dynamodb:Query", "Resource": "arn:aws:dynamodb:*:*:table/own_*r"},
              {"Effect": "Allow", "Action": "dynamodb:*GetItem", "Resource": "arn:aws:dynamodb:*:*:table/own_closed_*"},
              {"Effect": "Deny", "Action": "dynamodb:Scan", "Resource": "arn:aws:dynamodb:*:*:table/pairs/index/by_both"},
              {"Effect": "Deny", "Action": "dynamodb:Scan", "Resource": "arn:aws:dynamodb:*:*:table/partly",
               "Condition": {"StringEquals": {"dynamodb:Select": "ALL_ATTRIBUTES"}}},
              {"Effect": "Deny", "Action": "dynamodb:Scan", "Resource": "arn:aws:dynamodb:*:*:table/partly",
               "Condition": {"ForAnyValue:StringEquals": {"dynamodb:Attributes": ["pay"]}}}]}
            """;

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final KeyRecord ADMIN = new KeyMaker(RANDOM).permanent(Instant.EPOCH);
    private static final KeyRecord READER = new KeyMaker(RANDOM).permanent(Instant.EPOCH);
    private static ItemStore store;
    private static PartitaServer server;
    private static ServerOptions options;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        CredentialsFile file = CredentialsFile.in(directory.resolve("credentials"), null, RANDOM);
        Identities unused = file.change(all -> all.createUser("admin", Instant.EPOCH)
                .attach("admin", "full-access")
                .addKey("admin", ADMIN)
                .putPolicy("own", POLICY)
                .createUser("reader", Instant.EPOCH)
                .attach("reader", "own")
                .addKey("reader", READER));
        store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
        options = ServerOptions.of(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new SignedAuthentication(
                        LiveIdentities.open(file, ServerOptions.ACCOUNT), InstantSource.system(), null));
        server = PartitaServer.open(store, options);
        List.of("staff", "partly", "closed", "crowd", "pairs").forEach(table -> create(table, true));
        assertThat(answer(ADMIN, "driver", "CREATE TABLE wide (id INT PRIMARY KEY, age INT, pay INT)"))
                .isEmpty();
        assertThat(answer(ADMIN, "driver", "CREATE INDEX by_both ON pairs (age, pay, id)"))
                .isEmpty();
        assertThat(answer(ADMIN, "driver", "INSERT INTO crowd SELECT g, g, g FROM GENERATE_SERIES(4, 200) g"))
                .isEmpty();
    }

    private static void create(String table, boolean isOrdered) {
        assertThat(answer(
                        ADMIN,
                        "driver",
                        "CREATE TABLE " + table
                                + " (id INT PRIMARY KEY, age INT, pay INT, INDEX by_age (age), INDEX by_pay (pay)) WITH (ordered = "
                                + isOrdered + ")"))
                .isEmpty();
        assertThat(answer(ADMIN, "driver", "INSERT INTO " + table + " VALUES (1, 40, 7), (2, 30, 8), (3, 20, 9)"))
                .isEmpty();
    }

    @AfterAll
    static void stop() {
        server.close();
        store.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 1   | SELECT * FROM staff WHERE age > 25 ORDER BY age
            40    | SELECT MAX(age) FROM staff
            1 3   | SELECT id FROM staff WHERE id = 1 OR age = 20 ORDER BY id
            2     | SELECT COUNT(*) FROM staff WHERE age = 20 OR pay = 8
            3     | SELECT id FROM partly WHERE age < 25
            2 3   | SELECT id FROM staff WHERE pay > 7 ORDER BY id + 0
            2     | SELECT id FROM pairs WHERE age = 30 AND pay > 7
            3 2   | SELECT id FROM pairs WHERE age IN (20, 30) AND pay > 7 ORDER BY age, pay LIMIT 2
            28000 | SELECT id FROM staff.by_age
            28000 | SELECT * FROM partly WHERE age < 25
            28000 | SELECT id FROM partly ORDER BY pay LIMIT 1
            28000 | SELECT id FROM closed WHERE age < 25
            28000 | SELECT id FROM closed WHERE id = 1 OR age = 20
            """)
    void theRightToScanTheTableSuffices(String expected, String query) {
        assertThat(answer(READER, "driver", query)).isEqualTo(expected);
        assertThat(answer(READER, "server", query)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        500500 | SELECT SUM(age) FROM wide
        10     | SELECT COUNT(*) FROM wide WHERE age % 100 = 0
        500500 | SELECT SUM(a.age) FROM wide a JOIN wide b ON b.age = a.age
            3      | SELECT COUNT(*) FROM wide w WHERE EXISTS (SELECT 1 FROM staff s WHERE s.age = w.age)
            1000   | SELECT COUNT(*) FROM (SELECT age, COUNT(*) FROM wide GROUP BY age) g
            1000   | SELECT age FROM wide ORDER BY age DESC LIMIT 1
            28000  | SELECT SUM(pay) FROM wide
        28000  | SELECT COUNT(*) FROM wide WHERE pay > 5
        28000  | SELECT age % 2, MAX(CASE WHEN pay > 5 THEN age END) FROM wide GROUP BY 1
        28000  | SELECT age FROM wide ORDER BY pay DESC LIMIT 1
        28000  | SELECT * FROM wide WHERE age = 7
        """)
    void cachedColumnsShowNoHiddenAttribute(String expected, String query) {
        for (String execution : List.of("driver", "server")) {
            assertThat(answer(ADMIN, execution, "TRUNCATE wide")).isEmpty();
            assertThat(answer(ADMIN, execution, "INSERT INTO wide SELECT g, g, g FROM GENERATE_SERIES(1, 1000) g"))
                    .isEmpty();
            assertThat(answer(READER, execution, query)).isEqualTo(expected);
            assertThat(answer(ADMIN, execution, "SELECT SUM(id + age + pay) FROM wide"))
                    .isEqualTo("1501500");
            assertThat(answer(READER, execution, query)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"driver", "server"})
    void aDeniedIndexTakesNoPartInARace(String execution) {
        assertThat(answer(READER, execution, "SELECT id FROM crowd WHERE pay > 190 ORDER BY id LIMIT 2"))
                .isEqualTo("191 192");
    }

    @ParameterizedTest
    @CsvSource({"driver", "server"})
    void aConvertedTableKeepsItsResourcePolicy(String execution) {
        String table = "by_" + execution;
        create(table, false);
        store.updateTable(new TableUpdate.SetPolicy(table, ResourcePolicy.OF_TABLE, """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "dynamodb:Scan", "Resource": "arn:aws:dynamodb:*:*:table/%s"}]}
                """.formatted(table), null));

        assertThat(answer(ADMIN, execution, "ALTER TABLE " + table + " SET (ordered = true)"))
                .isEmpty();

        assertThat(answer(READER, execution, "SELECT MAX(id) FROM " + table)).isEqualTo("3");
        assertThat(answer(READER, execution, "EXPLAIN SELECT MAX(id) FROM " + table))
                .contains("IndexRange");
    }

    @ParameterizedTest
    @CsvSource({"driver", "server"})
    void aBetterPlanNeedsNoFurtherPermission(String execution) {
        String table = "own_" + execution;
        assertThat(
                        answer(
                                ADMIN,
                                execution,
                                "CREATE TABLE " + table
                                        + " (a INT, b INT, c INT, pay INT NOT NULL, age INT, PRIMARY KEY (a, b, c), INDEX by_pay (a, pay), INDEX by_age (age))"))
                .isEmpty();
        assertThat(answer(
                        ADMIN,
                        execution,
                        "INSERT INTO " + table + " SELECT 1, g, g, g, g FROM GENERATE_SERIES(1, 200) g"))
                .isEmpty();
        for (int turn = 0; turn < 2; turn++) {
            assertThat(answer(READER, execution, "SELECT b FROM " + table + " WHERE a = 1 AND (b = 3 OR pay = 7)"))
                    .isEqualTo("3 7");
            assertThat(answer(READER, execution, "SELECT b FROM " + table + " WHERE a = 1 AND pay = 7"))
                    .isEqualTo("7");
            assertThat(answer(READER, execution, "SELECT b FROM " + table + " WHERE a = 1 AND age = 99"))
                    .isEqualTo("99");
            assertThat(answer(
                            READER,
                            execution,
                            "SELECT y.pay FROM " + table + " x JOIN " + table
                                    + " y ON (y.a, y.b, y.c) = (x.a, x.b, x.c) WHERE x.a = 1 AND x.b = 5"))
                    .isEqualTo("5");
        }
        assertThat(answer(READER, execution, "SHOW STATISTICS " + table)).isEqualTo("28000");
        assertThat(answer(READER, execution, "SHOW STATISTICS")).isEmpty();
        assertThat(answer(READER, execution, "ANALYZE " + table)).isEmpty();
        assertThat(answer(ADMIN, execution, "SHOW STATISTICS " + table)).startsWith(table);
    }

    @ParameterizedTest
    @CsvSource({"driver", "server"})
    void aJoinLooksUpTheRowsOfATableThatMayNotBeScanned(String execution) {
        String table = "own_closed_" + execution;
        for (String sql : List.of(
                "CREATE TABLE %s (id INT PRIMARY KEY, n INT)",
                "INSERT INTO %s SELECT g, g FROM GENERATE_SERIES(1, 20) g")) {
            assertThat(answer(ADMIN, execution, sql.formatted(table))).isEmpty();
        }
        String join = "SELECT COUNT(*) FROM crowd c JOIN " + table + " o ON o.id = c.age";
        assertThat(answer(READER, execution, join)).isEqualTo("18");
        assertThat(answer(READER, execution, "SELECT SUM(n) FROM " + table + " WHERE id IN (4, NULL, 5)"))
                .isEqualTo("9");
    }

    @Test
    void aServerInFrontOfAnotherLetsItsUsersLockRows() throws IOException, SQLException {
        StoreLocation behind = new StoreLocation.Endpoint(
                List.of(URI.create("http://127.0.0.1:" + server.address().getPort())),
                EndpointOptions.DEFAULT.withCredentials(
                        new Credentials.AccessKey(ADMIN.id(), new Secret(ADMIN.secret()), null)));
        try (ItemStore remote = new RemoteItemStoreProvider().open(behind);
                PartitaServer front = PartitaServer.open(remote, options);
                Connection connection = DriverManager.getConnection(
                        "jdbc:partita://127.0.0.1:" + front.address().getPort() + "?silenceTimeout=60&execution=driver",
                        ADMIN.id(),
                        ADMIN.secret());
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            assertThat(statement
                            .executeQuery("SELECT id FROM staff WHERE id = 1 FOR UPDATE NOWAIT")
                            .next())
                    .isTrue();
            connection.rollback();
        }
    }

    /** The first column of the rows, or the SQLSTATE. */
    private static String answer(KeyRecord key, String execution, String sql) {
        String url =
                "jdbc:partita://127.0.0.1:" + server.address().getPort() + "?silenceTimeout=60&execution=" + execution;
        try (Connection connection = DriverManager.getConnection(url, key.id(), key.secret());
                Statement statement = connection.createStatement()) {
            List<String> values = new ArrayList<>();
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
            return String.join(" ", values);
        } catch (SQLException refusal) {
            return refusal.getSQLState();
        }
    }
}
