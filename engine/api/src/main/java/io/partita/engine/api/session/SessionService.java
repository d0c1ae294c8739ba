package io.partita.engine.api.session;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.activity.ActivitySource;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The sessions of one server. Safe to share between threads. */
public interface SessionService extends AutoCloseable {
    /** Found with {@link java.util.ServiceLoader}. */
    interface Provider {
        SessionService start(SessionRules rules);
    }

    /** The authenticated user of a session. */
    interface User {
        /** Equal for users who may do and see the same, and so may share plans and samples. */
        Object identity();

        /** The name by which the user's sessions are counted, or null on a server without users. */
        @Nullable
        String name();

        /** The address of the client. */
        InetSocketAddress peer();

        /** Whether the key is still valid. It does not block. */
        boolean isValid();

        /** Returns an object that stays the same until the user's policies change. It does not block. */
        @Nullable
        Object policies();

        /** Opens the store under the policies that the user has at each request. The caller closes it. */
        ItemStore openStore(String tablePrefix);
    }

    /** The way to the client. One thread at a time receives, and one sends; both wait for the client. */
    interface Client {
        /**
         * Waits for the next frame.
         *
         * @throws java.net.ProtocolException if the frame is refused; the client can still be told why
         */
        SessionFrame receive() throws IOException;

        /** Sends a frame, or closes a connection that does not take it. */
        void send(SessionFrame frame);

        /**
         * Closes the connection. It does not block.
         *
         * @param lingers whether to wait a second first. A request that crosses the last frame would otherwise cause a reset, which can overtake that frame
         */
        void close(boolean lingers);
    }

    /** What the connection reports to its session. No method blocks. */
    interface Listener {
        /** The handshake is over, and the session may use its client. */
        void connected();

        /** The server stops in order: the session is to end as soon as its client loses nothing by that. */
        void handOver();

        void disconnected();
    }

    /** What its sessions do. */
    ActivitySource registry();

    /** Whether a value of the header Upgrade names a protocol of this service. */
    boolean speaks(String protocol);

    /** A new session of a protocol that it {@link #speaks}, or null if there is no room for it. It does not block. */
    @Nullable
    Listener open(String protocol, User user, String tablePrefix, Client client);

    /** Waits a short time for running statements, after the connections were closed. */
    @Override
    void close();
}
