package io.partita.engine.remote.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.hc.core5.ssl.SSLContexts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pool of one connection. The test plays the server, and a request is one byte. */
@Timeout(60)
class HttpPoolTest {
    private final AtomicLong clock = new AtomicLong();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final HttpPool pool =
            new HttpPool(1, new Dialling(Duration.ofSeconds(30), SSLContexts::createDefault, true), clock::get);
    private final ServerSocket server;

    HttpPoolTest() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        pool.close();
        server.close();
        callers.shutdownNow();
    }

    private HttpPool.Exchange exchange(String host) {
        return pool.exchange(URI.create("http://" + host + ":" + server.getLocalPort()));
    }

    private Future<HttpAnswer> ask(HttpPool.Exchange exchange) {
        return callers.submit(() -> exchange.make(() -> new byte[] {1}));
    }

    private Future<HttpAnswer> ask() {
        return ask(exchange("127.0.0.1"));
    }

    private static void answer(Socket socket) throws IOException {
        assertThat(socket.getInputStream().read()).isOne();
        socket.getOutputStream().write("HTTP/1.1 204 -\r\n\r\n".getBytes(ISO_8859_1));
    }

    /** Answers a request on a new connection. */
    private Socket accept(Future<HttpAnswer> asked) throws Exception {
        Socket socket = server.accept();
        answer(socket);
        assertThat(asked.get().status()).isEqualTo(204);
        return socket;
    }

    @Test
    void requestsTakeTurnsOnAConnectionThatStaysOpen() throws Exception {
        try (Socket socket = accept(ask())) {
            clock.addAndGet(TimeUnit.SECONDS.toNanos(2));
            List<Future<HttpAnswer>> all = Stream.generate(this::ask).limit(20).toList();
            for (int i = 0; i < all.size(); i++) {
                answer(socket);
            }
            for (Future<HttpAnswer> asked : all) {
                assertThat(asked.get().status()).isEqualTo(204);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void noRequestIsSentOnAConnectionThatTheServerHasClosed(int secondsAgo) throws Exception {
        accept(ask()).close();
        clock.addAndGet(TimeUnit.SECONDS.toNanos(secondsAgo));

        accept(ask()).close();
    }

    @Test
    void anIdleConnectionMakesRoomForAnotherAddress() throws Exception {
        try (Socket first = accept(ask())) {
            accept(ask(exchange("localhost"))).close();

            assertThat(first.getInputStream().read()).isNegative();
        }
    }

    @Test
    void abortingEndsTheWaitForAConnectionAndForAnAnswer() throws Exception {
        HttpPool.Exchange sent = exchange("127.0.0.1");
        HttpPool.Exchange queued = exchange("127.0.0.1");
        Future<HttpAnswer> first = ask(sent);
        try (Socket socket = server.accept()) {
            assertThat(socket.getInputStream().read()).isOne();
            Future<HttpAnswer> second = ask(queued);

            queued.abort();
            assertThatThrownBy(second::get).hasCauseInstanceOf(IOException.class);
            sent.abort();
            assertThatThrownBy(first::get).hasCauseInstanceOf(IOException.class);
        }
        accept(ask()).close();
    }

    @Test
    void closingEndsAllRequests() throws Exception {
        List<Future<HttpAnswer>> all = List.of(ask(), ask());
        try (Socket socket = server.accept()) {
            assertThat(socket.getInputStream().read()).isOne();
            pool.close();

            all.forEach(asked -> assertThatThrownBy(asked::get).hasCauseInstanceOf(IOException.class));
        }
    }
}
