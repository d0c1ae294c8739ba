package io.partita.planner.values.row;

import io.partita.engine.api.item.Item;

/**
 * What operators hand on and scalars read: an {@link ItemRow} of a table, whose attributes have names, or a {@link
 * Tuple} of numbered columns. The plan knows which of them each operator gets. Immutable.
 */
public interface Row {
    /** The row for scalars that read none. */
    Row EMPTY = new ItemRow(Item.EMPTY);
}
