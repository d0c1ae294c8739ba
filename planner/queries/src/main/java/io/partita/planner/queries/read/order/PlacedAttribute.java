package io.partita.planner.queries.read.order;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import org.jspecify.annotations.Nullable;

/** Reads one attribute of many items. Those of a read share one shape, in which it searches the name only once. For one thread. */
public final class PlacedAttribute {
    private final String name;
    private @Nullable ItemShape shape;
    private int place;

    public PlacedAttribute(String name) {
        this.name = name;
    }

    public @Nullable AttributeValue of(Item item) {
        if (!(item instanceof ShapedItem shaped)) {
            return item.get(name);
        } else if (shaped.shape() != shape) {
            shape = shaped.shape();
            place = shape.placeOf(name);
        }
        return place < 0 ? null : shaped.values()[place];
    }
}
