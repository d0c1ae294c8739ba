package io.partita.engine.api.reduction;

import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.Item;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a small result of the items that one partition adds to a page. Without side effects, and safe for any number of threads. */
public interface Reducer {
    /** The longest encoding. It travels in a header, and it bounds the work for each item. */
    int MAX_BYTES = 4_096;

    /**
     * The result for some items. It takes at least one item if there is any, and may stop directly after taking one: the page
     * then ends there.
     *
     * @return items that only the caller of the read can interpret, and that it can tell from stored ones; or null if
     *     the caller has to get the stored items instead
     */
    @Nullable
    List<Item> reduce(Iterator<Item> items);

    /** The columns that it needs of items with a projection: some of its paths, or any if it has none. Null if it takes no batches. */
    default @Nullable List<Path> columns(Projection projection) {
        return null;
    }

    /** The same result for the same items as columns, or null if it has to see them as rows. */
    default @Nullable List<Item> reduce(BatchPage page) {
        return null;
    }

    /** The bytes of which {@link #of} makes the same reducer in another process. */
    byte[] encoded();

    /** The reducer of some bytes. It declines all items if this process lacks the query layer or cannot read the bytes. */
    static Reducer of(byte[] encoded) {
        return new ReceivedReducer(encoded);
    }
}
