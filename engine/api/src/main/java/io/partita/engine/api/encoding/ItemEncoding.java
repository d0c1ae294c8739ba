package io.partita.engine.api.encoding;

import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * Items as bytes with a directory of their attributes, so that one attribute can be read without decoding
 * the rest. Versioned; the size that limits and capacity are counted by is kept beside.
 *
 * <pre>
 * item       version (1 byte): 0x01, or 0x02 and the commit time (8 bytes, the highest first),
 *            or 0x03, the commit time and the generation (4 bytes)
 *            size by the rule of the service (variable-length integer)
 *            number of attributes, length of the directory (variable-length integers)
 *            directory: for each attribute the length of its name, the name in UTF-8, the length of its value
 *            values, in the order of the directory
 * value      type (1 byte) and what {@link ValueEncoding} writes for it
 * </pre>
 *
 * <p>Variable-length integers have seven bits a byte, the lowest first, and the high bit on all but the last.
 * This is what lies on disks: a change needs another version, and the old one must still be read.
 */
public final class ItemEncoding {
    static final byte VERSION = 1;

    /** The version of an item that has its commit time. */
    static final byte STAMPED = 2;

    /** The version of an item that also has its generation, because its table has had a conversion. */
    static final byte OF_GENERATION = 3;

    private ItemEncoding() {}

    /**
     * The bytes of an item. An item that came from {@link #decode} gives back the array it was made from.
     *
     * @throws io.partita.engine.api.error.StoreException VALIDATION if a string is not well-formed Unicode, or if
     *     values are nested deeper than the data model has it
     */
    public static byte[] encode(Item item) {
        if (item instanceof EncodedItem encoded) {
            return encoded.bytes();
        }
        Map<String, AttributeValue> attributes = item.attributes();
        ByteWriter directory = new ByteWriter(16 * attributes.size());
        ByteWriter values = new ByteWriter(Math.max(64, item.sizeBytes()));
        attributes.forEach((name, value) -> {
            directory.writeString(name);
            int before = values.length();
            ValueEncoding.write(values, value, 0);
            directory.writeVariable(values.length() - before);
        });
        ByteWriter header = new ByteWriter(16);
        header.writeByte(VERSION);
        header.writeVariable(item.sizeBytes());
        header.writeVariable(attributes.size());
        header.writeVariable(directory.length());
        return ByteWriter.concatenated(header, directory, values);
    }

    /**
     * An item over the bytes, which are read when somebody asks for an attribute.
     *
     * @throws io.partita.engine.api.error.StoreException CORRUPTION, at once or later, if the bytes are not an item
     */
    public static Item decode(byte[] bytes) {
        return new EncodedItem(bytes);
    }

    /** Whether an item holds its bytes. */
    public static boolean isEncoded(Item item) {
        return item instanceof EncodedItem;
    }

    /** The same item with its bytes, for a caller who is going to store it several times and read its attributes too. */
    public static Item withBytes(Item item) {
        return item instanceof EncodedItem ? item : new EncodedItem(encode(item), item);
    }

    /** The bytes of an item with the time of the write that stores it. Without a time (0) they are those of {@link #encode}. */
    public static byte[] encode(Item item, long commitTime) {
        return commitTime == 0 ? encode(item) : encode(item, commitTime, generation(item));
    }

    /** The bytes of an item with exactly this commit time and generation, in the earliest version that can hold them. */
    public static byte[] encode(Item item, long commitTime, int generation) {
        byte[] bytes = encode(item);
        byte version = generation > 0 ? OF_GENERATION : commitTime == 0 ? VERSION : STAMPED;
        if (version == VERSION && bytes[0] == VERSION) {
            return bytes;
        }
        int body = bytes.length - stampLength(bytes[0]);
        ByteBuffer stamped = ByteBuffer.allocate(stampLength(version) + body).put(version);
        if (version != VERSION) {
            stamped.putLong(commitTime);
        }
        if (version == OF_GENERATION) {
            stamped.putInt(generation);
        }
        return stamped.put(bytes, bytes.length - body, body).array();
    }

    /** An item with one more attribute, which it must lack, and without commit time and generation. It decodes no value. */
    public static Item append(Item item, String name, AttributeValue value) {
        return new EncodedItem(encode(item)).append(name, value);
    }

    /** How many bytes precede the size of an item. */
    static int stampLength(byte version) {
        return version == STAMPED ? 1 + Long.BYTES : version == OF_GENERATION ? 1 + Long.BYTES + Integer.BYTES : 1;
    }

    /** How many conversions its table had had when a decoded item was written; 0 if it was not stored. */
    public static int generation(Item item) {
        return item instanceof EncodedItem encoded && encoded.bytes()[0] == OF_GENERATION
                ? ByteBuffer.wrap(encoded.bytes()).getInt(1 + Long.BYTES)
                : 0;
    }

    /** The same attributes as an item of a generation. */
    public static Item inGeneration(Item item, int generation) {
        return generation(item) == generation ? item : decode(encode(item, commitTime(item), generation));
    }

    /** The time of the write that stored a decoded item; 0 if it is older than commit times, or was not stored. */
    public static long commitTime(Item item) {
        return item instanceof EncodedItem encoded && encoded.bytes()[0] != VERSION
                ? ByteBuffer.wrap(encoded.bytes()).getLong(1)
                : 0;
    }

    /** The bytes of an item in version 1, also if it was read with its commit time. */
    public static byte[] encodeWithoutTime(Item item) {
        return encode(item, 0, 0);
    }
}
