package io.partita.engine.storage.rocks;

import io.partita.engine.storage.key.KeyEncoding;
import java.util.Arrays;

/** A storage key in a hash table. */
final class RowKey {
    private final byte[] bytes;
    private final int hash;

    RowKey(byte[] bytes) {
        this.bytes = bytes;
        this.hash = KeyEncoding.hashCodeOf(bytes);
    }

    byte[] bytes() {
        return bytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RowKey that && hash == that.hash && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
