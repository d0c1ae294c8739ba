package io.partita.engine.partitions.index.maintenance;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.index.IndexEntry;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.load.sort.EntrySorter;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads ranges of a table, some items at a time, and sorts their entries of one index. For one thread at a time. */
final class EntryReader implements AutoCloseable {
    private static final long STEP_BYTES = 2 << 20;

    private final Deque<KeyRange> ranges;
    private final long memory;
    private EntrySorter sorter;

    EntryReader(List<KeyRange> ranges, long memory) {
        this.ranges = new ArrayDeque<>(ranges);
        this.memory = memory;
        this.sorter = new EntrySorter(memory);
    }

    boolean hasItemsLeft() {
        return !ranges.isEmpty();
    }

    /** Reads on. Returns the sorted entries after the last item, or earlier if no temporary file takes more; otherwise null. */
    OrderedStore.@Nullable Entries step(OrderedReads store, Table table, Index index) {
        KeyRange range = ranges.poll();
        if (range == null) {
            return sorter.sorted();
        }
        boolean takesAll = table.definition().takesAnyIndexKeys();
        try (OrderedStore.Entries items = store.range(range.from(), range.to(), false)) {
            for (long bytes = 0; items.next(); ) {
                byte[] item = items.value();
                IndexEntry entry = IndexEntry.of(index, ItemEncoding.decode(item));
                if (entry != null && (takesAll || entry.hasUsualKey(table, index)) && !tryAdd(entry)) {
                    ranges.push(new KeyRange(items.key(), range.to()));
                    return sorter.sorted();
                }
                bytes += item.length;
                if (bytes >= STEP_BYTES) {
                    ranges.push(range.behind(items.key(), false));
                    break;
                }
            }
        }
        return null;
    }

    private boolean tryAdd(IndexEntry entry) {
        try {
            sorter.add(entry.storageKey(), ItemEncoding.encode(entry.item()));
            return true;
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.STORAGE_FULL) {
                throw failure;
            }
            return false;
        }
    }

    /** Forgets the sorted entries. Further steps go on with the items that are left. */
    @Override
    public void close() {
        sorter.close();
        sorter = new EntrySorter(memory);
    }
}
