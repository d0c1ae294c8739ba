package io.partita.engine.cache;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.background.BackgroundLoop;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A cache in front of a store, which stays the caller's. Safe for any number of threads. */
public final class Cache implements AutoCloseable {
    private final CacheParts parts;
    private final ItemCache items;
    private final QueryCache queries;
    private final OutsideChanges outside;
    private final BackgroundLoop following;
    private final ItemStore writing;
    private final ItemStore caching;
    private final Runnable onClose;

    /**
     * An empty cache.
     *
     * @param background follows streams; it has one thread, and stays the caller's
     */
    public Cache(
            ItemStore store,
            CacheOptions options,
            CacheListener listener,
            LongSupplier nanoTime,
            ScheduledExecutorService background) {
        this(store, options, listener, nanoTime, background, () -> {});
    }

    private Cache(
            ItemStore store,
            CacheOptions options,
            CacheListener listener,
            LongSupplier nanoTime,
            ScheduledExecutorService background,
            Runnable onClose) {
        Entries entries = new Entries(options.maxBytes(), nanoTime);
        this.parts = new CacheParts(
                store, options, entries, new CachedTables(store, entries, nanoTime, this::follow), nanoTime);
        this.items = new ItemCache(parts);
        this.queries = new QueryCache(parts);
        this.outside = new OutsideChanges(parts);
        this.following = new BackgroundLoop(background, outside::round, failure -> OutsideChanges.POLL);
        this.writing = new WritingStore(parts, listener);
        this.caching = new CachingStore(false);
        this.onClose = onClose;
    }

    /** An empty cache with the system's clock, and a thread that exists only while tables are in use. */
    public static Cache open(ItemStore store, CacheOptions options, CacheListener listener) {
        ScheduledThreadPoolExecutor background = new ScheduledThreadPoolExecutor(1, task -> {
            Thread thread = new Thread(task, "partita-cache");
            thread.setDaemon(true);
            return thread;
        });
        background.setKeepAliveTime(10, TimeUnit.SECONDS);
        background.allowCoreThreadTimeOut(true);
        return new Cache(store, options, listener, System::nanoTime, background, background::shutdownNow);
    }

    private void follow(TableDescription table) {
        outside.follow(table);
        following.wakeAfter(OutsideChanges.POLL);
    }

    /** The store through the cache. Strong reads, reads in snapshots and transactions pass by. Closing it does nothing. */
    public ItemStore store() {
        return caching;
    }

    /** The same for SQL, which reads global indexes strongly without being asked to. Those reads are cached too. */
    public ItemStore forQueries() {
        return new CachingStore(true);
    }

    /** The same for callers of which all reads pass by. Their writes keep the cache up to date. */
    public ItemStore forWrites() {
        return writing;
    }

    /** The definition of a table as it was a few seconds ago, without tags; null if the store has to be asked. */
    public @Nullable TableDefinition definition(String table) {
        CachedTable known = parts.tables().use(table);
        return known == null ? null : known.description().definition();
    }

    /** Invalidates what a write through another cache has changed. */
    public void invalidate(CacheListener.Change change) {
        long doubt = change.isUnknown() ? CachedTables.DOUBT_NANOS : 0;
        if (change.key() == null) {
            parts.tables().forget(change.table(), doubt);
        } else {
            parts.tables().invalidate(change.table(), change.key(), doubt, bytes -> false);
        }
    }

    /**
     * Invalidates everything.
     *
     * @param isUnknown whether writes of which the cache will not learn may still be on their way
     */
    public void clear(boolean isUnknown) {
        parts.tables().forgetAll(isUnknown ? CachedTables.DOUBT_NANOS : 0);
    }

    public Lookups itemLookups() {
        return items.lookups();
    }

    public Lookups queryLookups() {
        return queries.lookups();
    }

    /** The heap that the entries take, by the measure of {@link CacheOptions#maxBytes}. */
    public long bytes() {
        return parts.entries().bytes();
    }

    /** Stops following streams. */
    @Override
    public void close() {
        outside.expectInterruption();
        following.close();
        onClose.run();
    }

    private final class CachingStore extends ForwardingStore {
        private final boolean keepsCurrentIndexes;

        CachingStore(boolean keepsCurrentIndexes) {
            super(writing);
            this.keepsCurrentIndexes = keepsCurrentIndexes;
        }

        @Override
        public GetResponse get(GetRequest request) {
            return items.get(request);
        }

        @Override
        public Pending<GetResponse> begin(GetRequest request) {
            return request.consistent() ? super.begin(request) : Pending.refused();
        }

        @Override
        public BatchGetResponse batchGet(BatchGetRequest request) {
            return items.batchGet(request);
        }

        @Override
        public Page query(QueryRequest request) {
            return queries.query(request, keepsCurrentIndexes);
        }

        @Override
        public Page scan(ScanRequest request) {
            return queries.scan(request, keepsCurrentIndexes);
        }
    }
}
