package io.partita.engine.remote.server;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.ItemStoreContract;
import io.partita.engine.api.endpoint.Cluster;
import io.partita.engine.api.endpoint.EndpointOptions;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import io.partita.engine.remote.difference.KnownDifferences;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contract over the driver's own connections, with compact answers. */
@ExtendWith(KnownDifferences.class)
@Tag("ci")
final class DirectStoreTest extends ItemStoreContract {
    private final RunningServer server =
            new RunningServer(new EmbeddedItemStoreProvider().open(new StoreLocation.Memory()));

    @Override
    protected ItemStore open() {
        return server.store(EndpointOptions.DEFAULT.withCluster(new Cluster("", false, Duration.ofMinutes(1))));
    }

    @AfterAll
    void stop() {
        server.close();
    }
}
