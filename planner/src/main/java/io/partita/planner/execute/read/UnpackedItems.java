package io.partita.planner.execute.read;

import io.partita.engine.api.item.Item;
import io.partita.planner.execute.memory.PackedRow;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Rows that are in memory already, packed or not. */
public record UnpackedItems(Iterator<Item> items) implements ItemCursor {
    @Override
    public @Nullable Item next() {
        return items.hasNext() ? PackedRow.unpacked(items.next()) : null;
    }

    @Override
    public boolean isReady() {
        return items.hasNext();
    }

    @Override
    public void close() {}
}
