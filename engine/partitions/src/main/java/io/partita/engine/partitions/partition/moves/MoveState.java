package io.partita.engine.partitions.partition.moves;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * How much of a moving partition has arrived.
 *
 * @param attempt the number of the latest attempt to send it; this set refuses entries of earlier attempts
 * @param sequence the highest number that its changes can have at the old set; 0 until everything has arrived
 * @param cursor the key up to which the partition has arrived, from its beginning; null if nothing has
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record MoveState(long attempt, long sequence, byte @Nullable [] cursor) {
    private static final int FIXED = 2 * Long.BYTES;

    byte[] encode() {
        byte[] key = cursor == null ? new byte[0] : cursor;
        return ByteBuffer.allocate(FIXED + key.length)
                .putLong(attempt)
                .putLong(sequence)
                .put(key)
                .array();
    }

    static MoveState decode(byte @Nullable [] row) {
        if (row == null) {
            return new MoveState(0, 0, null);
        }
        ByteBuffer buffer = ByteBuffer.wrap(row);
        long attempt = buffer.getLong();
        long sequence = buffer.getLong();
        byte[] cursor = new byte[buffer.remaining()];
        buffer.get(cursor);
        return new MoveState(attempt, sequence, cursor.length == 0 ? null : cursor);
    }
}
