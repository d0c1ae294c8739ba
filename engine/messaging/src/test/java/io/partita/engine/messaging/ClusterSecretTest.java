package io.partita.engine.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.engine.api.Pending;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Over real sockets, a request reaches its handler only after both sides have proved the same secret. */
class ClusterSecretTest {
    private final AtomicInteger handled = new AtomicInteger();

    private static ClusterSecret secret(String text) {
        return ClusterSecret.of(() -> Exchange.bytes(text), new SecureRandom());
    }

    private static ClusterSecret required(String text) {
        ClusterSecret secret = secret(text);
        secret.require();
        return secret;
    }

    private Exchange between(ClusterSecret listeners, ClusterSecret callers) {
        return Exchange.of(
                request -> {
                    handled.incrementAndGet();
                    return Pending.of(request);
                },
                Exchange.OPTIONS.withSecret(listeners),
                Exchange.OPTIONS.withSecret(callers));
    }

    private void assertRefused(ClusterSecret listeners, ClusterSecret callers, String cure) {
        try (Exchange exchange = between(listeners, callers)) {
            StoreException failure = Exchange.failure(exchange.send(new byte[1]));
            assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
            assertThat(failure).hasMessageContaining(cure);
            assertThat(handled).hasValue(0);
        }
    }

    @Test
    void theSameSecretAdmits() {
        try (Exchange exchange = between(required("a"), required("a"))) {
            assertThat(exchange.ask("hello")).isEqualTo("hello");
        }
    }

    @Test
    void eachRefusalNamesItsCure() {
        assertRefused(required("a"), ClusterSecret.none(), "--credentials");
        assertRefused(required("a"), required("b"), "another key");
        assertRefused(ClusterSecret.none(), required("a"), "--no-auth");
    }

    @Test
    void aCallerWhoGuessesTheProofGetsNoAnswer() throws IOException {
        try (Exchange exchange = between(required("a"), required("a"));
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), exchange.listener().port())) {
            socket.getOutputStream().write(ClusterSecret.OFFER);
            socket.getOutputStream().write(new byte[ClusterSecret.BYTES]);
            byte[] answer = socket.getInputStream().readNBytes(1 + 2 * ClusterSecret.BYTES);
            socket.getOutputStream().write(answer, 1 + ClusterSecret.BYTES, ClusterSecret.BYTES);

            assertThat(socket.getInputStream().readAllBytes()).containsExactly(ClusterSecret.DEMAND);
        }
    }

    @Test
    void aCallerWithTheSecretGoesOnWhenTheListenerBeginsToRequireIt() {
        ClusterSecret listeners = secret("a");
        ClusterSecret callers = secret("a");
        try (Exchange exchange = between(listeners, callers)) {
            assertThat(exchange.ask("before")).isEqualTo("before");

            listeners.require();

            Exchange.await(
                    "it has proved the secret",
                    () -> Exchange.succeeds(exchange.send(new byte[1])) && callers.wasDemanded());
            assertThat(exchange.ask("after")).isEqualTo("after");
        }
    }

    @Test
    void aCallerWithoutTheSecretLosesItsOpenConnection() {
        ClusterSecret listeners = secret("a");
        try (Exchange exchange = between(listeners, ClusterSecret.none())) {
            assertThat(exchange.ask("before")).isEqualTo("before");

            listeners.require();

            // The thread of the connection may read a request before it learns of the change.
            Exchange.await("it is refused", () -> !Exchange.succeeds(exchange.send(new byte[1])));
            handled.set(0);
            assertThat(Exchange.succeeds(exchange.send(new byte[1]))).isFalse();
            assertThat(handled).hasValue(0);
        }
    }
}
