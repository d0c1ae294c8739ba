package io.partita.planner.queries.batch;

import io.partita.engine.api.encoding.EncodedColumns;

/** The values of an expression for the items of an {@link ItemBatch}. Numbers are in fixed point, with one scale for the whole batch. */
public class NumberVector {
    /** Stands for a value of another type, and for a number that does not fit. */
    public static final long OTHER = EncodedColumns.NOT_FIXED;

    /** Stands for NULL and MISSING. */
    public static final long NULL = OTHER + 1;

    final long[] values = new long[ItemBatch.MOST_ITEMS];
    int scale;

    NumberVector() {}

    public static boolean isNumber(long value) {
        return value > NULL;
    }

    /** A number is less than {@link EncodedColumns#BOUND} in magnitude. */
    public final long at(int row) {
        return values[row];
    }

    /** The decimal place whose units the numbers count. It never falls from one batch to the next. */
    public final int scale() {
        return scale;
    }
}
