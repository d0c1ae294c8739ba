package io.partita.engine.cache;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.PrimaryKey;
import java.util.function.LongSupplier;

/** What the reads and the writes of one cache share. */
record CacheParts(ItemStore store, CacheOptions options, Entries entries, CachedTables tables, LongSupplier nanoTime) {

    Freshness freshness(CachedTable table, PrimaryKey key) {
        return Freshness.of(table, tables.collection(table, key.partition()), options.itemTime(), nanoTime.getAsLong());
    }
}
