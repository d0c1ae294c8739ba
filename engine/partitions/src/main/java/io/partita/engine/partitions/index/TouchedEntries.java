package io.partita.engine.partitions.index;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Index;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.storage.key.KeyEncoding;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Notes which entries writers have replaced or removed while their index is being filled, so that the fill need look up only those
 * items again. A bit stands for many keys, which bounds the memory; a false alarm costs one lookup. The notes last as long as their
 * replica is open, and so does a fill that relies on them. Safe for any number of threads.
 */
public final class TouchedEntries {
    private static final int WORDS = 1 << 16;

    private final Map<Integer, AtomicLongArray> byIndex = new ConcurrentHashMap<>();

    /** Notes that an item is about to be written. */
    public void note(Index index, @Nullable Item before) {
        IndexEntry entry = IndexEntry.of(index, before);
        if (entry != null) {
            int hash = KeyEncoding.hashCodeOf(entry.storageKey());
            byIndex.computeIfAbsent(index.id(), id -> new AtomicLongArray(WORDS))
                    .updateAndGet(word(hash), bits -> bits | (1L << hash));
        }
    }

    private static int word(int hash) {
        return Integer.divideUnsigned(hash, Long.SIZE) % WORDS;
    }

    /**
     * Whether the item from which an entry was read no longer has it. Its writer then takes care of the index.
     *
     * @param rows gives the stored item of a key
     */
    public boolean isStale(
            Table table, Index index, byte[] key, byte[] entry, Function<byte[], byte @Nullable []> rows) {
        AtomicLongArray bits = byIndex.isEmpty() ? null : byIndex.get(index.id());
        int hash = bits == null ? 0 : KeyEncoding.hashCodeOf(key);
        if (bits == null || (bits.get(word(hash)) & (1L << hash)) == 0) {
            return false;
        }
        Item read = ItemEncoding.decode(entry);
        byte[] item = rows.apply(Objects.requireNonNull(table.items().keyOf(table.current(read))));
        IndexEntry now = item == null ? null : IndexEntry.of(index, ItemEncoding.decode(item));
        return now == null || !now.isStoredAs(read);
    }

    /** Forgets the indexes that are filled or gone. */
    public void follow(Catalog catalog) {
        byIndex.keySet()
                .removeIf(id -> catalog.tables().stream()
                        .map(table -> table.index(id))
                        .noneMatch(index -> index != null && index.status() == TableDescription.Status.CREATING));
    }
}
