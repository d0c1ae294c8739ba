package io.partita.planner.model.expression;

import io.partita.engine.api.item.Item;

/** An item as a row. {@link Scalar.Attribute} reads its attributes. */
public record ItemRow(Item item) implements Row {}
