package io.partita.pgwire.signin;

import io.partita.engine.api.endpoint.Secret;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.scope.Databases;
import io.partita.engine.api.session.CurrentUser;
import io.partita.engine.api.session.SessionHost;
import io.partita.engine.api.session.SessionService;
import io.partita.jdbc.DirectConnection;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.ViewsFile;
import io.partita.pgwire.frame.ClientSocket;
import io.partita.pgwire.frame.WireError;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.session.registry.SessionOrigin;
import io.partita.session.service.Sessions;
import io.partita.session.service.UserWorkspace;
import io.partita.session.service.WatchedSession;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The entrance of a server or node. A client proves its access key by SCRAM, and gets the workspace that the driver's sessions of that key have. */
public final class ServerEntrance implements Entrance {
    /** The properties that no session can change, and that still apply within a server. */
    private static final Set<ConnectionProperty> OF_SERVER = Set.of(
            ConnectionProperty.DATABASE,
            ConnectionProperty.TABLE_PREFIX,
            ConnectionProperty.VIEWS_FILE,
            ConnectionProperty.WRITE_UNITS_PER_SECOND);

    private final SessionHost host;
    private final ConnectionSettings settings;

    private final Scram scram = new Scram();

    /** @param settings as {@link #settings} gives them */
    public ServerEntrance(SessionHost host, ConnectionSettings settings) {

        this.host = host;
        this.settings = settings;
    }

    /** Checks the operator's properties for all sessions. */
    public static ConnectionSettings settings(Map<String, String> properties) throws SQLException {
        for (String name : properties.keySet()) {
            ConnectionProperty property = ConnectionProperty.named(name);
            if (property.reachesStore() && !OF_SERVER.contains(property)) {
                throw WireError.BAD_SETTING.of(
                        name + " says how a driver reaches a database, and does not apply within a server");
            }
        }
        ConnectionSettings settings = ConnectionUrl.parse(
                        ConnectionUrl.PREFIX + "mem:", Entrance.inDialect("", properties))
                .settings();
        ViewsFile.check(settings);
        return settings;
    }

    @Override
    public Sessions sessions() {
        return (Sessions) host.service();
    }

    @Override
    public SignedIn signIn(ClientSocket socket, Startup.Login login, WatchedSession session, Runnable authenticated)
            throws SQLException {
        String name = login.user();
        SessionHost.KeyHolder holder = find(name, socket);
        Secret password = holder == null ? null : holder.password();
        boolean isProved = (holder != null && password == null) || scram.verify(socket, name, password);
        if (!isProved || holder == null || !holder.user().isValid()) {
            throw Passwords.wrong();
        }
        authenticated.run();
        SessionService.User user = holder.user();
        CurrentUser.set(user);
        ConnectionSettings own = in(login.database());
        UserWorkspace workspace = sessions().admit(session, user, own.prefix());
        if (workspace == null) {
            throw Entrance.full();
        }
        return new SignedIn(
                DirectConnection.to(workspace, own, workspace.store().databaseSettings(own.prefix())),
                new SessionOrigin(
                        Objects.requireNonNullElse(user.name(), ""),
                        Objects.requireNonNullElse(user.name(), name),
                        own.prefix(),
                        socket.peer(),
                        SessionOrigin.Route.POSTGRESQL),
                user::isValid);
    }

    /** The settings for a client that asks for a database. The session refuses a name that no database has. */
    private ConnectionSettings in(String wanted) throws SQLException {
        boolean exists = host.hasDatabase(settings.prefix(), wanted);
        String only = settings.text(ConnectionProperty.DATABASE);
        if (!settings.isSet(ConnectionProperty.DATABASE)) {
            return exists ? settings.with(ConnectionProperty.DATABASE, wanted) : settings;
        } else if (!host.hasDatabase(settings.prefix(), only)) {
            throw SqlErrors.of(QueryException.unknownDatabase(only));
        } else if (exists && !Databases.prefixOf(wanted).equals(Databases.prefixOf(only))) {
            throw SqlErrors.of(new QueryException(
                    QueryErrorCode.UNKNOWN_DATABASE,
                    "this port serves only the database \"" + only + "\"; connect to that one, or use another port"));
        }
        return settings;
    }

    /** The SQLSTATE makes a client with several hosts try the next one. */
    private SessionHost.@Nullable KeyHolder find(String name, ClientSocket socket) throws SQLException {
        try {
            return host.find(name, socket.peer());
        } catch (StoreException outOfDate) {
            throw new SQLException(outOfDate.getMessage(), "57P03", outOfDate);
        }
    }
}
