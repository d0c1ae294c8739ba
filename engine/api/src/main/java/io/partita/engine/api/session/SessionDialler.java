package io.partita.engine.api.session;

import org.jspecify.annotations.Nullable;

/** A store whose endpoint may have sessions. */
public interface SessionDialler {
    /** False if {@link #dial} cannot succeed, as at Amazon or behind a proxy. It sends nothing. */
    boolean mayHaveSessions();

    /**
     * Opens a session at the first node that answers.
     *
     * @return null if that node gives this caller no session of this protocol
     * @throws io.partita.engine.api.error.StoreException UNAVAILABLE if no node answers
     */
    @Nullable
    SessionLink dial(String protocol, String tablePrefix);

    /**
     * Opens a session at a node that refuses a newer protocol.
     *
     * @return null if there is no such node, or if the engine has forks
     */
    default @Nullable SessionLink dialOlder(String protocol, String newer, String tablePrefix) {
        return null;
    }
}
