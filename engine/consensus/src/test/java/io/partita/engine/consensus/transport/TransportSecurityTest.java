package io.partita.engine.consensus.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContextBuilder;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.network.HostAndPort;
import io.partita.engine.consensus.LocalCluster;
import io.partita.engine.consensus.Rows;
import io.partita.tck.fixtures.TestCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class TransportSecurityTest {
    private static final String PASSWORD = TestCertificate.PASSWORD;

    /** How long a connection has to stay open to count as accepted. */
    private static final int ACCEPTED_MILLIS = 300;

    /** How long a busy machine may take to close the connection of a stranger. */
    private static final int REFUSED_MILLIS = 30_000;

    @TempDir
    private Path directory;

    @AfterEach
    void openTheTransportAgain() {
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("bolt.") && name.contains(".ssl."))
                .forEach(System::clearProperty);
    }

    private Path keys(String name) throws Exception {
        return new TestCertificate(directory, name).keyStore();
    }

    @Test
    void membersMeetAndStrangersStayOut() throws Exception {
        Path members = keys("members");
        Path strangers = keys("strangers");
        new TransportSecurity(members, PASSWORD).apply();
        try (LocalCluster cluster = LocalCluster.started(directory.resolve("nodes"), 3)) {
            cluster.apply(Rows.createTable());
            cluster.catchUp(cluster.follower());
            HostAndPort peer = cluster.peer(cluster.leader());
            assertThat(connect(peer, members, members)).isTrue();
            assertThat(connect(peer, strangers, members)).isFalse();
            assertThat(connect(peer, null, members)).isFalse();
            assertThat(speakPlainly(peer)).isFalse();
        }
    }

    @Test
    void otherClientsOfNettyStillCheckHostNames() throws Exception {
        new TransportSecurity(keys("members"), PASSWORD).apply();

        assertThat(SslContextBuilder.forClient()
                        .build()
                        .newEngine(ByteBufAllocator.DEFAULT, "localhost", 1)
                        .getSSLParameters()
                        .getEndpointIdentificationAlgorithm())
                .isEqualTo("HTTPS");
        // Netty reads its switch once, which an earlier test may have caused.
        assertThat(System.getProperty("io.netty.handler.ssl.defaultEndpointVerificationAlgorithm"))
                .isNull();
    }

    /** Whether a member goes on with somebody who shows some key and trusts some certificate. */
    private static boolean connect(HostAndPort peer, @Nullable Path shown, Path trusted)
            throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(shown == null ? null : load(shown), PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(load(trusted));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(peer.host(), peer.port())) {
            socket.startHandshake();
            return staysOpen(socket, trusted.equals(shown) ? ACCEPTED_MILLIS : REFUSED_MILLIS);
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }

    private static boolean speakPlainly(HostAndPort peer) throws IOException {
        try (Socket socket = new Socket(peer.host(), peer.port())) {
            socket.getOutputStream().write("no handshake at all, only some bytes".getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            return staysOpen(socket, REFUSED_MILLIS);
        }
    }

    private static boolean staysOpen(Socket socket, int millis) throws IOException {
        socket.setSoTimeout(millis);
        try {
            // What comes before the end is an alert that says why.
            socket.getInputStream().readAllBytes();
            return false;
        } catch (SocketTimeoutException e) {
            return true;
        }
    }

    private static KeyStore load(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream stream = Files.newInputStream(file)) {
            store.load(stream, PASSWORD.toCharArray());
        }
        return store;
    }

    @Test
    void aFileThatDoesNotFitIsRefusedAtOnce() throws Exception {
        Path members = keys("members");
        TransportSecurity wrong = new TransportSecurity(members, "another");
        StoreException refused = catchThrowableOfType(StoreException.class, wrong::apply);
        assertThat(refused.code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(refused).hasMessageContaining(members.toString()).hasMessageNotContaining("another");
        assertThatThrownBy(new TransportSecurity(directory.resolve("absent"), PASSWORD)::apply)
                .isInstanceOf(StoreException.class);
        assertThat(wrong.toString()).doesNotContain("another");
        assertThat(System.getProperty("bolt.server.ssl.enable")).isNull();
    }
}
