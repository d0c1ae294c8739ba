package io.partita.jdbc;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.scope.Databases;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.ProductVersion;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.DatabaseDefaults;
import io.partita.jdbc.open.ForeignProperties;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.TimedLogin;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.session.Execution;
import java.io.EOFException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The driver of {@code jdbc:partita:} URLs; {@link ConnectionUrl} says what they look like and
 * {@link ConnectionProperty} what can be set. Safe to share between threads.
 */
public final class PartitaDriver implements Driver {
    private static final ProductVersion VERSION = ProductVersion.ofThisBuild();

    static {
        try {
            DriverManager.registerDriver(new PartitaDriver());
        } catch (SQLException notRegistered) {
            throw new ExceptionInInitializerError(notRegistered);
        }
    }

    private final SharedStores stores;
    private final LongSupplier nanoClock;

    public PartitaDriver() {
        this(SharedStores.OF_THIS_JVM, System::nanoTime);
    }

    /** @param nanoClock by which time-outs are measured, as {@link System#nanoTime} is */
    PartitaDriver(SharedStores stores, LongSupplier nanoClock) {
        this.stores = stores;
        this.nanoClock = nanoClock;
    }

    /** The connection, or null if the URL is for another driver. */
    @Override
    public @Nullable Connection connect(@Nullable String url, @Nullable Properties info) throws SQLException {
        return connect(url, info, 0);
    }

    /** @param loginTimeout in seconds; 0 for that of {@link DriverManager} */
    @Nullable
    Connection connect(@Nullable String url, @Nullable Properties info, int loginTimeout) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        ForeignProperties properties = new ForeignProperties(info);
        ConnectionUrl parsed = ConnectionUrl.parse(String.valueOf(url), properties.own());
        List<String> warnings = properties.warnings(parsed);
        SessionConnection connection =
                open(parsed, () -> stores.lease(parsed.target(), parsed.settings()), loginTimeout);
        connection.setClientInfo(properties.clientInfo());
        warnings.forEach(warning -> connection.warn(Execution.Warning.WITHOUT_EFFECT, warning));
        return connection;
    }

    /** Opens a connection to another database of the same store, with the properties that a connection was given. */
    Connection connectBeside(SessionConnection open, String database) throws SQLException {
        open.requireOpen();
        ConnectionUrl url = open.defaults().named().in(database);
        return open(
                url,
                () -> url.target().equals(open.url().target()) ? open.shareOfStore() : stores.lease(url.target()),
                0);
    }

    private SessionConnection open(ConnectionUrl parsed, Supplier<StoreLease> lease, int loginTimeout)
            throws SQLException {
        try {
            int seconds = loginTimeout > 0 ? loginTimeout : DriverManager.getLoginTimeout();
            StoreLease store = TimedLogin.lease(
                    () -> lease.get().readSettings(parsed.settings().prefix()), seconds);
            try {
                String database = parsed.settings().text(ConnectionProperty.DATABASE);
                if (!Databases.of(store.items(), parsed.settings().prefix()).exists(database)) {
                    throw QueryException.unknownDatabase(database);
                }
                return SessionConnection.open(new DatabaseDefaults(parsed, store.settings()), store, nanoClock);
            } catch (SQLException | RuntimeException failure) {
                store.close();
                throw failure;
            }
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.UNAVAILABLE || failure.code() == ErrorCode.VALIDATION) {
                throw SqlErrors.of(SqlState.CANNOT_CONNECT, failure.getMessage() + tlsAdvice(parsed, failure), failure);
            }
            throw SqlErrors.of(failure);
        } catch (RuntimeException failure) {
            throw SqlErrors.of(failure);
        }
    }

    /** A port with a certificate closes a plain connection without an answer. */
    private static String tlsAdvice(ConnectionUrl url, Throwable failure) {
        boolean wasClosed =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(EOFException.class::isInstance);
        return wasClosed && !url.settings().is(ConnectionProperty.TLS)
                ? "; if the server has a certificate, connect with tls=true"
                : "";
    }

    @Override
    public boolean acceptsURL(@Nullable String url) throws SQLException {
        if (url == null) {
            throw SqlErrors.of(SqlState.CANNOT_CONNECT, "there is no URL to connect to");
        }
        return ConnectionUrl.isOurs(url);
    }

    /** Every property, with the value that the URL and the given properties say, or else its default. */
    @Override
    public DriverPropertyInfo[] getPropertyInfo(@Nullable String url, @Nullable Properties info) throws SQLException {
        ConnectionSettings settings = ConnectionUrl.settings(url == null ? "" : url, new ForeignProperties(info).own());
        List<ConnectionProperty> properties = ConnectionProperty.listed();
        DriverPropertyInfo[] answer = new DriverPropertyInfo[properties.size()];
        for (int i = 0; i < answer.length; i++) {
            ConnectionProperty property = properties.get(i);
            answer[i] =
                    new DriverPropertyInfo(property.propertyName(), property.isSecret() ? "" : settings.text(property));
            answer[i].description = property.description();
            answer[i].required = false;
            answer[i].choices =
                    property.choices().isEmpty() ? null : property.choices().toArray(String[]::new);
        }
        return answer;
    }

    @Override
    public int getMajorVersion() {
        return VERSION.major();
    }

    @Override
    public int getMinorVersion() {
        return VERSION.minor();
    }

    /** False, because SQL-92 Entry Level has foreign keys and schemas. */
    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw SqlErrors.noLogger();
    }
}
