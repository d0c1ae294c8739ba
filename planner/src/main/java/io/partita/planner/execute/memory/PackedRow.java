package io.partita.planner.execute.memory;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.planner.model.expression.Tuple;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An item or tuple as {@link PackedValues}. Every access unpacks it, so operators hand on {@link #unpacked} rows. */
public final class PackedRow implements Item {
    private final byte[] bytes;

    /** Packs a row. An item is one map; a tuple is its columns and one MISSING. */
    public PackedRow(Item row) {
        this.bytes = PackedValues.pack(
                row instanceof Tuple tuple
                        ? Arrays.asList(Arrays.copyOf(tuple.values(), tuple.width() + 1))
                        : List.of(AttributeValue.of(row.attributes())));
    }

    /** The row that was packed, or the row itself if it is not packed. */
    public static Item unpacked(Item row) {
        if (!(row instanceof PackedRow packed)) {
            return row;
        }
        List<@Nullable AttributeValue> values = PackedValues.unpack(packed.bytes);
        int last = values.size() - 1;
        return values.get(last) instanceof MapValue item
                ? Item.of(item.entries())
                : new Tuple(values.subList(0, last).toArray(AttributeValue[]::new));
    }

    int length() {
        return bytes.length;
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        return unpacked(this).get(name);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        return unpacked(this).attributes();
    }

    @Override
    public int sizeBytes() {
        return unpacked(this).sizeBytes();
    }
}
