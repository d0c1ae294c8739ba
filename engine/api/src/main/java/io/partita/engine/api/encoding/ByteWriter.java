package io.partita.engine.api.encoding;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.ItemSize;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/** A growing array of bytes. For one thread. */
public final class ByteWriter {
    /** The most that a length takes. */
    private static final int LENGTH_BYTES = 5;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private byte[] bytes;
    private int length;

    /** @param capacity so many bytes fit before the array grows */
    public ByteWriter(int capacity) {
        bytes = new byte[capacity];
    }

    public int length() {
        return length;
    }

    public void writeByte(int value) {
        reserve(1);
        bytes[length++] = (byte) value;
    }

    /** A number that is not negative, or the bits of one that is: seven a byte, the lowest first. */
    public void writeVariable(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[length++] = (byte) rest;
    }

    /** Moves the sign to the lowest bit, so that small numbers are short whatever their sign. */
    public void writeSigned(long value) {
        writeVariable((value << 1) ^ (value >> 63));
    }

    /** The length and the bytes. */
    public void writeBytes(byte[] source) {
        writeVariable(source.length);
        copy(source, 0, source.length);
    }

    void copy(byte[] source, int from, int to) {
        reserve(to - from);
        System.arraycopy(source, from, bytes, length, to - from);
        length += to - from;
    }

    /** The same for a few bytes, which two words copy faster than a call does. */
    void copyFew(byte[] source, int from, int count) {
        if (count > 2 * Long.BYTES || from + 2 * Long.BYTES > source.length || length + 2 * Long.BYTES > bytes.length) {
            copy(source, from, from + count);
        } else {
            WORDS.set(bytes, length, (long) WORDS.get(source, from));
            WORDS.set(bytes, length + Long.BYTES, (long) WORDS.get(source, from + Long.BYTES));
            length += count;
        }
    }

    /** Several byte arrays: their number, and each as {@link #writeBytes} does. */
    public void writeList(List<byte[]> sources) {
        int room = LENGTH_BYTES;
        for (byte[] source : sources) {
            room += LENGTH_BYTES + source.length;
        }
        reserve(room);
        writeVariable(sources.size());
        sources.forEach(this::writeBytes);
    }

    /**
     * The length in UTF-8, and the text.
     *
     * @throws StoreException VALIDATION if it is not well-formed Unicode
     */
    @SuppressWarnings("deprecation") // The low bytes of ASCII are its UTF-8, and this method copies them at once.
    public void writeString(String text) {
        int utf8Length = ItemSize.utf8Length(text);
        writeVariable(utf8Length);
        reserve(utf8Length);
        if (utf8Length == text.length()) {
            text.getBytes(0, utf8Length, bytes, length);
            length += utf8Length;
        } else {
            writeUtf8(text);
        }
    }

    private void writeUtf8(String text) {
        for (int i = 0; i < text.length(); i++) {
            int point = text.codePointAt(i);
            if (point < 0x80) {
                bytes[length++] = (byte) point;
            } else if (point < 0x800) {
                bytes[length++] = (byte) (0xc0 | (point >> 6));
                writeContinuation(point);
            } else if (point < 0x10000) {
                if (Character.isSurrogate((char) point)) {
                    throw StoreException.validation(
                            "A string is not well-formed Unicode: there is half a surrogate pair at index " + i);
                }
                bytes[length++] = (byte) (0xe0 | (point >> 12));
                writeContinuation(point >> 6);
                writeContinuation(point);
            } else {
                bytes[length++] = (byte) (0xf0 | (point >> 18));
                writeContinuation(point >> 12);
                writeContinuation(point >> 6);
                writeContinuation(point);
                i++;
            }
        }
    }

    private void writeContinuation(int bits) {
        bytes[length++] = (byte) (0x80 | (bits & 0x3f));
    }

    static byte[] concatenated(ByteWriter... parts) {
        int total = 0;
        for (ByteWriter part : parts) {
            total += part.length;
        }
        byte[] all = new byte[total];
        int at = 0;
        for (ByteWriter part : parts) {
            System.arraycopy(part.bytes, 0, all, at, part.length);
            at += part.length;
        }
        return all;
    }

    /** What has been written, as an array of its own. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, length);
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + count));
        }
    }
}
