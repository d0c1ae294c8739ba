package io.partita.engine.storage.rocks;

import com.github.benmanes.caffeine.cache.Cache;
import io.partita.engine.storage.StoreBudget;
import java.util.HashMap;
import java.util.Map;
import org.rocksdb.HyperClockCache;

/** The caches of one store. Their memory may serve other stores too, and is freed with the last of those. */
final class StoreCaches implements AutoCloseable {
    private static final long ANY_ENTRY_SIZE = 0;
    private static final int AUTOMATIC_SHARDS = -1;

    /** Its lock also guards the counts of all pools. */
    private static final Map<StoreBudget, CachePool> SHARED = new HashMap<>();

    final StoreBudget budget;
    final RowCache rows;
    final RangeCache ranges;
    final RangeCache shortRanges;
    private final CachePool pool;

    private static final class CachePool {
        final HyperClockCache blocks;
        final Cache<RowKey, byte[]> rows;
        final RangeRoom ranges;
        final RangeRoom shortRanges;
        int nextStore;

        CachePool(StoreBudget budget) {
            this.blocks = new HyperClockCache(budget.blockCacheBytes(), ANY_ENTRY_SIZE, AUTOMATIC_SHARDS, false);
            this.rows = RowCache.newRows(budget.rowCacheBytes());
            this.ranges = new RangeRoom(budget.rangeCacheBytes());
            this.shortRanges = new RangeRoom(budget.rangeCacheBytes() / 4);
        }
    }

    StoreCaches(StoreBudget budget) {
        RocksLibrary.load();
        this.budget = budget;
        synchronized (SHARED) {
            this.pool =
                    budget.sharedIn() == null ? new CachePool(budget) : SHARED.computeIfAbsent(budget, CachePool::new);
            this.rows = new RowCache(pool.rows, pool.nextStore++);
            this.ranges = new RangeCache(pool.ranges, true);
            this.shortRanges = new RangeCache(pool.shortRanges, false);
            pool.ranges.caches.add(ranges);
            pool.shortRanges.caches.add(shortRanges);
        }
    }

    HyperClockCache blocks() {
        return pool.blocks;
    }

    /** The store has emptied them before. */
    @Override
    public void close() {
        synchronized (SHARED) {
            pool.ranges.caches.remove(ranges);
            pool.shortRanges.caches.remove(shortRanges);
            if (pool.ranges.caches.isEmpty()) {
                SHARED.remove(budget, pool);
                pool.blocks.close();
            }
        }
    }
}
