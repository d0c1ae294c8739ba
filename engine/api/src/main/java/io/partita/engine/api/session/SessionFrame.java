package io.partita.engine.api.session;

import java.nio.ByteBuffer;

/**
 * A message of a session, framed as PostgreSQL frames its own: a byte for the type, four bytes for a length that counts itself,
 * and the body. The array is not copied.
 */
@SuppressWarnings("ArrayRecordComponent")
public record SessionFrame(byte type, byte[] body) {
    public static final int HEAD_BYTES = 1 + Integer.BYTES;

    /** The largest body that a server takes. */
    public static final int MAX_REQUEST_BYTES = 20 << 20;

    /** The largest body that a client takes. The answer to a batch has all the rows that its entries return. */
    public static final int MAX_REPLY_BYTES = 256 << 20;

    public byte[] bytes() {
        return ByteBuffer.allocate(HEAD_BYTES + body.length)
                .put(type)
                .putInt(Integer.BYTES + body.length)
                .put(body)
                .array();
    }
}
