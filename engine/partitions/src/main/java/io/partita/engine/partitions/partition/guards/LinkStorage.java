package io.partita.engine.partitions.partition.guards;

import io.partita.engine.partitions.catalog.Index;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Says for which indexes the links are being stored again, because the index is about to be dropped. It is only in memory: after a
 * restart, an index that is still there answers again. Safe for any number of threads.
 */
public final class LinkStorage {
    /** How far the links have come for which an index stands. */
    public enum Phase {
        /** No link is stored. */
        INDEXED,
        /** Writers store their links, and the index still answers. */
        STORING,
        /** All links are stored. */
        STORED
    }

    private final Map<Integer, Phase> byIndex = new ConcurrentHashMap<>();

    Phase of(Index index) {
        return byIndex.getOrDefault(index.id(), Phase.INDEXED);
    }

    public void set(Index index, Phase phase) {
        byIndex.compute(index.id(), (id, old) -> phase == Phase.INDEXED ? null : phase);
    }
}
