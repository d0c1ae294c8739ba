package io.partita.tck.sql.golden.home;

import io.partita.engine.accelerator.Accelerator;
import io.partita.engine.api.ItemStore;
import io.partita.engine.cache.CacheOptions;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import io.partita.jdbc.open.ConnectionUrl;
import io.partita.jdbc.open.SharedStores;
import io.partita.jdbc.open.StoreLease;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A cache node in this process, in front of a server. */
public final class CacheHome implements Home {
    private final ServerHome upstream = new ServerHome();
    private @Nullable StoreLease lease;
    private @Nullable ItemStore store;
    private @Nullable PartitaServer server;

    @Override
    public String open() {
        try {
            lease = SharedStores.OF_THIS_JVM.lease(
                    ConnectionUrl.parse(upstream.open(), new Properties()).target());
            store = Accelerator.start(lease.items(), CacheOptions.DEFAULT, 0, null)
                    .store();
            server = PartitaServer.open(
                    store,
                    ServerOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE));
            return "jdbc:partita://127.0.0.1:" + server.address().getPort();
        } catch (IOException | SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
            store.close();
            lease.close();
        }
        upstream.close();
    }

    @Override
    public boolean hasSameCosts() {
        return false;
    }
}
