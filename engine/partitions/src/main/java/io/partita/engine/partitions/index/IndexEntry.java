package io.partita.engine.partitions.index;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ItemGenerations;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.IndexProjection;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An item as it appears in an index.
 *
 * @param storageKey its key in the index's keyspace
 * @param item what the index projects of it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record IndexEntry(byte[] storageKey, Item item) {

    /** The entry of a stored item, or null if it has none: it lacks a key attribute of the index, or there is no item. */
    public static @Nullable IndexEntry of(Index index, @Nullable Item item) {
        if (item == null) {
            return null;
        }
        byte[] storageKey = index.keyspace().keyOf(ItemGenerations.current(index.conversions(), item));
        return storageKey == null ? null : new IndexEntry(storageKey, inGenerationOfItem(index, item));
    }

    private static Item inGenerationOfItem(Index index, Item item) {
        int generation = ItemEncoding.generation(item);
        return ItemEncoding.inGeneration(project(index, item, generation), generation);
    }

    /** Whether the index need not replace a stored entry by this one. */
    public boolean isStoredAs(Item stored) {
        return ItemEncoding.generation(stored) == ItemEncoding.generation(item) && stored.equals(item);
    }

    /** Whether the index stores it. An item that is older than the index may have a value that no key can have. */
    public boolean isAllowedIn(Table table, Index index) {
        return table.definition().takesAnyIndexKeys() || hasUsualKey(table, index);
    }

    /** Whether its key is within the limits of every kind of table. */
    public boolean hasUsualKey(Table table, Index index) {
        return KeyValidation.isWithinLimits(
                index.definition().key(), table.key(), ItemGenerations.current(index.conversions(), item));
    }

    /** What an index keeps of an item. */
    public static Item project(Index index, Item item) {
        return project(index, item, index.conversions().generation());
    }

    private static Item project(Index index, Item item, int generation) {
        IndexProjection projection = index.definition().projection();
        if (projection.kind() == IndexProjection.Kind.ALL) {
            return item;
        }
        Map<String, AttributeValue> projected = new LinkedHashMap<>();
        for (KeyAttribute attribute : index.keyspace().attributes()) {
            copy(item, index.conversions().nameIn(generation, attribute.name()), projected);
        }
        for (String attribute : projection.included()) {
            copy(item, index.conversions().nameIn(generation, attribute), projected);
        }
        return Item.of(projected);
    }

    private static void copy(Item item, String attribute, Map<String, AttributeValue> projected) {
        AttributeValue value = item.get(attribute);
        if (value != null) {
            projected.put(attribute, value);
        }
    }
}
