package io.partita.shell.server;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.ItemStoreProvider;
import io.partita.engine.api.StoreLocation;
import io.partita.jdbc.open.ConnectionProperty;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.StoreTarget;
import io.partita.shell.session.DatabaseAddress;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;

/** Another endpoint that a serving command uses, written as for {@code partita sql}. */
final class EndpointAddress {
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
        ConnectionProperty idle = url.settings().beyondTheEndpoint();
        if (idle != null) {
            throw new IllegalArgumentException("the property " + idle.propertyName()
                    + " belongs to the connections of clients; leave it out here");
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
