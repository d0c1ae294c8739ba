package io.partita.planner.values.row;

import io.partita.engine.api.item.Item;

/** An item as a row. {@code Scalar.Attribute} reads its attributes. */
public record ItemRow(Item item) implements Row {}
