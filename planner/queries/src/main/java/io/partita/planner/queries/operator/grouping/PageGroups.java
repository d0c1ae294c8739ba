package io.partita.planner.queries.operator.grouping;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The groups of a page, in the place of a tuple for each. It passes through the store as an item without attributes, and only within a process. */
public record PageGroups(VectorGroups groups) implements Item {

    @Override
    public @Nullable AttributeValue get(String name) {
        return null;
    }

    @Override
    public ShapedItem select(ItemShape wanted) {
        return wanted.read(this);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        return Map.of();
    }

    /** A page does not go on in another partition after large results. */
    @Override
    public int sizeBytes() {
        return Math.toIntExact(groups.heapBytes() / 16);
    }
}
