package io.partita.engine.api.encoding;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ConversionHistory;

/** Brings stored items into the generation of their table. */
public final class ItemGenerations {
    private ItemGenerations() {}

    public static boolean isOutdated(ConversionHistory history, Item stored) {
        return history.generation() > 0 && ItemEncoding.generation(stored) < history.generation();
    }

    /** Returns a stored item as it is after all conversions, with its commit time. */
    public static Item current(ConversionHistory history, Item stored) {
        if (!isOutdated(history, stored)) {
            return stored;
        }
        Item item = stored;
        for (ConversionHistory.Dated step : history.after(ItemEncoding.generation(stored))) {
            item = step.conversion().apply(item);
        }
        return ItemEncoding.decode(ItemEncoding.encode(item, ItemEncoding.commitTime(stored), history.generation()));
    }
}
