package io.partita.planner.queries.memory;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.values.row.ItemRow;
import io.partita.planner.values.row.Row;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An item that is held as a {@link PackedRow}. Every access unpacks it. */
public record PackedItem(PackedRow row) implements Item {
    /** The item of a row that may be packed. */
    public static Item of(Row row) {
        return row instanceof PackedRow packed ? new PackedItem(packed) : ((ItemRow) row).item();
    }

    /** The row of an item that may be packed. */
    public static ItemRow unpacked(Item item) {
        return item instanceof PackedItem packed ? (ItemRow) PackedRow.unpacked(packed.row) : new ItemRow(item);
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        return unpacked(this).item().get(name);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        return unpacked(this).item().attributes();
    }

    @Override
    public int sizeBytes() {
        return unpacked(this).item().sizeBytes();
    }

    @Override
    public ShapedItem select(ItemShape wanted) {
        return wanted.read(this);
    }
}
