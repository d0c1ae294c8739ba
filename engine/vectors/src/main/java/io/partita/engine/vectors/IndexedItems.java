package io.partita.engine.vectors;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.VectorIndex;
import io.partita.engine.storage.OrderedReads;
import java.util.function.Function;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The items from which a vector index is derived.
 *
 * @param from the first storage key of their table
 * @param to the end of those keys
 * @param reading makes an item of stored bytes
 * @param meaning differs when the same bytes give another entry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record IndexedItems(
        VectorIndex index, OrderedReads store, byte[] from, byte[] to, Function<byte[], Item> reading, long meaning) {

    /** Derives the meaning from the index, and from a generation that differs when the same bytes mean another item. */
    public static IndexedItems of(
            VectorIndex index,
            OrderedReads store,
            byte[] from,
            byte[] to,
            Function<byte[], Item> reading,
            int generation) {
        return new IndexedItems(
                index, store, from, to, reading, 31L * index.attributes().hashCode() + generation);
    }

    /** A number that differs if the entry of an item may differ. It is the same in every process. */
    long stamp(byte[] stored) {
        CRC32C high = new CRC32C();
        CRC32 low = new CRC32();
        high.update(stored);
        low.update(stored);
        return (high.getValue() << Integer.SIZE | low.getValue()) + meaning;
    }
}
