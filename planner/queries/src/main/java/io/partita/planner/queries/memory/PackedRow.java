package io.partita.planner.queries.memory;

import io.partita.planner.values.row.Row;

/** An item or tuple as {@link PackedValues}. Scalars cannot read it, so operators hand on {@link #unpacked} rows. */
public final class PackedRow implements Row {
    private final byte[] bytes;

    public PackedRow(Row row) {
        PackedValues packed = new PackedValues(new byte[64]);
        packed.put(row);
        this.bytes = packed.finish();
    }

    /** The row that was packed, or the row itself if it is not packed. */
    public static Row unpacked(Row row) {
        return row instanceof PackedRow packed ? new PackedValues(packed.bytes).take() : row;
    }

    byte[] bytes() {
        return bytes;
    }
}
