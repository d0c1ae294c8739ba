package io.partita.session.registry;

import java.net.InetSocketAddress;

/**
 * Who has opened a session.
 *
 * @param owner the authenticated user; empty where clients need no key
 * @param user the name that listings show
 * @param prefix of the stored names of its tables, which also says its database
 */
public record SessionOrigin(String owner, String user, String prefix, InetSocketAddress peer, Route route) {
    /** How the client has come. */
    public enum Route {
        JDBC,
        POSTGRESQL,
        GATEWAY
    }
}
