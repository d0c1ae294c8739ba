package io.partita.workbench;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** The answer to one request, with the headers that every answer has. For one thread. */
final class PageReply {

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final HttpExchange exchange;
    private boolean hasBegun;

    PageReply(HttpExchange exchange) {
        this.exchange = exchange;
    }

    /** @param length 0 if it is unknown */
    private OutputStream begin(int status, String type, long length) throws IOException {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", type + "; charset=utf-8");
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cache-Control", "no-store");
        hasBegun = true;
        exchange.sendResponseHeaders(status, length);
        return exchange.getResponseBody();
    }

    void send(int status, String type, byte[] content) throws IOException {
        begin(status, type, content.length).write(content);
    }

    /** A file of unknown length. Its headers go out with its first bytes. */
    OutputStream download() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                body().write(value);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                body().write(bytes, offset, length);
            }

            @Override
            public void flush() throws IOException {
                body().flush();
            }

            private OutputStream body() throws IOException {
                return hasBegun ? exchange.getResponseBody() : begin(200, "text/plain", 0);
            }
        };
    }

    void json(Map<String, ?> document) throws IOException {
        send(200, "application/json", PlainJson.bytes(document));
    }

    /**
     * Reports a failure.
     *
     * @param state the SQLSTATE, or empty
     * @throws IOException if a part of another answer was sent
     */
    void failure(int status, String message, String state) throws IOException {
        if (hasBegun) {
            throw new IOException(message);
        }
        send(status, "application/json", PlainJson.bytes(Map.of("message", message, "state", state)));
    }
}
