package io.partita.engine.partitions.load.sort;

import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.List;

/**
 * Sorts stored keys and values in bounded memory, in the order of an {@link OrderedStore}. Entries with equal keys all stay, in
 * the order of their arrival. What exceeds the memory goes to a temporary file. For one thread at a time; several threads each
 * fill a sorter of their own, and {@link #merge} the results.
 */
public final class EntrySorter implements AutoCloseable {
    /** A sixteenth of the heap, and at most 64 MB. */
    public static final long USUAL_MEMORY =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 16);

    private final long memory;
    private final RunFile file = new RunFile();
    private EntryBuffer buffer = new EntryBuffer();
    private long count;

    /** @param memory about how many bytes of the heap it may take */
    public EntrySorter(long memory) {
        this.memory = memory;
    }

    /**
     * Copies an entry.
     *
     * @throws io.partita.engine.api.error.StoreException STORAGE_FULL if the temporary file cannot be written
     */
    public void add(byte[] key, byte[] value) {
        if (isFull()) {
            file.append(buffer.sorted());
            buffer = new EntryBuffer();
        }
        buffer.add(key, value);
        count++;
    }

    /** Whether the next entry makes the sorter write to its file. */
    public boolean isFull() {
        return buffer.isFull(memory);
    }

    public long count() {
        return count;
    }

    /** A walk over all entries, which is valid until the next {@link #add} or {@link #close}. There may be several walks. */
    public OrderedStore.Entries sorted() {
        List<OrderedStore.Entries> runs = new ArrayList<>(file.runs(memory / 4));
        runs.add(buffer.sorted());
        return merge(runs);
    }

    /** Merges ascending walks, and closes them with the result. Of equal keys, that of an earlier walk comes first. */
    public static OrderedStore.Entries merge(List<OrderedStore.Entries> walks) {
        return walks.size() == 1 ? walks.get(0) : new MergedEntries(walks);
    }

    @Override
    public void close() {
        buffer = new EntryBuffer();
        file.close();
    }
}
