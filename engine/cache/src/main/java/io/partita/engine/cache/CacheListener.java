package io.partita.engine.cache;

import io.partita.engine.api.item.PrimaryKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Learns what the writes through a cache may have changed, before their callers do. It must not fail. */
@FunctionalInterface
public interface CacheListener {
    CacheListener NONE = change -> {};

    /**
     * What may have changed.
     *
     * @param key null for any item, and for the definition of the table
     * @param isUnknown whether the write has an unknown outcome, and may still be on its way
     */
    record Change(String table, @Nullable PrimaryKey key, boolean isUnknown) {}

    void written(List<Change> changes);
}
