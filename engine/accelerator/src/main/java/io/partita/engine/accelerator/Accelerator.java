package io.partita.engine.accelerator;

import io.partita.engine.accelerator.group.CacheGroup;
import io.partita.engine.accelerator.group.GroupOptions;
import io.partita.engine.api.ItemStore;
import io.partita.engine.cache.Cache;
import io.partita.engine.cache.CacheListener;
import io.partita.engine.cache.CacheOptions;
import org.jspecify.annotations.Nullable;

/** A cache node in front of a store, which stays the caller's. Safe for any number of threads. */
public final class Accelerator {
    private final Cache cache;
    private final RateLimit limit;
    private final @Nullable CacheGroup group;
    private final ItemStore store;

    private Accelerator(Cache cache, RateLimit limit, @Nullable CacheGroup group) {
        this.cache = cache;
        this.limit = limit;
        this.group = group;
        this.store = new AcceleratedStore(
                cache,
                limit,
                group == null ? () -> true : group::isCurrent,
                group == null ? cache::close : group::close);
    }

    /**
     * Starts a node. Closing its {@link #store} stops it.
     *
     * @param maxRate requests a second, of which each item of a batch is one; 0 for no limit
     * @param membership null for a node that is alone
     * @throws StoreException if the node cannot listen, or cannot use its directory
     */
    public static Accelerator start(
            ItemStore upstream, CacheOptions options, long maxRate, @Nullable GroupOptions membership) {
        CacheGroup group = membership == null ? null : CacheGroup.join(upstream, options, membership);
        return new Accelerator(
                group == null ? Cache.open(upstream, options, CacheListener.NONE) : group.cache(),
                new RateLimit(maxRate, System::nanoTime),
                group);
    }

    public ItemStore store() {
        return store;
    }

    public Cache cache() {
        return cache;
    }

    /** How many requests the rate limit has refused. */
    public long throttled() {
        return limit.refused();
    }

    /** Whether this node sends the writes upstream. */
    public boolean isPrimary() {
        return group == null || group.isPrimary();
    }

    /** Why the node neither caches nor writes now, or null if it does. */
    public @Nullable String obstacle() {
        return group == null || group.isCurrent()
                ? null
                : "the node follows no primary; a majority of its group has to run";
    }
}
