package io.partita.planner.values.row;

import io.partita.engine.api.item.AttributeValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A row of columns that are known by their numbers: what joins, aggregates and the like make of items. {@link
 * Scalar.Column} reads them.
 *
 * @param values one a column, null for MISSING; not copied, and not to be changed any more
 */
@SuppressWarnings("ArrayRecordComponent")
public record Tuple(@Nullable AttributeValue... values) implements Row {

    public int width() {
        return values.length;
    }

    /** The value of a column, or null for MISSING. */
    public @Nullable AttributeValue value(int column) {
        return values[column];
    }

    /** The same with further columns. */
    public Tuple with(@Nullable AttributeValue... more) {
        @Nullable AttributeValue[] all = Arrays.copyOf(values, values.length + more.length);
        System.arraycopy(more, 0, all, values.length, more.length);
        return new Tuple(all);
    }

    /** Its first columns. */
    public Tuple first(int width) {
        return new Tuple(Arrays.copyOf(values, width));
    }
}
