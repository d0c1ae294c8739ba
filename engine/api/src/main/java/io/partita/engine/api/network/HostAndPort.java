package io.partita.engine.api.network;

import org.jspecify.annotations.Nullable;

/**
 * Where a process listens.
 *
 * @param host a name or an IP address
 */
public record HostAndPort(String host, int port) {

    public HostAndPort {
        if (host.isEmpty() || port < 1 || port > 65_535) {
            throw new IllegalArgumentException(
                    "an address has a host and a port from 1 to 65535, not " + host + ":" + port);
        }
    }

    /** Reads {@code host:port}. */
    public static HostAndPort parse(String text) {
        int colon = text.lastIndexOf(':');
        try {
            return new HostAndPort(text.substring(0, Math.max(0, colon)), Integer.parseInt(text.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + text + "' is not host:port", e);
        }
    }

    /** Reads {@code host:port}; null if the text is something else. */
    public static @Nullable HostAndPort tryParse(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException other) {
            return null;
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
