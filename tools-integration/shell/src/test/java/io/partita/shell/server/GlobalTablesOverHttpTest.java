package io.partita.shell.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.partitions.embedded.EmbeddedOptions;
import io.partita.engine.regions.RegionalStore;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.jdbc.PartitaConnection;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.FreePorts;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The SQL of global tables, on two servers in this process. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
class GlobalTablesOverHttpTest {
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Connection us;
    private Connection eu;

    @BeforeAll
    void start() throws Exception {
        int port = FreePorts.consecutive(2);
        us = region("us", port, "eu=http://127.0.0.1:" + (port + 1));
        eu = region("eu", port + 1, "us=http://127.0.0.1:" + port);
    }

    private Connection region(String name, int port, String peer) throws Exception {
        PeerRegions peers = CommandLine.populateCommand(new PeerRegions(), "--peer-region", peer);
        ItemStore store = new RegionalStore(
                EmbeddedItemStoreProvider.open(new StoreLocation.Memory(), EmbeddedOptions.DEFAULT),
                peers.open(name, opened::push),
                RegionalStore.TOMBSTONES);
        opened.push(store);
        opened.push(PartitaServer.open(
                store,
                ServerOptions.builder(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), port), Authentication.NONE)
                        .region(name)
                        .build()));
        Connection connection = DriverManager.getConnection("jdbc:partita://127.0.0.1:" + port);
        opened.push(connection);
        return connection;
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable part : opened) {
            part.close();
        }
    }

    /** Returns the values of the last statement. */
    private static List<String> run(Connection connection, String... statements) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
                values.clear();
                while (rows != null && rows.next()) {
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        values.add(rows.getString(column));
                    }
                }
            }
        }
        return values;
    }

    @Test
    void eachRegionHasItsOwnNumbers() throws Exception {
        run(
                us,
                "CREATE TABLE notes (id INT AUTO_INCREMENT PRIMARY KEY, n INT CHECK (n > 0))",
                "INSERT INTO notes (n) VALUES (1)",
                "ALTER TABLE notes ADD REPLICA 'eu'");
        assertThat(run(us, "SHOW REPLICAS notes")).startsWith("notes", "eu", "active");
        assertThat(run(eu, "INSERT INTO notes VALUES (7, 2)", "INSERT INTO notes (n) VALUES (3) RETURNING id"))
                .containsExactly("100000001");
        assertThat(run(us, "INSERT INTO notes VALUES (100000005, 4)", "INSERT INTO notes (n) VALUES (5) RETURNING id"))
                .containsExactly("2");
        assertThatThrownBy(() -> run(eu, "INSERT INTO notes (n) VALUES (0)")).hasMessageContaining("notes_n_check");
        assertThatThrownBy(() -> run(
                        us,
                        "ALTER TABLE notes ALTER COLUMN id RESTART WITH 100000000",
                        "INSERT INTO notes (n) VALUES (6)"))
                .hasMessageContaining("from 0 to 99999999");
        run(eu, "ALTER TABLE notes DROP REPLICA 'us'");
        Eventually.holds(() -> assertThat(run(us, "SHOW TABLES")).doesNotContain("notes"));
        assertThat(run(eu, "INSERT INTO notes (n) VALUES (7) RETURNING id")).containsExactly("100000003");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTableServesRangesInBothRegionsWhetherItWasOrderedBeforeItsReplicaOrAfter(boolean before) throws Exception {
        String table = "ranked_" + before;
        run(
                us,
                "CREATE TABLE " + table + " (id INT PRIMARY KEY) WITH (ordered = " + before + ")",
                "INSERT INTO " + table + " SELECT g FROM GENERATE_SERIES(1, 30) g",
                "ALTER TABLE " + table + " ADD REPLICA 'eu'",
                "ALTER TABLE " + table + " SET (ordered = true)");
        run(eu, "INSERT INTO " + table + " VALUES (31)");
        String query = "SELECT id FROM " + table + " WHERE id > 28 ORDER BY id DESC";
        for (Connection region : List.of(us, eu)) {
            try (Connection withoutScans =
                    DriverManager.getConnection(region.getMetaData().getURL() + "?scanPolicy=reject")) {
                Eventually.holds(() -> assertThat(assertDoesNotThrow(() -> run(withoutScans, query)))
                        .containsExactly("31", "30", "29"));
            }
        }
    }

    @Test
    void aDumpAddsTheReplicasAgain() throws Exception {
        try (Connection here = DriverManager.getConnection(us.getMetaData().getURL() + "?tablePrefix=dumped_")) {
            run(
                    here,
                    "CREATE TABLE votes (id INT PRIMARY KEY)",
                    "INSERT INTO votes VALUES (4)",
                    "ALTER TABLE votes ADD REPLICA 'eu'");
            StringWriter script = new StringWriter();
            assertThat(here.unwrap(PartitaConnection.class).dump(script, true, (task, rows, total) -> {}))
                    .singleElement()
                    .asString()
                    .contains("ADD REPLICA");

            String renamed = script.toString().replace("votes", "loaded_votes");
            run(us, renamed.substring(0, renamed.lastIndexOf(';')).split(";\n", -1));
            Eventually.holds(
                    () -> assertThat(run(eu, "SELECT id FROM loaded_votes")).containsExactly("4"));
        }
    }

    @Test
    void aLaterRegionMaintainsItsSequenceAndARestoredCopyGoesOnAboveAll() throws Exception {
        run(us, "CREATE TABLE events (id SERIAL PRIMARY KEY, n INT)", "ALTER TABLE events ADD REPLICA 'eu'");
        assertThat(run(
                        eu,
                        "ALTER TABLE events ALTER COLUMN id RESTART WITH 100000050",
                        "INSERT INTO events (n) VALUES (1) RETURNING id"))
                .containsExactly("100000050");
        assertThat(run(
                        eu,
                        "SELECT SETVAL(pg_get_serial_sequence('events', 'id'), 100000060)",
                        "INSERT INTO events (n) VALUES (2) RETURNING id"))
                .containsExactly("100000061");
        assertThat(run(
                        eu,
                        "BACKUP TABLE events AS 'one'",
                        "RESTORE TABLE events AS copied",
                        "INSERT INTO copied (n) VALUES (3) RETURNING id"))
                .containsExactly("100000062");
    }

    @Test
    void anIndexedColumnChangesItsTypeInBothRegions() throws Exception {
        run(
                us,
                "CREATE TABLE codes (id INT PRIMARY KEY, code INT)",
                "CREATE INDEX by_code ON codes (code)",
                "INSERT INTO codes VALUES (1, 7)",
                "ALTER TABLE codes ADD REPLICA 'eu'",
                "ALTER TABLE codes ALTER COLUMN code TYPE TEXT");
        Eventually.holds(
                () -> assertThat(assertDoesNotThrow(() -> run(eu, "SELECT id FROM codes.by_code WHERE code = '7'")))
                        .containsExactly("1"));
    }

    @Test
    void whatCannotHoldAcrossRegionsIsRefused() throws SQLException {
        run(
                us,
                "CREATE TABLE parents (id INT PRIMARY KEY)",
                "CREATE TABLE children (id INT PRIMARY KEY, parent INT REFERENCES parents)",
                "CREATE TABLE mails (id INT PRIMARY KEY, mail TEXT UNIQUE)",
                "CREATE SEQUENCE s",
                "CREATE TABLE drawn (id INT DEFAULT NEXTVAL('s') PRIMARY KEY)",
                "CREATE TABLE high (id INT GENERATED ALWAYS AS IDENTITY (START WITH 200000000) PRIMARY KEY)",
                "CREATE TABLE shared (id INT PRIMARY KEY, n INT)",
                "ALTER TABLE shared ADD REPLICA 'eu'");
        Map<String, String> refusals = Map.of(
                "ALTER TABLE parents ADD REPLICA 'eu'", "the foreign key of \"children\"",
                "ALTER TABLE children ADD REPLICA 'eu'", "children_parent_fkey",
                "ALTER TABLE mails ADD REPLICA 'eu'", "mails_mail_key",
                "ALTER TABLE drawn ADD REPLICA 'eu'", "a default from a sequence",
                "ALTER TABLE high ADD REPLICA 'eu'", "use BIGINT",
                "CREATE UNIQUE INDEX one ON shared (n)", "the constraint one",
                "ALTER TABLE mails ADD FOREIGN KEY (id) REFERENCES shared", "the foreign key of \"mails\"",
                "ALTER TABLE shared DROP CONSTRAINT shared_pkey, ADD PRIMARY KEY (n)", "other keys",
                "ALTER TABLE shared ADD COLUMN k SERIAL", "a new identity column",
                "ALTER TABLE shared ADD COLUMN m INT, DROP REPLICA 'eu'", "a statement of their own");
        refusals.forEach(
                (sql, text) -> assertThatThrownBy(() -> run(us, sql), sql).hasMessageContaining(text));
        run(us, "ALTER TABLE shared ADD CONSTRAINT loose UNIQUE (n) NOT ENFORCED");
    }

    @Test
    void aTextIsNoSequence() throws SQLException {
        run(
                us,
                "CREATE TABLE hints (id INT PRIMARY KEY, a TEXT DEFAULT 'see nextval(x)', b TEXT DEFAULT 'it''s the next value for you')",
                "ALTER TABLE hints ADD REPLICA 'eu'",
                "CREATE SEQUENCE hinted");

        assertThat(run(eu, "INSERT INTO hints (id) VALUES (1) RETURNING a")).containsExactly("see nextval(x)");
        for (String drawing : List.of(
                "'' || \"nextval\"('hinted')",
                "'it''s' || NEXTVAL('hinted')",
                "'\"' || NEXT VALUE FOR hinted || '\"'",
                "/* ' */ nextval /* */ ('hinted') || ''")) {
            assertThatThrownBy(() -> run(us, "ALTER TABLE hints ALTER COLUMN a SET DEFAULT (" + drawing + ")"), drawing)
                    .hasMessageContaining("a default from a sequence");
        }
    }

    @Test
    void noRowsAreRewrittenWhileARegionIsAway() throws Exception {
        int port = FreePorts.consecutive(2);
        Connection near = region("near", port, "far=http://127.0.0.1:" + (port + 1));
        int staying = opened.size();
        region("far", port + 1, "near=http://127.0.0.1:" + port);
        run(
                near,
                "CREATE TABLE t (id INT PRIMARY KEY, u INT)",
                "INSERT INTO t VALUES (1, 1)",
                "ALTER TABLE t ADD REPLICA 'far'");
        try (Statement statement = near.createStatement()) {
            statement.execute("ALTER TABLE t RENAME COLUMN u TO v");
            assertThat(statement.getWarnings().getSQLState()).isEqualTo("01P40");
        }
        while (opened.size() > staying) {
            opened.pop().close();
        }
        Eventually.holds(() -> assertThat(run(near, "SHOW REPLICAS t")).contains("stalled"));

        for (String change : List.of(
                "ALTER TABLE t RENAME COLUMN v TO w",
                "ALTER TABLE t ALTER COLUMN v TYPE BIGINT USING v * 100",
                "ALTER TABLE t ADD COLUMN w INT DEFAULT 1",
                "ALTER TABLE t DROP COLUMN v",
                "CREATE INDEX doubled ON t ((v * 2))")) {
            assertThatThrownBy(() -> run(near, change), change).hasMessageContaining("the stalled region far");
        }
        assertThat(run(
                        near,
                        "ALTER TABLE t ADD COLUMN x INT",
                        "ALTER TABLE t DROP REPLICA 'far'",
                        "ALTER TABLE t RENAME COLUMN v TO w",
                        "SELECT w FROM t"))
                .containsExactly("1");
    }
}
