package io.partita.engine.api.session;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * How an HTTP connection becomes a session. The client sends two requests with the header Upgrade. The answer to the first has a
 * challenge, which the second signs. So a recorded request opens no session.
 */
public final class Handshake {
    public static final String TARGET = "Partita_20261101.OpenSession";
    public static final String CHALLENGE_HEADER = "x-partita-challenge";

    private Handshake() {}

    /** The body of the second request. */
    public static byte[] body(String challenge, String tablePrefix) {
        return (challenge + tablePrefix).getBytes(StandardCharsets.UTF_8);
    }

    /** The table prefix in a body, or null if the body does not answer the challenge. */
    public static @Nullable String tablePrefix(byte[] body, String challenge) {
        String text = new String(body, StandardCharsets.UTF_8);
        return text.startsWith(challenge) ? text.substring(challenge.length()) : null;
    }
}
