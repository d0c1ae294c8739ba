package io.partita.session.service;

import io.partita.planner.model.error.QueryException;

/** A session of any protocol, as the watch of {@link Sessions} sees it. Any thread may call, and no method blocks. */
public interface WatchedSession {
    /** The watch calls this at each of its steps. */
    void look();

    /** An estimate of the heap that it takes. */
    long heldBytes();

    long spilledBytes();

    /** Ends the session. Its running statement fails with the reason. */
    void end(QueryException reason);

    /** Its connection is closed. */
    void disconnected();
}
