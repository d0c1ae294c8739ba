package io.partita.engine.api.reduction;

import io.partita.engine.api.encoding.EncodedColumns;
import io.partita.engine.api.item.Item;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The items of a page as the engine gives them to a reducer, which may read their projected attributes without decoding them. */
public interface ColumnPage extends Iterator<Item> {
    /** Returns the reader of the projected attributes, or null if the projection is no list of top-level ones. */
    @Nullable
    EncodedColumns columns();

    /** Moves that reader to the item that {@link #hasNext} has found, or returns false. */
    boolean peek();

    /** Takes that item without decoding it, and returns it as it is stored. */
    Item skip();

    /** What {@link #next} would have returned for a skipped item. */
    Item projected(Item stored);
}
