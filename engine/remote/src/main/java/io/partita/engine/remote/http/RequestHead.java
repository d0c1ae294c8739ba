package io.partita.engine.remote.http;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The request line and the headers of a POST. For one thread and one request. */
public final class RequestHead {
    /** A gateway may compress the answer to a request that names no encoding. */
    private final StringBuilder text =
            new StringBuilder(512).append("POST / HTTP/1.1\r\nAccept-Encoding: identity\r\n");

    /** The value of Host. It has no default port, which a gateway may remove after the header was signed. */
    public static String host(URI address) {
        return address.getPort() == defaultPort(address) ? address.getHost() : address.getRawAuthority();
    }

    static int defaultPort(URI address) {
        return address.getScheme().equals("https") ? 443 : 80;
    }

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
