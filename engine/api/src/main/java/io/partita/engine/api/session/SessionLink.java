package io.partita.engine.api.session;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The client's end of a session. For one thread at a time, but any thread may close it. */
public interface SessionLink extends AutoCloseable {
    /** Sends a frame after the earlier ones. It does not wait for a server that has stopped reading. */
    void send(SessionFrame frame) throws IOException;

    /** The next frame, or null if no byte has arrived for this long. */
    @Nullable
    SessionFrame receive(int millis) throws IOException;

    /** A number that grows while a large frame makes progress in either direction. */
    long progress();

    /** Lets new sessions prefer other nodes for a while. */
    void avoidNode();

    /** Whether the client knows no other node. */
    boolean isOnlyNode();

    /** Whether a new session would begin at the same node. It sends nothing. */
    boolean isPreferred();

    @Override
    void close();
}
