package io.partita.jdbc.open;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.scope.PrefixedStore;
import io.partita.engine.api.scope.TablePrefix;
import io.partita.planner.QueryEngine;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A store, and the query layer over it for each table prefix. Safe to share between threads. */
final class OpenStore {
    private final ItemStore items;
    private final Map<String, QueryEngine> engines = new ConcurrentHashMap<>();

    OpenStore(ItemStore items) {
        this.items = items;
    }

    ItemStore items() {
        return items;
    }

    /** @param prefix empty for all tables */
    QueryEngine engine(String prefix) {
        return engines.computeIfAbsent(
                prefix,
                text -> new QueryEngine(text.isEmpty() ? items : new PrefixedStore(items, new TablePrefix(text))));
    }

    /** Closes both, the store even if a query layer does not close. */
    void close() {
        try {
            engines.values().forEach(QueryEngine::close);
        } finally {
            items.close();
        }
    }
}
