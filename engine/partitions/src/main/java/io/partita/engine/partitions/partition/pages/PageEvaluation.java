package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.reduction.Reducer;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The items of a page, as it fills entry by entry. */
final class PageEvaluation implements Iterator<Item> {
    /** A page also ends after it has passed over so many bytes of entries with NULL. */
    private static final long MOST_SKIPPED_BYTES = 16 * PageRequest.Bounds.PAGE_BYTES;

    private static final int USUAL_ITEMS = 32;

    private final PageRequest request;
    private final OrderedStore.Entries entries;
    private final @Nullable UnaryOperator<Item> conversion;
    private final Function<byte[], @Nullable Item> tableItems;
    private final UnaryOperator<Item> projection;
    private final List<Integer> fetchedBytes = new ArrayList<>();
    private int count;
    private int scannedCount;
    private long bytes;
    private long skippedBytes;
    /** The entry that was evaluated last; null before the first, and after the range has ended. */
    private @Nullable Item last;
    /** An item that has passed the filter and was not taken yet. */
    private @Nullable Item found;

    private boolean hasEnded;

    PageEvaluation(
            PageRequest request,
            OrderedStore.Entries entries,
            @Nullable UnaryOperator<Item> conversion,
            Function<byte[], @Nullable Item> tableItems) {
        this.request = request;
        this.entries = entries;
        this.conversion = conversion;
        this.tableItems = tableItems;
        this.projection = request.evaluation().projection().prepared();
    }

    /** The page, or null if its reducer declines. */
    @Nullable
    PartialPage page() {
        Reducer reducer = request.evaluation().reducer();
        List<Item> items = reducer == null ? stored() : reducer.reduce(this);
        return items == null
                ? null
                : new PartialPage(
                        items,
                        count,
                        scannedCount,
                        bytes,
                        fetchedBytes,
                        last == null ? null : request.keyspace().keyAttributes(last));
    }

    private List<Item> stored() {
        List<Item> items = new ArrayList<>(Math.min(request.bounds().entries(), USUAL_ITEMS));
        for (; hasNext(); found = null) {
            if (!request.evaluation().countOnly()) {
                items.add(projection.apply(found));
            }
        }
        return items;
    }

    @Override
    public boolean hasNext() {
        while (found == null && !hasEnded) {
            if (entries.next()) {
                Item stored = ItemEncoding.decode(entries.value());
                last = conversion == null ? stored : conversion.apply(stored);
                evaluate(last);
            } else {
                last = null;
                hasEnded = true;
            }
        }
        return found != null;
    }

    @Override
    public Item next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        Item stored = Objects.requireNonNull(found);
        found = null;
        return projection.apply(stored);
    }

    private void evaluate(Item entry) {
        if (request.evaluation().skipsNulls() && request.keyspace().hasNull(entry)) {
            skippedBytes += entry.sizeBytes();
            hasEnded = skippedBytes >= MOST_SKIPPED_BYTES;
            return;
        }
        scannedCount++;
        bytes += entry.sizeBytes();
        hasEnded = scannedCount >= request.bounds().entries()
                || bytes >= request.bounds().bytes();
        Keyspace table = request.evaluation().fetchFrom();
        Item item = table == null ? entry : fetch(table, entry);
        Condition filter = request.evaluation().filter();
        if (item != null && (filter == null || filter.test(item))) {
            count++;
            found = item;
        }
    }

    /** The item of a local index's entry; null if it has been removed since the page was begun. */
    private @Nullable Item fetch(Keyspace table, Item entry) {
        byte[] storageKey = table.keyOf(entry);
        Item item = storageKey == null ? null : tableItems.apply(storageKey);
        if (item != null) {
            fetchedBytes.add(item.sizeBytes());
        }
        return item;
    }
}
