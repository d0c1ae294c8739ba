package io.partita.engine.api.encoding;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemShape;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.ShapedItem;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An item over its bytes. Reading one attribute walks the directory, which is short and lies together,
 * compares names without making strings of them, and decodes that one value.
 */
final class EncodedItem implements Item {
    private static final int USUAL_HEADER = 5;

    private final byte[] bytes;
    private final int sizeBytes;
    private final int count;
    private final int directory;
    private final int values;
    private @Nullable Item decoded;

    EncodedItem(byte[] bytes, Item decoded) {
        this(bytes);
        this.decoded = decoded;
    }

    EncodedItem(byte[] bytes) {
        this.bytes = bytes;
        int at = bytes.length > 0 ? ItemEncoding.stampLength(bytes[0]) : 1;
        if (bytes.length > at + USUAL_HEADER && (at > 1 || bytes[0] == ItemEncoding.VERSION)) {
            // Most items have less than 16 KB and a short directory, and a scan makes one of these for each.
            int size = bytes[at] >= 0 ? bytes[at++] : (bytes[at++] & 0x7f) | bytes[at++] << 7;
            int length = bytes[at + 1] >= 0 ? bytes[at + 1] : (bytes[at + 1] & 0x7f) | bytes[at + 2] << 7;
            int first = at + (bytes[at + 1] >= 0 ? 2 : 3);
            if ((size | bytes[at] | length) >= 0 && length <= bytes.length - first) {
                sizeBytes = size;
                count = bytes[at];
                directory = first;
                values = first + length;
                return;
            }
        }
        ByteReader reader = new ByteReader(bytes, 0, bytes.length);
        byte version = reader.readByte();
        if (version < ItemEncoding.VERSION || version > ItemEncoding.OF_GENERATION) {
            throw reader.corrupt("its version is " + version + ", and this program reads only versions 1 to 3");
        }
        reader.skip(ItemEncoding.stampLength(version) - 1);
        sizeBytes = reader.readVariableInt();
        count = reader.readVariableInt();
        int directoryLength = reader.readLength();
        directory = reader.position();
        values = directory + directoryLength;
    }

    /** The array itself. */
    byte[] bytes() {
        return bytes;
    }

    @Override
    public @Nullable AttributeValue get(String name) {
        Item all = decoded;
        if (all != null) {
            return all.get(name);
        }
        ItemDirectory entries = entries();
        while (entries.nextLike(name)) {
            if (entries.hasName(name)) {
                return entries.value();
            }
        }
        return null;
    }

    EncodedItem append(String name, AttributeValue value) {
        int added = ItemSize.utf8Length(name) + ItemSize.of(value);
        ByteWriter content = new ByteWriter(added + 16);
        ValueEncoding.write(content, value, 0);
        ByteWriter entry = new ByteWriter(name.length() + 16);
        entry.writeString(name);
        entry.writeVariable(content.length());
        ByteWriter head = new ByteWriter(values + 16);
        head.writeByte(ItemEncoding.VERSION);
        head.writeVariable((long) sizeBytes + added);
        head.writeVariable(count + 1L);
        head.writeVariable((long) values - directory + entry.length());
        head.copy(bytes, directory, values);
        entry.copy(bytes, values, bytes.length);
        return new EncodedItem(ByteWriter.concatenated(head, entry, content));
    }

    private ItemDirectory entries() {
        return new ItemDirectory(bytes, directory, values);
    }

    @Override
    public ShapedItem select(ItemShape wanted) {
        @Nullable AttributeValue[] found = new AttributeValue[wanted.size()];
        DirectoryLayout layout = DirectoryLayout.of(wanted, bytes, directory, values);
        if (layout == null || !layout.decode(bytes, directory, found)) {
            search(wanted, found);
        }
        return new ShapedItem(wanted, found);
    }

    /** Finds where the values of a shape begin and how long they are, and returns the array that has them. An absent one has the length 0. */
    byte[] locate(ItemShape wanted, int[] starts, int[] lengths) {
        DirectoryLayout layout = DirectoryLayout.of(wanted, bytes, directory, values);
        if (layout == null || !layout.locate(bytes, directory, starts, lengths)) {
            Arrays.fill(lengths, 0);
            ItemDirectory entries = entries();
            while (entries.nextLike(wanted)) {
                int place = entries.placeIn(wanted);
                if (place >= 0) {
                    starts[place] = entries.valueAt();
                    lengths[place] = entries.valueLength();
                }
            }
        }
        return bytes;
    }

    private void search(ItemShape wanted, @Nullable AttributeValue[] found) {
        ItemDirectory entries = entries();
        for (int missing = found.length; missing > 0 && entries.nextLike(wanted); ) {
            int place = entries.placeIn(wanted);
            if (place >= 0) {
                found[place] = entries.value();
                missing--;
            }
        }
    }

    @Override
    public Map<String, AttributeValue> attributes() {
        // A benign race: every thread makes an equal item, which holds its values in final fields.
        Item all = decoded;
        if (all == null) {
            all = decode();
            decoded = all;
        }
        return all.attributes();
    }

    private Item decode() {
        ItemDirectory entries = entries();
        entries.checkCount(count);
        ItemShape shape = KnownShapes.of(this::entries, count);
        Item item;
        if (shape == null) {
            Map<String, AttributeValue> attributes = new LinkedHashMap<>(count * 4 / 3 + 1);
            for (int i = 0; i < count; i++) {
                entries.next();
                if (attributes.put(entries.name(), entries.value()) != null) {
                    throw entries.corrupt("it has the attribute " + entries.name() + " twice");
                }
            }
            item = Item.of(attributes);
        } else {
            AttributeValue[] all = new AttributeValue[count];
            for (int i = 0; i < count; i++) {
                entries.next();
                all[i] = entries.value();
            }
            item = new ShapedItem(shape, all);
        }
        entries.checkEnd();
        return item;
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public boolean equals(Object other) {
        if (other instanceof EncodedItem that && Arrays.equals(bytes, that.bytes)) {
            return true;
        }
        return other instanceof Item that && attributes().equals(that.attributes());
    }

    @Override
    public int hashCode() {
        return attributes().hashCode();
    }

    @Override
    public String toString() {
        return attributes().toString();
    }
}
