package io.partita.engine.partitions.lock;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Partition;
import io.partita.engine.partitions.catalog.Table;
import org.jspecify.annotations.Nullable;

/** Finds the rows of locks in a catalog. */
final class RowPlaces {

    private RowPlaces() {}

    /** Returns null for the lock of a table, and for a row that no table of the catalog can have. */
    static byte @Nullable [] storageKey(Catalog catalog, Lock lock) {
        Table table = catalog.table(lock.table());
        if (table == null || lock.key() == null) {
            return null;
        }
        try {
            KeyValidation.check(table.key(), lock.key());
            return table.items().keyOf(lock.key());
        } catch (StoreException noKey) {
            return null;
        }
    }

    /** Returns null as {@link #storageKey} does. */
    static @Nullable Partition partition(Catalog catalog, Lock lock) {
        byte[] key = storageKey(catalog, lock);
        return key == null ? null : catalog.table(lock.table()).partitions().owner(key);
    }
}
