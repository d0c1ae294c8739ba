package io.partita.engine.storage.rocks;

import com.github.benmanes.caffeine.cache.Cache;
import io.partita.engine.storage.CacheRoom;
import io.partita.engine.storage.ChunkCache;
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
    final ChunkCache chunks;
    private final CachePool pool;

    private static final class CachePool {
        final HyperClockCache blocks;
        final Cache<RowKey, byte[]> rows;
        final CacheRoom ranges;
        final CacheRoom shortRanges;
        final CacheRoom chunks;
        int nextStore;

        CachePool(StoreBudget budget) {
            this.blocks = new HyperClockCache(budget.blockCacheBytes(), ANY_ENTRY_SIZE, AUTOMATIC_SHARDS, false);
            this.rows = RowCache.newRows(budget.rowCacheBytes());
            this.ranges = new CacheRoom(budget.rangeCacheBytes());
            this.shortRanges = new CacheRoom(budget.rangeCacheBytes() / 4);
            this.chunks = new CacheRoom(budget.columnCacheBytes());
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
            this.chunks = new ChunkCache(pool.chunks);
            pool.chunks.tenants().add(chunks);
            pool.ranges.tenants().add(ranges);
            pool.shortRanges.tenants().add(shortRanges);
        }
    }

    HyperClockCache blocks() {
        return pool.blocks;
    }

    /** The store has emptied them before. */
    @Override
    public void close() {
        synchronized (SHARED) {
            pool.ranges.tenants().remove(ranges);
            pool.shortRanges.tenants().remove(shortRanges);
            pool.chunks.tenants().remove(chunks);
            if (pool.ranges.tenants().isEmpty()) {
                SHARED.remove(budget, pool);
                pool.blocks.close();
            }
        }
    }
}
