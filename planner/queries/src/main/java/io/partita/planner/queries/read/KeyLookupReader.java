package io.partita.planner.queries.read;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.path.AccessPath.KeyLookup;
import io.partita.planner.queries.access.Cursor;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.read.context.AccessRead;
import io.partita.planner.queries.read.context.ReadPaths;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** GetItem. */
final class KeyLookupReader {
    private KeyLookupReader() {}

    static Cursor<Item> open(AccessRead read, KeyLookup path) {
        PrimaryKey key = KeyValues.primaryKey(
                path.table().description().definition().key(), path.partition(), path.sort(), read.arguments());
        return key == null ? Cursor.empty() : open(read, path.table(), key);
    }

    static Cursor<Item> open(AccessRead read, SqlTable table, PrimaryKey key) {
        return cursor(read, item(read, table, key));
    }

    /** The item, whether it qualifies or not, or null. */
    static @Nullable Item item(AccessRead read, SqlTable table, PrimaryKey key) {
        return read.store()
                .get(table.name(), key, ReadPaths.filteredHere(table, read.access()), read.isConsistent(null))
                .item();
    }

    static Cursor<Item> cursor(AccessRead read, @Nullable Item item) {
        return item != null && read.qualifies(item) ? Cursor.of(List.of(item)) : Cursor.empty();
    }
}
