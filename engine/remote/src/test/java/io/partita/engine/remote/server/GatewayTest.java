package io.partita.engine.remote.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.partita.engine.api.answer.CompactAnswer;
import io.partita.engine.remote.http.Dialling;
import io.partita.engine.remote.http.HttpAnswer;
import io.partita.engine.remote.http.HttpPool;
import io.partita.engine.remote.http.RequestHead;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import org.apache.hc.core5.ssl.SSLContexts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What HTTP allows a gateway to do to the driver's own client. The test plays the gateway. */
@Timeout(60)
final class GatewayTest {
    private final ServerSocket gateway = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    private final URI address = URI.create("http://127.0.0.1:" + gateway.getLocalPort());
    private final HttpPool pool =
            new HttpPool(1, new Dialling(Duration.ofSeconds(30), SSLContexts::createDefault, true), System::nanoTime);

    GatewayTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        pool.close();
        gateway.close();
    }

    /** Sends a request, and answers it after its head. */
    private HttpAnswer exchange(int bodyBytes, String answer) throws Exception {
        FutureTask<HttpAnswer> asked = new FutureTask<>(
                () -> pool.exchange(address).make(() -> new RequestHead().before(new byte[bodyBytes])));
        new Thread(asked).start();
        try (Socket socket = gateway.accept()) {
            BufferedReader request = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            assertThat(request.lines().takeWhile(line -> !line.isEmpty())).contains("Accept-Encoding: identity");
            socket.getOutputStream().write((answer + "\r\nContent-Length: 0\r\n\r\n").getBytes(ISO_8859_1));
        }
        return asked.get();
    }

    @Test
    void aContentTypeMayGetParametersAndAnotherCase() throws Exception {
        String type = CompactAnswer.MEDIA_TYPE.toUpperCase(Locale.ROOT) + " ; charset=utf-8";

        assertThat(exchange(0, "HTTP/1.1 200 -\r\nContent-Type: " + type).mediaType())
                .isEqualTo(CompactAnswer.MEDIA_TYPE);
    }

    /** Other systems may discard what a connection has received when it is reset. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aRefusalMayComeBeforeTheEndOfTheRequest() throws Exception {
        assertThat(exchange(32 << 20, "HTTP/1.1 413 -").status()).isEqualTo(413);
        assertThatThrownBy(() -> exchange(32 << 20, "HTTP/1.1 200 -")).hasCauseInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "https://db:443,db",
        "http://db:80,db",
        "https://db,db",
        "http://db:443,db:443",
        "https://[::1]:443,[::1]"
    })
    void aDefaultPortIsNotSigned(URI server, String host) {
        assertThat(RequestHead.host(server)).isEqualTo(host);
    }
}
