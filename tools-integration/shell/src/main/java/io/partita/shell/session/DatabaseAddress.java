package io.partita.shell.session;

import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import io.partita.jdbc.open.StoreTarget;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a database is.
 *
 * @param url for JDBC
 * @param properties of the connections to it
 */
public record DatabaseAddress(String url, Map<String, String> properties) {
    private static final Pattern CREDENTIALS = Pattern.compile("(?i)[?&;](?:user|password|sessionToken|profile)=");

    public DatabaseAddress {
        properties = Map.copyOf(properties);
    }

    /**
     * An address as a person writes it: a JDBC URL, the same without {@code jdbc:partita:}, the address of a server,
     * or the path of a directory.
     *
     * @throws IllegalArgumentException if it is none of these
     */
    public static DatabaseAddress of(String written, Map<String, String> properties) {
        return new DatabaseAddress(WrittenAddress.url(written), properties);
    }

    /** Returns the directory of an embedded database, or null for any other database. */
    public @Nullable Path directory() throws SQLException {
        return url.startsWith(ConnectionUrl.PREFIX + "file:")
                        && ConnectionUrl.parse(url, new Properties()).target()
                                instanceof StoreTarget.Directory directory
                ? directory.path()
                : null;
    }

    /**
     * The address of a server with the access key of the environment, unless it has credentials of its own. Other accounts can
     * read a command line, but not an environment.
     */
    public DatabaseAddress withKeyOf(Map<String, String> environment) {
        String id = environment.getOrDefault("AWS_ACCESS_KEY_ID", "");
        String secret = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
        boolean hasOwn = CREDENTIALS.matcher(url).find()
                || properties.keySet().stream()
                        .anyMatch(name -> CREDENTIALS.matcher("?" + name + "=").matches());
        if (!url.startsWith(ConnectionUrl.PREFIX + "//") || hasOwn || id.isEmpty() || secret.isEmpty()) {
            return this;
        }
        Map<String, String> all = new HashMap<>(properties);
        all.putAll(Map.of(
                "user", id, "password", secret, "sessionToken", environment.getOrDefault("AWS_SESSION_TOKEN", "")));
        return new DatabaseAddress(url, all);
    }

    /** The address for a command with several connections. Each would get its own database in memory, unless that has a name. */
    public DatabaseAddress shared(String name) {
        return new DatabaseAddress(url.replaceFirst("^(jdbc:partita:mem:)(?=$|[?;])", "$1" + name), properties);
    }

    /** Opens a connection, in autocommit. */
    public Connection connect() throws SQLException {
        // The driver would only warn of an unknown name, but these names come from a person.
        for (String name : properties.keySet()) {
            ConnectionProperty.named(name);
        }
        return DriverManager.getConnection(url, values());
    }

    /** The store below the connections to this address. The caller closes the lease. */
    public StoreLease lease() throws SQLException {
        ConnectionUrl parsed = ConnectionUrl.parse(url, values());
        return SharedStores.OF_THIS_JVM.lease(parsed.target(), parsed.settings());
    }

    private Properties values() {
        Properties values = new Properties();
        values.putAll(properties);
        return values;
    }

    /** Without its properties and a user before the host, which may hold a password. */
    @Override
    public String toString() {
        return UrlSecrets.masked(url)
                .replaceFirst("(?s)^([^?]*?//)[^=]*@", "$1…@")
                .replaceFirst("(?s)(\\?|;\\w+=).*", "");
    }

    /** The settings of a connection to it, from the URL and the properties. */
    public ConnectionSettings settings() throws SQLException {
        return ConnectionUrl.parse(url, values()).settings();
    }

    public DatabaseAddress with(ConnectionProperty property, Object value) {
        Map<String, String> all = new HashMap<>(properties);
        all.put(property.propertyName(), String.valueOf(value));
        return new DatabaseAddress(url, all);
    }
}
