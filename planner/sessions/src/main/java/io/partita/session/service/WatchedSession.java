package io.partita.session.service;

import io.partita.session.registry.SessionControl;

/** A session of any protocol, as the watch of {@link Sessions} sees it. Any thread may call, and no method blocks. */
public interface WatchedSession extends SessionControl {
    /** The watch calls this at each of its steps. */
    void look();

    /** An estimate of the heap that it takes. */
    long heldBytes();

    long spilledBytes();

    /** Its connection is closed. */
    void disconnected();
}
