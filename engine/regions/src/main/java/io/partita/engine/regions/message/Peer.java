package io.partita.engine.regions.message;

import io.partita.engine.api.region.Regions;

/** Another region. Safe for any number of threads. */
@FunctionalInterface
public interface Peer {
    /**
     * Has a message about a table answered by {@link Regions#exchange} there. Every message may be sent again.
     *
     * @throws StoreException why there is no answer
     */
    byte[] exchange(String table, byte[] message);
}
