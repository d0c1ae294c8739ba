package io.partita.engine.remote.client;

import io.partita.engine.api.answer.CompactAnswer;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.table.CatalogWatch;
import io.partita.engine.remote.http.HttpAnswer;
import io.partita.engine.remote.http.HttpPool;
import io.partita.engine.remote.http.RequestHead;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;

/**
 * Sends a request about items to a Partita server without the SDK, which takes several times as long as the server.
 * The request is the one that the SDK would send, so the server checks it in the same way. Only a {@link CompactAnswer}
 * is read here. The SDK reads any other: an error, an answer in JSON, the page of a gateway. Safe for any
 * number of threads.
 */
record DirectClient(HttpPool pool, URI address, RequestSigner signer) {
    /** The answer, or null if the attempt has {@linkplain Attempt#received received} one for the SDK. */
    @Nullable
    Page call(String operation, DynamoDbRequest request, Attempt attempt) {
        byte[] bytes = signed(operation, request);
        HttpPool.Exchange exchange = pool.exchange(address);
        attempt.waitsFor(exchange::abort);
        try {
            HttpAnswer answer = exchange.make(() -> {
                attempt.markSent();
                return bytes;
            });
            if (answer.status() == 200 && answer.mediaType().equals(CompactAnswer.MEDIA_TYPE)) {
                attempt.noteCatalog(answer.header(CatalogWatch.HEADER));
                return CompactAnswer.decode(verifiedBody(answer));
            }
            attempt.receive(answer);
            return null;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private byte[] signed(String operation, DynamoDbRequest request) {
        byte[] body = OtherTarget.bodyOf(request);
        SortedMap<String, String> headers = new TreeMap<>();
        headers.put("host", RequestHead.host(address));
        headers.put("x-amz-target", OtherTarget.of(operation, request));
        request.overrideConfiguration()
                .ifPresent(options -> options.headers()
                        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0))));
        signer.sign(headers, body);
        RequestHead head = new RequestHead();
        headers.forEach(head::add);
        return head.add("Content-Type", "application/x-amz-json-1.0")
                .add("Content-Length", String.valueOf(body.length))
                .add("Accept", CompactAnswer.MEDIA_TYPE)
                // Servers know the driver by the last word.
                .add("User-Agent", "direct partita")
                .before(body);
    }

    private static byte[] verifiedBody(HttpAnswer answer) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(answer.body());
        String stated = answer.header("x-amz-crc32");
        if (!stated.isEmpty() && !stated.equals(String.valueOf(checksum.getValue()))) {
            throw new IOException("the answer does not match its checksum");
        }
        return answer.body();
    }
}
