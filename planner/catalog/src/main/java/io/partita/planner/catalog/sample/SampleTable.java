package io.partita.planner.catalog.sample;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDescription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where clients share their samples of large tables: an ordinary table with an item for each. It holds names and types
 * of attributes, and no values. The schema record would not do: each new sample would change its version.
 *
 * <p>A client works without this table, so no failure of the store leaves this class unless the call has to stop.
 */
public final class SampleTable {
    private static final String NAME = SystemTable.SAMPLES.tableName();

    private static final String TABLE = SystemTable.SAMPLES.partitionKey();

    /** Tells a table from an earlier one of its name. */
    private static final String CREATED = "created";

    private final ItemStore store;

    SampleTable(ItemStore store) {
        this.store = store;
    }

    /** The stored sample. Its item has a map for each type, from the name of an attribute to when it was last seen. */
    SeenTypes read(TableDescription table) {
        Item item = find(table.name());
        if (item == null || !created(table).equals(item.get(CREATED))) {
            return SeenTypes.NONE;
        }
        Map<SeenTypes.Attribute, Long> seen = new HashMap<>();
        for (AttributeType type : AttributeType.values()) {
            if (item.get(type.name()) instanceof MapValue names) {
                names.entries().forEach((name, time) -> {
                    if (!name.isEmpty() && time instanceof NumberValue millis) {
                        seen.put(
                                new SeenTypes.Attribute(name, type),
                                millis.value().longValue());
                    }
                });
            }
        }
        return new SeenTypes(seen);
    }

    private @Nullable Item find(String table) {
        try {
            return store.get(new GetRequest(NAME, key(table), Projection.ALL, true))
                    .item();
        } catch (StoreException absentOrDenied) {
            CallLimit.current().check();
            return null;
        }
    }

    /** The write that stores a sample. */
    static WriteRequest put(TableDescription table, SeenTypes seen) {
        Map<String, Map<String, AttributeValue>> byType = new HashMap<>();
        seen.lastSeen()
                .forEach((attribute, time) -> byType.computeIfAbsent(
                                attribute.type().name(), type -> new HashMap<>())
                        .put(attribute.name(), AttributeValue.of(time)));
        Map<String, AttributeValue> item = new HashMap<>();
        byType.forEach((type, names) -> item.put(type, AttributeValue.of(names)));
        item.put(TABLE, AttributeValue.of(table.name()));
        item.put(CREATED, created(table));
        return new WriteRequest.Put(NAME, Item.of(item), WriteOptions.DEFAULT);
    }

    /** Stores samples. The next listing repeats a write that fails. */
    void write(List<WriteRequest> samples) {
        try {
            if (!samples.isEmpty()) {
                requireTable();
                store.writeEach(samples);
            }
        } catch (StoreException absentOrDenied) {
            CallLimit.current().check();
        }
    }

    /** Creates the table in Partita's own stores only: elsewhere a table is a billed resource that its owner creates. */
    private void requireTable() {
        try {
            store.definition(NAME);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND
                    || !store.capabilities().tableChanges()) {
                throw failure;
            }
            SystemTable.SAMPLES.create(store::createTable);
        }
    }

    void delete(String table) {
        try {
            if (find(table) != null) {
                store.write(new WriteRequest.Delete(NAME, key(table), WriteOptions.DEFAULT));
            }
        } catch (StoreException notDeleted) {
            // The statement that changed the table has succeeded, and the attributes of the sample expire.
        }
    }

    private static PrimaryKey key(String table) {
        return PrimaryKey.of(AttributeValue.of(table));
    }

    private static AttributeValue created(TableDescription table) {
        return AttributeValue.of(table.created().toEpochMilli());
    }
}
