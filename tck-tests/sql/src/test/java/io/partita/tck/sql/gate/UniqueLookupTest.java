package io.partita.tck.sql.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.protocol.Authentication;
import io.partita.tck.sql.golden.home.ClusterHome;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code unique_indexes = false}, the guard is the only record of a unique value, and queries find rows by it. */
@Tag("ci")
class UniqueLookupTest {
    private static final String OPTION = " WITH (unique_indexes = false)";
    private static final String USERS =
            "CREATE TABLE users (id INT PRIMARY KEY, m INT, n INT, CONSTRAINT by_m UNIQUE (m))";
    private static final String ROWS = "INSERT INTO users SELECT g, g + 1000, g FROM GENERATE_SERIES(1, 150) AS t(g)";
    private static final String SEVENTH = "SELECT id FROM users WHERE m = 1007";

    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final PartitaServer server = Clients.serve(store, Authentication.NONE);
    private final Clients clients = new Clients(Clients.url(server) + "?timeZone=Europe/Berlin");

    /** It has a catalog and plans of its own. */
    private final Clients other = new Clients(Clients.url(server) + "?execution=driver");

    @AfterEach
    void stop() {
        other.close();
        clients.close();
        server.close();
        store.close();
    }

    private static String lookUp(Clients at, String statement) {
        assertThat(at.sql("EXPLAIN " + statement)).containsPattern("UniqueLookup .*, then the items");
        return at.sql(statement);
    }

    private List<String> guardTables() {
        return store.listTables().stream().filter(GuardOwners::isGuardTable).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            m DECIMAL UNIQUE                | -1.50                  | -1.51                  | m = -1.5
            m INT UNIQUE                    | 7                      | NULL                   | m IN (6, 7, 7)
            m INT UNIQUE                    | 7                      | 8                      | m = '7'
            m INT UNIQUE                    | 7                      | 8                      | m IN (7, 8) AND MOD(m, 2) = 1
            m TEXT UNIQUE                   | ''                     | ' '                    | m = ''
            m TEXT UNIQUE                   | REPEAT('a', 3000)      | REPEAT('a', 3001)      | m = REPEAT('a', 3000)
            m CITEXT UNIQUE                 | 'Äb'                   | 'b'                    | m = 'äB'
            m BYTEA UNIQUE                  | X'0001'                | X'00'                  | m = X'0001'
            m BOOLEAN UNIQUE                | FALSE                  | TRUE                   | NOT m
            m INT UNIQUE NULLS NOT DISTINCT | NULL                   | 1                      | m IS NULL
            m INT, n TEXT, UNIQUE (n, m)    | 1, 'a'                 | 1, 'b'                 | m IN (1, 2) AND n IN ('a', 'c')
            m DATE UNIQUE                   | '2024-06-01'           | '2024-06-02'           | m = DATE '2024-06-01'
            m TIME UNIQUE                   | '10:00'                | '11:00'                | m = TIME '10:00:00'
            m TIMESTAMP UNIQUE              | '2024-06-01 12:00:00'  | '2024-06-01 10:00:00'  | m = TIMESTAMP '2024-06-01 12:00:00'
            m TIMESTAMP UNIQUE              | '2024-06-01T10:00:00Z' | '2024-06-01T12:00:00Z' | m = '2024-06-01 12:00:00'
            m TIMESTAMPTZ UNIQUE            | '2024-10-27T00:30:00Z' | '2024-10-27T01:30:00Z' | m = '2024-10-27 02:30:00+02'
            m TIMESTAMPTZ UNIQUE            | '2024-10-27T01:30:00Z' | '2024-10-27T00:30:00Z' | m = '2024-10-27 02:30:00+01'
            m TIMESTAMPTZ UNIQUE            | '2024-06-01T10:00:00.120Z' | NULL               | m = '2024-06-01 12:00:00.12'
            """)
    void aValueIsStoredOnceAndFound(String columns, String value, String another, String condition) {
        clients.run(
                "CREATE TABLE users (id INT PRIMARY KEY, " + columns + ")" + OPTION,
                "INSERT INTO users VALUES (1, " + value + ")");
        assertThat(store.definition("users").indexes()).isEmpty();
        assertThat(store.count(guardTables().get(0), null, true)).hasValue(1);

        clients.run("INSERT INTO users VALUES (2, " + another + ")");
        assertThat(lookUp(clients, "SELECT id FROM users WHERE " + condition)).isEqualTo("1");
        assertThat(clients.sql("INSERT INTO users VALUES (3, " + value + ")")).startsWith("!23505");
    }

    @Test
    void statementsInASession() {
        statements(clients);
    }

    @Test
    void statementsInTheDriverWithAPrefix() {
        try (Clients prefixed = new Clients(Clients.url(server) + "?execution=driver&tablePrefix=shop_")) {
            statements(prefixed);
        }
    }

    @Test
    @Tag("cluster")
    @Tag("extended")
    void statementsInACluster(@TempDir Path directory) throws Exception {
        ClusterHome cluster = new ClusterHome(directory, 4);
        try (Clients at = new Clients(cluster.open())) {
            statements(at);
        } finally {
            cluster.stop();
        }
    }

    private static void statements(Clients at) {
        at.run(USERS + OPTION, ROWS, "INSERT INTO users VALUES (0, NULL, 1002)");
        String many = IntStream.range(900, 1200).mapToObj(String::valueOf).collect(Collectors.joining(", "));
        assertThat(lookUp(at, "SELECT COUNT(*) FROM users WHERE m IN (" + many + ")"))
                .isEqualTo("150");
        assertThat(lookUp(at, "SELECT n, COUNT(*) FROM users WHERE m = 1003 GROUP BY n"))
                .isEqualTo("3|1");
        assertThat(lookUp(at, "SELECT id FROM users WHERE m = 1003 OR id = 5 ORDER BY id DESC"))
                .isEqualTo("5 3");
        assertThat(lookUp(at, "SELECT b.id FROM users a JOIN users b ON b.m = a.n WHERE a.id = 0"))
                .isEqualTo("2");
        assertThat(at.sql("SELECT id FROM users WHERE m IS NULL OR m = 1001 ORDER BY id"))
                .isEqualTo("0 1");
        for (String begin : List.of("BEGIN", "BEGIN ISOLATION LEVEL SERIALIZABLE")) {
            at.run(begin, "INSERT INTO users VALUES (200, 2000, 0)");
            assertThat(lookUp(at, SEVENTH + " FOR UPDATE")).isEqualTo("7");
            assertThat(lookUp(at, "UPDATE users SET m = m + 1 WHERE m IN (1150, 1151)"))
                    .isEmpty();
            assertThat(lookUp(at, "DELETE FROM users WHERE m = 1007")).isEmpty();
            assertThat(at.sql("SELECT id, m FROM users WHERE m IN (1007, 1150, 1151, 2000) ORDER BY id"))
                    .isEqualTo("150|1151 200|2000");
            at.run("ROLLBACK");
        }
        at.run("CHECK TABLE users", "BEGIN READ ONLY");
        assertThat(lookUp(at, SEVENTH)).isEqualTo("7");
        at.run("COMMIT", "ALTER TABLE users SET (unique_indexes = true)");
        assertThat(at.sql("EXPLAIN " + SEVENTH)).contains("IndexQuery users.by_m");
        at.run("ALTER TABLE users SET (unique_indexes = false)");
        assertThat(lookUp(at, SEVENTH)).isEqualTo("7");
        assertThat(at.sql("SHOW CREATE TABLE users")).contains("unique_indexes = 'false'");
    }

    @Test
    void duplicatesOfTheProtocolAreFound() {
        clients.run(USERS + " WITH (unique_indexes = false, constraints = 'sql')", ROWS);
        clients.put("users", "id=201 m=1007");
        clients.put("users", "id=202 m=1007");
        assertThat(lookUp(clients, SEVENTH + " ORDER BY id")).isEqualTo("7 201 202");
        clients.delete("users", 7);
        assertThat(clients.sql(SEVENTH + " ORDER BY id")).isEqualTo("201 202");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CHECK TABLE users",
                "ALTER TABLE users ADD UNIQUE (n)",
                "ALTER TABLE users RENAME CONSTRAINT by_m TO other",
                "ALTER TABLE users ALTER COLUMN m TYPE BIGINT USING m + 0",
                "ALTER TABLE users DROP PRIMARY KEY, ADD PRIMARY KEY (id, n)",
                "ALTER TABLE users SET (unique_indexes = true); CHECK TABLE users",
                "ALTER TABLE users ADD UNIQUE (n); ALTER TABLE users DROP CONSTRAINT by_m CASCADE",
                "ALTER TABLE users RENAME TO former; CREATE TABLE users (id INT PRIMARY KEY, m INT, n INT)",
                "ALTER TABLE users RENAME COLUMN m TO k; ALTER TABLE users ADD COLUMN m INT"
            })
    void theOldPlanOfAnotherClientMissesNoRow(String changes) {
        clients.run(USERS + OPTION, ROWS, "CREATE TABLE desks (id INT PRIMARY KEY, m INT REFERENCES users (m))");
        String query = "SELECT id FROM users WHERE m = 2000";
        assertThat(lookUp(other, query)).isEmpty();

        clients.run(changes.split("; ", -1));
        clients.run("INSERT INTO users (id, m, n) VALUES (200, 2000, 200)");

        assertThat(other.sql(query)).isEqualTo("200");
        assertThat(guardTables()).filteredOn(name -> !name.contains("desks")).hasSize(1);
    }

    @Test
    void theOldPlansOfWritesFollowANewGuardTable() {
        clients.run(
                USERS + OPTION,
                ROWS,
                "CREATE TABLE desks (id INT PRIMARY KEY, m INT REFERENCES users (m))",
                "CREATE TABLE copies (id INT PRIMARY KEY)",
                "ALTER TABLE users ADD FOREIGN KEY (n) REFERENCES users ON DELETE CASCADE",
                "UPDATE users SET n = 9 WHERE id = 10");
        for (String write :
                List.of("UPSERT INTO copies " + SEVENTH, "INSERT INTO desks SELECT COUNT(*), 1007 FROM desks")) {
            other.run(write);
            clients.run("CHECK TABLE users");
            other.run(write);
        }
        clients.run("ALTER TABLE users SET (unique_indexes = true)", "DELETE FROM users WHERE id = 9");
        assertThat(clients.sql("SELECT id FROM users WHERE id = 10")).isEmpty();
        assertThat(other.sql("DELETE FROM users WHERE m = 1007")).startsWith("!23503");
    }

    @Test
    void theOptionGivesGuardsToRowsThatPassedNoGate() {
        clients.run(USERS + " WITH (ordered = false)", ROWS);
        Item duplicate = Item.of(Map.of("id", AttributeValue.of(201), "m", AttributeValue.of(1007)));
        store.write(new WriteRequest.Put("users", duplicate, WriteOptions.DEFAULT));
        clients.run("ALTER TABLE users SET (unique_indexes = false)");
        assertThat(lookUp(clients, SEVENTH + " ORDER BY id")).isEqualTo("7 201");
    }

    @Test
    void aFailedChangeKeepsTheGuards() {
        clients.run(USERS + OPTION, ROWS);
        List<String> before = guardTables();
        assertThat(clients.sql("ALTER TABLE users ALTER COLUMN m TYPE INT USING MOD(m, 2)"))
                .startsWith("!23505");
        assertThat(guardTables()).isEqualTo(before);
        assertThat(lookUp(clients, SEVENTH)).isEqualTo("7");
    }

    @Test
    void aSnapshotFromBeforeTheGuardsIsRefused() {
        clients.run(USERS, ROWS);
        try (Clients reader = new Clients(Clients.url(server) + "?timeZone=Europe/Berlin")) {
            reader.run("BEGIN READ ONLY", SEVENTH);
            clients.run("ALTER TABLE users SET (unique_indexes = false)");
            assertThat(reader.sql(SEVENTH)).startsWith("!").contains("after the transaction began to read");
        }
    }

    @Test
    void aSerializableTransactionDependsOnAnAbsentValue() {
        clients.run(
                USERS + OPTION, "BEGIN ISOLATION LEVEL SERIALIZABLE", SEVENTH, "INSERT INTO users VALUES (1, 1, 1)");
        other.run("INSERT INTO users VALUES (7, 1007, 7)");
        assertThat(clients.sql("COMMIT")).startsWith("!40001");
    }

    @Test
    void deletedGuardsNameTheirCure() {
        clients.run(USERS + OPTION, ROWS);
        store.deleteTable(guardTables().get(0));
        assertThat(clients.sql(SEVENTH)).contains("CHECK TABLE users");
        clients.run("CHECK TABLE users");
        assertThat(lookUp(clients, SEVENTH)).isEqualTo("7");
    }

    @Test
    void aDeclaredIndexStays() {
        clients.run(USERS + OPTION, "CREATE UNIQUE INDEX by_n ON users (n)");
        assertThat(store.definition("users").index("by_n")).isPresent();
        assertThat(clients.sql("CREATE INDEX by_m ON users (n, m)")).contains("choose another name");
    }

    @Test
    void anOptionWithoutEffectIsRefused() {
        assertThat(clients.sql("CREATE TABLE docs (id INT PARTITION KEY)" + OPTION))
                .contains("needs a SQL table");
        assertThat(clients.sql(USERS + " WITH (unique_indexes = 'few')")).contains("'true' or 'false'");
    }
}
