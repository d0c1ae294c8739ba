package io.partita.tck.sql.session;

import static io.partita.tck.sql.session.Sql.run;
import static io.partita.tck.sql.session.Sql.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.session.SessionDialler;
import io.partita.engine.api.session.SessionFrame;
import io.partita.engine.api.session.SessionLink;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.session.wire.Messages;
import io.partita.session.wire.Protocol;
import io.partita.tck.fixtures.FreePorts;
import io.partita.tck.fixtures.ReleasedJar;
import io.partita.tck.fixtures.ServingProcess;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The drivers of this build and of a release share the server of either. */
@Tag("ci")
@Timeout(600)
class ReleasedPeersTest {
    @TempDir
    private Path directory;

    private interface Meeting {
        void run(Driver released, String url) throws Exception;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothDriversHaveSessions(boolean isServerReleased) throws Exception {
        meet(isServerReleased, (released, url) -> {
            for (String execution : List.of("server", "driver")) {
                work(released, url + "&execution=" + execution + "&tablePrefix=first_" + execution);
                work(released, url + "&dialect=postgresql&execution=" + execution + "&tablePrefix=second_" + execution);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachDriverHasDraftsAtTheOtherServer(boolean isServerReleased) throws Exception {
        meet(isServerReleased, (released, url) -> {
            int prefix = 0;
            for (String way : List.of("execution=server", "execution=driver", "cache=true&consistentReads=false")) {
                String own = url + "&tablePrefix=p" + ++prefix + "_&" + way;
                try (Connection client =
                        isServerReleased ? DriverManager.getConnection(own) : released.connect(own, new Properties())) {
                    run(client, "CREATE TABLE bids (id INT PRIMARY KEY, price INT)", "INSERT INTO bids VALUES (1, 1)");
                    for (String end : List.of("ROLLBACK", "COMMIT")) {
                        assertThat(run(client, "SELECT price FROM bids WHERE id = 1"))
                                .as(way)
                                .isEqualTo("1");
                        run(
                                client,
                                "BEGIN",
                                "UPDATE bids SET price = 100 WHERE id = 1",
                                "CREATE TABLE lots (id INT PRIMARY KEY, code INT UNIQUE)",
                                "INSERT INTO lots VALUES (1, 1)",
                                end);
                    }
                    assertThat(run(client, "SELECT price FROM bids WHERE id = 1"))
                            .as(way)
                            .isEqualTo("100");
                    assertThat(stateOf(() -> run(client, "INSERT INTO lots VALUES (2, 1)")))
                            .isEqualTo("23505");
                    run(client, "ALTER TABLE bids SET (stream = 'keys_only')", "TRUNCATE bids");
                    assertThat(run(client, "SELECT price FROM bids WHERE id = 1"))
                            .as(way)
                            .isEmpty();
                }
            }
        });
    }

    /** The release still has the revisions of 0.4.0 and 0.5.0, so it reads the reply as their drivers do. */
    @ParameterizedTest
    @ValueSource(strings = {"partita-session/2-8f026b5d-3614-38d7-876e-c3025f757909", "partita-session/3"})
    void aSessionOfAnOlderDriverIsRefusedByName(String protocol) throws Exception {
        meet(false, (released, url) -> {
            try (StoreLease store = SharedStores.OF_THIS_JVM.lease(
                            ConnectionUrl.parse(url, new Properties()).target());
                    SessionLink link = ((SessionDialler) store.items()).dial(protocol, "")) {
                SessionFrame reply = link.receive(60_000);
                assertThat(reply.type()).isEqualTo(Messages.REPLY);
                assertThat(read(released.getClass().getClassLoader(), protocol, reply))
                        .contains("code=NOT_SUPPORTED", "upgrade the driver to 0.6.0");
                assertThat(link.receive(60_000).type()).isEqualTo(Messages.FAREWELL);
            }
        });
    }

    private static String read(ClassLoader release, String protocol, SessionFrame reply)
            throws ReflectiveOperationException {
        Class<?> protocols = release.loadClass(Protocol.class.getName());
        Class<?> frames = release.loadClass(SessionFrame.class.getName());
        Object revision =
                ((Optional<?>) protocols.getMethod("named", String.class).invoke(null, protocol)).orElseThrow();
        Object messages = release.loadClass(Messages.class.getName())
                .getConstructor(protocols)
                .newInstance(revision);
        Object frame = frames.getConstructor(byte.class, byte[].class).newInstance(reply.type(), reply.body());
        return messages.getClass()
                .getMethod("reply", frames)
                .invoke(messages, frame)
                .toString();
    }

    private void meet(boolean isServerReleased, Meeting meeting) throws Exception {
        String jar = ReleasedJar.of(ReleasedJar.LAST);
        // It stays open, because the threads of a driver outlive its connections.
        ClassLoader release =
                new URLClassLoader(new URL[] {Path.of(jar).toUri().toURL()}, ClassLoader.getPlatformClassLoader());
        Driver released = release.loadClass("io.partita.jdbc.PartitaDriver")
                .asSubclass(Driver.class)
                .getConstructor()
                .newInstance();
        try (ServingProcess server = new ServingProcess(
                FreePorts.one(), directory.resolve("log"), List.of("server", "--memory", "--no-auth"))) {
            (isServerReleased ? server.of(jar) : server)
                    .start("-XX:TieredStopAtLevel=1")
                    .awaitReady();
            // The released driver follows a server of this build without a setting.
            meeting.run(released, server.url() + "?silenceTimeout=60" + (isServerReleased ? "&edition=3" : ""));
        }
    }

    private static void work(Driver released, String url) throws SQLException {
        try (Connection former = released.connect(url, new Properties());
                Connection current = DriverManager.getConnection(url)) {
            share("theirs", former, current);
            share("ours", current, former);
            keepUniqueValues(former, current);
        }
    }

    /** A server of this build stores no guards for the table. */
    private static void keepUniqueValues(Connection former, Connection current) throws SQLException {
        run(
                current,
                "CREATE TABLE users (id INT PRIMARY KEY, m INT UNIQUE, n INT)",
                "INSERT INTO users VALUES (1, 1, 0), (2, 2, 0)");
        run(
                former,
                "UPDATE users SET m = 3 - m",
                "INSERT INTO users VALUES (3, 1, 0) ON CONFLICT (m) DO UPDATE SET n = 7",
                "CREATE TABLE desks (id INT PRIMARY KEY, m INT REFERENCES users (m))",
                "INSERT INTO desks VALUES (1, 2)");
        for (String change : List.of("CHECK TABLE users", "ALTER TABLE users RENAME COLUMN m TO k")) {
            run(former, "INSERT INTO users VALUES (3, 3, 0)", change, "DELETE FROM users WHERE id = 3");
            for (Connection each : List.of(former, current)) {
                assertThat(stateOf(() -> run(each, "INSERT INTO users VALUES (4, 2, 0)")))
                        .as(change)
                        .isEqualTo("23505");
                assertThat(stateOf(() -> run(each, "DELETE FROM users WHERE id = 1")))
                        .as(change)
                        .isEqualTo("23503");
            }
        }
        assertThat(run(current, "SELECT n FROM users ORDER BY k")).isEqualTo("7 0");
    }

    private static void share(String table, Connection owner, Connection guest) throws SQLException {
        run(
                owner,
                "CREATE TABLE " + table + " (id INT PRIMARY KEY, mail VARCHAR(9) UNIQUE, n INT)",
                "INSERT INTO " + table + " VALUES (1, 'a', 10)");
        run(
                guest,
                "BEGIN",
                "UPDATE " + table + " SET n = n - 1 WHERE id = 1",
                "INSERT INTO " + table + " VALUES (2, 'b', 1)",
                "COMMIT");
        for (Connection each : List.of(owner, guest)) {
            assertThat(stateOf(() -> run(each, "INSERT INTO " + table + " VALUES (3, 'b', 0)")))
                    .isEqualTo("23505");
            assertThat(run(each, "SELECT n FROM " + table + " ORDER BY id")).isEqualTo("9 1");
        }
        String locking = "SELECT id FROM " + table + " ORDER BY id LIMIT 1 FOR UPDATE";
        assertThat(run(owner, "BEGIN", locking)).isEqualTo("1");
        assertThat(run(guest, locking + " SKIP LOCKED")).isEqualTo("2");
        run(owner, "COMMIT");
        assertThat(run(guest, locking + " NOWAIT")).isEqualTo("1");
    }
}
