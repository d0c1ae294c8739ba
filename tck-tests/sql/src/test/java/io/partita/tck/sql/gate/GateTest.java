package io.partita.tck.sql.gate;

import static io.partita.tck.sql.gate.Clients.deleteOf;
import static io.partita.tck.sql.gate.Clients.item;
import static io.partita.tck.sql.gate.Clients.putOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.protocol.Authentication;
import io.partita.planner.catalog.constraint.PendingChange;
import io.partita.planner.catalog.constraint.RestoredRules;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.tck.sql.golden.home.ClusterHome;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes of the protocol and expiry keep the rules of SQL tables. */
@Tag("ci")
class GateTest {
    private static final String DONE = "{}";
    private static final String ALWAYS = " WITH (constraints = 'always')";
    private static final String ONLY_SQL = " WITH (constraints = 'sql')";

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final PartitaServer server = Clients.serve(store, Authentication.NONE);
    private final Clients clients = new Clients(Clients.url(server));

    @AfterEach
    void stop() {
        clients.close();
        server.close();
        store.close();
    }

    private Stream<String> guardTables() {
        return store.listTables().stream().filter(GuardOwners::isGuardTable);
    }

    private long guards() {
        return guardTables()
                .mapToLong(table -> store.count(table, null, true).orElseThrow())
                .sum();
    }

    private static void family(Clients at, String action) {
        at.run(
                "CREATE TABLE owners (id INT PRIMARY KEY, mail VARCHAR(5) UNIQUE, ends BIGINT) WITH (constraints = 'always', ttl = ends, stream = 'keys')",
                "CREATE TABLE pets (id INT PRIMARY KEY, boss INT REFERENCES owners ON DELETE " + action
                        + ", age INT NOT NULL CHECK (age >= 0))" + ALWAYS,
                "INSERT INTO owners (id, mail) VALUES (1, 'a')",
                "INSERT INTO pets VALUES (1, 1, 1)");
    }

    @Test
    void anIndexFindsWhatTheProtocolWrote() {
        clients.run(
                "CREATE TABLE items (id INT PRIMARY KEY, a INT, b INT, c INT, d DATE UNIQUE)" + ONLY_SQL,
                "CREATE INDEX abc ON items (a, b, c)",
                "CREATE INDEX ratio ON items ((a / b))",
                "INSERT INTO items VALUES (1, 1, 1, 1, NULL)");
        assertThat(List.of(
                        clients.put("items", "id=2 a=1 b=1 c=2"),
                        clients.update("items", 1, "SET c = :v", ":v=9"),
                        clients.put("items", "id=3 a=1 b=0 c=x d=never")))
                .containsOnly(DONE);

        assertThat(clients.sql("SELECT id FROM items WHERE a = 1 AND b = 1 ORDER BY c"))
                .isEqualTo("2 1");
        assertThat(clients.sql("SELECT id FROM items WHERE a = 1 AND b = 1 AND c = 9"))
                .isEqualTo("1");
        assertThat(clients.sql("SELECT id FROM items WHERE a = 1 AND b = 0")).isEqualTo("3");
        clients.run("DELETE FROM items WHERE id = 3");
    }

    @Test
    void answersAreThoseOfATableWithoutRules() {
        compareAnswers(clients);
    }

    @Test
    @Tag("cluster")
    @Tag("extended")
    void inACluster(@TempDir Path directory) throws Exception {
        ClusterHome cluster = new ClusterHome(directory, 4);
        try (Clients nodes = new Clients(cluster.open())) {
            compareAnswers(nodes);
            expire(nodes);
        } finally {
            cluster.stop();
        }
    }

    private static void compareAnswers(Clients at) {
        at.run(
                "CREATE TABLE ruled (id INT PRIMARY KEY, m INT, n INT, CONSTRAINT by_m UNIQUE (m))",
                "CREATE TABLE plain (id INT PRIMARY KEY, m INT, n INT, INDEX by_m (m))");
        String add = "'TableName':'@','Key':" + item("id=1")
                + ",'UpdateExpression':'ADD m :v, n :v','ExpressionAttributeValues':" + item(":v=1");
        String insert = "{'TableName':'@','Item':" + item("id=2 m=50")
                + ",'ConditionExpression':'attribute_not_exists(id)','ReturnValuesOnConditionCheckFailure':'ALL_OLD'}";
        String both =
                "'TransactItems':[{'Update':{" + add + "}},{'Put':" + insert + "}],'ReturnConsumedCapacity':'TOTAL'}";
        List<String> requests = new ArrayList<>();
        for (ReturnValues values : ReturnValues.values()) {
            requests.add("UpdateItem {" + add + ",'ReturnConsumedCapacity':'INDEXES','ReturnValues':'" + values + "'}");
        }
        requests.addAll(List.of(
                "TransactWriteItems {'ClientRequestToken':'@'," + both,
                "TransactWriteItems {'ClientRequestToken':'@'," + both,
                "TransactWriteItems {'ClientRequestToken':'@'," + both.replace("50", "51"),
                "TransactWriteItems {" + both,
                "TransactWriteItems {'TransactItems':[{'Put':" + putOf("@", "id=x") + "},{'Put':" + insert + "}]}",
                "TransactWriteItems {'TransactItems':["
                        + IntStream.range(100, 200)
                                .mapToObj(id -> "{'Put':" + putOf("@", "id=" + id + " m=" + id) + "}")
                                .collect(Collectors.joining(","))
                        + "]}",
                "PutItem " + insert,
                "PutItem " + putOf("@", "m=1"),
                "PutItem " + putOf("@", "id=3 m=text"),
                "UpdateItem {" + add.replace("ADD m :v, n :v", "SET m = gone + :v") + "}",
                "UpdateItem {" + add.replace("ADD m :v, n :v", "SET id = :v") + "}",
                "UpdateItem {'TableName':'@','Key':" + item("id=7")
                        + ",'UpdateExpression':'REMOVE m','ReturnValues':'ALL_NEW'}",
                "BatchWriteItem {'ReturnConsumedCapacity':'TOTAL','RequestItems':{'@':[{'PutRequest':{'Item':"
                        + item("id=4 m=50") + "}},{'DeleteRequest':{'Key':" + item("id=2") + "}}]}}",
                "ExecuteStatement {'Statement':'INSERT INTO @ VALUE {`id`: 1}'}",
                "ExecuteStatement {'Statement':'UPDATE @ SET m = m + 1 WHERE id = 1 RETURNING MODIFIED NEW *'}",
                "ExecuteTransaction {'TransactStatements':[{'Statement':'EXISTS(SELECT * FROM @ WHERE id = 1 AND n > 0)'},{'Statement':'INSERT INTO @ VALUE {`id`: 4}'}]}",
                "DeleteItem {'TableName':'@','Key':" + item("id=1") + ",'ReturnValues':'ALL_OLD'}",
                "DeleteItem " + deleteOf("@", 1)));
        for (String request : requests) {
            String[] parts = request.split(" ", 2);
            // The attributes of an item have no order.
            Function<String, String[]> answer = table -> at.send(parts[0], parts[1].replace("@", table))
                    .replace(table, "@")
                    .replace(":{'N':", "=")
                    .split("[{},]+");
            assertThat(answer.apply("ruled")).as(request).containsExactlyInAnyOrder(answer.apply("plain"));
        }
        assertThat(at.sql("SELECT * FROM ruled ORDER BY id"))
                .isEqualTo(at.sql("SELECT * FROM plain ORDER BY id"))
                .contains("199");
    }

    @ParameterizedTest
    @CsvSource({"SELECT 1, false", "SELECT 1, true", "CHECK TABLE users, false", "CHECK TABLE users, true"})
    void aDuplicateIsStoredAndInheritsTheGuard(String meanwhile, boolean isOrdered) {
        clients.run(
                "CREATE TABLE users (id INT PRIMARY KEY, mail TEXT UNIQUE)" + ONLY_SQL,
                "ALTER INDEX users_mail_key SET (ordered = " + isOrdered + ")");
        IntStream.rangeClosed(1, 4)
                .forEach(id ->
                        assertThat(clients.put("users", "id=" + id + " mail=a")).isEqualTo(DONE));
        clients.run(meanwhile);
        for (Runnable leave : List.<Runnable>of(
                () -> clients.delete("users", 3),
                () -> clients.run("DELETE FROM users WHERE id = 1"),
                () -> clients.put("users", "id=2"),
                () -> clients.delete("users", 4))) {
            assertThat(clients.sql("INSERT INTO users VALUES (9, 'a')")).startsWith("!23505");
            leave.run();
        }
        Clients.eventually(() -> assertThat(guards()).isZero());
        clients.run("INSERT INTO users VALUES (9, 'a')");
    }

    @Test
    void anOrphanIsStoredAndLinked() {
        clients.run(
                "CREATE TABLE owners (id INT PRIMARY KEY)" + ONLY_SQL,
                "CREATE TABLE pets (id INT PRIMARY KEY, boss INT REFERENCES owners)" + ONLY_SQL);
        assertThat(List.of(clients.put("pets", "id=1 boss=1"), clients.put("owners", "id=1")))
                .containsOnly(DONE);
        assertThat(clients.sql("DELETE FROM owners")).startsWith("!23503");
        assertThat(clients.delete("owners", 1)).isEqualTo(DONE);
        store.deleteTable("owners");
        assertThat(clients.delete("pets", 1)).isEqualTo(DONE);
        assertThat(guards()).isZero();
    }

    @Test
    void alwaysRefusesWhatBreaksAConstraint() {
        family(clients, "RESTRICT");
        assertThat(clients.put("owners", "id=2 mail=a")).contains("ValidationException", "owners_mail_key", "23505");
        assertThat(clients.put("owners", "id=2 mail=toolong")).contains("VARCHAR(5)");
        assertThat(clients.put("pets", "id=2 boss=2 age=1")).contains("pets_boss_fkey");
        assertThat(clients.put("pets", "id=2")).contains("NOT NULL");
        assertThat(clients.update("pets", 1, "ADD age :v", ":v=-78"))
                .contains("pets_age_check")
                .doesNotContain("77");
        assertThat(clients.delete("owners", 1)).contains("23503");
        assertThat(clients.send(
                        "TransactWriteItems",
                        "{'TransactItems':[{'Put':" + putOf("pets", "id=2 boss=2 age=1") + "},{'Put':"
                                + putOf("owners", "id=2") + "}]}"))
                .isEqualTo(DONE);
        try (Clients partiql = new Clients(Clients.url(server) + "?dialect=partiql")) {
            assertThat(partiql.sql("INSERT INTO pets VALUE {'id': 3}")).startsWith("!23502");
            assertThat(partiql.sql("UPDATE pets REMOVE age WHERE id = 1")).startsWith("!23502");
        }
        assertThat(clients.sql("CHECK TABLE owners") + clients.sql("CHECK TABLE pets"))
                .isEmpty();

        assertThat(clients.sql("SHOW CREATE TABLE pets")).contains("constraints = 'always'");
        clients.run("ALTER TABLE pets SET (constraints = 'sql')");
        assertThat(clients.put("pets", "id=3 boss=9")).isEqualTo(DONE);
    }

    @Test
    void aCascadeReachesARowOfTheSameTransaction() {
        family(clients, "SET NULL");
        assertThat(clients.send(
                        "TransactWriteItems",
                        "{'TransactItems':[{'Put':" + putOf("pets", "id=1 boss=1 age=5") + "},{'Delete':"
                                + deleteOf("owners", 1) + "}]}"))
                .isEqualTo(DONE);
        assertThat(clients.sql("SELECT * FROM pets")).isEqualTo("1|null|5");
        assertThat(guards()).isZero();
    }

    @Test
    void enumsGeneratedColumnsAndDeferredKeysAreKept() {
        clients.run(
                "CREATE TYPE mood AS ENUM ('sad', 'glad')",
                "CREATE TABLE items (id INT PRIMARY KEY, m mood, n INT, part INT GENERATED ALWAYS AS (12 / n) STORED NOT NULL UNIQUE, boss INT REFERENCES items DEFERRABLE INITIALLY DEFERRED)"
                        + ALWAYS);
        assertThat(List.of(clients.put("items", "id=1 m=sad n=2"), clients.update("items", 1, "ADD n :v", ":v=1")))
                .containsOnly(DONE);
        assertThat(clients.sql("SELECT id FROM items WHERE part = 4")).isEqualTo("1");
        for (String row : List.of("id=2 n=3", "id=2 n=0", "id=2 n=1 m=odd", "id=2 n=1 boss=9")) {
            assertThat(clients.put("items", row)).as(row).contains("ValidationException");
        }

        clients.run("ALTER TABLE items SET (constraints = 'sql')");
        assertThat(clients.update("items", 1, "SET n = :v", ":v=0")).isEqualTo(DONE);
        assertThat(clients.sql("SELECT id FROM items WHERE part = 4")).isEmpty();
    }

    @Test
    void expiryCascades() {
        expire(clients);
        assertThat(guards()).isZero();
        try (Clients embedded = new Clients("jdbc:partita:mem:gate?tablePrefix=shop_")) {
            expire(embedded);
        }
    }

    private static void expire(Clients at) {
        family(at, "CASCADE");
        at.run(
                "INSERT INTO pets SELECT n, 1, 1 FROM GENERATE_SERIES(2, 150) AS g(n)",
                "UPDATE owners SET ends = " + (Instant.now().getEpochSecond() - 600));
        Clients.eventually(() -> assertThat(at.sql("SELECT expired FROM CHANGES(owners) WHERE kind = 'REMOVE'"))
                .isEqualTo("true"));
        Clients.eventually(() -> assertThat(at.sql("SELECT id FROM pets")).isEmpty());
    }

    @Test
    void aReferencedRowExpiresAfterItsChildren() {
        family(clients, "RESTRICT");
        clients.run(
                "INSERT INTO owners (id) VALUES (2)",
                "UPDATE owners SET ends = " + (Instant.now().getEpochSecond() - 600));
        Clients.eventually(
                () -> assertThat(clients.sql("SELECT id FROM owners")).isEqualTo("1"));
        clients.delete("pets", 1);
        Clients.eventually(
                () -> assertThat(clients.sql("SELECT id FROM owners")).isEmpty());
    }

    @Test
    void aPackedKeyAgreesWithItsColumns() {
        clients.run(
                "CREATE TABLE wide (a INT, b INT, c INT, m INT UNIQUE, PRIMARY KEY (a, b, c))" + ALWAYS,
                "INSERT INTO wide VALUES (1, 2, 3, 4)");
        String put = clients.send("Scan", "{'TableName':'wide'}")
                .replaceAll(".*\\[(.*)].*", "{'TableName':'wide','Item':$1}");
        assertThat(clients.send("PutItem", put.replace("'3'", "'9'"))).contains("is made of b, c");
        assertThat(clients.send("PutItem", put.replace("'4'", "'5'"))).isEqualTo(DONE);
        assertThat(clients.sql("INSERT INTO wide VALUES (1, 1, 1, 5)")).startsWith("!23505");

        clients.run("ALTER TABLE wide SET (constraints = 'sql')");
        assertThat(clients.send("PutItem", put.replace("'3'", "'9'"))).isEqualTo(DONE);
        assertThat(clients.sql("SELECT * FROM wide")).isEqualTo("1|2|9|4");
        assertThat(clients.sql("INSERT INTO wide VALUES (1, 1, 1, 4)")).startsWith("!23505");
    }

    @Test
    void theLimitsOfSizeApplyToWhatTheClientSends() {
        clients.run(
                "CREATE TABLE items (id INT PRIMARY KEY, a INT, t TEXT)" + ONLY_SQL,
                "CREATE INDEX twice ON items ((a * 2))");
        String text = "x".repeat(400 * 1024 - 10);
        assertThat(List.of(
                        clients.send("PutItem", putOf("items", "id=1 a=1 t=@").replace("@", text)),
                        clients.update("items", 1, "SET a = :v", ":v=2"),
                        clients.update("items", 1, "SET t = :v", ":v=short")))
                .containsOnly(DONE);
        assertThat(clients.sql("SELECT id FROM items WHERE a * 2 = 4")).isEqualTo("1");

        String puts = IntStream.range(0, 11)
                .mapToObj(id -> "{'Put':" + putOf("items", "id=" + id + " t=@").replace("@", text) + "}")
                .collect(Collectors.joining(","));
        assertThat(clients.send("TransactWriteItems", "{'TransactItems':[" + puts + "]}"))
                .contains("cannot exceed 4MB");
    }

    @Test
    void aPrefixARenameAndLostGuardsChangeNothing() {
        try (Clients shop = new Clients(Clients.url(server) + "?tablePrefix=shop_")) {
            family(shop, "CASCADE");
            shop.run("ALTER TABLE owners RENAME TO people");
            guardTables().forEach(store::deleteTable);
            assertThat(clients.put("shop_people", "id=2 mail=a")).contains("23505");
            assertThat(clients.delete("shop_people", 1)).isEqualTo(DONE);
            assertThat(shop.sql("SELECT id FROM pets")).isEmpty();
        }
    }

    @Test
    void aRestoredTableGetsItsOwnGuards() {
        clients.run(
                "CREATE TABLE users (id SERIAL PRIMARY KEY, mail TEXT UNIQUE)" + ALWAYS,
                "INSERT INTO users (mail) VALUES ('a')");
        String backup = clients.send("CreateBackup", "{'TableName':'users','BackupName':'night'}")
                .replaceAll(".*('BackupArn':'[^']*').*", "$1");
        Clients.eventually(() ->
                assertThat(clients.send("DescribeBackup", "{" + backup + "}")).contains("AVAILABLE"));
        clients.send("RestoreTableFromBackup", "{'TargetTableName':'saved'," + backup + "}");
        Clients.eventually(() -> assertThat(clients.put("saved", "id=2 mail=a")).contains("23505"));
        assertThat(List.of(clients.put("saved", "id=2 mail=b"), clients.put("users", "id=3 mail=b")))
                .containsOnly(DONE);
    }

    /** Leaves the change of a client that has died before its first step. */
    private void abandon(List<String> removed, List<String> discarded) {
        hold(PendingChange.RELEASED, removed, discarded);
    }

    private void hold(long heartbeat, List<String> removed, List<String> discarded) {
        TableDescription table = store.describeTable("items");
        TableSchema schema = RestoredRules.settled(table.definition().schema());
        PendingChange change = new PendingChange(
                "elsewhere", heartbeat, PendingChange.Steps.undoing(removed, true, discarded, schema));
        store.updateTable(new TableUpdate.Alter(
                "items",
                "items",
                TableRules.of(schema).withChange(change).in(schema),
                null,
                table.schemaStatus().version()));
    }

    @Test
    void anAbandonedChangeIsFinishedOnlyWithinItsTable() {
        clients.run(
                "CREATE TABLE items (id INT PRIMARY KEY, m INT UNIQUE, n INT)",
                "INSERT INTO items VALUES (1, 1, 1)",
                "CREATE TABLE others AS SELECT * FROM items");
        abandon(List.of("n"), List.of());
        assertThat(clients.put("items", "id=2 m=2 n=2")).isEqualTo(DONE);
        assertThat(clients.sql("SELECT n FROM items ORDER BY id")).isEqualTo("null 2");

        abandon(List.of(), List.of("others"));
        assertThat(clients.put("items", "id=3")).contains("run CHECK TABLE");
        assertThat(store.listTables()).contains("others");
    }

    @Test
    void theChangeOfAnotherProcessIsNotTakenFromIt() {
        clients.run("CREATE TABLE items (id INT PRIMARY KEY, m INT UNIQUE, n INT)" + ALWAYS);
        hold(1, List.of("n"), List.of());
        AtomicInteger throttled = new AtomicInteger();
        // Four writes may wait, so the refusal of the fifth shows that they do.
        Clients.together(5, id -> {
            if (clients.put("items", "id=" + id).contains("ALTER TABLE is changing")
                    && throttled.incrementAndGet() == 1) {
                assertThat(TableRules.of(store.definition("items").schema())
                                .change()
                                .owner())
                        .isEqualTo("elsewhere");
                abandon(List.of("n"), List.of());
            }
        });
        assertThat(throttled).hasPositiveValue();
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void concurrentUpdatesOfOneRowAllCount(boolean isOrdered, int storedGuards) {
        clients.run("CREATE TABLE items (id INT PRIMARY KEY, m INT UNIQUE) WITH (ordered = " + isOrdered + ")");
        Clients.together(
                4,
                client -> IntStream.range(0, 15)
                        .forEach(i -> assertThat(clients.update("items", 1, "ADD m :v", ":v=1"))
                                .isEqualTo(DONE)));
        assertThat(clients.sql("SELECT m FROM items")).isEqualTo("60");
        assertThat(guards()).isEqualTo(storedGuards);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void changesOfTheTableMissNoWrite(boolean isOrdered, long guardsOfARow) {
        clients.run("CREATE TABLE items (id INT PRIMARY KEY, a INT, b INT, c INT) WITH (ordered = " + isOrdered + ")");
        AtomicBoolean isChanged = new AtomicBoolean();
        AtomicInteger rows = new AtomicInteger();
        Clients.together(3, client -> {
            if (client == 0) {
                try {
                    clients.run("CREATE INDEX abc ON items (a, b, c)", "ALTER TABLE items ADD UNIQUE (c)");
                } finally {
                    isChanged.set(true);
                }
            }
            while (!isChanged.get() && rows.get() < 500) {
                int id = rows.incrementAndGet();
                Clients.eventually(() -> assertThat(clients.put("items", "id=" + id + " a=1 b=1 c=" + id))
                        .isEqualTo(DONE));
            }
        });
        assertThat(clients.sql("SELECT COUNT(*) FROM items WHERE a = 1 AND b = 1"))
                .isEqualTo(rows.toString());
        Clients.eventually(() -> assertThat(guards()).isEqualTo(guardsOfARow * rows.get()));
        assertThat(clients.sql(
                        "INSERT INTO items (id, c) SELECT -id, c FROM items ON CONFLICT (c) DO NOTHING RETURNING id"))
                .isEmpty();
    }
}
