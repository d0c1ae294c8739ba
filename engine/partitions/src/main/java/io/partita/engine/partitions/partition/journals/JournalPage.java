package io.partita.engine.partitions.partition.journals;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.partitions.keyspace.Journal;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.storage.OrderedStore;
import java.util.ArrayList;
import java.util.List;

/**
 * The first changes in a range of a {@link Journal}, as they are stored.
 *
 * @param items for each key the encoded item, or no bytes if it was deleted
 */
public record JournalPage(List<byte[]> keys, List<byte[]> items, boolean hasMore) {
    private static final int MAX_BYTES = 1 << 20;

    /** Reads a page. */
    public static JournalPage of(OrderedStore store, KeyRange range) {
        if (!Journal.ALL.contains(range.from()) || !Journal.ALL.contains(range.to())) {
            throw StoreException.validation("The range is not one of a journal");
        }
        List<byte[]> keys = new ArrayList<>();
        List<byte[]> items = new ArrayList<>();
        int bytes = 0;
        try (OrderedStore.Entries rows = store.range(range.from(), range.to(), false)) {
            while (bytes < MAX_BYTES && rows.next()) {
                byte[] key = rows.key();
                byte[] item = rows.value();
                keys.add(key);
                items.add(item);
                bytes += key.length + item.length;
            }
        }
        return new JournalPage(keys, items, bytes >= MAX_BYTES);
    }

    public byte[] encode() {
        ByteWriter writer = new ByteWriter(hasMore ? 2 * MAX_BYTES : 1024);
        writer.writeList(keys);
        writer.writeList(items);
        writer.writeByte(hasMore ? 1 : 0);
        return writer.toByteArray();
    }

    public static JournalPage decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A page of a journal");
        JournalPage page = new JournalPage(reader.readList(), reader.readList(), reader.readFlag());
        reader.checkEnd();
        return page;
    }
}
