package io.partita.engine.api.answer;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The items of a page as they travel from a server to a driver: one item of the protocol, whose only attribute has
 * no name and holds the number of items and the {@link ItemEncoding} of each. No stored item looks like that.
 */
public final class EncodedPage {
    /** The header of a Query or Scan with which a client says that it reads such pages. */
    public static final String HEADER = "X-Partita-Items";
    /** The value of the header. A later encoding gets another, and a server that does not know it answers in JSON. */
    public static final String FORM = "encoded-1";

    private static final String NO_NAME = "";

    private EncodedPage() {}

    /** What a server sends for these items. */
    public static List<Item> wrap(List<Item> items) {
        ByteWriter writer = new ByteWriter(0);
        writeItems(writer, items);
        return List.of(Item.of(Map.of(NO_NAME, AttributeValue.of(writer.toByteArray()))));
    }

    /** The items of an answer, which another endpoint has not wrapped. */
    public static List<Item> unwrap(List<Item> answer) {
        if (answer.size() != 1
                || answer.get(0).attributes().size() != 1
                || !(answer.get(0).get(NO_NAME) instanceof BinaryValue page)) {
            return answer;
        }
        ByteReader reader = new ByteReader(page.bytes(), 0, page.bytes().length, "A page of the server");
        List<Item> items = readItems(reader);
        reader.checkEnd();
        return items;
    }

    static void writeItems(ByteWriter writer, List<Item> items) {
        List<byte[]> encoded = new ArrayList<>(items.size());
        for (Item item : items) {
            encoded.add(ItemEncoding.encodeWithoutTime(item));
        }
        writer.writeList(encoded);
    }

    static List<Item> readItems(ByteReader reader) {
        return reader.readList(each -> ItemEncoding.decode(each.readBytes()));
    }
}
