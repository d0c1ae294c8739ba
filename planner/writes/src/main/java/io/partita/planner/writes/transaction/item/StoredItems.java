package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.access.TableHandle;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Whole items as the store has them, read strongly; those that are asked for together come in few requests. For one thread. */
public final class StoredItems {
    private final Function<String, TableHandle> tables;
    private final Map<ItemId, Optional<Item>> fetched = new HashMap<>();
    private Consumed consumed = Consumed.NOTHING;

    public StoredItems(ItemStore store) {
        this(store, null);
    }

    /** @param snapshot the state to read, or null for the current one */
    public StoredItems(ItemStore store, @Nullable Snapshot snapshot) {
        this(table -> TableHandle.open(store, table, snapshot));
    }

    public StoredItems(Function<String, TableHandle> tables) {
        this.tables = tables;
    }

    /** The item, or null if there is none. Each is read again once it was taken. */
    public @Nullable Item take(ItemId id) {
        Optional<Item> known = fetched.remove(id);
        return known == null ? get(id) : known.orElse(null);
    }

    /** The item, which stays to be taken. */
    public @Nullable Item peek(ItemId id) {
        return fetched.computeIfAbsent(id, unknown -> Optional.ofNullable(get(id)))
                .orElse(null);
    }

    /** Makes the next use of an item read it again. */
    public void forget(ItemId id) {
        fetched.remove(id);
    }

    public boolean has(ItemId id) {
        return fetched.containsKey(id);
    }

    private @Nullable Item get(ItemId id) {
        GetResponse response = tables.apply(id.table()).get(id.key(), Projection.ALL, true);
        consumed = consumed.plus(response.consumed());
        return response.item();
    }

    /** Reads items of any tables that are going to be taken. */
    public void fetch(Collection<ItemId> ids, Function<String, KeySchema> schemas) {
        ids.stream()
                .collect(Collectors.groupingBy(ItemId::table, Collectors.mapping(ItemId::key, Collectors.toList())))
                .forEach((table, keys) -> fetch(table, schemas.apply(table), keys));
    }

    /** Reads items of one table that are going to be taken. */
    public void fetch(String table, KeySchema schema, List<PrimaryKey> keys) {
        for (int begin = 0; begin < keys.size(); begin += BatchGetRequest.MAX_KEYS) {
            List<PrimaryKey> some = keys.subList(begin, Math.min(keys.size(), begin + BatchGetRequest.MAX_KEYS));
            BatchGetResponse response;
            try {
                response = tables.apply(table).getEach(some, Projection.ALL, true);
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.ACCESS_DENIED) {
                    throw failure;
                }
                // A user without the permission for batches reads each item by itself.
                keys.forEach(key -> peek(new ItemId(table, key)));
                return;
            }
            consumed = consumed.plus(response.consumed());
            Set<PrimaryKey> absent = new HashSet<>(some);
            response.unprocessed().forEach(absent::remove);
            for (Item item : response.items()) {
                PrimaryKey key = KeyValues.of(schema, item);
                absent.remove(key);
                fetched.put(new ItemId(table, key), Optional.of(item));
            }
            absent.forEach(key -> fetched.put(new ItemId(table, key), Optional.empty()));
        }
    }

    /** What reading has cost since this was asked last. */
    public Consumed takeConsumed() {
        Consumed taken = consumed;
        consumed = Consumed.NOTHING;
        return taken;
    }
}
