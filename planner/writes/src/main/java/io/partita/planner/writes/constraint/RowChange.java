package io.partita.planner.writes.constraint;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a statement does to one row.
 *
 * @param before null for a new row
 * @param after null for a deleted row
 */
record RowChange(
        SqlTable table, @Nullable Item before, @Nullable Item after) {

    PrimaryKey key(Item row) {
        return KeyValues.of(table.definition().key(), row);
    }

    ItemId id(Item row) {
        return new ItemId(table.name(), key(row));
    }

    /** Whether the row gets another primary key. */
    boolean moves() {
        return before != null && after != null && !key(before).equals(key(after));
    }

    /** Whether the row comes, goes or moves, or one of these attributes changes. */
    boolean affects(Collection<String> attributes) {
        return before == null
                || after == null
                || moves()
                || attributes.stream().anyMatch(name -> !Objects.equals(before.get(name), after.get(name)));
    }
}
