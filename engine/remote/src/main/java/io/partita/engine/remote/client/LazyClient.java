package io.partita.engine.remote.client;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkClient;

/** A client of a node that few programs need, so it is made at its first use. Safe to share between threads. */
final class LazyClient<C extends SdkClient> {
    private final Supplier<C> making;
    private @Nullable C client;

    LazyClient(Supplier<C> making) {
        this.making = making;
    }

    synchronized C get() {
        if (client == null) {
            client = making.get();
        }
        return client;
    }

    synchronized void close() {
        if (client != null) {
            client.close();
        }
    }
}
