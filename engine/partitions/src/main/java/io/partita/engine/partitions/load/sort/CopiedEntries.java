package io.partita.engine.partitions.load.sort;

import io.partita.engine.storage.OrderedStore;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A walk that copies each entry from where it lies, and has nothing to release. */
abstract class CopiedEntries implements OrderedStore.Entries {
    /** An entry lies behind the lengths of its key and its value. */
    static final int HEADER = 2 * Integer.BYTES;

    private byte @Nullable [] key;
    private byte @Nullable [] value;

    static void write(ByteBuffer bytes, byte[] key, byte[] value) {
        bytes.putInt(key.length).putInt(value.length).put(key).put(value);
    }

    /** Steps to the entry at an offset, and returns the offset behind it. */
    @SuppressWarnings("ByteBufferBackingArray") // Each buffer has an array of its own.
    final int read(ByteBuffer bytes, int offset) {
        int keyEnd = offset + HEADER + bytes.getInt(offset);
        int end = keyEnd + bytes.getInt(offset + Integer.BYTES);
        key = Arrays.copyOfRange(bytes.array(), offset + HEADER, keyEnd);
        value = Arrays.copyOfRange(bytes.array(), keyEnd, end);
        return end;
    }

    @Override
    public final byte[] key() {
        return present(key);
    }

    @Override
    public final byte[] value() {
        return present(value);
    }

    private static byte[] present(byte @Nullable [] bytes) {
        if (bytes == null) {
            throw new IllegalStateException("The walk is at no entry");
        }
        return bytes;
    }

    @Override
    public final void close() {
        key = null;
        value = null;
    }
}
