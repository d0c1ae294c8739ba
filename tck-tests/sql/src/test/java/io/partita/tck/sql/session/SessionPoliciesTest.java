package io.partita.tck.sql.session;

import static io.partita.tck.sql.session.Sql.run;
import static io.partita.tck.sql.session.Sql.stateOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.endpoint.Credentials;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.api.endpoint.Secret;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.session.SessionDialler;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionLink;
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
import io.partita.engine.server.protocol.Observer;
import io.partita.planner.plans.Plan;
import io.partita.planner.statements.PreparedQuery;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.DrawnNumbers;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.service.Sessions;
import io.partita.session.service.WatchedSession;
import io.partita.session.wire.Messages;
import io.partita.session.wire.Protocol;
import io.partita.session.wire.SessionRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A session allows, refuses and shows exactly what the requests of the same user do. */
@Timeout(300)
class SessionPoliciesTest {
    private static final String POLICY = """
        {"Version": "2012-10-17", "Statement": [
          {"Effect": "Allow", "Action": ["dynamodb:Describe*", "dynamodb:List*"], "Resource": "*"},
          {"Effect": "Allow", "Action": "dynamodb:*", "Resource": "arn:aws:dynamodb:*:*:table/shared"},
          {"Effect": "Allow", "Action": ["dynamodb:*Item", "dynamodb:Query"], "Resource": "arn:aws:dynamodb:*:*:table/notes",
           "Condition": {"ForAllValues:StringEquals": {"dynamodb:LeadingKeys": ["anna"]}}},
          {"Effect": "Allow", "Action": ["dynamodb:GetItem", "dynamodb:Scan"], "Resource": "arn:aws:dynamodb:*:*:table/staff",
           "Condition": {"ForAllValues:StringEquals": {"dynamodb:Attributes": ["id", "name"]},
                         "StringEquals": {"dynamodb:Select": "SPECIFIC_ATTRIBUTES"}}}]}
        """;
    private static final List<String> ALLOWED = List.of(
            "SELECT body FROM notes WHERE id = 'anna'",
            "UPDATE notes SET body = 'mine' WHERE id = 'anna'",
            "SELECT name FROM staff WHERE id = 'bob'",
            "SELECT s.name, n.body FROM staff s, notes n WHERE s.id = 'bob' AND n.id = 'anna'",
            "SELECT CURRENT_USER",
            "SELECT * FROM shared");
    private static final List<String> REFUSED = List.of(
            "SELECT * FROM notes WHERE id = 'bob'",
            "SELECT * FROM notes WHERE id IN ('anna', 'bob')",
            "SELECT COUNT(*) FROM notes",
            "SELECT n.body FROM shared s JOIN notes n ON n.id = s.id",
            "INSERT INTO shared (id) SELECT body FROM notes WHERE id = 'bob'",
            "DELETE FROM notes WHERE id = 'bob' RETURNING *",
            "INSERT INTO notes VALUES ('cy', 'x'), ('dan', 'x')",
            "UPSERT INTO notes VALUES ('bob', 'x')",
            "UPSERT INTO notes VALUES ('anna', 'mine'), ('bob', 'x')",
            "UPDATE notes SET body = 'x' WHERE id = 'bob'",
            "UPDATE staff SET name = 'x' WHERE id = 'bob'",
            "SELECT pay FROM staff WHERE id = 'bob'",
            "SELECT MAX(pay) FROM staff",
            "SELECT name FROM staff WHERE pay > 'a'",
            "SELECT * FROM vault",
            "EXPLAIN ANALYZE SELECT * FROM vault",
            "TRUNCATE vault",
            "DROP TABLE vault");
    private static final List<String> DESCRIBING = List.of(
            "DESCRIBE vault",
            "EXPLAIN SELECT * FROM vault",
            "SELECT secrt_name FROM vault WHERE id = 'a'",
            "EXPLAIN SELECT * FROM vault v JOIN shared s ON s.id = v.id");

    private final SecureRandom random = new SecureRandom();
    private final KeyRecord admin = new KeyMaker(random).permanent(Instant.now());
    private final KeyRecord anna = new KeyMaker(random).permanent(Instant.now());
    private final ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
    private final List<Observer.Exchange> exchanges = new CopyOnWriteArrayList<>();
    private CredentialsFile file;
    private LiveIdentities identities;
    private PartitaServer server;
    private Connection owner;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        file = CredentialsFile.in(directory.resolve("credentials"), null, random);
        Identities unused = file.change(all -> all.createUser("admin", Instant.now())
                .attach("admin", "full-access")
                .addKey("admin", admin)
                .putPolicy("own", POLICY)
                .createUser("anna", Instant.now())
                .attach("anna", "own")
                .addKey("anna", anna));
        identities = LiveIdentities.open(file, ServerOptions.ACCOUNT);
        server = PartitaServer.open(
                store,
                ServerOptions.builder(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                                new SignedAuthentication(identities, InstantSource.system(), null))
                        .maxSessions(9)
                        .observer(exchanges::add)
                        .build());
        owner = connect(admin, "server");
        run(
                owner,
                "CREATE TABLE notes (id STRING PARTITION KEY, body STRING)",
                "INSERT INTO notes VALUES ('anna', 'mine'), ('bob', 'secret')",
                "CREATE TABLE staff (id VARCHAR(9) PRIMARY KEY, name TEXT, pay TEXT)",
                "INSERT INTO staff VALUES ('bob', 'Bob', 'secret')",
                "CREATE TABLE shared (id STRING PARTITION KEY)",
                "INSERT INTO shared (id) VALUES ('bob')",
                "CREATE TABLE vault (id STRING PARTITION KEY)",
                "INSERT INTO vault VALUE {'id': 'a', 'secret_name': 'secret'}");
    }

    @AfterEach
    void stop() throws SQLException {
        owner.close();
        server.close();
        store.close();
    }

    private Connection connect(KeyRecord key, String execution) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:partita://127.0.0.1:" + server.address().getPort() + "?silenceTimeout=60&execution=" + execution,
                key.id(),
                key.secret());
    }

    private static String answer(Connection connection, String text) {
        try {
            return run(connection, text);
        } catch (SQLException refusal) {
            return refusal.getSQLState() + " " + refusal.getMessage();
        }
    }

    @Test
    void theCatalogShowsOnlyWhatThePolicyAllows() throws Exception {
        run(owner, "CREATE VIEW wages AS SELECT pay FROM staff", "CREATE SEQUENCE hidden");
        String policy = """
    {"Version": "2012-10-17", "Statement": [
      {"Effect": "Allow", "Action": ["dynamodb:Describe*", "dynamodb:List*"], "Resource": "*"},
      {"Effect": "Allow", "Action": "dynamodb:*", "Resource": "arn:aws:dynamodb:*:*:table/partita_views"},
      {"Effect": "Deny", "Action": "dynamodb:*", "Resource": "arn:aws:dynamodb:*:*:table/staff"}]}
    """;
        String relations = "SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace ORDER BY 1";
        assertThat(run(owner, relations)).contains("staff_pkey", "wages", "hidden");
        String staff = run(owner, "SELECT to_regclass('staff')::oid");
        change(all -> all.putPolicy("own", policy));
        try (Connection user = connect(anna, "server&dialect=postgresql")) {
            assertThat(run(user, relations)).isEqualTo("notes notes_pkey shared shared_pkey vault vault_pkey");
            assertThat(run(
                            user,
                            "SELECT attname FROM pg_attribute WHERE attrelid IN ('vault'::regclass, " + staff + ")"))
                    .isEqualTo("id");
            assertThat(run(user, "SELECT to_regclass('staff'), " + staff + "::regclass"))
                    .isEqualTo("null " + staff);

            change(all -> all.putPolicy("own", policy.replace("List*", "ListTags*")));
            assertThat(run(user, relations)).isEmpty();
            assertThat(run(user, "SELECT to_regclass('notes')")).isEqualTo("notes");
        }
    }

    @Test
    void aPolicyAppliesToEveryItemAndSample() throws Exception {
        assertThat(DESCRIBING.stream().map(text -> answer(owner, text)))
                .anyMatch(shown -> shown.contains("secret_name"));
        try (Connection session = connect(anna, "server");
                Connection driver = connect(anna, "driver")) {
            for (String text : Stream.of(ALLOWED, REFUSED, DESCRIBING)
                    .flatMap(List::stream)
                    .toList()) {
                assertThat(answer(session, text))
                        .as(text)
                        .isEqualTo(answer(driver, text))
                        .doesNotContain("secret");
            }
            ALLOWED.forEach(text ->
                    assertThat(stateOf(() -> run(session, text))).as(text).isEqualTo("done"));
            REFUSED.forEach(text ->
                    assertThat(stateOf(() -> run(session, text))).as(text).isEqualTo("28000"));
        }
    }

    @Test
    void aConditionOnKeysNeedsNoRequestAndHoldsForACommit() throws Exception {
        try (Connection session = connect(anna, "server")) {
            run(session, ALLOWED.get(0), ALLOWED.get(1));
            assertThat(exchanges)
                    .filteredOn(each -> each.caller().equals("anna") && each.requestBytes() == 0)
                    .extracting(Observer.Exchange::operation)
                    .contains("GetItem", "UpdateItem");
            assertThat(stateOf(() ->
                            run(session, "BEGIN", ALLOWED.get(1), "UPSERT INTO notes VALUES ('bob', 'x')", "COMMIT")))
                    .isEqualTo("28000");
            assertThat(run(owner, "SELECT body FROM notes WHERE id = 'bob'")).isEqualTo("secret");
        }
    }

    @Test
    void anAllowedKeyOpensNoWayForTheNextOneOfItsStatement() throws Exception {
        try (Connection session = DriverManager.getConnection(
                        "jdbc:partita://127.0.0.1:" + server.address().getPort()
                                + "?silenceTimeout=60&execution=server&writeLocks=true",
                        anna.id(),
                        anna.secret());
                Statement statement = session.createStatement()) {
            statement.execute("BEGIN");
            statement.execute("UPSERT INTO notes VALUES ('anna', 'mine'), ('bob', 'x')");

            assertThat(statement.getWarnings().getSQLState())
                    .as("the lock was refused")
                    .isEqualTo("01P14");
            assertThat(stateOf(() -> run(session, "COMMIT"))).isEqualTo("28000");
        }
    }

    @Test
    void aUserLeavesSessionsToOthers() throws Exception {
        List<Connection> open = new ArrayList<>();
        try {
            while (open.size() < 6) {
                open.add(connect(anna, "server"));
            }
            assertThat(stateOf(() -> connect(anna, "server"))).isEqualTo("08001");
            open.add(connect(admin, "server"));
        } finally {
            for (Connection each : open) {
                each.close();
            }
        }
    }

    @Test
    void theServerRefusesWithoutTheHelpOfTheDriver() throws Exception {
        try (ItemStore remote = remote(anna.secret());
                SessionLink link =
                        ((SessionDialler) remote).dial(Protocol.newest().name(), "")) {
            Messages messages = new Messages(Protocol.newest());
            for (String text : REFUSED) {
                link.send(messages.of(new SessionRequest.Execute(
                        new PreparedQuery.Source(text, SessionOptions.DEFAULT, List.of(), Map.of(), List.of()),
                        List.of(List.of()),
                        false,
                        new SessionRequest.Settings(0, 0, ZoneId.of("UTC"), DrawnNumbers.Values.NONE, Map.of(), 0),
                        SessionRequest.Mode.AUTO_COMMIT,
                        0)));
                assertThat(messages.reply(link.receive(0)).toString())
                        .as(text)
                        .contains("ACCESS_DENIED")
                        .doesNotContain("secret");
            }
            link.send(new SessionFrame(Messages.REQUEST, new byte[] {99}));
            assertThat(messages.reply(link.receive(0)).toString()).contains("is damaged");
            link.send(messages.of(new SessionRequest.Restore(3)));
            assertThat(messages.reply(link.receive(0)).toString()).contains("out of order");
            link.send(new SessionFrame(Messages.REQUEST, new byte[SessionFrame.MAX_REQUEST_BYTES + 1]));
            assertThat(Messages.reason(link.receive(0))).contains("has the length");
        }
        try (ItemStore stranger = remote("wrong")) {
            assertThat(((SessionDialler) stranger).dial(Protocol.newest().name(), ""))
                    .isNull();
        }
    }

    private ItemStore remote(String secret) {
        return new RemoteItemStoreProvider()
                .open(new StoreLocation.Endpoint(
                        List.of(URI.create(
                                "http://127.0.0.1:" + server.address().getPort())),
                        EndpointOptions.DEFAULT
                                .withCluster(new Cluster("", false, Duration.ofMinutes(1)))
                                .withCredentials(new Credentials.AccessKey(anna.id(), new Secret(secret), null))));
    }

    @Test
    void changedPoliciesAndRevokedKeysReachOpenSessions() throws Exception {
        try (Connection session = connect(anna, "server")) {
            Sql.Attempt scan = () -> run(session, "SELECT id FROM shared");
            assertThat(stateOf(scan)).isEqualTo("done");
            change(all -> all.attach("anna", "no-scans"));
            assertThat(stateOf(scan)).isEqualTo("28000");

            Sql.Attempt get = () -> run(session, "SELECT id FROM shared WHERE id = 'bob'");
            assertThat(stateOf(get)).isEqualTo("done");
            store.updateTable(new TableUpdate.SetPolicy("shared", ResourcePolicy.OF_TABLE, """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*", "Action": "dynamodb:GetItem", "Resource": "*"}]}
                """, null));
            assertThat(stateOf(get)).isEqualTo("28000");

            run(session, "BEGIN", "UPDATE notes SET body = 'late' WHERE id = 'anna'");
            change(all -> all.deleteKey(anna.id()));
            assertThatThrownBy(session::commit).hasMessageContaining("nothing was committed");
            assertThat(stateOf(() -> run(session, ALLOWED.get(0)))).isEqualTo("28000");
            assertThat(run(owner, ALLOWED.get(0))).isEqualTo("mine");
        }
    }

    private void change(UnaryOperator<Identities> change) throws IOException {
        Identities unused = file.change(change::apply);
        assertThat(identities.refresh()).isTrue();
    }

    @Test
    void readsByKeyAreLoggedAndFollowAChangeOfPolicy() throws Exception {
        List<String> reads =
                List.of("SELECT id FROM shared WHERE id = 'bob'", "SELECT id FROM shared WHERE id IN ('bob', 'cy')");
        try (Connection user = connect(anna, "server")) {
            exchanges.clear();
            assertThat(reads).map(read -> answer(user, read)).containsOnly("bob");
            assertThat(exchanges).extracting(Observer.Exchange::operation).contains("GetItem", "BatchGetItem");
            change(all -> all.putPolicy("own", POLICY.replace("table/shared", "table/other")));
            assertThat(reads)
                    .map(read -> answer(user, read))
                    .allMatch(refusal -> refusal.contains("is not authorized"));
        }
    }

    @Test
    void theNextSessionOfAUserKeepsHerPlansUntilHerPoliciesChange() throws Exception {
        run(owner, "CREATE TABLE desks (nr INT PRIMARY KEY, sitter VARCHAR(9))");
        String query = "SELECT name FROM staff, desks WHERE nr = 1 AND id = sitter";
        Plan first = planInASession(query);
        assertThat(planInASession(query)).isSameAs(first);
        change(all -> all.attach("anna", "full-access"));
        assertThat(planInASession(query)).isNotSameAs(first);
    }

    @Test
    void aViewHoldsItsTableAgainstAUserWhoMayNotReadTheTableOfViews() throws Exception {
        change(all -> all.putPolicy("own", POLICY.replace("table/shared", "table/desks")));
        run(
                owner,
                "CREATE TABLE desks (nr INT PRIMARY KEY, sitter TEXT, spare INT)",
                "CREATE VIEW sitters AS SELECT sitter FROM desks");

        try (Connection user = connect(anna, "server")) {
            run(user, "ALTER TABLE desks DROP COLUMN spare");
            assertThat(List.of("ALTER TABLE desks DROP COLUMN sitter", "DROP TABLE desks"))
                    .map(definition -> answer(user, definition))
                    .allMatch(refusal -> refusal.startsWith("2BP01"));
        }
        assertThat(run(owner, "SELECT COUNT(sitter) FROM sitters")).isEqualTo("0");
    }

    @Test
    void theNextSessionOfAUserSeesNewAttributes() throws Exception {
        String query = "SELECT * FROM shared a JOIN shared b ON a.id = b.id";
        assertThat(planInASession(query).toString()).doesNotContain("colour");
        run(owner, "INSERT INTO shared VALUE {'id': 'cy', 'colour': 'red'}");
        assertThat(planInASession(query).toString()).contains("colour");
    }

    /** A client cannot know when the server has noticed its end, so this enters and leaves as a protocol does. */
    private Plan planInASession(String query) {
        Sessions sessions = (Sessions) server.sessions().service();
        WatchedSession session = new QuietSession();
        try {
            return sessions.admit(
                            session,
                            server.sessions().find(anna.id(), server.address()).user(),
                            "")
                    .engine()
                    .prepare(query, SessionOptions.DEFAULT)
                    .plan();
        } finally {
            sessions.leave(session);
        }
    }

    private static final class QuietSession implements WatchedSession {
        @Override
        public void look() {}

        @Override
        public void cancel() {}

        @Override
        public long heldBytes() {
            return 0;
        }

        @Override
        public long spilledBytes() {
            return 0;
        }

        @Override
        public void end(QueryException reason) {
            throw reason;
        }

        @Override
        public void disconnected() {}
    }
}
