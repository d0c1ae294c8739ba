package io.partita.shell.server;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionSettings;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.StoreTarget;
import io.partita.shell.session.DatabaseAddress;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;

/** Another endpoint that a serving command uses, written as for {@code partita sql}. */
final class EndpointAddress {
    private static final Set<ConnectionProperty> OF_CONNECTIONS = EnumSet.of(
            ConnectionProperty.TABLE_PREFIX,
            ConnectionProperty.DATABASE,
            ConnectionProperty.CACHE,
            ConnectionProperty.CACHE_BYTES,
            ConnectionProperty.CACHE_ITEM_SECONDS,
            ConnectionProperty.CACHE_QUERY_SECONDS,
            ConnectionProperty.CACHE_STREAMS);

    private final String text;
    private final StoreLocation.Endpoint location;

    /**
     * Reads an address. The access key of a server comes from the environment, unless the address names one.
     *
     * @param defaults of the properties that the address leaves out
     * @throws IllegalArgumentException if it is not that of an endpoint, or has a property that would have no effect
     */
    EndpointAddress(String written, Map<String, String> defaults) {
        DatabaseAddress address = DatabaseAddress.of(written, defaults).withKeyOf(System.getenv());
        Properties properties = new Properties();
        properties.putAll(address.properties());
        ConnectionUrl url;
        try {
            url = ConnectionUrl.parse(address.url(), properties);
        } catch (SQLException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
        for (ConnectionProperty property : ConnectionProperty.listed()) {
            if ((!property.reachesStore() || OF_CONNECTIONS.contains(property))
                    && !url.settings().text(property).equals(ConnectionSettings.DEFAULT.text(property))) {
                throw new IllegalArgumentException("the property " + property.propertyName()
                        + " belongs to the connections of clients; leave it out here");
            }
        }
        if (!(url.target() instanceof StoreTarget.Endpoint endpoint)) {
            throw new IllegalArgumentException(
                    "name a server, such as http://HOST:PORT, or Amazon, such as dynamodb://eu-central-1");
        }
        this.text = url.address().substring(ConnectionUrl.PREFIX.length());
        this.location = endpoint.location();
    }

    /** Sends nothing, so it works while the endpoint is away. The caller closes the store. */
    ItemStore open() {
        return ServiceLoader.load(ItemStoreProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.accepts(location))
                .findFirst()
                .orElseThrow()
                .open(location);
    }

    /** Without its properties, among which may be a password. */
    @Override
    public String toString() {
        return text;
    }
}
