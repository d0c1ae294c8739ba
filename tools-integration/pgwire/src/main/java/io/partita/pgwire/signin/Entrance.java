package io.partita.pgwire.signin;

import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.values.session.SessionOptions;
import io.partita.session.registry.SessionOrigin;
import io.partita.session.service.Sessions;
import io.partita.session.service.WatchedSession;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.function.BooleanSupplier;

/** Signs clients in, and connects them to a database. Safe to share between threads. */
public interface Entrance {
    /** The sessions among which its clients count. */
    Sessions sessions();

    /**
     * Authenticates a client, and admits its session. Also after a failure, the caller lets the session
     * {@linkplain Sessions#leave leave}, and resets the {@link io.partita.engine.api.session.CurrentUser}.
     *
     * @param authenticated runs as soon as the client is known, so that opening the database does not count as its time
     */
    SignedIn signIn(ClientSocket socket, Startup.Login login, WatchedSession session, Runnable authenticated)
            throws SQLException;

    /**
     * An authenticated client.
     *
     * @param connection to the database that the client has named, or to the default one if there is no such database. The caller closes it
     * @param isValid whether its key is still valid; it does not block
     */
    record SignedIn(DirectConnection connection, SessionOrigin origin, BooleanSupplier isValid) {}

    /** The operator's properties with the dialect of the protocol. */
    static Properties inDialect(String url, Map<String, String> given) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty(ConnectionProperty.DIALECT.propertyName(), "postgresql");
        properties.putAll(given);
        if (ConnectionUrl.settings(url, properties).dialect() != SessionOptions.Dialect.POSTGRESQL) {
            throw WireError.BAD_SETTING.of(
                    "PostgreSQL's clients always have the dialect postgresql; leave the property dialect out");
        }
        return properties;
    }

    static SQLException full() {
        return WireError.TOO_MANY_CONNECTIONS.of(
                "there is no room for another session; close some, or raise --max-sessions");
    }
}
