package io.partita.engine.api.scope;

import io.partita.engine.api.CallLimit;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Creates and drops a group of tables for whose existence an empty table stands. */
public final class MarkedTables {
    private MarkedTables() {}

    /** Creates the mark, and returns false if it exists already. */
    public static boolean mark(ItemStore store, String name) {
        return mark(store, name, TableSchema.EMPTY);
    }

    static boolean mark(ItemStore store, String name, TableSchema schema) {
        try {
            store.createTable(TableDefinition.of(
                            name, new KeySchema(new KeySchema.KeyAttribute("name", AttributeType.S), null))
                    .withSchema(schema));
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw failure;
            }
            return false;
        }
    }

    /** Drops tables without regard to their foreign keys. Guards go first, because the right to drop them follows from their table. */
    static void drop(ItemStore store, Predicate<String> isMember, Consumer<String> onDropped) {
        for (String table : store.listTables().stream()
                .filter(isMember)
                .sorted(Comparator.comparing(name -> !name.contains(SystemTable.GUARDS)))
                .toList()) {
            CallLimit.current().check();
            try {
                store.deleteTable(table);
                onDropped.accept(table);
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                    throw failure;
                }
            }
        }
    }
}
