package io.partita.planner.execute.read;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.GetRequest;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.path.AccessPath.KeyLookup;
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
        GetRequest request = new GetRequest(
                table.name(), key, ReadPaths.filteredHere(table, read.access()), read.isConsistent(null));
        return read.store().get(request).item();
    }

    static Cursor<Item> cursor(AccessRead read, @Nullable Item item) {
        return item != null && read.qualifies(item) ? new SingleItem(item) : Cursor.empty();
    }

    private static final class SingleItem implements Cursor<Item> {
        private @Nullable Item item;

        SingleItem(Item item) {
            this.item = item;
        }

        @Override
        public @Nullable Item next() {
            Item next = item;
            item = null;
            return next;
        }

        @Override
        public void close() {}
    }
}
