package io.partita.planner.catalog.table;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.table.IndexDefinition;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.values.row.IndexBuckets;

/** The option {@code ordered}: whether a key or an index gives ranges and the order of its first column. */
public final class Ordering {
    public static final String OPTION = "ordered";

    /** Marks a table that was declared with {@code ordered = false}, unlike one of an earlier release or of a store without ordered keys. */
    public static final String DECLINED_TAG = "partita.unordered";

    /** The index that orders the primary key if the store has no ordered keys, or if the table has {@code TableTies}. */
    public static final String KEY_INDEX = "partita_key_order";

    private Ordering() {}

    /** Whether a key is ordered by the store or by buckets. */
    public static boolean isOrdered(KeySchema key) {
        return key.ordered() || IndexBuckets.areIn(key);
    }

    /** The same of the primary key. */
    public static boolean hasOrderedKey(TableDefinition table) {
        return table.key().ordered() || table.indexes().stream().anyMatch(Ordering::isKeyIndex);
    }

    /** Whether a new global index is ordered unless it says otherwise. Buckets are made only on request. */
    public static boolean isDefaultOfIndexes(TableDefinition table) {
        return table.key().ordered()
                || table.index(KEY_INDEX).filter(index -> index.key().ordered()).isPresent();
    }

    public static boolean isKeyIndex(IndexDefinition index) {
        return index.name().equals(KEY_INDEX) && isOrdered(index.key());
    }

    /** Whether a table takes the option. Only SQL writes buckets, so they would miss items of a document table. */
    public static boolean isPossible(SqlTable table, Capabilities store) {
        return store.orderedKeys() || table.isSqlTable();
    }
}
