package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.scope.MarkedTables;
import io.partita.engine.api.scope.TemporarySweep;
import io.partita.engine.api.session.SessionRules;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.access.SignedAuthentication;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.KeyMaker;
import io.partita.engine.server.identity.KeyRecord;
import io.partita.engine.server.identity.LiveIdentities;
import io.partita.tck.fixtures.Eventually;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What one user learns of the sessions, statements and temporary tables of another. */
@Timeout(300)
@Tag("ci")
class PrivateSessionsTest {
    private static final String WRITER = """
            {"Version": "2012-10-17", "Statement": [
              {"Effect": "Allow", "Action": "dynamodb:*", "Resource": ["arn:aws:dynamodb:*:*:table/stock", "arn:aws:dynamodb:*:*:table/pg_temp_*",
                "arn:aws:dynamodb:*:*:table/partita_db.own.*"]},
              {"Effect": "Deny", "Action": "dynamodb:DeleteTable", "Resource": "arn:aws:dynamodb:*:*:table/partita_db.own.vault"}]}""";

    private ServedPorts ports;
    private Connection admin;
    private Connection ann;
    private String urlOfAnn;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        SecureRandom random = new SecureRandom();
        KeyRecord adminKey = new KeyMaker(random).permanent(Instant.now());
        KeyRecord annKey = new KeyMaker(random).permanent(Instant.now());
        CredentialsFile file = CredentialsFile.in(directory.resolve("credentials"), null, random);
        Identities unused = file.change(all -> all.createUser("admin", Instant.now())
                .attach("admin", "full-access")
                .addKey("admin", adminKey)
                .putPolicy("writer", WRITER)
                .createUser("ann", Instant.now())
                .attach("ann", "read-only")
                .attach("ann", "writer")
                .addKey("ann", annKey));
        ports = new ServedPorts(
                new SignedAuthentication(
                        LiveIdentities.open(file, ServerOptions.ACCOUNT), InstantSource.system(), null),
                new SessionRules(100, Duration.ZERO, Duration.ZERO));
        PostgresqlListener listener = ports.listen(ports.own(Map.of()));
        admin = ServedPorts.connect(listener, "", adminKey.id(), adminKey.secret());
        ann = ServedPorts.connect(listener, "", annKey.id(), annKey.secret());
        urlOfAnn = ports.url() + "&user=" + annKey.id() + "&password=" + URLEncoder.encode(annKey.secret(), UTF_8);
        run(admin, "CREATE TABLE stock (id INT PRIMARY KEY, word TEXT)", "INSERT INTO stock VALUES (1, 'a')");
    }

    @AfterEach
    void stop() throws IOException, SQLException {
        admin.close();
        ann.close();
        ports.close();
    }

    @Test
    void aUserReachesOnlyHerOwnSessions() {
        String users = "SELECT usename FROM pg_stat_activity UNION SELECT usename FROM pg_stat_statements ORDER BY 1";
        String session = run(admin, "SELECT pg_backend_pid()");
        assertThat(run(admin, users, "BEGIN", "DELETE FROM stock")).isEqualTo("admin/ann #0 #1");
        assertThat(run(
                        ann,
                        users,
                        "SELECT count(*) FROM pg_locks",
                        "SELECT pg_terminate_backend(" + session + ")",
                        "SET lock_timeout = 100"))
                .isEqualTo("ann 0 f #0");
        assertThatThrownBy(() -> ann.createStatement().execute("DELETE FROM stock"))
                .hasMessageContaining("(held by session " + session + ")");
        run(admin, "ROLLBACK", "SET lock_timeout = 100");
        run(ann, "BEGIN", "DELETE FROM stock");
        assertThatThrownBy(() -> admin.createStatement().execute("SELECT id FROM stock FOR UPDATE"))
                .hasMessageContaining(" of ann, idle in transaction)");
    }

    @Test
    void statementsAreCountedAndLoggedWithoutTheirValues() throws SQLException {
        for (String value : List.of("'hunter2'", "E'hunter2'", "$x$hunter2$x$", "/* hunter2 */ 'a' -- hunter2")) {
            run(ann, "SELECT id FROM stock WHERE word = " + value);
        }
        try (Connection session = DriverManager.getConnection(urlOfAnn);
                PreparedStatement query = session.prepareStatement("SELECT id  FROM stock WHERE word = ?")) {
            query.setString(1, "hunter2");
            query.execute();
        }
        assertThat(
                        run(
                                ann,
                                "SELECT query, calls, rows, items_read FROM pg_stat_statements WHERE read_units > 0 AND total_exec_time > 0"))
                .isEqualTo("SELECT id FROM stock WHERE word = $1,5,1,5");
        assertThat(run(admin, "SHOW STATEMENTS"))
                .contains("word = $1,ann,partita,5,0,")
                .doesNotContain("hunter2");
        assertThat(ports.log())
                .contains("user=ann database=partita: SELECT id FROM stock WHERE word = $1")
                .doesNotContain("hunter2");
        run(ann, "SELECT pg_stat_statements_reset()");
        assertThat(run(admin, "SHOW STATEMENTS")).contains("CREATE TABLE").doesNotContain("word = $1");
    }

    @Test
    void aSessionListsItsOwnCursors() {
        String query = "SELECT name FROM pg_cursors WHERE is_holdable";
        assertThat(run(ann, "DECLARE held CURSOR WITH HOLD FOR SELECT 1", query))
                .isEqualTo("#0 held");
        assertThat(run(admin, query)).isEmpty();
    }

    @Test
    void theShapesOfStatementsAreBounded() {
        IntStream.range(0, 1_050).forEach(number -> run(ann, "RESET app.name" + number));
        assertThat(Integer.parseInt(run(admin, "SELECT count(*) FROM pg_stat_statements")))
                .isBetween(900, 1_000);
    }

    @Test
    void aPolicyNamesADatabase() throws SQLException {
        assertThat(run(ann, "CREATE DATABASE own", "CREATE DATABASE owned", "SHOW DATABASES", "SET lock_timeout = 10"))
                .isEqualTo("#0 !42501 own/partita #0");
        try (Connection own = DriverManager.getConnection(urlOfAnn + "&database=own")) {
            assertThat(run(
                            own,
                            "CREATE TABLE words (id SERIAL PRIMARY KEY, word TEXT UNIQUE)",
                            "INSERT INTO words (word) VALUES ('a')"))
                    .isEqualTo("#0 #1");
            assertThat(run(ann, "DROP DATABASE own", "DROP DATABASE own (FORCE)"))
                    .isEqualTo("!55006 #0");
        }
        assertThat(ports.store().listTables()).containsExactly("stock");
    }

    @Test
    void aUserDropsAllOfADatabaseOrNothing() throws SQLException {
        run(ann, "CREATE DATABASE own");
        try (Connection own = DriverManager.getConnection(urlOfAnn + "&database=own")) {
            run(own, "CREATE TABLE notes (id INT PRIMARY KEY)", "CREATE TABLE vault (id INT PRIMARY KEY)");
            assertThat(run(ann, "DROP DATABASE own (FORCE)")).isEqualTo("!42501");
            assertThat(run(own, "INSERT INTO notes VALUES (1)")).isEqualTo("#1");
        }
    }

    @Test
    void aTemporaryTableIsClosedToOtherUsersAndGoesWithItsSession() throws Exception {
        assertThat(run(admin, "CREATE TEMP TABLE secrets (id SERIAL PRIMARY KEY, word TEXT UNIQUE)"))
                .isEqualTo("#0");
        String prefix =
                TemporarySchema.in(ports.store().listTables().toString()).prefix();
        try (Connection prying = DriverManager.getConnection(urlOfAnn + "&tablePrefix=" + prefix)) {
            assertThat(run(prying, "SELECT * FROM secrets", "SHOW TABLES")).isEqualTo("!28000 ");
        }
        assertThat(run(
                        ann,
                        "CREATE TEMP TABLE secrets (id INT)",
                        "SELECT count(*) FROM pg_sequences",
                        "DISCARD TEMP",
                        "SELECT * FROM secrets"))
                .isEqualTo("#0 0 #0 !42P01");
        admin.close();
        Eventually.holds(() -> assertThat(ports.store().listTables()).containsExactly("partita_sequences", "stock"));
        assertThat(SystemTable.SEQUENCES.readAll(ports.store(), "")).isEmpty();
    }

    @Test
    void theSweepDropsOnlyTheTablesOfDeadConnections() {
        run(admin, "CREATE TEMP TABLE stock (id INT)");
        List<String> living = ports.store().listTables();
        TemporarySchema dead = TemporarySchema.of("ann", 1);
        List.of(dead.mark(), dead.prefix() + "left").forEach(table -> MarkedTables.mark(ports.store(), table));
        TemporarySweep sweep = new TemporarySweep(ports.store(), "a sweep");
        IntStream.range(0, 8).forEach(look -> sweep.step());
        assertThat(ports.store().listTables()).isEqualTo(living);

        TemporarySweep.dropAll(ports.store());
        assertThat(run(admin, "DELETE FROM stock")).isEqualTo("!55000");
    }
}
