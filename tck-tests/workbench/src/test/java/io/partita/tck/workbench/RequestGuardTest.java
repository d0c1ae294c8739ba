package io.partita.tck.workbench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets an answer. */
final class RequestGuardTest {

    @RegisterExtension
    private final WorkbenchScene scene = new WorkbenchScene();

    private String answer(String request, String headers) throws IOException {
        URI address = scene.address();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort())) {
            String all = headers.replace("PORT", "" + address.getPort())
                    .replace("TOKEN", address.getFragment().substring("token=".length()))
                    .replace("~", "\r\n");
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\n" + all + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /api/about        | Host: localhost:PORT~Partita-Token: TOKEN~Origin: http://localhost:PORT | 200
            POST /api/about        | Host: 127.0.0.1:PORT                                                    | 403
            POST /api/about        | Host: 127.0.0.1:PORT~Partita-Token: TOKEN0                              | 403
            POST /api/about        | Host: other.example:PORT~Partita-Token: TOKEN                           | 403
            POST /api/about        | Host: 127.0.0.1:PORT~Partita-Token: TOKEN~Origin: http://127.0.0.1:1    | 403
            POST /api/about        | Host: 127.0.0.1:PORT~Partita-Token: TOKEN~Origin: null                  | 403
            GET /api/about         | Host: 127.0.0.1:PORT~Partita-Token: TOKEN                               | 405
            POST /api/run?task=t   | Host: 127.0.0.1:PORT~Partita-Token: TOKEN                               | 400
            GET /                  | Host: other.example:PORT                                                | 403
            GET /../page/main.js   | Host: 127.0.0.1:PORT                                                    | 404
            GET /                  | Host: 127.0.0.1:PORT                                                    | 200
            """)
    void onlyItsOwnPageWithTheToken(String request, String headers, int status) throws IOException {
        assertThat(answer(request, headers))
                .startsWith("HTTP/1.1 " + status)
                .contains("default-src 'none'; script-src 'self';");
    }

    @Test
    void aPageWithoutTheTokenNamesTheCure() {
        scene.browser().open(scene.address().resolve("/"));
        scene.browser().shows("open the address that partita workbench has printed");
    }
}
