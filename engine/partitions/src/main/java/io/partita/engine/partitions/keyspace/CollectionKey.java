package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.item.AttributeValue;

/** The key under which the size of an item collection is kept. */
public final class CollectionKey {
    private CollectionKey() {}

    public static byte[] of(Keyspace items, AttributeValue partitionKey) {
        byte[] key = items.begin(partitionKey).toByteArray();
        key[0] = (byte) Space.COLLECTIONS.code();
        return key;
    }

    /** The keys of the collections whose hash lies in the range. */
    public static KeyRange range(int table, HashRange hashes) {
        return hashes.keys(Space.COLLECTIONS, table);
    }
}
