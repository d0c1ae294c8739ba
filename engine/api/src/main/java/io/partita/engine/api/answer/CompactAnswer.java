package io.partita.engine.api.answer;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.Consumed.IndexUnits;
import io.partita.engine.api.request.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a read or a write in place of its JSON. An answer about one item is a page of at most one.
 *
 * <pre>
 * items      their number, and of each the length and the bytes of its {@link ItemEncoding}
 * counts     of the items that qualify, and of those that were evaluated
 * last key   0x00, or 0x01 and an item
 * units      read and written; the number of indexes, and of each the name and both units
 * </pre>
 */
public final class CompactAnswer {
    /** A client names it in {@code Accept}. A later encoding gets another; a server that does not know one answers in JSON. */
    public static final String MEDIA_TYPE = "application/x-partita-items-1";

    private CompactAnswer() {}

    /** The answer about one item. */
    public static Page pageOf(@Nullable Item item, Consumed consumed) {
        return new Page(item == null ? List.of() : List.of(item), 0, 0, null, consumed);
    }

    public static byte[] encode(Page page) {
        ByteWriter writer = new ByteWriter(512);
        EncodedPage.writeItems(writer, page.items());
        writer.writeVariable(page.count());
        writer.writeVariable(page.scannedCount());
        writer.writeByte(page.lastKey() == null ? 0 : 1);
        if (page.lastKey() != null) {
            writer.writeBytes(ItemEncoding.encodeWithoutTime(page.lastKey()));
        }
        writeUnits(writer, page.consumed().readUnits());
        writeUnits(writer, page.consumed().writeUnits());
        writer.writeVariable(page.consumed().indexes().size());
        for (IndexUnits index : page.consumed().indexes()) {
            writer.writeString(index.index());
            writeUnits(writer, index.readUnits());
            writeUnits(writer, index.writeUnits());
        }
        return writer.toByteArray();
    }

    /**
     * Reads an answer.
     *
     * @throws io.partita.engine.api.error.StoreException CORRUPTION if the bytes are not exactly one; an item in it says so when it is read
     */
    public static Page decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "An answer of the server");
        Page page = new Page(
                EncodedPage.readItems(reader),
                reader.readVariableInt(),
                reader.readVariableInt(),
                reader.readFlag() ? ItemEncoding.decode(reader.readBytes()) : null,
                new Consumed(
                        readUnits(reader),
                        readUnits(reader),
                        reader.readList(each -> new IndexUnits(each.readName(), readUnits(each), readUnits(each)))));
        reader.checkEnd();
        return page;
    }

    /** Units are mostly small multiples of a half. Their low bits are zeros, so they are short when they are reversed. */
    private static void writeUnits(ByteWriter writer, double units) {
        writer.writeVariable(Long.reverse(Double.doubleToLongBits(units)));
    }

    private static double readUnits(ByteReader reader) {
        double units = Double.longBitsToDouble(Long.reverse(reader.readVariableLong()));
        if (!Double.isFinite(units) || units < 0) {
            throw reader.corrupt("it has consumed " + units + " units");
        }
        return units;
    }
}
