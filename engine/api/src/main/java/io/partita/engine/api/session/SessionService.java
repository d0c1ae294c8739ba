package io.partita.engine.api.session;

import io.partita.engine.api.ItemStore;
import org.jspecify.annotations.Nullable;

/** The sessions of one server. Safe to share between threads. */
public interface SessionService extends AutoCloseable {
    /** Found with {@link java.util.ServiceLoader}. */
    interface Provider {
        SessionService start(int maxSessions);
    }

    /** The authenticated user of a session. */
    interface User {
        /** Equal for users who may do and see the same, and so may share plans and samples. */
        Object identity();

        /** Whether the key is still valid. It does not block. */
        boolean isValid();

        /** Opens the store under the policies that the user has at each request. The caller closes it. */
        ItemStore openStore(String tablePrefix);
    }

    /** The way to the client. No method blocks. */
    interface Client {
        void send(SessionFrame frame);

        /** Sends a last frame, and closes the connection soon after. */
        void sendLast(SessionFrame frame);
    }

    /** What the connection reports to its session. No method blocks. */
    interface Listener {
        void received(SessionFrame frame);

        /** The server stops in order: the session is to end as soon as its client loses nothing by that. */
        void handOver();

        /** The session has to end for this reason. */
        void end(String reason);

        void disconnected();
    }

    /** The value of the header Upgrade. */
    String protocol();

    /** A new session, or null if there is no room for it. It does not block. */
    @Nullable
    Listener open(User user, String tablePrefix, Client client);

    /** Waits a short time for running statements, after the connections were closed. */
    @Override
    void close();
}
