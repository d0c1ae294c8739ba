package io.partita.pgwire;

import java.time.Duration;

/**
 * The bounds on clients that are slow or have not signed in.
 *
 * @param signingIn the most connections that sign in at a time; the oldest gives way after a tenth of its time
 * @param signInTime from the connection until the client is authenticated
 * @param stallTime for which a client may stop within a message, or take nothing of an answer
 */
public record ListenerLimits(int signingIn, Duration signInTime, Duration stallTime) {
    public static final ListenerLimits DEFAULT =
            new ListenerLimits(256, Duration.ofSeconds(10), Duration.ofSeconds(30));
}
