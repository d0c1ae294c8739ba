package io.partita.planner.execute.memory;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An item or tuple as {@link PackedValues}. Every access unpacks it, so operators hand on {@link #unpacked} rows. */
public final class PackedRow implements Item {
    private final byte[] bytes;

    public PackedRow(Item row) {
        PackedValues packed = new PackedValues(new byte[64]);
        packed.put(row);
        this.bytes = packed.finish();
    }

    /** The row that was packed, or the row itself if it is not packed. */
    public static Item unpacked(Item row) {
        return row instanceof PackedRow packed ? new PackedValues(packed.bytes).take() : row;
    }

    byte[] bytes() {
        return bytes;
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
