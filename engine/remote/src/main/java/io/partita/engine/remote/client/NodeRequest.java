package io.partita.engine.remote.client;

import io.partita.engine.api.table.CatalogWatch;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/** A request that reports when it leaves, and passes on no answer that the SDK would misread. */
final class NodeRequest implements ExecutableHttpRequest {
    /** A cancelled transaction returns items of at most 4 MB, which JSON may make six times as long. */
    private static final int MOST_ERROR_BYTES = 32 << 20;

    private final Attempt attempt;
    private final ExecutableHttpRequest request;

    NodeRequest(SdkHttpClient client, HttpExecuteRequest asked, Attempt attempt) {
        this.attempt = attempt;
        ContentStreamProvider body = asked.contentStreamProvider().orElseThrow();
        this.request = client.prepareRequest(HttpExecuteRequest.builder()
                .request(asked.httpRequest())
                .contentStreamProvider(() -> new Body(body.newStream()))
                .metricCollector(asked.metricCollector().orElse(null))
                .build());
    }

    /** The body, which is read when there is a connection to write it to. */
    private final class Body extends FilterInputStream {
        private Body(InputStream stream) {
            super(stream);
        }

        @Override
        public int read() throws IOException {
            attempt.markSent();
            return super.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            attempt.markSent();
            return super.read(bytes, offset, length);
        }
    }

    @Override
    public HttpExecuteResponse call() throws IOException {
        HttpExecuteResponse response = request.call();
        SdkHttpResponse head = response.httpResponse();
        if (!head.isSuccessful()) {
            return whole(response);
        } else if (!isOfProtocol(head)) {
            // The SDK takes any empty answer for a write that was done, or for an item that is not there.
            abort();
            throw new IOException("the answer (HTTP status " + head.statusCode()
                    + ") is not of the DynamoDB protocol; check the address and any proxy");
        }
        attempt.noteCatalog(head.firstMatchingHeader(CatalogWatch.HEADER).orElse(""));
        return response;
    }

    private static boolean isOfProtocol(SdkHttpResponse head) {
        String type = head.firstMatchingHeader("Content-Type").orElse("");
        return type.contains("json")
                || head.firstMatchingHeader("x-amzn-RequestId").isPresent()
                || (!type.contains("html")
                        && !head.firstMatchingHeader("Content-Length")
                                .orElse("0")
                                .equals("0"));
    }

    /** The SDK ignores that the body of an error breaks off, and would report a false condition without its item. */
    private HttpExecuteResponse whole(HttpExecuteResponse response) throws IOException {
        if (response.responseBody().isEmpty()) {
            return response;
        }
        try (InputStream body = response.responseBody().get()) {
            byte[] bytes = body.readNBytes(MOST_ERROR_BYTES);
            if (bytes.length == MOST_ERROR_BYTES) {
                abort();
                throw new IOException("the answer is an error of " + MOST_ERROR_BYTES + " bytes or more");
            }
            return HttpExecuteResponse.builder()
                    .response(response.httpResponse())
                    .responseBody(AbortableInputStream.create(new ByteArrayInputStream(bytes)))
                    .build();
        }
    }

    @Override
    public void abort() {
        request.abort();
    }
}
