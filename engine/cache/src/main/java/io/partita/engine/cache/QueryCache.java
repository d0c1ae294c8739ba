package io.partita.engine.cache;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.cache.CachedTable.PageKey;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Pages of queries and scans, by their requests. They hold stored items, which serve every reduction. The scan of a table holds whole items, which
 * also serve every filter and projection. Safe for any number of threads. */
final class QueryCache {
    private final CacheParts parts;
    private final Lookups lookups = new Lookups();

    QueryCache(CacheParts parts) {
        this.parts = parts;
    }

    Lookups lookups() {
        return lookups;
    }

    /** @param keepsCurrentIndexes whether a strong read of a global index is cached too */
    Page query(QueryRequest request, boolean keepsCurrentIndexes) {
        CachedTable table = table(request.table(), request.index(), request.options(), keepsCurrentIndexes);
        if (table == null) {
            return parts.store().query(request);
        } else if (request.options().reduction() != null) {
            return query(request.withOptions(request.options().reducedBy(null)), keepsCurrentIndexes);
        }
        LastChange change = table.isLocal(request.index())
                ? parts.tables().collection(table, request.key().partition())
                : table.anyItem();
        return page(
                new PageKey(table, request),
                request.index(),
                request.options().consistent(),
                change,
                consistent -> parts.store()
                        .query(request.withOptions(request.options().withConsistent(consistent))));
    }

    Page scan(ScanRequest request, boolean keepsCurrentIndexes) {
        CachedTable table = table(request.table(), request.index(), request.options(), keepsCurrentIndexes);
        if (table == null) {
            return parts.store().scan(request);
        }
        ReadOptions asked = request.options().reducedBy(null);
        ReadOptions whole = new ReadOptions(
                null, Projection.ALL, false, asked.consistent(), asked.limit(), asked.startKey(), asked.snapshot());
        if (request.index() == null && !asked.equals(whole) && table.allowsWholeScans()) {
            try {
                return narrowed(scan(table, request.withOptions(whole)), asked);
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.ACCESS_DENIED) {
                    throw failure;
                }
                table.denyWholeScans();
            }
        }
        return scan(table, request.withOptions(asked));
    }

    /** What the store makes of the whole items of a page for a filter, a projection or a count. It bills the same units for both. */
    private static Page narrowed(Page whole, ReadOptions options) {
        Condition filter = options.filter();
        List<Item> passing = filter == null
                ? whole.items()
                : whole.items().stream().filter(filter::test).toList();
        return new Page(
                options.countOnly()
                        ? List.of()
                        : passing.stream().map(options.projection().prepared()).toList(),
                passing.size(),
                whole.scannedCount(),
                whole.lastKey(),
                whole.consumed());
    }

    private Page scan(CachedTable table, ScanRequest request) {
        return page(
                new PageKey(table, request),
                request.index(),
                request.options().consistent(),
                table.anyItem(),
                consistent ->
                        parts.store().scan(request.withOptions(request.options().withConsistent(consistent))));
    }

    /** A cached page is one state, so it serves a request for a state of its own. */
    private @Nullable CachedTable table(
            String name, @Nullable String index, ReadOptions options, boolean keepsCurrentIndexes) {
        if ((options.consistent() && !keepsCurrentIndexes)
                || parts.options().queryTime().isZero()
                || (options.snapshot() != null && !options.snapshot().equals(Snapshot.OF_REQUEST))) {
            return null;
        } else if (options.filter() != null) {
            // The filter is hashed before the store sees it.
            ConditionLimits.check(options.filter(), "FilterExpression");
        }
        CachedTable table = parts.tables().use(name);
        return table != null && options.consistent() && table.isLocal(index) ? null : table;
    }

    /** @param read takes whether to read consistently */
    private Page page(
            PageKey key, @Nullable String index, boolean isStrong, LastChange change, Function<Boolean, Page> read) {
        Entries.Fill own = new Entries.Fill(parts.tables().tick());
        Entries.Entry found = parts.entries().find(key, change.tick(), () -> own);
        Entries.Held held =
                found == own ? null : found instanceof Entries.Fill other ? other.await() : (Entries.Held) found;
        if (held != null) {
            return CachedValues.page(held.value(), lookups.hit(held));
        }
        lookups.miss();
        try {
            boolean isLocal = key.table().isLocal(index);
            long lag = isLocal || isStrong || key.table().settlingNanos() == 0 ? 0 : CachedTables.INDEX_LAG_NANOS;
            Freshness freshness = Freshness.of(
                    key.table(),
                    change,
                    parts.options().queryTime(),
                    parts.nanoTime().getAsLong(),
                    lag);
            boolean consistent = isStrong || (freshness.needsStrongRead() && isLocal);
            Page page = read.apply(consistent);
            double units = page.consumed().readUnits() / (consistent && isLocal ? 2 : 1);
            parts.entries()
                    .end(
                            key,
                            own,
                            new Entries.Held(
                                    CachedValues.encode(page), units, own.tick(), freshness.expiresAt(), key.bytes()));
            return page;
        } finally {
            parts.entries().end(key, own, null);
        }
    }
}
