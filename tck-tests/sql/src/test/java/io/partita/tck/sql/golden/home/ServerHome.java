package io.partita.tck.sql.golden.home;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A Partita server in this process. With its properties the driver executes statements; its bare URL gets sessions. */
public final class ServerHome implements Home {

    private final StoreLocation location;
    private UnaryOperator<ItemStore> wrapper = UnaryOperator.identity();
    private @Nullable ItemStore store;
    private @Nullable PartitaServer server;

    private Map<String, String> properties = Map.of("execution", "driver");

    /** Over a store in memory. */
    public ServerHome() {
        this(new StoreLocation.Memory());
    }

    public ServerHome(StoreLocation location) {
        this.location = location;
    }

    /** Lets its connections run their statements in the server. */
    public ServerHome withSessions() {
        properties = Map.of("execution", "server", "silenceTimeout", "60");
        return this;
    }

    /** Puts another store between the server and its engine. */
    public ServerHome through(UnaryOperator<ItemStore> between) {
        wrapper = between;
        return this;
    }

    @Override
    public Map<String, String> properties() {
        return properties;
    }

    @Override
    public String open() {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ItemStore opened = wrapper.apply(new EmbeddedItemStoreProvider().open(location));
        store = opened;
        try {
            PartitaServer started = PartitaServer.open(opened, ServerOptions.of(anyPort, Authentication.NONE));
            server = started;
            return "jdbc:partita://127.0.0.1:" + started.address().getPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
        if (store != null) {
            store.close();
        }
    }
}
