package io.partita.engine.cache;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.cache.CachedTable.ItemKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads by key. It caches whole items, so every projection of an item is a hit. Safe for any number of threads. */
final class ItemCache {
    private static final long MAX_BATCH_BYTES = 16L << 20;

    private final CacheParts parts;
    private final Lookups lookups = new Lookups();

    /** What a reader has found under a key. */
    private record Found(ItemKey key, Entries.Entry found, boolean isOwn) {}

    ItemCache(CacheParts parts) {
        this.parts = parts;
    }

    Lookups lookups() {
        return lookups;
    }

    private @Nullable CachedTable table(String name, boolean consistent, @Nullable Snapshot snapshot) {
        return consistent || snapshot != null || parts.options().itemTime().isZero()
                ? null
                : parts.tables().use(name);
    }

    private Found claim(CachedTable table, PrimaryKey primary) {
        ItemKey key = new ItemKey(table, primary);
        Entries.Fill[] own = {null};
        Entries.Entry found = parts.entries().find(key, 0, () -> own[0] = new Entries.Fill(0));
        return new Found(key, found, found == own[0]);
    }

    private static Entries.@Nullable Held await(Found claim) {
        return claim.found() instanceof Entries.Held held
                ? held
                : claim.found() instanceof Entries.Fill fill ? fill.await() : null;
    }

    private void end(Found claim, Entries.@Nullable Held value) {
        if (claim.isOwn()) {
            parts.entries().end(claim.key(), (Entries.Fill) claim.found(), value);
        }
    }

    GetResponse get(GetRequest request) {
        CachedTable table = table(request.table(), request.consistent(), request.snapshot());
        if (table == null) {
            return parts.store().get(request);
        }
        request.projection().checkDistinct();
        Found claim = claim(table, request.key());
        Entries.Held held = claim.isOwn() ? null : await(claim);
        if (held != null) {
            return projected(request, CachedValues.item(held.value()), lookups.hit(held));
        }
        lookups.miss();
        try {
            Freshness freshness = parts.freshness(table, request.key());
            GetResponse whole = parts.store()
                    .get(new GetRequest(request.table(), request.key(), Projection.ALL, freshness.needsStrongRead()));
            table.wasRead();
            end(claim, freshness.hold(claim.key(), whole.item()));
            return projected(request, whole.item(), whole.consumed());
        } catch (StoreException failure) {
            if (!isForSomeAttributes(failure, request.projection())) {
                throw failure;
            }
        } finally {
            end(claim, null);
        }
        return parts.store().get(request);
    }

    /** A policy may allow some attributes of an item, and not the whole. */
    private static boolean isForSomeAttributes(StoreException failure, Projection projection) {
        return failure.code() == ErrorCode.ACCESS_DENIED && !projection.isAll();
    }

    private static GetResponse projected(GetRequest request, @Nullable Item item, Consumed consumed) {
        return new GetResponse(item == null ? null : request.projection().apply(item), consumed);
    }

    BatchGetResponse batchGet(BatchGetRequest request) {
        int count = request.keys().size();
        boolean isValid =
                count > 0 && count <= BatchGetRequest.MAX_KEYS && new HashSet<>(request.keys()).size() == count;
        CachedTable table = isValid ? table(request.table(), request.consistent(), request.snapshot()) : null;
        if (table == null) {
            return parts.store().batchGet(request);
        }
        request.projection().checkDistinct();
        try {
            return new KeyBatch(table, request).read();
        } catch (StoreException failure) {
            if (isForSomeAttributes(failure, request.projection())) {
                return parts.store().batchGet(request);
            }
            throw failure;
        }
    }

    /** One batch of keys. It ends its own fills before it waits for those of others, so two batches never wait for each other. */
    private final class KeyBatch {
        private final CachedTable table;
        private final BatchGetRequest request;
        private final Map<PrimaryKey, Entries.Held> values = new HashMap<>();
        private Consumed consumed = Consumed.NOTHING;

        KeyBatch(CachedTable table, BatchGetRequest request) {
            this.table = table;
            this.request = request;
        }

        BatchGetResponse read() {
            List<Found> claims =
                    request.keys().stream().map(key -> claim(table, key)).toList();
            try {
                fetch(claims.stream().filter(Found::isOwn).toList());
            } finally {
                claims.forEach(claim -> end(claim, null));
            }
            List<Found> uncached = new ArrayList<>();
            for (Found claim : claims.stream().filter(claim -> !claim.isOwn()).toList()) {
                Entries.Held held = await(claim);
                if (held == null) {
                    uncached.add(claim);
                } else {
                    values.put(claim.key().key(), held);
                    consumed = consumed.plus(lookups.hit(held));
                }
            }
            fetch(uncached);
            return response();
        }

        private void fetch(List<Found> claims) {
            if (claims.isEmpty()) {
                return;
            }
            List<PrimaryKey> keys =
                    claims.stream().map(claim -> claim.key().key()).toList();
            List<Freshness> freshness =
                    keys.stream().map(key -> parts.freshness(table, key)).toList();
            BatchGetResponse read = parts.store()
                    .batchGet(new BatchGetRequest(
                            request.table(),
                            keys,
                            Projection.ALL,
                            freshness.stream().anyMatch(Freshness::needsStrongRead)));
            table.wasRead();
            consumed = consumed.plus(read.consumed());
            Map<@Nullable PrimaryKey, Item> found = new HashMap<>();
            read.items().forEach(item -> found.put(table.keyOf(item), item));
            if (found.containsKey(null)) {
                parts.tables().forget(table.name(), 0);
                throw StoreException.schemaChanged(table.name());
            }
            for (int i = 0; i < keys.size(); i++) {
                lookups.miss();
                if (!read.unprocessed().contains(keys.get(i))) {
                    Entries.Held held = freshness.get(i).hold(claims.get(i).key(), found.get(keys.get(i)));
                    values.put(keys.get(i), held);
                    end(claims.get(i), held);
                }
            }
        }

        private BatchGetResponse response() {
            List<Item> items = new ArrayList<>();
            List<PrimaryKey> unprocessed = new ArrayList<>();
            long bytes = 0;
            for (PrimaryKey key : request.keys()) {
                Entries.Held held = values.get(key);
                Item item = held == null ? null : CachedValues.item(held.value());
                bytes += item == null ? 0 : item.sizeBytes();
                if (held == null || bytes > MAX_BATCH_BYTES) {
                    unprocessed.add(key);
                } else if (item != null) {
                    items.add(request.projection().apply(item));
                }
            }
            return new BatchGetResponse(items, unprocessed, consumed);
        }
    }
}
