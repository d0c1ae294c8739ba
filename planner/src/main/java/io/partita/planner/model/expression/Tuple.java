package io.partita.planner.model.expression;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A row of columns that are known by their numbers, where expressions expect an item: what joins, aggregates and the
 * like make of items. Its columns are read by {@link Scalar.Column}; it has no attributes.
 *
 * @param values one a column, null for MISSING; not copied, and not to be changed any more
 */
@SuppressWarnings("ArrayRecordComponent")
public record Tuple(@Nullable AttributeValue... values) implements Item {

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

    /** A tuple has no attributes: a plan that asks for one is wrong. */
    @Override
    public AttributeValue get(String name) {
        throw new IllegalStateException("a tuple has columns, but no attribute " + name);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        throw new IllegalStateException("a tuple has columns, but no attributes");
    }

    /** What the values would count for in an item. */
    @Override
    public int sizeBytes() {
        int size = 0;
        for (AttributeValue value : values) {
            size += value == null ? 0 : ItemSize.of(value);
        }
        return size;
    }
}
