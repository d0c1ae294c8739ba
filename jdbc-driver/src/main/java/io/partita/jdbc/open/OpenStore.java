package io.partita.jdbc.open;

import io.partita.engine.api.DatabaseSettings;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.session.SessionDialler;
import io.partita.engine.cache.Cache;
import io.partita.engine.cache.CacheListener;
import io.partita.engine.cache.CacheOptions;
import io.partita.planner.statements.QueryEngine;
import io.partita.session.client.SessionSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A store, and the caches and query layers over it that connections have asked for. Safe to share between threads. */
final class OpenStore {
    private final ItemStore items;
    private final Map<Layer, QueryEngine> engines = new ConcurrentHashMap<>();
    private final Map<CacheOptions, Cache> caches = new ConcurrentHashMap<>();

    private final Map<String, DatabaseSettings> lastSettings = new ConcurrentHashMap<>();

    private record Layer(String prefix, @Nullable CacheOptions cache) {}

    OpenStore(ItemStore items) {
        this.items = items;
    }

    /** A store that has its query layer for one prefix already. */
    OpenStore(ItemStore items, String prefix, QueryEngine engine) {
        this(items);
        engines.put(new Layer(prefix, null), engine);
    }

    ItemStore items() {
        return items;
    }

    /**
     * @param prefix empty for all tables
     * @param cache null for none
     */
    QueryEngine engine(String prefix, @Nullable CacheOptions cache) {
        return engines.computeIfAbsent(new Layer(prefix, cache), layer -> {
            if (cache == null) {
                return new QueryEngine(items, null, prefix);
            }
            Cache shared = caches.computeIfAbsent(cache, options -> Cache.open(items, options, CacheListener.NONE));
            return new QueryEngine(shared.forWrites(), shared.forQueries(), prefix);
        });
    }

    /** While a server is away, further connections still open, with what it has answered last. */
    DatabaseSettings settings(String prefix) {
        try {
            DatabaseSettings settings = items.databaseSettings(prefix);
            lastSettings.put(prefix, settings);
            return settings;
        } catch (StoreException failure) {
            DatabaseSettings last = lastSettings.get(prefix);
            if (last == null) {
                throw failure;
            }
            return last;
        }
    }

    /** Where connections get sessions in a server, or null if the store has none. */
    @Nullable
    SessionSource sessions(String prefix, Duration silence, Duration request) {
        return items instanceof SessionDialler dialler && dialler.mayHaveSessions()
                ? new SessionSource(dialler, prefix, silence, request, System::nanoTime)
                : null;
    }

    /** Closes all of them, the store even if a query layer does not close. */
    void close() {
        try {
            caches.values().forEach(Cache::close);
            engines.values().forEach(QueryEngine::close);
        } finally {
            items.close();
        }
    }
}
