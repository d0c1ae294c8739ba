package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.column.BatchArrays;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.encoding.ItemGenerations;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.ConversionHistory;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.PartitionPlace;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.index.IndexEntry;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.guards.IndexedGuards;
import io.partita.engine.partitions.partition.guards.IndexedValue;
import io.partita.engine.storage.ChunkShape;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads what a replica has committed, or a view of it. Safe for any number of threads. */
public final class PartitionReader {
    /** From so many entries on, a page is reduced on columns. Tests lower it. */
    private static final int LONG_PAGE = Integer.getInteger("partita.longPage", 128);

    /** Whole items that columns have selected are looked up. That pays if the first entries have given no more results than these. */
    private static final int FEW_RESULTS = 24;

    private final OrderedReads store;
    private final Supplier<IndexedGuards> guards;
    private final Supplier<Catalog> catalog;

    public PartitionReader(OrderedReads store, Supplier<IndexedGuards> guards, Supplier<Catalog> catalog) {
        this.store = store;
        this.guards = guards;
        this.catalog = catalog;
    }

    /** The item of a storage key, or null. */
    public @Nullable Item get(byte[] storageKey) {
        IndexedValue value = guards.get().valueOf(storageKey);
        if (value != null) {
            return value.get(storageKey, store);
        }
        return item(storageKey, store.get(storageKey));
    }

    private @Nullable Item item(byte[] storageKey, byte @Nullable [] bytes) {
        return bytes == null ? null : catalog.get().converted(storageKey, ItemEncoding.decode(bytes));
    }

    /** The items of some storage keys, in their order, null where there is none. */
    public List<@Nullable Item> get(List<byte[]> storageKeys) {
        List<@Nullable Item> items = new ArrayList<>(storageKeys.size());
        IndexedGuards indexed = guards.get();
        for (byte[] bytes : store.multiGet(storageKeys)) {
            byte[] storageKey = storageKeys.get(items.size());
            IndexedValue value = indexed.valueOf(storageKey);
            items.add(value != null ? value.get(storageKey, store) : item(storageKey, bytes));
        }
        return items;
    }

    /**
     * Evaluates entries until the range ends or the page is full. As the service has it, a page that is full says where
     * it ended even if nothing follows.
     */
    public PartialPage read(PageRequest request) {
        if (request.ranges().size() > 1) {
            return merged(request);
        }
        KeyRange range = request.range();
        if (range.isEmpty()) {
            return new PartialPage(List.of(), 0, 0, 0, List.of(), null);
        }
        PartialPage page = null;
        if (request.evaluation().reducer() != null && request.bounds().entries() > LONG_PAGE) {
            page = onRows(request.upTo(LONG_PAGE));
            if (page == null) {
                return read(request.unreduced());
            }
            boolean isLong = page.lastKey() != null && page.scannedCount() == LONG_PAGE;
            boolean suits =
                    !request.evaluation().projection().isAll() || page.items().size() <= FEW_RESULTS;
            page = !isLong ? page : suits ? onColumns(request) : null;
        } else if (countsScan(request)) {
            page = onColumns(request);
        }
        page = page == null ? onRows(request) : page;
        return page == null ? read(request.unreduced()) : page;
    }

    private static boolean countsScan(PageRequest request) {
        return request.evaluation().countOnly()
                && request.evaluation().filter() != null
                && request.bounds().entries() > LONG_PAGE
                && !request.range().isOfOneHash();
    }

    /** Returns null if the reducer declines. */
    private @Nullable PartialPage onRows(PageRequest request) {
        try (OrderedStore.Entries entries = entries(request.range(), request.descending())) {
            return new PageEvaluation(request, entries, conversion(request, catalog.get()), this::get).page();
        }
    }

    /** Returns null if the page has to be evaluated on rows. */
    private @Nullable PartialPage onColumns(PageRequest request) {
        List<Path> asked = ChunkPage.columns(request);
        if (asked == null) {
            return null;
        }
        List<Path> paths = ChunkPage.withFilter(asked, request);
        try (OrderedStore.State frozen = store instanceof OrderedStore changing ? changing.freeze() : null;
                BatchArrays arrays = BatchArrays.open()) {
            Catalog now = catalog.get();
            UnaryOperator<Item> conversion = conversion(request, now);
            if (guards.get().valueOf(request.range()) != null) {
                return null;
            }
            ChunkShape shape = conversion == null
                    ? new ChunkShape(paths, 0, UnaryOperator.identity())
                    : new ChunkShape(
                            paths,
                            Objects.requireNonNull(now.place(request.range().from()))
                                    .table()
                                    .conversions()
                                    .generation(),
                            conversion);
            return new ChunkPage(request, frozen == null ? store : frozen, asked, shape, arrays).page();
        }
    }

    /** What makes the stored entries of a page those of today, or null if they are. */
    private static @Nullable UnaryOperator<Item> conversion(PageRequest request, Catalog catalog) {
        PartitionPlace place = catalog.place(request.range().from());
        if (place == null) {
            return null;
        }
        Table table = place.table();
        ConversionHistory conversions = table.conversions();
        Index index = table.index(request.keyspace().id());
        Keyspace own = index == null ? table.items() : index.keyspace();
        if (own.space() != request.keyspace().space()) {
            return null;
        } else if (!own.attributes().equals(request.keyspace().attributes())) {
            throw StoreException.schemaChanged(table.name());
        } else if (conversions.generation() == 0) {
            return null;
        } else if (index == null) {
            return table::current;
        }
        return entry -> ItemGenerations.isOutdated(conversions, entry)
                ? IndexEntry.project(index, ItemGenerations.current(conversions, entry))
                : entry;
    }

    private OrderedStore.Entries entries(KeyRange range, boolean descending) {
        IndexedValue value = guards.get().valueOf(range);
        if (value != null) {
            OrderedStore.Entries indexed = value.range(range, descending, store);
            IndexedValue now = guards.get().valueOf(range);
            if (now != null && now.index().id() == value.index().id()) {
                return indexed;
            }
            // The index may have been dropped before the walk began.
            indexed.close();
            return entries(range, descending);
        }
        return descending ? store.range(range.from(), range.to(), true) : store.cachedRange(range.from(), range.to());
    }

    /** All buckets are read from one state. */
    private PartialPage merged(PageRequest request) {
        byte[][] from = new byte[request.ranges().size()][];
        byte[][] to = new byte[from.length][];
        for (int i = 0; i < from.length; i++) {
            from[i] = request.ranges().get(i).from();
            to[i] = request.ranges().get(i).to();
        }
        try (OrderedStore.State frozen = store instanceof OrderedStore changing ? changing.freeze() : null) {
            OrderedReads state = frozen == null ? store : frozen;
            return BucketMerge.page(
                    request,
                    conversion(request, catalog.get()),
                    () -> state.lazyRanges(from, to, request.descending()));
        }
    }
}
