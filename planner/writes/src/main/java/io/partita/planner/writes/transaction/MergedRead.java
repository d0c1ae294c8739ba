package io.partita.planner.writes.transaction;

import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.queries.spill.ImageFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One page of a query or scan of a transaction: what the store answers without the items that the transaction has written, and its own
 * versions of them at their places.
 *
 * @param schema of the table
 * @param keyNames the key attributes of the table and of the index that is read
 * @param written tests whether the transaction has written the item of a key
 * @param own entries that the read finds among those, in its order; the same for every page
 * @param order of the read, or null if it has none; own entries come first then, and among equals
 */
record MergedRead(
        KeySchema schema,
        Set<String> keyNames,
        Predicate<PrimaryKey> written,
        List<Item> own,
        @Nullable Comparator<Item> order) {
    private static final Page NOTHING = new Page(List.of(), 0, 0, null, Consumed.NOTHING);

    /** A page ends when it has read so much of the transaction's file. */
    private static final long MOST_LOADED_BYTES = 1 << 20;

    Page page(ReadOptions options, Function<ReadOptions, Page> store) {
        PagePosition start = PagePosition.of(options.startKey());
        Page stored = start.isStoreEnded() ? NOTHING : store.apply(forStore(options, start));
        return new Merge(options, start, stored).page();
    }

    /** The store has to return items even if only their number is wanted. */
    private ReadOptions forStore(ReadOptions options, PagePosition start) {
        Projection projection = options.countOnly()
                ? Projection.of(keyNames.stream().map(Path::of).toList())
                : withKeys(options.projection(), keyNames);
        return new ReadOptions(
                options.filter(),
                projection,
                false,
                options.consistent(),
                options.limit(),
                start.storeKey(),
                options.snapshot());
    }

    /** A projection that also has the attributes which tell one item from another. */
    static Projection withKeys(Projection projection, Set<String> keyNames) {
        if (projection.isAll()) {
            return projection;
        }
        Set<Path> paths = new LinkedHashSet<>(projection.paths());
        keyNames.forEach(name -> paths.add(Path.of(name)));
        return Projection.of(List.copyOf(paths));
    }

    /** Two ordered lists become one, up to the end of what the store has read, or to the limit. */
    private final class Merge {
        private final ReadOptions options;
        private final PagePosition start;
        private final Page stored;
        private final List<Item> others;
        private final List<Item> merged = new ArrayList<>();
        private int nextOther;
        private int nextOwn;
        private long loadedBytes;

        Merge(ReadOptions options, PagePosition start, Page stored) {
            this.options = options;
            this.start = start;
            this.stored = stored;
            this.others = stored.items().stream()
                    .filter(item -> !written.test(KeyValues.of(schema, item)))
                    .toList();
            this.nextOwn = start.taken();
        }

        Page page() {
            PagePosition next = merge();
            return new Page(
                    options.countOnly() ? List.of() : merged,
                    merged.size(),
                    stored.scannedCount() + nextOwn - start.taken(),
                    next,
                    stored.consumed());
        }

        /** Where the next page begins, or null if there is none. */
        private @Nullable PagePosition merge() {
            Condition filter = options.filter();
            while (nextOther < others.size() || hasOwn()) {
                if ((options.limit() > 0 && merged.size() == options.limit()) || loadedBytes > MOST_LOADED_BYTES) {
                    return cut();
                } else if (isOwnNext()) {
                    loadedBytes +=
                            ImageFile.holds(own.get(nextOwn)) ? own.get(nextOwn).sizeBytes() : 0;
                    Item item = ImageFile.loaded(own.get(nextOwn++));
                    if (filter == null || filter.test(item)) {
                        add(item);
                    }
                } else {
                    add(others.get(nextOther++));
                }
            }
            boolean isStoreEnded = stored.lastKey() == null;
            return isStoreEnded ? null : new PagePosition(stored.lastKey(), false, nextOwn);
        }

        private void add(Item item) {
            merged.add(options.projection().apply(item));
        }

        /** Whether there is another own entry before the end of what the store has read. */
        private boolean hasOwn() {
            if (nextOwn == own.size()) {
                return false;
            }
            Item end = stored.lastKey();
            return order == null || end == null || order.compare(own.get(nextOwn), end) <= 0;
        }

        private boolean isOwnNext() {
            return hasOwn()
                    && (nextOther == others.size()
                            || order == null
                            || order.compare(own.get(nextOwn), others.get(nextOther)) <= 0);
        }

        /** The page is full before its end: the store reads again what did not fit. */
        private PagePosition cut() {
            if (nextOther == others.size()) {
                return new PagePosition(stored.lastKey(), stored.lastKey() == null, nextOwn);
            }
            Item last = nextOther == 0 ? start.storeKey() : keyOf(others.get(nextOther - 1));
            return new PagePosition(last, false, nextOwn);
        }

        private Item keyOf(Item item) {
            Map<String, AttributeValue> key = new HashMap<>();
            for (String name : keyNames) {
                key.put(name, Objects.requireNonNullElse(item.get(name), AttributeValue.nullValue()));
            }
            return Item.of(key);
        }
    }
}
