package io.partita.planner.queries.read;

import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.queries.access.BatchBackoff;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.read.context.MeteredStore;
import io.partita.planner.values.session.Workers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Up to 100 items by their keys, in the order of the keys. What the store leaves unprocessed is asked for again, with
 * growing pauses, for as long as the store gets on.
 *
 * @param projection holds the key attributes
 * @param isOnly whether one batch is all that the access reads
 */
record BatchRead(
        MeteredStore store,
        boolean isOnly,
        Workers.Pause pause,
        KeySchema schema,
        String table,
        Projection projection,
        boolean consistent) {

    List<Item> read(List<PrimaryKey> keys) {
        BatchGetResponse response = store.getEach(table, keys, projection, consistent, isOnly);
        if (response.unprocessed().isEmpty()) {
            return response.items();
        }
        Map<PrimaryKey, Item> found = new HashMap<>();
        collect(response.items(), found);
        List<PrimaryKey> unprocessed = response.unprocessed();
        BatchBackoff backoff = store.backoff(pause);
        int sent = keys.size();
        while (!unprocessed.isEmpty()) {
            backoff.after(sent, unprocessed.size());
            sent = unprocessed.size();
            response = store.getEach(table, unprocessed, projection, consistent, false);
            collect(response.items(), found);
            unprocessed = response.unprocessed();
        }
        return keys.stream().map(found::get).filter(Objects::nonNull).toList();
    }

    private void collect(List<Item> items, Map<PrimaryKey, Item> found) {
        items.forEach(item -> found.put(KeyValues.of(schema, item), item));
    }
}
