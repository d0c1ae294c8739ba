package io.partita.planner.writes.transaction;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ShapedItem;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where the next page of a {@link MergedRead} begins. It is an item because callers hand it back as the key where a page ended.
 *
 * @param storeKey where the store goes on, or null if it has to begin
 * @param isStoreEnded whether the store has nothing more
 * @param taken how many of the transaction's own entries were on the pages before
 */
public record PagePosition(@Nullable Item storeKey, boolean isStoreEnded, int taken) implements Item {

    static PagePosition of(@Nullable Item startKey) {
        return startKey instanceof PagePosition position ? position : new PagePosition(startKey, false, 0);
    }

    private Item item() {
        return storeKey == null ? Item.EMPTY : storeKey;
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        return item().get(name);
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        return item().attributes();
    }

    @Override
    public int sizeBytes() {
        return item().sizeBytes();
    }

    @Override
    public ShapedItem select(ItemShape wanted) {
        return wanted.read(this);
    }
}
