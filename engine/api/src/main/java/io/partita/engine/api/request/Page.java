package io.partita.engine.api.request;

import io.partita.engine.api.item.Item;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page of a Query or Scan.
 *
 * @param items what passed the filter, projected; empty when only counts were wanted
 * @param count how many passed the filter
 * @param scannedCount how many were evaluated
 * @param lastKey where the next page starts, or null if this was the last; a page may be empty and still have one
 */
public record Page(
        List<Item> items,
        int count,
        int scannedCount,
        @Nullable Item lastKey,
        Consumed consumed) {

    /** The pages of a read, which gets the key to start after. The stream reads only as far as its caller does. */
    public static Stream<Page> all(Function<@Nullable Item, Page> read) {
        return Stream.iterate(
                read.apply(null), Objects::nonNull, page -> page.lastKey() == null ? null : read.apply(page.lastKey()));
    }
}
