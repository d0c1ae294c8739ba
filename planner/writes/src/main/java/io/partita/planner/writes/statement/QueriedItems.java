package io.partita.planner.writes.statement;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import io.partita.planner.queries.RowCursor;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rows of a query as items: each its only column, or its columns under names. What is MISSING is not in the item. */
public final class QueriedItems implements RowSource {
    private final RowCursor rows;
    private long count;
    private final List<String> attributes;

    /** Of the rows without further attributes; null if the names make none. */
    private final @Nullable ItemShape shape;

    /**
     * Items of rows.
     *
     * @param attributes one for each column, or empty if the only column is the item. One more column is a map of
     *     further attributes
     */
    public QueriedItems(RowCursor rows, List<String> attributes) {
        this.rows = rows;
        this.attributes = attributes;
        this.shape = attributes.size() <= ItemShape.MAX_NAMES
                        && Set.copyOf(attributes).size() == attributes.size()
                ? new ItemShape(attributes)
                : null;
    }

    @Override
    public @Nullable AttributeValue next() {
        if (!rows.next()) {
            return null;
        }
        count++;
        if (attributes.isEmpty()) {
            AttributeValue item = rows.value(0);
            return item == null ? AttributeValue.nullValue() : item;
        }
        Map<String, AttributeValue> item = new LinkedHashMap<>();
        if (rows.columns().size() > attributes.size() && rows.value(attributes.size()) instanceof MapValue others) {
            item.putAll(others.entries());
        } else if (shape != null) {
            @Nullable AttributeValue[] values = new AttributeValue[shape.size()];
            Arrays.setAll(values, rows::value);
            return AttributeValue.of(new ShapedItem(shape, values).attributes());
        }
        for (int i = 0; i < attributes.size(); i++) {
            AttributeValue value = rows.value(i);
            if (value != null) {
                item.put(attributes.get(i), value);
            }
        }
        return AttributeValue.of(item);
    }

    /** How many items it has given. */
    public long count() {
        return count;
    }

    @Override
    public void close() {
        rows.close();
    }
}
