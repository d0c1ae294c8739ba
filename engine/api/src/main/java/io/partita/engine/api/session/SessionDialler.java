package io.partita.engine.api.session;

import io.partita.engine.api.table.DatabaseHome;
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

    /** Lets the sessions of a database move to the leader of its home, as soon as they hold nothing. It sends nothing. */
    default void prefer(String tablePrefix, DatabaseHome home) {}
}
