package io.partita.engine.api.session;

import io.partita.engine.api.endpoint.Secret;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** What a server offers to a listener of another protocol: its sessions and its users. Safe to share between threads. */
public interface SessionHost {
    SessionService service();

    /** Whether a database exists under a table prefix. Every user may know that. */
    boolean hasDatabase(String tablePrefix, String name);

    /** The user whom a client claims to be, or null if there is no valid access key with this id. */
    @Nullable
    KeyHolder find(String keyId, InetSocketAddress peer);

    /**
     * A user who is not authenticated yet.
     *
     * @param password what the client has to prove that it knows; null on a server without users
     */
    record KeyHolder(SessionService.User user, @Nullable Secret password) {}
}
