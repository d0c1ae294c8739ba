package io.partita.engine.cache;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Items and pages as bytes, which take a fraction of the heap of their objects, and a known amount. */
final class CachedValues {
    private static final byte[] ABSENT = {};
    private static final int READ_UNIT_BYTES = 4096;

    private CachedValues() {}

    static byte[] encode(@Nullable Item item) {
        return item == null ? ABSENT : ItemEncoding.encode(item);
    }

    static @Nullable Item item(byte[] bytes) {
        return bytes.length == 0 ? null : ItemEncoding.decode(bytes);
    }

    /** What an eventually consistent read of an item costs. */
    static double units(@Nullable Item item) {
        return (item == null ? 1 : Math.max(1, (item.sizeBytes() + READ_UNIT_BYTES - 1) / READ_UNIT_BYTES)) / 2.0;
    }

    static byte[] encode(Page page) {
        ByteWriter writer = new ByteWriter(256);
        writer.writeList(page.items().stream().map(ItemEncoding::encode).toList());
        writer.writeVariable(page.count());
        writer.writeVariable(page.scannedCount());
        writer.writeBytes(encode(page.lastKey()));
        return writer.toByteArray();
    }

    static Page page(byte[] bytes, Consumed consumed) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A cached page");
        List<Item> items = reader.readList(each -> ItemEncoding.decode(each.readBytes()));
        return new Page(items, reader.readVariableInt(), reader.readVariableInt(), item(reader.readBytes()), consumed);
    }
}
