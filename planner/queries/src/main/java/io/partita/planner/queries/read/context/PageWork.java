package io.partita.planner.queries.read.context;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reducer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is computed of each page of an access, its remainder included: by the engine if it will, and otherwise by the
 * thread that has read the page. Safe to share between threads.
 */
public interface PageWork {
    /** What to offer the store for the next page, or null. */
    @Nullable
    Reducer reducer();

    /** The results of a page that holds those of the reducer, stored items, or both. */
    List<Item> finish(List<Item> page);
}
