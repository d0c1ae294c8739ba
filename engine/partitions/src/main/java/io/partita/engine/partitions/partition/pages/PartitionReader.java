package io.partita.engine.partitions.partition.pages;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.partition.guards.IndexedGuards;
import io.partita.engine.partitions.partition.guards.IndexedValue;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads what a replica has committed, or a view of it. Safe for any number of threads. */
public final class PartitionReader {
    private final OrderedReads store;
    private final Supplier<IndexedGuards> guards;

    public PartitionReader(OrderedReads store, Supplier<IndexedGuards> guards) {
        this.store = store;
        this.guards = guards;
    }

    /** The item of a storage key, or null. */
    public @Nullable Item get(byte[] storageKey) {
        IndexedValue value = guards.get().valueOf(storageKey);
        if (value != null) {
            return value.get(storageKey, store);
        }
        byte[] bytes = store.get(storageKey);
        return bytes == null ? null : ItemEncoding.decode(bytes);
    }

    /** The items of some storage keys, in their order, null where there is none. */
    public List<@Nullable Item> get(List<byte[]> storageKeys) {
        List<@Nullable Item> items = new ArrayList<>(storageKeys.size());
        IndexedGuards indexed = guards.get();
        for (byte[] bytes : store.multiGet(storageKeys)) {
            byte[] storageKey = storageKeys.get(items.size());
            IndexedValue value = indexed.valueOf(storageKey);
            items.add(value != null ? value.get(storageKey, store) : bytes == null ? null : ItemEncoding.decode(bytes));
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
        PartialPage page;
        try (OrderedStore.Entries entries = entries(range, request.descending())) {
            page = new PageEvaluation(request, entries, this::get).page();
        }
        return page == null ? read(request.unreduced()) : page;
    }

    private OrderedStore.Entries entries(KeyRange range, boolean descending) {
        IndexedValue value = guards.get().valueOf(range);
        if (value != null) {
            return value.range(range, descending, store);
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
            return BucketMerge.page(request, () -> state.lazyRanges(from, to, request.descending()));
        }
    }
}
