package io.partita.planner.queries.read;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An item that a vector index has found, and that was read without its vector. Its rank takes the place of its distance in the sort. */
public final class RankedItem implements Item {

    private final Item item;
    private final int rank;

    /** @param rank equal for items with equal distances */
    RankedItem(Item item, int rank) {
        this.item = item;
        this.rank = rank;
    }

    /** Makes the rank the first of the values by which a row is sorted. Either all rows of a read have a rank, or none. */
    public static @Nullable AttributeValue[] ranked(Row row, @Nullable AttributeValue[] keys) {
        if (row instanceof ItemRow each && each.item() instanceof RankedItem found) {
            keys[0] = AttributeValue.of(found.rank);
        }
        return keys;
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        return item.get(name);
    }

    @Override
    public ShapedItem select(ItemShape wanted) {
        return item.select(wanted);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        return item.attributes();
    }

    @Override
    public int sizeBytes() {
        return item.sizeBytes();
    }

    @Override
    public boolean equals(Object other) {
        return item.equals(other);
    }

    @Override
    public int hashCode() {
        return item.hashCode();
    }
}
