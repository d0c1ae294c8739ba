package io.partita.engine.cache;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.StoreLocation;
import io.partita.engine.api.contract.ItemStoreContract;
import io.partita.engine.partitions.embedded.EmbeddedItemStoreProvider;
import org.junit.jupiter.api.Tag;

/** The contract, through a cache. */
@Tag("ci")
final class CachedStoreTest extends ItemStoreContract {
    @Override
    protected ItemStore open() {
        ItemStore store = new EmbeddedItemStoreProvider().open(new StoreLocation.Memory());
        Cache cache = Cache.open(store, CacheOptions.DEFAULT, CacheListener.NONE);
        return new ForwardingStore(cache.store()) {
            @Override
            public void close() {
                cache.close();
                store.close();
            }
        };
    }
}
