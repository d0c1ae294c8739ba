package io.partita.pgwire;

import static io.partita.pgwire.ServedPorts.connect;
import static io.partita.pgwire.ServedPorts.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.partita.engine.api.session.SessionRules;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.access.SignedAuthentication;
import io.partita.engine.server.http.Certificates;
import io.partita.engine.server.identity.CredentialsFile;
import io.partita.engine.server.identity.Identities;
import io.partita.engine.server.identity.KeyMaker;
import io.partita.engine.server.identity.KeyRecord;
import io.partita.engine.server.identity.LiveIdentities;
import io.partita.pgwire.signin.Entrance;
import io.partita.pgwire.signin.GatewayEntrance;
import io.partita.tck.fixtures.Eventually;
import io.partita.tck.fixtures.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Access keys, TLS and policies, at a server and at a gateway. No test leaves a secret in the log. */
@Timeout(300)
@Tag("ci")
class SignInTest {
    private final SecureRandom random = new SecureRandom();
    private final KeyRecord admin = new KeyMaker(random).permanent(Instant.now());
    private final KeyRecord reader = new KeyMaker(random).permanent(Instant.now());

    @TempDir
    private Path directory;

    private CredentialsFile file;
    private LiveIdentities identities;
    private ServedPorts ports;

    @BeforeEach
    void start() throws Exception {
        file = CredentialsFile.in(directory.resolve("credentials"), null, random);
        Identities unused = file.change(all -> all.createUser("admin", Instant.now())
                .attach("admin", "full-access")
                .addKey("admin", admin)
                .createUser("reader", Instant.now())
                .attach("reader", "read-only")
                .addKey("reader", reader));
        identities = LiveIdentities.open(file, ServerOptions.ACCOUNT);
        ports = new ServedPorts(new SignedAuthentication(identities, InstantSource.system(), null), SessionRules.of(4));
    }

    @AfterEach
    void stop() throws IOException {
        ports.close();
        assertThat(ports.log()).doesNotContain(admin.secret(), reader.secret());
    }

    private Entrance entrance(boolean isGateway) throws SQLException {
        return isGateway ? ports.gateway(Map.of(), true) : ports.own(Map.of());
    }

    private static SQLException refusal(PostgresqlListener listener, String properties, String user, String password) {
        return catchThrowableOfType(
                SQLException.class,
                () -> connect(listener, properties, user, password).close());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wrongKeysGetOneAnswer(boolean isGateway) throws Exception {
        PostgresqlListener listener = ports.listen(entrance(isGateway));
        try (Connection right = connect(listener, "", admin.id(), admin.secret())) {
            assertThat(run(right, "SELECT CURRENT_USER")).isEqualTo(isGateway ? admin.id() : "admin");
            assertThat(Stream.of(
                                    refusal(listener, "", admin.id(), reader.secret()),
                                    refusal(listener, "", "postgres", admin.secret()),
                                    refusal(listener, "", admin.secret(), admin.id()),
                                    refusal(listener, "", "a\nb", "ü"))
                            .map(wrong -> wrong.getSQLState() + wrong.getMessage())
                            .distinct())
                    .singleElement()
                    .asString()
                    .startsWith("28P01");
        }
        assertThat(ports.log()).contains("28P01");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void policiesAndRevocationApply(boolean isGateway) throws Exception {
        PostgresqlListener listener = ports.listen(entrance(isGateway));
        try (Connection owner = connect(listener, "", admin.id(), admin.secret());
                Connection limited = connect(listener, "", reader.id(), reader.secret())) {
            run(owner, "CREATE TABLE notes (id INT PRIMARY KEY)", "INSERT INTO notes VALUES (1)");
            assertThat(run(limited, "DELETE FROM notes", "DROP TABLE notes", "SELECT * FROM notes"))
                    .isEqualTo("!42501 !42501 1");
            Identities unused = file.change(all -> all.deleteKey(reader.id()));
            assertThat(identities.refresh()).isTrue();
            assertThat(run(limited, "SELECT * FROM notes")).startsWith("!");
            Eventually.holds(() -> assertThat(listener.connections()).isEqualTo(isGateway ? 2 : 1));
            assertThat(refusal(listener, "", reader.id(), reader.secret()).getSQLState())
                    .isEqualTo("28P01");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTemporaryKeyNeedsItsTokenAndEnds(boolean isGateway) throws Exception {
        KeyRecord current = new KeyMaker(random).temporary(Instant.now(), Duration.ofHours(1));
        KeyRecord expired =
                new KeyMaker(random).temporary(Instant.now().minus(Duration.ofHours(2)), Duration.ofHours(1));
        Identities unused = file.change(all -> all.addKey("reader", current).addKey("reader", expired));
        assertThat(identities.refresh()).isTrue();
        PostgresqlListener listener = ports.listen(entrance(isGateway));

        try (Connection limited = connect(listener, "", current.id(), password(current, current))) {
            assertThat(run(limited, "SELECT 1", "CREATE TABLE notes (id INT PRIMARY KEY)"))
                    .isEqualTo("1 !42501");
        }
        assertThat(List.of(
                        refusal(listener, "", current.id(), current.secret()),
                        refusal(listener, "", current.id(), password(current, expired)),
                        refusal(listener, "", expired.id(), password(expired, expired))))
                .extracting(SQLException::getSQLState)
                .containsOnly("28P01");
        assertThat(ports.log())
                .doesNotContain(current.secret(), current.session().token());
    }

    private static String password(KeyRecord ofSecret, KeyRecord ofToken) {
        return ofSecret.secret() + ":" + ofToken.session().token();
    }

    @Test
    void aCertificateMakesTlsRequired() throws Exception {
        TestCertificate certificate = new TestCertificate(directory, "server");
        Path chain = Files.writeString(directory.resolve("chain.pem"), certificate.certificate());
        Certificates tls = Certificates.of(chain, Files.writeString(directory.resolve("key.pem"), certificate.key()));
        for (boolean isGateway : new boolean[] {false, true}) {
            PostgresqlListener listener = ports.listen(new PostgresqlListener.Options(
                    entrance(isGateway), ServedPorts.fixedCosts(), tls::secure, ServedPorts.PATIENT));
            try (Connection connection = connect(
                    listener,
                    "sslmode=verify-full&sslrootcert=" + chain + (isGateway ? "" : "&channelBinding=require"),
                    admin.id(),
                    admin.secret())) {
                assertThat(run(connection, "SELECT '" + "x".repeat(100_000) + "'"))
                        .hasSize(100_000);
            }
            assertThat(refusal(listener, "sslmode=disable", admin.id(), admin.secret())
                            .getMessage())
                    .contains("only connections over TLS");
        }
    }

    @Test
    void sessionsOfBothProtocolsShareTheQuotaOfAUser() throws Exception {
        PostgresqlListener listener = ports.listen(entrance(false));
        try (Connection first = connect(listener, "", admin.id(), admin.secret());
                Connection second = connect(listener, "", admin.id(), admin.secret());
                Connection ofDriver =
                        DriverManager.getConnection(ports.url() + "&execution=server", admin.id(), admin.secret())) {
            assertThat(List.of(first, second, ofDriver))
                    .allMatch(open -> run(open, "SELECT 1").equals("1"));
            assertThat(refusal(listener, "", admin.id(), admin.secret()).getSQLState())
                    .isEqualTo("53300");
            connect(listener, "", reader.id(), reader.secret()).close();
        }
    }

    @Test
    void aGatewayAsksForKeysOnlyWhereTheyDecide() {
        for (String url : List.of(
                "jdbc:partita:mem:x",
                ports.url() + "&user=a&password=b",
                ports.url() + "&user=&password=&sessionToken=")) {
            assertThatThrownBy(() -> new GatewayEntrance(url, Map.of(), true, SessionRules.of(1)))
                    .hasMessageContaining("--no-auth");
        }
    }
}
