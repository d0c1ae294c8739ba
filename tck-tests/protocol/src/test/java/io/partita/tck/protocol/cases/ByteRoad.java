package io.partita.tck.protocol.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.partita.tck.protocol.server.SignedServer;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Sends the very bytes of a case, signed. Two bends are about the answer: {@code answered Name: value} is a header that it must
 * have, or must not have if there is no value; {@code again-while text} repeats the request while the answer contains the text.
 */
final class ByteRoad implements Road {
    private final SignedServer server;
    private final EarlierAnswers earlier = new EarlierAnswers();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    ByteRoad(SignedServer server) {
        this.server = server;
    }

    @Override
    public void go(Case written) throws Exception {
        Case each = earlier.filled(written);
        BendableRequest request = new BendableRequest(server, each.operation(), each.request());
        each.bends().forEach(request::bend);
        HttpRequest signed = request.signed();
        HttpResponse<byte[]> response;
        do {
            response = client.send(signed, HttpResponse.BodyHandlers.ofByteArray());
        } while (bends(each, "again-while").anyMatch(text(response)::contains));
        earlier.note(text(response));
        checkHeaders(each, response.headers());
        new Expectation(each).check(new Reply(response.statusCode(), text(response)));
        CRC32 checksum = new CRC32();
        checksum.update(response.body());
        assertThat(response.headers().firstValue("x-amz-crc32"))
                .as(each.place())
                .contains(String.valueOf(checksum.getValue()));
    }

    private static void checkHeaders(Case each, HttpHeaders headers) {
        assertThat(headers.firstValue("x-amzn-RequestId").orElse(""))
                .as(each.place())
                .matches("[0-9A-Z]{52}");
        bends(each, "answered")
                .map(header -> header.split(": ?", 2))
                .forEach(header -> assertThat(headers.firstValue(header[0]).orElse(""))
                        .as(each.place() + " " + header[0])
                        .isEqualTo(header[1]));
    }

    private static Stream<String> bends(Case each, String what) {
        return each.bends().stream().filter(bend -> bend.what().equals(what)).map(Bend::value);
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        // The client ends with its last reference.
    }
}
