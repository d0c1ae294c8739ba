package io.partita.jdbc;

import io.partita.jdbc.error.SqlErrors;
import io.partita.jdbc.error.SqlState;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.refusal.Unwrappable;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A source of connections, as pools and containers configure one: a URL and a setter for each
 * {@link ConnectionProperty}. What the URL says goes before the setters. Connections may be asked for by any number
 * of threads once it is configured.
 */
public class PartitaDataSource extends Unwrappable implements DataSource {
    private final PartitaDriver driver = new PartitaDriver();
    private final Properties properties = new Properties();
    private @Nullable String url;
    private @Nullable PrintWriter logWriter;
    private int loginTimeout;

    @Override
    public Connection getConnection() throws SQLException {
        return connect(properties);
    }

    @Override
    public Connection getConnection(@Nullable String user, @Nullable String password) throws SQLException {
        Properties withUser = new Properties();
        withUser.putAll(properties);
        put(withUser, ConnectionProperty.USER, user);
        put(withUser, ConnectionProperty.PASSWORD, password);
        return connect(withUser);
    }

    private Connection connect(Properties given) throws SQLException {
        Connection connection = driver.connect(url, given, loginTimeout);
        if (connection == null) {
            throw SqlErrors.of(SqlState.CANNOT_CONNECT, "the URL '" + url + "' does not begin with jdbc:partita:");
        }
        return connection;
    }

    private static void put(Properties properties, ConnectionProperty property, @Nullable String value) {
        if (value != null) {
            properties.setProperty(property.propertyName(), value);
        }
    }

    private String get(ConnectionProperty property) {
        return properties.getProperty(property.propertyName(), property.defaultValue());
    }

    public void setUrl(@Nullable String url) {
        this.url = url;
    }

    public @Nullable String getUrl() {
        return url;
    }

    public void setDialect(@Nullable String value) {
        put(properties, ConnectionProperty.DIALECT, value);
    }

    public String getDialect() {
        return get(ConnectionProperty.DIALECT);
    }

    public void setUnknownNames(@Nullable String value) {
        put(properties, ConnectionProperty.UNKNOWN_NAMES, value);
    }

    public String getUnknownNames() {
        return get(ConnectionProperty.UNKNOWN_NAMES);
    }

    /** Takes only 3, which has no effect. */
    public void setEdition(@Nullable String value) {
        put(properties, ConnectionProperty.EDITION, value);
    }

    public String getEdition() {
        return get(ConnectionProperty.EDITION);
    }

    public void setScanPolicy(@Nullable String value) {
        put(properties, ConnectionProperty.SCAN_POLICY, value);
    }

    public String getScanPolicy() {
        return get(ConnectionProperty.SCAN_POLICY);
    }

    public void setScanLimitUnits(long value) {
        put(properties, ConnectionProperty.SCAN_LIMIT_UNITS, String.valueOf(value));
    }

    public long getScanLimitUnits() {
        return Long.parseLong(get(ConnectionProperty.SCAN_LIMIT_UNITS));
    }

    public void setScanPreviewItems(int value) {
        put(properties, ConnectionProperty.SCAN_PREVIEW_ITEMS, String.valueOf(value));
    }

    public int getScanPreviewItems() {
        return Integer.parseInt(get(ConnectionProperty.SCAN_PREVIEW_ITEMS));
    }

    public void setScanSegments(int value) {
        put(properties, ConnectionProperty.SCAN_SEGMENTS, String.valueOf(value));
    }

    public int getScanSegments() {
        return Integer.parseInt(get(ConnectionProperty.SCAN_SEGMENTS));
    }

    public void setWriteUnitsPerSecond(long value) {
        put(properties, ConnectionProperty.WRITE_UNITS_PER_SECOND, String.valueOf(value));
    }

    public long getWriteUnitsPerSecond() {
        return Long.parseLong(get(ConnectionProperty.WRITE_UNITS_PER_SECOND));
    }

    public void setViewsFile(@Nullable String value) {
        put(properties, ConnectionProperty.VIEWS_FILE, value);
    }

    public String getViewsFile() {
        return get(ConnectionProperty.VIEWS_FILE);
    }

    public void setScanUnitsPerSecond(long value) {
        put(properties, ConnectionProperty.SCAN_UNITS_PER_SECOND, String.valueOf(value));
    }

    public long getScanUnitsPerSecond() {
        return Long.parseLong(get(ConnectionProperty.SCAN_UNITS_PER_SECOND));
    }

    public void setMaxReadUnits(long value) {
        put(properties, ConnectionProperty.MAX_READ_UNITS, String.valueOf(value));
    }

    public long getMaxReadUnits() {
        return Long.parseLong(get(ConnectionProperty.MAX_READ_UNITS));
    }

    public void setMaxWriteUnits(long value) {
        put(properties, ConnectionProperty.MAX_WRITE_UNITS, String.valueOf(value));
    }

    public long getMaxWriteUnits() {
        return Long.parseLong(get(ConnectionProperty.MAX_WRITE_UNITS));
    }

    public void setConsistentReads(boolean value) {
        put(properties, ConnectionProperty.CONSISTENT_READS, String.valueOf(value));
    }

    public boolean isConsistentReads() {
        return Boolean.parseBoolean(get(ConnectionProperty.CONSISTENT_READS));
    }

    public void setExecution(String value) {
        put(properties, ConnectionProperty.EXECUTION, value);
    }

    public String getExecution() {
        return get(ConnectionProperty.EXECUTION);
    }

    public void setPushDown(boolean value) {
        put(properties, ConnectionProperty.PUSH_DOWN, String.valueOf(value));
    }

    public boolean isPushDown() {
        return Boolean.parseBoolean(get(ConnectionProperty.PUSH_DOWN));
    }

    public void setHideExpired(boolean value) {
        put(properties, ConnectionProperty.HIDE_EXPIRED, String.valueOf(value));
    }

    public boolean isHideExpired() {
        return Boolean.parseBoolean(get(ConnectionProperty.HIDE_EXPIRED));
    }

    public void setTemplate(String value) {
        put(properties, ConnectionProperty.TEMPLATE, value);
    }

    public String getTemplate() {
        return get(ConnectionProperty.TEMPLATE);
    }

    public void setThrottle(boolean value) {
        put(properties, ConnectionProperty.THROTTLE, String.valueOf(value));
    }

    public boolean isThrottle() {
        return Boolean.parseBoolean(get(ConnectionProperty.THROTTLE));
    }

    public void setThrottleTimeout(int value) {
        put(properties, ConnectionProperty.THROTTLE_TIMEOUT, String.valueOf(value));
    }

    public int getThrottleTimeout() {
        return Integer.parseInt(get(ConnectionProperty.THROTTLE_TIMEOUT));
    }

    public void setCache(boolean value) {
        put(properties, ConnectionProperty.CACHE, String.valueOf(value));
    }

    public boolean isCache() {
        return Boolean.parseBoolean(get(ConnectionProperty.CACHE));
    }

    public void setCacheBytes(long value) {
        put(properties, ConnectionProperty.CACHE_BYTES, String.valueOf(value));
    }

    public long getCacheBytes() {
        return Long.parseLong(get(ConnectionProperty.CACHE_BYTES));
    }

    public void setCacheItemSeconds(int value) {
        put(properties, ConnectionProperty.CACHE_ITEM_SECONDS, String.valueOf(value));
    }

    public int getCacheItemSeconds() {
        return Integer.parseInt(get(ConnectionProperty.CACHE_ITEM_SECONDS));
    }

    public void setCacheQuerySeconds(int value) {
        put(properties, ConnectionProperty.CACHE_QUERY_SECONDS, String.valueOf(value));
    }

    public int getCacheQuerySeconds() {
        return Integer.parseInt(get(ConnectionProperty.CACHE_QUERY_SECONDS));
    }

    public void setCacheStreams(boolean value) {
        put(properties, ConnectionProperty.CACHE_STREAMS, String.valueOf(value));
    }

    public boolean isCacheStreams() {
        return Boolean.parseBoolean(get(ConnectionProperty.CACHE_STREAMS));
    }

    public void setDatabase(@Nullable String value) {
        put(properties, ConnectionProperty.DATABASE, value);
    }

    public String getDatabase() {
        return get(ConnectionProperty.DATABASE);
    }

    public void setTablePrefix(@Nullable String value) {
        put(properties, ConnectionProperty.TABLE_PREFIX, value);
    }

    public String getTablePrefix() {
        return get(ConnectionProperty.TABLE_PREFIX);
    }

    public void setAllowDropAll(boolean value) {
        put(properties, ConnectionProperty.ALLOW_DROP_ALL, String.valueOf(value));
    }

    public boolean isAllowDropAll() {
        return Boolean.parseBoolean(get(ConnectionProperty.ALLOW_DROP_ALL));
    }

    public void setStorageCacheBytes(long value) {
        put(properties, ConnectionProperty.STORAGE_CACHE_BYTES, String.valueOf(value));
    }

    public long getStorageCacheBytes() {
        return Long.parseLong(get(ConnectionProperty.STORAGE_CACHE_BYTES));
    }

    public void setArchive(@Nullable String value) {
        put(properties, ConnectionProperty.ARCHIVE, value);
    }

    public String getArchive() {
        return get(ConnectionProperty.ARCHIVE);
    }

    public void setMirror(@Nullable String value) {
        put(properties, ConnectionProperty.MIRROR, value);
    }

    public void setMirrorTables(@Nullable String value) {
        put(properties, ConnectionProperty.MIRROR_TABLES, value);
    }

    public String getMirrorTables() {
        return get(ConnectionProperty.MIRROR_TABLES);
    }

    public void setMirrorMaxLag(int value) {
        put(properties, ConnectionProperty.MIRROR_MAX_LAG, String.valueOf(value));
    }

    public int getMirrorMaxLag() {
        return Integer.parseInt(get(ConnectionProperty.MIRROR_MAX_LAG));
    }

    public void setMirrorReadRate(int value) {
        put(properties, ConnectionProperty.MIRROR_READ_RATE, String.valueOf(value));
    }

    public int getMirrorReadRate() {
        return Integer.parseInt(get(ConnectionProperty.MIRROR_READ_RATE));
    }

    public void setAtomicStatements(@Nullable String value) {
        put(properties, ConnectionProperty.ATOMIC_STATEMENTS, value);
    }

    public String getAtomicStatements() {
        return get(ConnectionProperty.ATOMIC_STATEMENTS);
    }

    public void setLimits(@Nullable String value) {
        put(properties, ConnectionProperty.LIMITS, value);
    }

    public String getLimits() {
        return get(ConnectionProperty.LIMITS);
    }

    public void setWriteLocks(boolean value) {
        put(properties, ConnectionProperty.WRITE_LOCKS, String.valueOf(value));
    }

    public boolean isWriteLocks() {
        return Boolean.parseBoolean(get(ConnectionProperty.WRITE_LOCKS));
    }

    public void setLockTimeout(int value) {
        put(properties, ConnectionProperty.LOCK_TIMEOUT, String.valueOf(value));
    }

    public int getLockTimeout() {
        return Integer.parseInt(get(ConnectionProperty.LOCK_TIMEOUT));
    }

    public void setSnapshotAge(int value) {
        put(properties, ConnectionProperty.SNAPSHOT_AGE, String.valueOf(value));
    }

    public int getSnapshotAge() {
        return Integer.parseInt(get(ConnectionProperty.SNAPSHOT_AGE));
    }

    public void setMaxIntermediateBytes(long value) {
        put(properties, ConnectionProperty.MAX_INTERMEDIATE_BYTES, String.valueOf(value));
    }

    public long getMaxIntermediateBytes() {
        return Long.parseLong(get(ConnectionProperty.MAX_INTERMEDIATE_BYTES));
    }

    public void setMaxSpillBytes(long value) {
        put(properties, ConnectionProperty.MAX_SPILL_BYTES, String.valueOf(value));
    }

    public long getMaxSpillBytes() {
        return Long.parseLong(get(ConnectionProperty.MAX_SPILL_BYTES));
    }

    public void setMaxRecursionDepth(int value) {
        put(properties, ConnectionProperty.MAX_RECURSION_DEPTH, String.valueOf(value));
    }

    public int getMaxRecursionDepth() {
        return Integer.parseInt(get(ConnectionProperty.MAX_RECURSION_DEPTH));
    }

    public void setFetchSize(int value) {
        put(properties, ConnectionProperty.FETCH_SIZE, String.valueOf(value));
    }

    public int getFetchSize() {
        return Integer.parseInt(get(ConnectionProperty.FETCH_SIZE));
    }

    public void setQueryTimeout(int value) {
        put(properties, ConnectionProperty.QUERY_TIMEOUT, String.valueOf(value));
    }

    public int getQueryTimeout() {
        return Integer.parseInt(get(ConnectionProperty.QUERY_TIMEOUT));
    }

    public void setReadOnly(boolean value) {
        put(properties, ConnectionProperty.READ_ONLY, String.valueOf(value));
    }

    public boolean isReadOnly() {
        return Boolean.parseBoolean(get(ConnectionProperty.READ_ONLY));
    }

    public void setNumberType(@Nullable String value) {
        put(properties, ConnectionProperty.NUMBER_TYPE, value);
    }

    public String getNumberType() {
        return get(ConnectionProperty.NUMBER_TYPE);
    }

    public void setComplexTypes(@Nullable String value) {
        put(properties, ConnectionProperty.COMPLEX_TYPES, value);
    }

    public String getComplexTypes() {
        return get(ConnectionProperty.COMPLEX_TYPES);
    }

    /** The zone in which dates and times are read that name none; that of the JVM if it is not set. */
    public void setTimeZone(@Nullable String value) {
        put(properties, ConnectionProperty.TIME_ZONE, value);
    }

    public String getTimeZone() {
        return get(ConnectionProperty.TIME_ZONE);
    }

    public void setUser(@Nullable String value) {
        put(properties, ConnectionProperty.USER, value);
    }

    public String getUser() {
        return get(ConnectionProperty.USER);
    }

    public void setPassword(@Nullable String value) {
        put(properties, ConnectionProperty.PASSWORD, value);
    }

    public String getPassword() {
        return get(ConnectionProperty.PASSWORD);
    }

    public void setSessionToken(@Nullable String value) {
        put(properties, ConnectionProperty.SESSION_TOKEN, value);
    }

    public String getSessionToken() {
        return get(ConnectionProperty.SESSION_TOKEN);
    }

    public void setMfaCode(@Nullable String value) {
        put(properties, ConnectionProperty.MFA_CODE, value);
    }

    public void setMfaSerial(@Nullable String value) {
        put(properties, ConnectionProperty.MFA_SERIAL, value);
    }

    public String getMfaSerial() {
        return get(ConnectionProperty.MFA_SERIAL);
    }

    public void setProfile(@Nullable String value) {
        put(properties, ConnectionProperty.PROFILE, value);
    }

    public String getProfile() {
        return get(ConnectionProperty.PROFILE);
    }

    public void setRoleArn(@Nullable String value) {
        put(properties, ConnectionProperty.ROLE_ARN, value);
    }

    public String getRoleArn() {
        return get(ConnectionProperty.ROLE_ARN);
    }

    public void setRoleExternalId(@Nullable String value) {
        put(properties, ConnectionProperty.ROLE_EXTERNAL_ID, value);
    }

    public String getRoleExternalId() {
        return get(ConnectionProperty.ROLE_EXTERNAL_ID);
    }

    public void setRoleSessionName(@Nullable String value) {
        put(properties, ConnectionProperty.ROLE_SESSION_NAME, value);
    }

    public String getRoleSessionName() {
        return get(ConnectionProperty.ROLE_SESSION_NAME);
    }

    public void setCredentialChain(@Nullable String value) {
        put(properties, ConnectionProperty.CREDENTIAL_CHAIN, value);
    }

    public String getCredentialChain() {
        return get(ConnectionProperty.CREDENTIAL_CHAIN);
    }

    public void setRegion(@Nullable String value) {
        put(properties, ConnectionProperty.REGION, value);
    }

    public String getRegion() {
        return get(ConnectionProperty.REGION);
    }

    public void setEndpoint(@Nullable String value) {
        put(properties, ConnectionProperty.ENDPOINT, value);
    }

    public String getEndpoint() {
        return get(ConnectionProperty.ENDPOINT);
    }

    public void setStreamsEndpoint(@Nullable String value) {
        put(properties, ConnectionProperty.STREAMS_ENDPOINT, value);
    }

    public String getStreamsEndpoint() {
        return get(ConnectionProperty.STREAMS_ENDPOINT);
    }

    public void setSearchEndpoint(@Nullable String value) {
        put(properties, ConnectionProperty.SEARCH_ENDPOINT, value);
    }

    public String getSearchEndpoint() {
        return get(ConnectionProperty.SEARCH_ENDPOINT);
    }

    public void setTls(boolean value) {
        put(properties, ConnectionProperty.TLS, String.valueOf(value));
    }

    public boolean isTls() {
        return Boolean.parseBoolean(get(ConnectionProperty.TLS));
    }

    public void setTrustStore(@Nullable String value) {
        put(properties, ConnectionProperty.TRUST_STORE, value);
    }

    public String getTrustStore() {
        return get(ConnectionProperty.TRUST_STORE);
    }

    public void setTrustStorePassword(@Nullable String value) {
        put(properties, ConnectionProperty.TRUST_STORE_PASSWORD, value);
    }

    public String getTrustStorePassword() {
        return get(ConnectionProperty.TRUST_STORE_PASSWORD);
    }

    public void setVerifyHostname(boolean value) {
        put(properties, ConnectionProperty.VERIFY_HOSTNAME, String.valueOf(value));
    }

    public boolean isVerifyHostname() {
        return Boolean.parseBoolean(get(ConnectionProperty.VERIFY_HOSTNAME));
    }

    public void setProxy(@Nullable String value) {
        put(properties, ConnectionProperty.PROXY, value);
    }

    public String getProxy() {
        return get(ConnectionProperty.PROXY);
    }

    public void setConnectTimeout(int value) {
        put(properties, ConnectionProperty.CONNECT_TIMEOUT, String.valueOf(value));
    }

    public int getConnectTimeout() {
        return Integer.parseInt(get(ConnectionProperty.CONNECT_TIMEOUT));
    }

    public void setRequestTimeout(int value) {
        put(properties, ConnectionProperty.REQUEST_TIMEOUT, String.valueOf(value));
    }

    public int getRequestTimeout() {
        return Integer.parseInt(get(ConnectionProperty.REQUEST_TIMEOUT));
    }

    public void setZone(@Nullable String value) {
        put(properties, ConnectionProperty.ZONE, value);
    }

    public String getZone() {
        return get(ConnectionProperty.ZONE);
    }

    public void setFindRouters(boolean value) {
        put(properties, ConnectionProperty.FIND_ROUTERS, String.valueOf(value));
    }

    public boolean isFindRouters() {
        return Boolean.parseBoolean(get(ConnectionProperty.FIND_ROUTERS));
    }

    public void setSilenceTimeout(int seconds) {
        put(properties, ConnectionProperty.SILENCE_TIMEOUT, String.valueOf(seconds));
    }

    public int getSilenceTimeout() {
        return Integer.parseInt(get(ConnectionProperty.SILENCE_TIMEOUT));
    }

    public void setMaxConnections(int value) {
        put(properties, ConnectionProperty.MAX_CONNECTIONS, String.valueOf(value));
    }

    public int getMaxConnections() {
        return Integer.parseInt(get(ConnectionProperty.MAX_CONNECTIONS));
    }

    public void setRetries(int value) {
        put(properties, ConnectionProperty.RETRIES, String.valueOf(value));
    }

    public int getRetries() {
        return Integer.parseInt(get(ConnectionProperty.RETRIES));
    }

    /** Kept for those who ask; the driver writes no log. */
    @Override
    public void setLogWriter(@Nullable PrintWriter writer) {
        logWriter = writer;
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }

    /** Bounds {@link #getConnection}; 0 leaves it to {@link java.sql.DriverManager#getLoginTimeout}. */
    @Override
    public void setLoginTimeout(int seconds) {
        loginTimeout = seconds;
    }

    @Override
    public int getLoginTimeout() {
        return loginTimeout;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw SqlErrors.noLogger();
    }
}
