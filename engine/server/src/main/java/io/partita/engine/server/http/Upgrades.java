package io.partita.engine.server.http;

import io.partita.engine.api.session.SessionService;
import org.jspecify.annotations.Nullable;

/** Turns HTTP connections into sessions. No method blocks. */
public interface Upgrades {
    /** Whether a request asks for a session of a kind that there is. */
    boolean isAskedFor(HttpCall call);

    /** A text that no connection has got before, and that cannot be guessed. */
    String challenge();

    /** The session of a request that answers the challenge of its connection, or null if the request is refused. */
    SessionService.@Nullable Listener open(HttpCall call, String challenge, SessionService.Client client);
}
