package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A place in a keyspace at which a partition can begin. That is a hash. In an ordered keyspace, where a hash stands for a
 * whole bucket, it is also a key within that bucket. No position lies within an item collection.
 *
 * @param hash unsigned
 * @param key an encoded partition key or its beginning; empty for the place before all keys of the hash. Never changed
 */
@SuppressWarnings("ArrayRecordComponent") // compared by content
public record KeyPosition(long hash, byte[] key) implements Comparable<KeyPosition> {
    private static final byte[] NO_KEY = {};

    /** The place before all keys of a hash. */
    public static KeyPosition of(long hash) {
        return new KeyPosition(hash, NO_KEY);
    }

    /** The place after all keys of a hash, or null if that is the end of the keyspace. */
    public static @Nullable KeyPosition after(long hash) {
        return hash == -1 ? null : of(hash + 1);
    }

    public boolean hasKey() {
        return key.length > 0;
    }

    /** Whether a storage key of any keyspace comes before this place. */
    public boolean isAfter(byte[] storageKey) {
        int order = Long.compareUnsigned(hash, Keyspace.hashOf(storageKey));
        return order == 0
                ? Arrays.compareUnsigned(key, 0, key.length, storageKey, Keyspace.KEY_AT, storageKey.length) > 0
                : order > 0;
    }

    /** This place as a storage key, in the keyspace with whose space and id some bytes begin. */
    public byte[] in(byte[] keyspace) {
        byte[] storageKey = new byte[Keyspace.KEY_AT + key.length];
        System.arraycopy(keyspace, 0, storageKey, 0, Keyspace.HASH_AT);
        Keyspace.setHash(storageKey, hash);
        System.arraycopy(key, 0, storageKey, Keyspace.KEY_AT, key.length);
        return storageKey;
    }

    /** Writes the hash, and the key only if the reader expects one. */
    public void write(ByteWriter writer, boolean withKey) {
        writer.writeSigned(hash);
        if (withKey) {
            writer.writeBytes(key);
        }
    }

    public static KeyPosition read(ByteReader reader, boolean withKey) {
        return new KeyPosition(reader.readSignedLong(), withKey ? reader.readBytes() : NO_KEY);
    }

    @Override
    public int compareTo(KeyPosition other) {
        int order = Long.compareUnsigned(hash, other.hash);
        return order == 0 ? Arrays.compareUnsigned(key, other.key) : order;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyPosition position && compareTo(position) == 0;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(hash) + Arrays.hashCode(key);
    }

    @Override
    public String toString() {
        return Long.toHexString(hash) + (hasKey() ? "/" + HexFormat.of().formatHex(key) : "");
    }
}
