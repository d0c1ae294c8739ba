package io.partita.jdbc;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.scope.Databases;
import io.partita.jdbc.error.Printable;
import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.metadata.ClientInfoName;
import io.partita.jdbc.metadata.ReportedProduct;
import io.partita.jdbc.refusal.SelfWrapper;
import io.partita.jdbc.statement.ResultKind;
import io.partita.planner.values.session.SessionOptions;
import java.sql.CallableStatement;
import java.sql.ClientInfoStatus;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Struct;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The settings and warnings of a connection, and its refusals of stored procedures and of the types that a store lacks. */
abstract class ConnectionState implements Connection, SelfWrapper {
    /** Most programs never clear the warnings of a connection. */
    private static final int MAX_WARNINGS = 100;

    private final Properties clientInfo = new Properties();
    private final NetworkLimit network = new NetworkLimit();
    private volatile boolean readOnly;

    private volatile @Nullable SQLWarning warnings;
    private int warningCount;

    ConnectionState(boolean readOnly) {
        this.readOnly = readOnly;
    }

    /** @throws SQLException 08003 */
    abstract void requireOpen() throws SQLException;

    abstract SessionOptions.Dialect dialect();

    boolean refusesWrites() {
        return readOnly;
    }

    // ---- what may be set and changes nothing ----

    @Override
    public final void setHoldability(int holdability) throws SQLException {
        requireOpen();
        requireHoldability(holdability);
    }

    /** Always HOLD_CURSORS_OVER_COMMIT: nothing but closing ends a result. */
    @Override
    public final int getHoldability() throws SQLException {
        requireOpen();
        return ResultSet.HOLD_CURSORS_OVER_COMMIT;
    }

    /** A connection cannot change its database. Pools pass on names that mean nothing here, so only the name of another database is an error. */
    @Override
    public final void setCatalog(@Nullable String catalog) throws SQLException {
        requireOpen();
        String own = databases().current();
        if (catalog == null || catalog.isEmpty() || Databases.prefixOf(catalog).equals(Databases.prefixOf(own))) {
            return;
        }
        try {
            if (limited(() -> databases().exists(catalog))) {
                throw SqlErrors.unsupported("setCatalog: connect with the property database=" + catalog
                        + " instead; leaving the database " + own);
            }
        } catch (RuntimeException failure) {
            throw afterFailure(SqlErrors.of(failure));
        }
        warn("setCatalog found no database \"" + catalog + "\", so the connection stays in " + own);
    }

    @Override
    public final @Nullable String getCatalog() throws SQLException {
        requireOpen();
        return product().catalog();
    }

    /** Does nothing where there are no schemas, as JDBC has it. A dialect that reports one refuses any other. */
    @Override
    public final void setSchema(@Nullable String schema) throws SQLException {
        String only = getSchema();
        if (only != null && schema != null && !schema.isEmpty() && !only.equalsIgnoreCase(schema)) {
            throw SqlErrors.of(
                    SqlState.INVALID_VALUE,
                    "there is no schema " + schema + ", only " + only
                            + "; the property tablePrefix keeps sets of tables apart");
        }
    }

    @Override
    public final @Nullable String getSchema() throws SQLException {
        requireOpen();
        return product().schema();
    }

    @Override
    public final Map<String, Class<?>> getTypeMap() throws SQLException {
        requireOpen();
        return Map.of();
    }

    @Override
    public final void setTypeMap(@Nullable Map<String, Class<?>> map) throws SQLException {
        requireOpen();
        if (map != null && !map.isEmpty()) {
            throw SqlErrors.unsupported("a map of user-defined types");
        }
    }

    // ---- what is enforced ----

    /** Bounds each request to an endpoint. The executor is not used: the thread that waited closes the connection. */
    @Override
    public final void setNetworkTimeout(@Nullable Executor executor, int milliseconds) throws SQLException {
        requireOpen();
        if (milliseconds < 0) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, "a time-out must not be negative, as " + milliseconds + " is");
        }
        network.setTimeout(milliseconds);
    }

    @Override
    public final int getNetworkTimeout() throws SQLException {
        requireOpen();
        return network.timeout();
    }

    final NetworkLimit network() {
        return network;
    }

    /** Makes calls to the store under the network time-out. */
    final <T extends @Nullable Object> T limited(CallLimit.Calls<T, SQLException> calls) throws SQLException {
        try {
            return network.apply(calls);
        } catch (SQLException failure) {
            throw afterFailure(failure);
        }
    }

    /** Closes the connection if its network time-out has expired, as JDBC defines it. */
    final SQLException afterFailure(SQLException failure) {
        if (network.hasExpired()) {
            try {
                close();
            } catch (SQLException notClosed) {
                failure.addSuppressed(notClosed);
            }
        }
        return failure;
    }

    @Override
    public final void setReadOnly(boolean newReadOnly) throws SQLException {
        requireOpen();
        readOnly = newReadOnly;
    }

    @Override
    public final boolean isReadOnly() throws SQLException {
        requireOpen();
        return readOnly;
    }

    /** The closest kind of result set that there is; a warning says what differs. */
    final ResultKind resultKind(int type, int concurrency, int holdability) throws SQLException {
        requireHoldability(holdability);
        if (type == ResultSet.TYPE_SCROLL_SENSITIVE) {
            warn("result sets do not follow changes, so TYPE_SCROLL_INSENSITIVE is used");
        } else if (type != ResultSet.TYPE_FORWARD_ONLY && type != ResultSet.TYPE_SCROLL_INSENSITIVE) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, type + " is no type of result set");
        }
        if (concurrency != ResultSet.CONCUR_READ_ONLY && concurrency != ResultSet.CONCUR_UPDATABLE) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, concurrency + " is no concurrency of a result set");
        }
        return new ResultKind(type != ResultSet.TYPE_FORWARD_ONLY, concurrency == ResultSet.CONCUR_UPDATABLE);
    }

    private void requireHoldability(int holdability) throws SQLException {
        if (holdability == ResultSet.CLOSE_CURSORS_AT_COMMIT) {
            warn("a commit closes no result set, so HOLD_CURSORS_OVER_COMMIT is used");
        } else if (holdability != ResultSet.HOLD_CURSORS_OVER_COMMIT) {
            throw SqlErrors.of(SqlState.INVALID_VALUE, holdability + " is no holdability");
        }
    }

    // ---- warnings ----

    private void warn(String message) {
        warn(SqlState.OPTION_CHANGED.code(), message);
    }

    final synchronized void warn(String state, String message) {
        SQLWarning warning = new SQLWarning(Printable.line(message), state);
        SQLWarning chain = warnings;
        if (chain == null) {
            warnings = warning;
            warningCount = 1;
        } else if (warningCount < MAX_WARNINGS) {
            chain.setNextWarning(warning);
            warningCount++;
        }
    }

    @Override
    public final @Nullable SQLWarning getWarnings() throws SQLException {
        requireOpen();
        return warnings;
    }

    @Override
    public final void clearWarnings() throws SQLException {
        requireOpen();
        warnings = null;
    }

    // ---- client info ----

    /** Keeps the names that {@link DatabaseMetaData#getClientInfoProperties} lists; another one is a warning. */
    @Override
    public final void setClientInfo(@Nullable String name, @Nullable String value) throws SQLClientInfoException {
        requireOpenForClientInfo();
        if (!ClientInfoName.isKnown(name)) {
            warn("there is no client info property '" + name + "', so it was not kept");
        } else if (value == null) {
            clientInfo.remove(String.valueOf(name));
        } else if (value.length() > ClientInfoName.MAX_LENGTH) {
            warn("the client info property '" + name + "' was cut to " + ClientInfoName.MAX_LENGTH + " characters");
            clientInfo.setProperty(String.valueOf(name), value.substring(0, ClientInfoName.MAX_LENGTH));
        } else {
            clientInfo.setProperty(String.valueOf(name), value);
        }
    }

    @Override
    public final void setClientInfo(@Nullable Properties properties) throws SQLClientInfoException {
        requireOpenForClientInfo();
        clientInfo.clear();
        if (properties != null) {
            for (String name : properties.stringPropertyNames()) {
                setClientInfo(name, properties.getProperty(name));
            }
        }
    }

    abstract ReportedProduct product();

    abstract Databases databases();

    /** The name by which the registry of sessions shows the program, or null. */
    final @Nullable String applicationName() {
        return clientInfo.getProperty("ApplicationName");
    }

    private void requireOpenForClientInfo() throws SQLClientInfoException {
        try {
            requireOpen();
        } catch (SQLException notOpen) {
            throw new SQLClientInfoException(
                    notOpen.getMessage(), notOpen.getSQLState(), Map.<String, ClientInfoStatus>of(), notOpen);
        }
    }

    @Override
    public final @Nullable String getClientInfo(@Nullable String name) throws SQLException {
        requireOpen();
        if (ClientInfoName.MAY_DROP_ALL.equals(name)) {
            return String.valueOf(mayDropAll());
        }
        return name == null ? null : clientInfo.getProperty(name);
    }

    @Override
    public final Properties getClientInfo() throws SQLException {
        requireOpen();
        Properties copy = new Properties();
        copy.putAll(clientInfo);
        return copy;
    }

    @Override
    public final CallableStatement prepareCall(@Nullable String sql) throws SQLException {
        throw procedures();
    }

    @Override
    public final CallableStatement prepareCall(@Nullable String sql, int type, int concurrency) throws SQLException {
        throw procedures();
    }

    @Override
    public final CallableStatement prepareCall(@Nullable String sql, int type, int concurrency, int holdability)
            throws SQLException {
        throw procedures();
    }

    @Override
    public final SQLXML createSQLXML() throws SQLException {
        throw SqlErrors.unsupported("SQLXML (setString binds its text)");
    }

    @Override
    public final Struct createStruct(@Nullable String typeName, @Nullable Object @Nullable [] attributes)
            throws SQLException {
        throw SqlErrors.unsupported("createStruct: bind a Map with setObject instead; createStruct");
    }

    private static SQLFeatureNotSupportedException procedures() {
        return SqlErrors.unsupported("prepareCall: there are no stored procedures; prepareCall");
    }

    /** Whether dropping every table that the connection lists is known to spare those of other applications. */
    abstract boolean mayDropAll();
}
