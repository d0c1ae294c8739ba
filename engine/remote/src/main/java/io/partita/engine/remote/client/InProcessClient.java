package io.partita.engine.remote.client;

import io.partita.engine.api.session.InProcessEndpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Hands the requests of the SDK to an endpoint in this process. */
record InProcessClient(InProcessEndpoint endpoint) implements SdkHttpClient {
    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return answer(request);
            }

            @Override
            public void abort() {
                // The calling thread works on the request itself, within the time-outs of the store.
            }
        };
    }

    private HttpExecuteResponse answer(HttpExecuteRequest request) throws IOException {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        request.httpRequest()
                .forEachHeader((name, values) -> values.forEach(value -> headers.add(Map.entry(name, value))));
        try (InputStream body = request.contentStreamProvider().orElseThrow().newStream()) {
            InProcessEndpoint.Response response = endpoint.post(headers, body.readAllBytes());
            SdkHttpResponse.Builder head = SdkHttpResponse.builder().statusCode(response.status());
            response.headers().forEach(header -> head.putHeader(header.getKey(), header.getValue()));
            return HttpExecuteResponse.builder()
                    .response(head.build())
                    .responseBody(AbortableInputStream.create(new ByteArrayInputStream(response.body())))
                    .build();
        }
    }

    @Override
    public void close() {
        // There is no connection.
    }
}
