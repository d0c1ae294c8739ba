package io.partita.engine.remote.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The request line and the headers of a POST. For one thread and one request. */
public final class RequestHead {
    private final StringBuilder text = new StringBuilder(512).append("POST / HTTP/1.1\r\n");

    /** Adds a header. A line break in the value becomes a space, so that it cannot begin another header. */
    public RequestHead add(String name, String value) {
        text.append(name)
                .append(": ")
                .append(value.replace('\r', ' ').replace('\n', ' '))
                .append("\r\n");
        return this;
    }

    /** The whole request. */
    public byte[] before(byte[] body) {
        byte[] head = text.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
        byte[] request = Arrays.copyOf(head, head.length + body.length);
        System.arraycopy(body, 0, request, head.length, body.length);
        return request;
    }
}
