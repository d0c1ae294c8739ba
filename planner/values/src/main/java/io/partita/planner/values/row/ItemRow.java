package io.partita.planner.values.row;

import io.partita.engine.api.item.Item;

/**
 * An item as a row. {@code Scalar.Attribute} reads its attributes.
 *
 * @param isAssigned whether what is computed of it will be stored, so that no function may pass over a value of another type
 */
public record ItemRow(Item item, boolean isAssigned) implements Row {

    public ItemRow(Item item) {
        this(item, false);
    }
}
