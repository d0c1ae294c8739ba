package io.partita.engine.cache;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.draft.ForkName;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDescription;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a cache, and what their changes invalidate. A change evicts its item. Pages are not searched for:
 * each has the tick at which its read began, and counts only if nothing that concerns it has changed since. Safe for any
 * number of threads.
 */
final class CachedTables {
    /** How long a write with an unknown outcome may still be on its way. */
    static final long DOUBT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long an eventually consistent read may lag, where the store has several replicas. */
    static final long SETTLING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How much longer a global index may lag there. */
    static final long INDEX_LAG_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int STRIPES = 1 << 13;

    private final ItemStore store;
    private final Entries entries;
    private final LongSupplier nanoTime;
    private final Consumer<TableDescription> onFirstUse;
    private final ConcurrentMap<String, CachedTable> tables = new ConcurrentHashMap<>();
    private final AtomicLong ticks = new AtomicLong();

    /** The partition keys of all tables share these by their hash. */
    private final LastChange[] collections = new LastChange[STRIPES];

    /** The last change of a table that is not known here, or no longer. */
    private final LastChange unknownTables;

    /** @param onFirstUse is called before anything of a table is cached, perhaps by several threads */
    CachedTables(ItemStore store, Entries entries, LongSupplier nanoTime, Consumer<TableDescription> onFirstUse) {
        this.store = store;
        this.entries = entries;
        this.nanoTime = nanoTime;
        this.onFirstUse = onFirstUse;
        long now = nanoTime.getAsLong();
        this.unknownTables = new LastChange(now);
        Arrays.setAll(collections, stripe -> new LastChange(now));
    }

    static boolean isNeverCached(String table) {
        return SystemTable.holdsDriverState(table) || ForkName.isFork(table);
    }

    /** A table for a request, or null if the request is to pass by. */
    @Nullable
    CachedTable use(String name) {
        CachedTable table = tables.get(name);
        if (table == null) {
            return isNeverCached(name) ? null : describe(name);
        }
        table.use(nanoTime.getAsLong());
        return table;
    }

    private @Nullable CachedTable describe(String name) {
        try {
            long before = tick();
            TableDescription description = store.describeKeys(name);
            boolean lags = store.capabilities().snapshots() != Snapshot.Support.LOCAL;
            onFirstUse.accept(description);
            long now = nanoTime.getAsLong();
            CachedTable table = new CachedTable(description, lags ? SETTLING_NANOS : 0, now);
            table.allItems().include(unknownTables);
            return tables.computeIfAbsent(name, absent -> unknownTables.tick() > before ? null : table);
        } catch (StoreException refused) {
            // The request itself gets the answer that the store has for it.
            return null;
        }
    }

    @Nullable
    CachedTable known(String name) {
        return tables.get(name);
    }

    List<CachedTable> all() {
        return List.copyOf(tables.values());
    }

    long tick() {
        return ticks.get();
    }

    /** The last change among the items of a partition key. */
    LastChange collection(CachedTable table, AttributeValue partition) {
        int hash = (31 * table.name().hashCode() + partition.hashCode()) * 0x9E3779B1;
        return collections[hash >>> (Integer.SIZE - Integer.numberOfTrailingZeros(STRIPES))];
    }

    /** Invalidates the pages that a change of an item concerns. */
    void invalidatePages(CachedTable table, PrimaryKey key, long doubtNanos) {
        long tick = ticks.incrementAndGet();
        long until = nanoTime.getAsLong() + Math.max(doubtNanos, table.settlingNanos());
        collection(table, key.partition()).note(tick, until);
        table.anyItem().note(tick, until);
    }

    /** Invalidates an item and its pages. Its entry stays if its bytes pass a test. */
    void invalidate(String name, PrimaryKey key, long doubtNanos, Predicate<byte[]> stays) {
        CachedTable table = tables.get(name);
        if (table == null) {
            unknownTables.note(0, nanoTime.getAsLong() + Math.max(doubtNanos, SETTLING_NANOS));
        } else {
            invalidatePages(table, key, doubtNanos);
            entries.evict(new CachedTable.ItemKey(table, key), stays);
        }
    }

    /** Invalidates all that is cached of a table. */
    void empty(String name, long doubtNanos) {
        tables.computeIfPresent(name, (same, table) -> table.emptied(nanoTime.getAsLong(), doubtNanos));
    }

    /** Forgets a table and its description. */
    void forget(String name, long doubtNanos) {
        unknownTables.note(ticks.incrementAndGet(), nanoTime.getAsLong() + doubtNanos);
        CachedTable table = tables.remove(name);
        if (table != null) {
            unknownTables.include(table.anyItem());
            unknownTables.include(table.allItems());
        }
    }

    void forgetAll(long doubtNanos) {
        unknownTables.note(ticks.incrementAndGet(), nanoTime.getAsLong() + doubtNanos);
        all().forEach(table -> forget(table.name(), doubtNanos));
    }
}
