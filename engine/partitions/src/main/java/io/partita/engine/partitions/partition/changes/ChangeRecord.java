package io.partita.engine.partitions.partition.changes;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.TransactionId;
import io.partita.engine.storage.item.ItemEncoding;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One change of one item.
 *
 * @param sequence its place in the order of the partition's changes
 * @param before the item as it was, or null if there was none
 * @param after the item as it became, or null if it was removed
 * @param transaction the id and time of the transaction that made the change, or null for a write of a single item
 */
public record ChangeRecord(
        long sequence,
        @Nullable Item before,
        @Nullable Item after,
        @Nullable TransactionId transaction) {
    /** The first byte of a record of a transaction. Other records begin with a length, whose first byte is 0. */
    private static final int VERSION = 2;

    private static final int HEADER = 1 + 2 * Long.BYTES;

    /** A change that no transaction has made. */
    public ChangeRecord(long sequence, @Nullable Item before, @Nullable Item after) {
        this(sequence, before, after, null);
    }

    /** About how many bytes it takes. */
    public int weight() {
        return 64 + (before == null ? 0 : before.sizeBytes()) + (after == null ? 0 : after.sizeBytes());
    }

    /**
     * Of a transaction, the version and its id. Then the length of the item as it was (0 if there was none) and its
     * bytes, then those of the item as it became.
     */
    public byte[] encode() {
        byte[] old = before == null ? new byte[0] : ItemEncoding.encode(before);
        byte[] now = after == null ? new byte[0] : ItemEncoding.encode(after);
        ByteBuffer bytes =
                ByteBuffer.allocate((transaction == null ? 0 : HEADER) + Integer.BYTES + old.length + now.length);
        if (transaction != null) {
            bytes.put((byte) VERSION).putLong(transaction.millis()).putLong(transaction.random());
        }
        return bytes.putInt(old.length).put(old).put(now).array();
    }

    public static ChangeRecord decode(long sequence, byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        TransactionId transaction = bytes.length > HEADER && bytes[0] == VERSION
                ? new TransactionId(buffer.position(1).getLong(), buffer.getLong())
                : null;
        int length = buffer.remaining() < Integer.BYTES ? -1 : buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new StoreException(ErrorCode.CORRUPTION, "Change record " + sequence + " is damaged");
        }
        int end = buffer.position() + length;
        return new ChangeRecord(
                sequence, item(bytes, buffer.position(), end), item(bytes, end, bytes.length), transaction);
    }

    private static @Nullable Item item(byte[] bytes, int from, int to) {
        return from == to ? null : ItemEncoding.decode(Arrays.copyOfRange(bytes, from, to));
    }
}
