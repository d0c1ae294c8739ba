package io.partita.engine.partitions.routing;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.partitions.keyspace.Origin;
import org.jspecify.annotations.Nullable;

/**
 * What a region has of an item of a global table.
 *
 * @param item null if it was deleted
 */
public record ItemState(PrimaryKey key, @Nullable Item item, Origin origin) {}
