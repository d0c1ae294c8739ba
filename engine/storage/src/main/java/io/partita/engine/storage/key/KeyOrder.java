package io.partita.engine.storage.key;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** The unsigned order of storage keys. Most keys are a few words long, for which a loop is quicker than the JDK's vector code. */
public final class KeyOrder {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private KeyOrder() {}

    /** Has the sign of {@link Arrays#compareUnsigned(byte[], byte[])}. */
    public static int compare(byte[] one, byte[] other) {
        int order = compareFirst(Math.min(one.length, other.length), one, other);
        return order == 0 ? one.length - other.length : order;
    }

    /** Compares the first bytes of two keys, both of which have at least so many. */
    public static int compareFirst(int count, byte[] one, byte[] other) {
        int last = count - Long.BYTES;
        if (last < 0) {
            return Arrays.compareUnsigned(one, 0, count, other, 0, count);
        }
        // The last word may overlap the word before it.
        for (int at = 0; ; at = Math.min(at + Long.BYTES, last)) {
            long left = (long) WORDS.get(one, at);
            long right = (long) WORDS.get(other, at);
            if (left != right || at == last) {
                return Long.compareUnsigned(left, right);
            }
        }
    }

    /** Eight bytes as an unsigned number, as if zeros followed the key. */
    public static long word(byte[] key, int at) {
        int lacking = at + Long.BYTES - key.length;
        if (lacking <= 0) {
            return (long) WORDS.get(key, at);
        } else if (lacking >= Long.BYTES) {
            return 0;
        }
        return lacking <= at
                ? (long) WORDS.get(key, at - lacking) << (Byte.SIZE * lacking)
                : (long) WORDS.get(Arrays.copyOf(key, at + Long.BYTES), at);
    }
}
