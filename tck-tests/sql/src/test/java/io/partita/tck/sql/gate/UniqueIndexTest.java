package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.protocol.Authentication;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.writes.constraint.Guards;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In one process, the entry of an index is the only record of a unique value. */
@Tag("extended")
class UniqueIndexTest {
    private static final String TAKEN = "!23505";
    private static final String ONLY_SQL = " WITH (constraints = 'sql')";
    private static final String USERS =
            "CREATE TABLE users (id INT PRIMARY KEY, m INT, n INT, CONSTRAINT by_m UNIQUE (m))";

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final PartitaServer server = Clients.serve(store, Authentication.NONE);
    private final Clients clients = new Clients(Clients.url(server));

    @AfterEach
    void stop() {
        clients.close();
        server.close();
        store.close();
    }

    private long storedGuards() {
        return store.listTables().stream()
                .filter(table -> table.contains("guards_users"))
                .mapToLong(table -> store.count(table, null, true).orElseThrow())
                .sum();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            m DECIMAL UNIQUE                              | -1.50             | -1.5                | -1.51             | 0
            m INT UNIQUE                                  | 0                 | 0.0                 | NULL              | 0
            "a ""b" VARCHAR(9) UNIQUE                     | 'äb'              | 'äb'                | 'ä'               | 0
            m TEXT UNIQUE                                 | ''                | ''                  | ' '               | 0
            m BYTEA UNIQUE                                | X'0001FF'         | X'0001FF'           | X'00'             | 0
            m INT, n TEXT, UNIQUE (n, m)                  | 1, 'a'            | 1, 'a'              | 10, 'a'           | 0
            m TEXT UNIQUE                                 | REPEAT('a', 1016) | REPEAT('a', 1016)   | REPEAT('a', 1015) | 1
            m TEXT UNIQUE                                 | REPEAT('a', 3000) | REPEAT('a', 3000)   | REPEAT('a', 3001) | 2
            m INT UNIQUE NULLS NOT DISTINCT               | NULL              | NULL                | 1                 | 1
            m VARCHAR_IGNORECASE(9) UNIQUE                | 'A'               | 'a'                 | 'b'               | 0
            m BOOLEAN UNIQUE                              | TRUE              | TRUE                | FALSE             | 0
            m INT, n TEXT, o TIME, UNIQUE (m, n, o)       | 1, '', '10:00'    | 1, '', '10:00:00'   | 1, '', '11:00'    | 0
            m BOOLEAN UNIQUE NULLS NOT DISTINCT           | NULL              | NULL                | TRUE              | 0
            m TIME UNIQUE                                 | '10:00'           | '10:00:00'          | '11:00'           | 2
            """)
    void aValueHasAGuardOnlyIfItsEntryCannotStandForIt(
            String columns, String value, String equal, String other, int guards) {
        clients.run(
                "CREATE TABLE users (id INT PRIMARY KEY, " + columns + ")",
                "INSERT INTO users VALUES (1, " + value + ")",
                "INSERT INTO users VALUES (2, " + other + ")");
        String duplicate = "INSERT INTO users VALUES (3, " + equal + ")";
        assertThat(clients.sql(duplicate)).startsWith(TAKEN);
        clients.run("DELETE FROM users WHERE id = 1", duplicate);
        assertThat(storedGuards()).isEqualTo(guards);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CHECK TABLE users                                                          | 0
            ALTER TABLE users ADD UNIQUE (n)                                           | 0
            ALTER TABLE users RENAME COLUMN m TO k                                     | 0
            ALTER TABLE users RENAME CONSTRAINT by_m TO other                          | 0
            ALTER TABLE users ALTER COLUMN m TYPE BIGINT                               | 0
            ALTER TABLE users DROP PRIMARY KEY, ADD PRIMARY KEY (id, n)                | 0
            ALTER INDEX by_m SET (ordered = false)                                     | 20
            ALTER INDEX by_m SET (ordered = false); ALTER INDEX by_m SET (ordered = true) | 0
            TRUNCATE users, desks; INSERT INTO users VALUES (7, 7, 7)                  | 0
            """)
    void valuesStayTakenAfterAChange(String changes, int guards) {
        clients.run(
                USERS,
                "CREATE TABLE desks (id INT PRIMARY KEY, m INT REFERENCES users (m))",
                "INSERT INTO users SELECT g, g, g FROM GENERATE_SERIES(1, 20) AS t(g)");
        try (Clients other = new Clients(Clients.url(server) + "?execution=driver")) {
            other.run("INSERT INTO desks VALUES (1, 1)");
            clients.run(changes.split("; ", -1));
            assertThat(store.listTables()).filteredOn(GuardOwners::isGuardTable).hasSize(2);
            Clients.eventually(() -> assertThat(storedGuards()).isEqualTo(guards));
            other.run("INSERT INTO desks VALUES (2, 7)");
            assertThat(other.sql("INSERT INTO users VALUES (0, 7, 0)")).startsWith(TAKEN);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            (LOWER(m))                | 'A', 2 | 'b', 1
            (m) WHERE n > 0           | 'a', 2 | 'a', 0
            (n, LOWER(m))             | 'A', 1 | 'a', 2
            (LOWER(m), n) WHERE n > 0 | 'A', 1 | 'a', 2
            (LENGTH(m), (n * n), m)   | 'a', -1 | 'b', 1
            """)
    void hiddenKeysStandForGuardsThroughChanges(String key, String equal, String other) {
        // These two come first, and lack rows or tell equal values apart.
        clients.run(
                "CREATE TABLE users (id INT PRIMARY KEY, m TEXT, n INT)",
                "CREATE INDEX a ON users (LOWER(m)) WHERE n > 9",
                "CREATE INDEX b ON users (m, n, id) WHERE n > 0",
                "CREATE UNIQUE INDEX by_m ON users " + key);
        clients.put("users", "id=1 m=a n=1");
        String duplicate = "INSERT INTO users VALUES (3, " + equal + ")";
        for (String changes : List.of(
                "INSERT INTO users VALUES (2, " + other + ")",
                "CHECK TABLE users",
                "ALTER TABLE users RENAME COLUMN m TO k",
                "ALTER TABLE users ALTER COLUMN n TYPE BIGINT",
                "ALTER INDEX by_m SET (ordered = false); ALTER INDEX by_m SET (ordered = true)",
                "BACKUP TABLE users AS 'night'; DROP TABLE users; RESTORE TABLE users AS users FROM BACKUP 'night'",
                "BEGIN; DELETE FROM users WHERE id = 1; INSERT INTO users VALUES (4, 'a', 1); COMMIT")) {
            clients.run(changes.split("; ", -1));
            Clients.eventually(() -> assertThat(storedGuards()).as(changes).isZero());
            assertThat(clients.sql(duplicate)).as(changes).startsWith(TAKEN);
        }
        clients.run("UPDATE users SET k = NULL WHERE id = 4", duplicate);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INDEX by_m", "TABLE users"})
    void aConversionMendsTheHiddenKeysThatAnOlderEngineHasLeft(String converted) {
        clients.run(
                "CREATE TABLE users (id INT PRIMARY KEY, m TEXT) WITH (ordered = false)",
                "CREATE UNIQUE INDEX by_m ON users (LOWER(m))",
                "INSERT INTO users VALUES (1, 'a')");
        store.write(new WriteRequest.Put(
                "users",
                Item.of(Map.of("id", AttributeValue.of(1), "m", AttributeValue.of("a"))),
                WriteOptions.DEFAULT));
        assertThat(storedGuards()).isOne();

        clients.run("ALTER " + converted + " SET (ordered = true)");
        Clients.eventually(() -> assertThat(storedGuards()).isZero());
        assertThat(clients.sql("INSERT INTO users VALUES (2, 'A')")).startsWith(TAKEN);
    }

    @Test
    void aRestoredTableUnderAPrefixStoresNoGuards() {
        try (Clients shop = new Clients(Clients.url(server) + "?tablePrefix=shop_")) {
            shop.run(
                    USERS,
                    "INSERT INTO users SELECT g, g, g FROM GENERATE_SERIES(1, 600) AS t(g)",
                    "BACKUP TABLE users AS 'night'",
                    "UPDATE users SET m = 0 WHERE id = 1",
                    "RESTORE TABLE users AS users2 FROM BACKUP 'night'");
            Clients.eventually(() -> assertThat(storedGuards()).isZero());
            assertThat(shop.sql("INSERT INTO users2 VALUES (0, 1, 1)")).startsWith(TAKEN);
            shop.run("INSERT INTO users2 VALUES (0, 0, 1)", "INSERT INTO users VALUES (0, 1, 1)");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void guardsAreRebuiltAfterAnSdkDropsTheIndex(boolean isSdkFirst) {
        clients.run(
                USERS + " WITH (constraints = 'always')",
                "INSERT INTO users VALUES (1, 1, 1)",
                "BEGIN",
                "INSERT INTO users VALUES (2, 2, 2)");
        clients.put("users", "id=3 m=2");
        assertThat(clients.send(
                        "UpdateTable",
                        "{'TableName':'users','GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'by_m'}}]}"))
                .contains("TableDescription");
        assertThat(clients.sql("COMMIT")).startsWith("!");
        assertThat(isSdkFirst ? clients.put("users", "id=4 m=1") : clients.sql("INSERT INTO users VALUES (4, 1, 1)"))
                .contains("23505");
        assertThat(storedGuards()).isEqualTo(2);
    }

    /** The writes delete one of two rows with a value, and give that value to a third. */
    @Test
    void aGuardIsNotHandedOverWhileAnotherRowKeepsItsValue() {
        clients.run(USERS + ONLY_SQL, "INSERT INTO users VALUES (1, 5, 0)");
        clients.put("users", "id=2 m=5");
        TableRules rules = TableRules.of(store.definition("users").schema());
        List<WriteRequest> writes = new ArrayList<>(List.of(
                new WriteRequest.Delete("users", key(1), WriteOptions.DEFAULT),
                new WriteRequest.Put(
                        "users",
                        Item.of(Map.of("id", AttributeValue.of(3), "m", AttributeValue.of(5))),
                        WriteOptions.DEFAULT),
                Guards.put(
                        new Guards(rules.guards().name())
                                .guard(rules.constraints().get(0), List.of(AttributeValue.of(5))),
                        key(3),
                        0,
                        WriteOptions.DEFAULT)));
        assertThatThrownBy(() -> store.transactWrite(new TransactWriteRequest(writes, null)))
                .hasMessageContaining("None, None, ConditionalCheckFailed");
        writes.add(new WriteRequest.Delete("users", key(2), WriteOptions.DEFAULT));
        store.transactWrite(new TransactWriteRequest(writes, null));
        assertThat(clients.sql("SELECT id FROM users WHERE m = 5")).isEqualTo("3");
    }

    private static PrimaryKey key(int id) {
        return new PrimaryKey(AttributeValue.of(id), null);
    }

    @Test
    void aSharedValueIsFreeWhenATransactionHasDeletedItsLastRow() {
        clients.run(USERS + ONLY_SQL);
        IntStream.rangeClosed(1, 110).forEach(id -> clients.put("users", "id=" + id + " m=5"));
        clients.run("BEGIN");
        for (String rows : List.of("id < 105", "id = 107", "id < 110", "id = 110")) {
            assertThat(clients.sql("INSERT INTO users VALUES (0, 5, 0)")).startsWith(TAKEN);
            clients.run("DELETE FROM users WHERE " + rows);
        }
        clients.run("INSERT INTO users VALUES (0, 5, 0)", "COMMIT");
        assertThat(storedGuards()).isZero();
    }

    /** On disk, several commits share a batch. The last client builds and drops another index meanwhile. */
    @Test
    void oneOfConcurrentWritersGetsEachValue(@TempDir Path directory) {
        String url = "jdbc:partita:file:" + directory;
        int values = Integer.getInteger("unique.values", 40);
        AtomicIntegerArray winners = new AtomicIntegerArray(values);
        Phaser round = new Phaser(7);
        try (Clients owner = new Clients(url)) {
            owner.run(USERS);
            Clients.together(7, client -> {
                try (Clients own = new Clients(url + "?writeLocks=" + (client == 1))) {
                    for (int value = 0; value < values; value++) {
                        round.arriveAndAwaitAdvance();
                        if (client == 6) {
                            own.run(value % 2 == 0 ? "CREATE INDEX by_n ON users (n)" : "DROP INDEX by_n");
                        } else if (takes(own, client, value)) {
                            winners.incrementAndGet(value);
                        }
                    }
                } finally {
                    round.arriveAndDeregister();
                }
            });
        }
        try (Clients reopened = new Clients(url)) {
            for (int value = 0; value < values; value++) {
                // All writers of a round may lose to conflicts.
                assertThat(winners.get(value) + (takes(reopened, 8, value) ? 1 : 0))
                        .isOne();
            }
            assertThat(reopened.sql("SELECT COUNT(*), COUNT(DISTINCT m) FROM users"))
                    .isEqualTo(values + "|" + values);
        }
    }

    private static boolean takes(Clients at, int client, int value) {
        int id = 10 * value + client;
        String answer;
        if (client % 4 < 2) {
            answer = at.sql("INSERT INTO users VALUES (" + id + ", " + value + ", 0)");
        } else {
            at.run(
                    client == 2 ? "BEGIN" : "START TRANSACTION ISOLATION LEVEL SERIALIZABLE",
                    "SELECT id FROM users WHERE id < 0");
            answer = at.sql("INSERT INTO users VALUES (" + id + ", " + value + ", 0)");
            answer += at.sql(answer.isEmpty() ? "COMMIT" : "ROLLBACK");
        }
        assertThat(answer).matches("|!(23505|40001).*");
        return answer.isEmpty();
    }
}
