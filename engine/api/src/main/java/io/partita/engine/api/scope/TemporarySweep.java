package io.partita.engine.api.scope;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.lock.LockRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.system.TemporarySchema;
import io.partita.engine.api.table.TableDefinition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Drops the temporary tables whose connections have died. For one thread at a time; the sweeps of several nodes may overlap. */
public final class TemporarySweep {
    /** The time between two steps. */
    public static final Duration PAUSE = Duration.ofSeconds(10);

    /** A lock is lost with its leader, and its connection takes it again within seconds. So only a lock that stays free proves an end. */
    private static final int FREE_LOOKS = 4;

    private final ItemStore store;
    private final String owner;
    private Map<TemporarySchema, Integer> freeLooks = Map.of();

    /** Takes the id of an owner of locks that no other has. */
    public TemporarySweep(ItemStore store, String owner) {
        this.store = store;
        this.owner = owner;
    }

    public void step() {
        List<String> tables = store.catalogWatch().tables().stream()
                .map(TableDefinition::name)
                .filter(table -> TemporarySchema.in(table) != null)
                .toList();
        Map<TemporarySchema, Integer> before = freeLooks;
        freeLooks = new HashMap<>();
        for (TemporarySchema schema : schemas(tables)) {
            if (tables.stream().filter(table -> table.endsWith(schema.mark())).allMatch(this::isFree)) {
                freeLooks.put(schema, before.getOrDefault(schema, 0) + 1);
            }
        }
        freeLooks.forEach((schema, looks) -> {
            if (looks >= FREE_LOOKS) {
                drop(store, schema);
            }
        });
    }

    private static List<TemporarySchema> schemas(List<String> tables) {
        return tables.stream()
                .map(TemporarySchema::in)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private boolean isFree(String mark) {
        LockRequest request = new LockRequest(
                LockRequest.Step.TRY, owner, List.of(new Lock(mark, null, LockMode.ACCESS_EXCLUSIVE)), List.of());
        try {
            return store.lock(request).held() == 1;
        } finally {
            store.lock(request.with(LockRequest.Step.END, List.of()));
        }
    }

    /** Drops all temporary tables of a store that has no connections yet. */
    public static void dropAll(ItemStore store) {
        schemas(store.listTables()).forEach(schema -> drop(store, schema));
    }

    /** Drops the tables and sequences of a schema. The mark goes before the tables, so that a connection which wakes up fails, and does not take a permanent table for its own. */
    public static void drop(ItemStore store, TemporarySchema schema) {
        List<String> tables = store.listTables();
        for (String mark :
                tables.stream().filter(table -> table.endsWith(schema.mark())).toList()) {
            String prefix = mark.substring(0, mark.length() - schema.mark().length());
            if (tables.contains(prefix + SystemTable.SEQUENCES.tableName())) {
                dropSequences(PrefixedStore.of(store, prefix), schema);
            }
            MarkedTables.drop(store, mark::equals, dropped -> {});
        }
        MarkedTables.drop(store, table -> table.contains(schema.prefix()), dropped -> {});
    }

    private static void dropSequences(ItemStore store, TemporarySchema schema) {
        for (Item sequence : SystemTable.SEQUENCES.readAll(store, "")) {
            if (sequence.get(SystemTable.SEQUENCES.partitionKey()) instanceof AttributeValue.StringValue name
                    && name.value().startsWith(schema.prefix())) {
                store.write(new WriteRequest.Delete(
                        SystemTable.SEQUENCES.tableName(), PrimaryKey.of(name), WriteOptions.DEFAULT));
            }
        }
    }
}
