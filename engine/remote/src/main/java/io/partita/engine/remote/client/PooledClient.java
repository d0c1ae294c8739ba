package io.partita.engine.remote.client;

import io.partita.engine.remote.http.HttpAnswer;
import io.partita.engine.remote.http.HttpPool;
import io.partita.engine.remote.http.RequestHead;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Sends the requests of the SDK to one node. If the {@link Attempt} has received an answer already, the SDK gets that, and nothing is sent.
 */
record PooledClient(HttpPool pool, URI address) implements SdkHttpClient {
    /** An answer that is there needs no credentials. A failure to renew them could be taken for the outcome of a write. */
    static AwsCredentialsProvider unlessAnswered(AwsCredentialsProvider credentials) {
        return () -> (received() == null ? credentials : AnonymousCredentialsProvider.create()).resolveCredentials();
    }

    private static @Nullable HttpAnswer received() {
        Attempt attempt = Attempt.current();
        return attempt == null ? null : attempt.received();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        HttpAnswer received = received();
        HttpPool.Exchange exchange = pool.exchange(address);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return response(received == null ? exchange.make(() -> bytes(request)) : received);
            }

            @Override
            public void abort() {
                exchange.abort();
            }
        };
    }

    private byte[] bytes(HttpExecuteRequest request) throws IOException {
        RequestHead head = new RequestHead();
        request.httpRequest().forEachHeader((name, values) -> values.forEach(value -> head.add(name, value)));
        if (request.httpRequest().firstMatchingHeader("Host").isEmpty()) {
            head.add("Host", RequestHead.host(address));
        }
        try (InputStream body = request.contentStreamProvider().orElseThrow().newStream()) {
            return head.before(body.readAllBytes());
        }
    }

    private static HttpExecuteResponse response(HttpAnswer answer) {
        SdkHttpResponse.Builder head = SdkHttpResponse.builder().statusCode(answer.status());
        answer.headers().forEach(head::putHeader);
        return HttpExecuteResponse.builder()
                .response(head.build())
                .responseBody(AbortableInputStream.create(new ByteArrayInputStream(answer.body())))
                .build();
    }

    @Override
    public void close() {
        // All nodes share the pool.
    }
}
