package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.storage.key.KeyBuffer;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The changes of a table that wait for the archive. A storage key has these two numbers, the commit time, and the item's key. It names no partition, so
 * splits and moves do not concern it: a change stays in the replica set that has made it.
 *
 * @param sinceMillis when point-in-time recovery was switched on
 */
public record Journal(int table, long sinceMillis) {
    public static final KeyRange ALL = KeyRange.ofPrefix(new byte[] {(byte) Space.JOURNAL.code()});

    /** The bytes before an item's key in its storage key. */
    private static final int KEYSPACE_BYTES = 1 + Integer.BYTES;

    private static final int TIME_AT = KEYSPACE_BYTES + Long.BYTES;
    private static final int ITEM_AT = TIME_AT + Long.BYTES;

    /** The journal of one of its storage keys. */
    public static Journal of(byte[] key) {
        return new Journal(Keyspace.idOf(key), ByteBuffer.wrap(key).getLong(KEYSPACE_BYTES));
    }

    public static long timeOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(TIME_AT);
    }

    /** The {@link #itemKey} in a storage key of a journal. */
    public static byte[] itemKeyOf(byte[] key) {
        return Arrays.copyOfRange(key, ITEM_AT, key.length);
    }

    /** The storage key of an item without the id of its table. It has the same order. */
    public static byte[] itemKey(byte[] storageKey) {
        return Arrays.copyOfRange(storageKey, KEYSPACE_BYTES, storageKey.length);
    }

    /** Where the change of an item is kept. */
    public byte[] key(long time, byte[] storageKey) {
        int length = storageKey.length - KEYSPACE_BYTES;
        return begin(time, length).put(storageKey, KEYSPACE_BYTES, length).array();
    }

    private ByteBuffer begin(long time, int room) {
        return ByteBuffer.allocate(ITEM_AT + room)
                .put((byte) Space.JOURNAL.code())
                .putInt(table)
                .putLong(sinceMillis)
                .putLong(time);
    }

    /** The changes from one time to another, both included. */
    public KeyRange between(long first, long last) {
        return new KeyRange(
                begin(first, 0).array(), KeyBuffer.behindPrefix(begin(last, 0).array()));
    }

    public void write(ByteWriter writer) {
        writer.writeSigned(table);
        writer.writeSigned(sinceMillis);
    }

    public static Journal read(ByteReader reader) {
        return new Journal(reader.readSignedInt(), reader.readSignedLong());
    }
}
