package io.partita.pgwire.signin;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.session.SessionRules;
import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import io.partita.jdbc.open.ViewsFile;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.WireError;
import io.partita.session.registry.SessionOrigin;
import io.partita.session.service.Sessions;
import io.partita.session.service.SessionsProvider;
import io.partita.session.service.WatchedSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The entrance of a gateway. Each client gets a connection of the driver, and the endpoint checks the access key with each request. */
public final class GatewayEntrance implements Entrance, AutoCloseable {
    private static final List<ConnectionProperty> CREDENTIALS = List.of(
            ConnectionProperty.USER,
            ConnectionProperty.PASSWORD,
            ConnectionProperty.SESSION_TOKEN,
            ConnectionProperty.MFA_CODE,
            ConnectionProperty.PROFILE);

    /** The id and the token of a key become headers of requests. */
    private static final Pattern KEY =
            Pattern.compile("(?<id>[\\w.@+=-]+) (?<secret>[\\p{Graph}&&[^:]]+)(?::(?<token>\\p{Graph}+))?");

    private final String url;
    private final Properties properties;
    private final boolean asksForKeys;
    private final Sessions sessions;

    /** @param asksForKeys false to admit every client with the credentials of the URL and the properties */
    public GatewayEntrance(String url, Map<String, String> given, boolean asksForKeys, SessionRules rules)
            throws SQLException {
        this.url = url;
        this.properties = Entrance.inDialect(url, given);
        this.asksForKeys = asksForKeys;
        ViewsFile.check(ConnectionUrl.settings(url, properties));
        if (asksForKeys) {
            requireKeysDecide();
        }
        this.sessions = new SessionsProvider().start(rules);
    }

    /** A property of the URL goes before the client's key, even an empty one. */
    private void requireKeysDecide() throws SQLException {
        ConnectionUrl parsed = ConnectionUrl.parse(url, with("key", "key", "key"));
        if (!(parsed.target() instanceof StoreTarget.Endpoint)) {
            throw WireError.BAD_SETTING.of(
                    "an embedded database has no users; add --no-auth, or use partita server --pg-port");
        }
        ConnectionSettings own = ConnectionUrl.settings(url, properties);
        if (CREDENTIALS.stream().anyMatch(property -> !own.text(property).isEmpty())
                || parsed.settings().text(ConnectionProperty.USER).isEmpty()) {
            throw WireError.BAD_SETTING.of(
                    "each client signs in with its own access key; leave the credentials out, or add --no-auth to use them for all");
        }
    }

    private Properties with(String id, String secret, String token) {
        Properties all = new Properties();
        all.putAll(properties);
        all.setProperty(ConnectionProperty.USER.propertyName(), id);
        all.setProperty(ConnectionProperty.PASSWORD.propertyName(), secret);
        all.setProperty(ConnectionProperty.SESSION_TOKEN.propertyName(), token);
        all.remove(ConnectionProperty.PROFILE.propertyName());
        return all;
    }

    @Override
    public Sessions sessions() {
        return sessions;
    }

    @Override
    public SignedIn signIn(ClientSocket socket, Startup.Login login, WatchedSession session, Runnable authenticated)
            throws SQLException {
        String user = login.user();
        DirectConnection withKey = asksForKeys ? connect(login, Passwords.ask(socket)) : null;
        authenticated.run();
        DirectConnection connection = withKey == null ? open(properties, login.database()) : withKey;
        if (!sessions.admit(session)) {
            connection.close();
            throw Entrance.full();
        }
        return new SignedIn(
                connection,
                new SessionOrigin(
                        asksForKeys ? user : "", user, connection.prefix(), socket.peer(), SessionOrigin.Route.GATEWAY),
                () -> true);
    }

    private DirectConnection open(Properties given, String database) throws SQLException {
        ConnectionUrl parsed = ConnectionUrl.parse(url, given);
        Properties all = new Properties();
        all.putAll(given);
        try (StoreLease shared = SharedStores.OF_THIS_JVM.lease(parsed.target(), parsed.settings())) {
            if (Databases.of(shared.items(), parsed.settings().prefix()).exists(database)) {
                all.putIfAbsent(ConnectionProperty.DATABASE.propertyName(), database);
            }
            return DirectConnection.to(url, all);
        }
    }

    private DirectConnection connect(Startup.Login login, String password) throws SQLException {
        Matcher key = KEY.matcher(login.user() + " " + password);
        if (!key.matches()) {
            throw Passwords.wrong();
        }
        Properties withKey =
                with(key.group("id"), key.group("secret"), Objects.requireNonNullElse(key.group("token"), ""));
        StoreTarget target = ConnectionUrl.parse(url, withKey).target();
        try (StoreLease shared = SharedStores.OF_THIS_JVM.lease(target)) {
            requireStillValid(shared, target);
            return open(withKey, login.database());
        } catch (StoreException failure) {
            throw failure.code() == ErrorCode.ACCESS_DENIED ? Passwords.wrong() : SqlErrors.of(failure);
        }
    }

    /** An earlier session may have opened the store before the key was revoked. */
    private static void requireStillValid(StoreLease shared, StoreTarget target) {
        try {
            shared.items().listTables();
        } catch (StoreException refused) {
            // Opening a store tells a wrong key from one that only may not list tables.
            new SharedStores().lease(target).close();
        }
    }

    @Override
    public void close() {
        sessions.close();
    }
}
