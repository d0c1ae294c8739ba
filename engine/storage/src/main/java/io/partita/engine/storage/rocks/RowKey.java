package io.partita.engine.storage.rocks;

import io.partita.engine.storage.key.KeyEncoding;
import java.util.Arrays;

/** A storage key in a hash table. */
final class RowKey {
    private final byte[] bytes;
    private final int hash;

    /** The number of its store among those that share a cache. */
    final int store;

    RowKey(byte[] bytes) {
        this(0, bytes);
    }

    RowKey(int store, byte[] bytes) {
        this.store = store;
        this.bytes = bytes;
        this.hash = KeyEncoding.hashCodeOf(bytes);
    }

    byte[] bytes() {
        return bytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RowKey that
                && hash == that.hash
                && store == that.store
                && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
