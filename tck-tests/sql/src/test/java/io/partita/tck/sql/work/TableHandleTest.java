package io.partita.tck.sql.work;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.server.PartitaServer;
import io.partita.engine.server.ServerOptions;
import io.partita.engine.server.protocol.Authentication;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;

final class TableHandleTest {
    @Nested
    final class ByRequests extends TableHandleContract {
        ByRequests() {
            super(false);
        }

        @Override
        ItemStore reach(ItemStore engine) {
            return new ForwardingStore(engine) {};
        }
    }

    @Nested
    final class EmbeddedWithAPrefix extends TableHandleContract {
        EmbeddedWithAPrefix() {
            super(true);
        }

        @Override
        ItemStore reach(ItemStore engine) {
            return PrefixedStore.of(engine, "shop_");
        }
    }

    @Nested
    final class InASession extends TableHandleContract {
        private PartitaServer server;

        InASession() {
            super(true);
        }

        @Override
        ItemStore reach(ItemStore engine) throws IOException {
            server = PartitaServer.open(
                    engine,
                    ServerOptions.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Authentication.NONE));
            return server.sessions().find("anna", server.address()).user().openStore("");
        }

        @AfterEach
        void stop() {
            server.close();
        }
    }
}
