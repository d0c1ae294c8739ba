package io.partita.engine.storage.key;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.BinaryValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import java.nio.ByteBuffer;

/**
 * Key attribute values as bytes whose unsigned lexicographic order is the order of the values: strings by
 * UTF-8, numbers numerically, binaries unsigned. Every encoding says where it ends, so that encodings can
 * be put one behind another; an encoded prefix of a string or binary is a byte prefix of the longer one.
 *
 * <p>The first byte tells the type, so that values of two types never meet:
 *
 * <pre>
 * 0x10 0x11 0x12   a negative number, zero, a positive number: see {@link NumberKey}
 * 0x20             a string: its UTF-8 bytes, each 0x00 written as 0x00 0xff, then 0x00 0x01
 * 0x30             a binary, written like a string
 * 0x40             NULL, which only the entries of ordered indexes have
 * </pre>
 *
 * <p>This is what lies on disks: it can be added to, and never changed.
 */
public final class KeyEncoding {
    static final int STRING = 0x20;
    static final int BINARY = 0x30;
    private static final int NULL = 0x40;

    private KeyEncoding() {}

    /**
     * Appends the encoding of a string, number or binary.
     *
     * @throws StoreException VALIDATION if a string is not well-formed Unicode
     * @throws IllegalArgumentException if the value cannot be a key
     */
    public static void append(KeyBuffer buffer, AttributeValue value) {
        if (value instanceof NumberValue number) {
            NumberKey.append(buffer, number.value());
        } else {
            appendPrefix(buffer, value);
            EscapedBytes.appendEnd(buffer);
        }
    }

    /** As {@link #append}, for a value that may be NULL. */
    public static void appendNullable(KeyBuffer buffer, AttributeValue value) {
        if (value.type() == AttributeType.NULL) {
            buffer.writeByte(NULL);
        } else {
            append(buffer, value);
        }
    }

    /** Whether the value that begins at an index is NULL. */
    public static boolean isNull(byte[] key, int at) {
        return key[at] == NULL;
    }

    /** The index after the value that begins at an index. It is the length of the bytes if they have no whole value there. */
    public static int endOf(byte[] key, int at) {
        int type = key[at];
        if (type == NumberKey.ZERO || type == NULL) {
            return at + 1;
        }
        // The exponent of a number may be any byte, and the end of a string takes two.
        for (int i = at + 2; i < key.length; i++) {
            boolean isEnd = switch (type) {
                case NumberKey.NEGATIVE -> key[i] == (byte) 0xff;
                case NumberKey.POSITIVE -> key[i] == 0;
                default -> key[i - 1] == 0 && key[i] == EscapedBytes.END;
            };
            if (isEnd) {
                return i + 1;
            }
        }
        return key.length;
    }

    /**
     * Appends a string or binary without its end, so that what is written is a prefix of everything that begins with it.
     *
     * @throws StoreException VALIDATION if a string is not well-formed Unicode
     * @throws IllegalArgumentException if the value is not a string or binary
     */
    public static void appendPrefix(KeyBuffer buffer, AttributeValue prefix) {
        if (prefix instanceof StringValue string) {
            buffer.writeByte(STRING);
            EscapedBytes.append(buffer, string.value());
        } else if (prefix instanceof BinaryValue binary) {
            buffer.writeByte(BINARY);
            EscapedBytes.append(buffer, binary.bytes());
        } else {
            throw new IllegalArgumentException(
                    "a " + prefix.type().words() + " has no place here: a key begins with a string or binary");
        }
    }

    /**
     * Reads the value at the buffer's position and moves behind it.
     *
     * @throws StoreException CORRUPTION if there is no encoded value
     */
    public static AttributeValue read(ByteBuffer buffer) {
        if (!buffer.hasRemaining()) {
            throw corrupt("it ends where a value should begin");
        }
        int type = buffer.get() & 0xff;
        return switch (type) {
            case NumberKey.NEGATIVE, NumberKey.ZERO, NumberKey.POSITIVE ->
                AttributeValue.of(NumberKey.read(type, buffer));
            case STRING -> AttributeValue.of(EscapedBytes.text(EscapedBytes.read(buffer)));
            case BINARY -> AttributeValue.of(EscapedBytes.read(buffer));
            default -> throw corrupt("no type has the code " + type);
        };
    }

    /**
     * The hash of a partition key value: uniform over all 64 bits, and the same for ever and on every machine.
     * It is the {@link XxHash64} of the encoded value. A list stands for the values of a partition key of several attributes.
     */
    public static long hash(AttributeValue partition) {
        KeyBuffer buffer = new KeyBuffer();
        appendParts(buffer, partition);
        return XxHash64.hash(buffer.array(), 0, buffer.length());
    }

    /** Appends the bits of a mask of the {@link #hash} of a partition key value in eight bytes, and behind them the value. */
    public static void appendWithHash(KeyBuffer buffer, AttributeValue partition, long mask) {
        int start = buffer.length();
        buffer.writeLong(0);
        appendParts(buffer, partition);
        setHash(buffer, start, mask);
    }

    /** For hash tables of storage keys. Ordered keys differ only in a few digits, for which the hash of an array often collides. */
    public static int hashCodeOf(byte[] storageKey) {
        return (int) XxHash64.hash(storageKey, 0, storageKey.length);
    }

    /** Fills eight bytes that have been written with some bits of the hash of all that follows them. */
    public static void setHash(KeyBuffer buffer, int at, long mask) {
        int start = at + Long.BYTES;
        buffer.setLong(at, XxHash64.hash(buffer.array(), start, buffer.length() - start) & mask);
    }

    private static void appendParts(KeyBuffer buffer, AttributeValue partition) {
        if (partition instanceof AttributeValue.ListValue parts) {
            parts.elements().forEach(part -> append(buffer, part));
        } else {
            append(buffer, partition);
        }
    }

    static StoreException corrupt(String what) {
        return new StoreException(ErrorCode.CORRUPTION, "A stored key is damaged: " + what);
    }
}
