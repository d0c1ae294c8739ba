package io.partita.engine.api.encoding;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Reads a part of an array and never looks outside of it; whatever does not fit is CORRUPTION, and no length or count
 * is believed that the bytes cannot hold. For one thread.
 */
public final class ByteReader {
    private final byte[] bytes;
    private final int limit;
    private final String subject;
    private int position;

    /** Of an item or a part of one. */
    ByteReader(byte[] bytes, int from, int limit) {
        this(bytes, from, limit, "A stored item");
    }

    /**
     * Over a part of an array, which must not be changed while it is read.
     *
     * @param from inclusive
     * @param limit exclusive
     * @param subject what the bytes are, as errors say it, for instance {@code A stored item}
     */
    public ByteReader(byte[] bytes, int from, int limit, String subject) {
        this.bytes = bytes;
        this.position = from;
        this.limit = limit;
        this.subject = subject;
    }

    int position() {
        return position;
    }

    public boolean hasRemaining() {
        return position < limit;
    }

    /** Refuses bytes that nobody has read. */
    public void checkEnd() {
        if (hasRemaining()) {
            throw corrupt((limit - position) + " bytes follow its end");
        }
    }

    /** One byte, 0 or 1. */
    public boolean readFlag() {
        int flag = readByte();
        if (flag > 1) {
            throw corrupt("a flag of it is " + flag);
        }
        return flag == 1;
    }

    public byte readByte() {
        if (position >= limit) {
            throw corrupt("it ends too early");
        }
        return bytes[position++];
    }

    /** A number that is not negative. */
    public int readVariableInt() {
        long value = readVariableLong();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw corrupt("a length or number is " + Long.toUnsignedString(value));
        }
        return (int) value;
    }

    public long readVariableLong() {
        if (position < limit && bytes[position] >= 0) {
            return bytes[position++];
        }
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte b = readByte();
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                return value;
            }
        }
        throw corrupt("a number has more than 64 bits");
    }

    /** A number whose sign is in its lowest bit. */
    public long readSignedLong() {
        long value = readVariableLong();
        return (value >>> 1) ^ -(value & 1);
    }

    /** A number of 32 bits whose sign is in its lowest bit. */
    public int readSignedInt() {
        long value = readSignedLong();
        if (value != (int) value) {
            throw corrupt("a number is " + value);
        }
        return (int) value;
    }

    /** The length of something that follows and is all there. */
    int readLength() {
        int length = readVariableInt();
        if (length > limit - position) {
            throw corrupt("a part of it is " + length + " bytes long, and " + (limit - position) + " are left");
        }
        return length;
    }

    /** The number of things that follow, each at least one byte, so that damage cannot ask for much memory. */
    public int readCount() {
        int count = readVariableInt();
        checkCount(count);
        return count;
    }

    void checkCount(int count) {
        if (count > limit - position) {
            throw corrupt("a part of it has " + count + " elements in " + (limit - position) + " bytes");
        }
    }

    /** A copy of bytes that their length precedes. */
    public byte[] readBytes() {
        int length = readLength();
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** What {@link ByteWriter#writeList} has written. */
    public List<byte[]> readList() {
        int count = readCount();
        List<byte[]> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            elements.add(readBytes());
        }
        return elements;
    }

    public String readString() {
        return readString(readLength());
    }

    private String readString(int length) {
        int from = position;
        position += length;
        String text = new String(bytes, from, length, StandardCharsets.UTF_8);
        // The constructor puts U+FFFD where bytes are not UTF-8; only then is it worth to look whether it was there
        // before.
        if (text.indexOf('\uFFFD') >= 0) {
            byte[] again = text.getBytes(StandardCharsets.UTF_8);
            if (!Arrays.equals(again, 0, again.length, bytes, from, from + length)) {
                throw corrupt("a text in it is not UTF-8");
            }
        }
        return text;
    }

    /** A string that is likely to be the same in many items. */
    public String readName() {
        return readName(readLength());
    }

    /** The same without a length before it. */
    String readName(int length) {
        String known = KnownNames.find(bytes, position, length);
        if (known == null) {
            return readString(length);
        }
        position += length;
        return known;
    }

    /** Passes over bytes, or as many as there are. */
    void skip(int count) {
        position = Math.min(limit, position + count);
    }

    /** The error of bytes that are not what they should be; to be thrown. */
    public StoreException corrupt(String what) {
        return new StoreException(ErrorCode.CORRUPTION, subject + " is damaged: " + what);
    }

    /** Reads a count, and as many elements. */
    public <T> List<T> readList(Function<ByteReader, T> element) {
        List<T> list = new ArrayList<>();
        for (int i = readCount(); i > 0; i--) {
            list.add(element.apply(this));
        }
        return list;
    }

    /** Goes on at a position within its part of the array. */
    void moveTo(int other) {
        position = other;
    }

    /** The array itself. */
    byte[] array() {
        return bytes;
    }

    int limit() {
        return limit;
    }
}
