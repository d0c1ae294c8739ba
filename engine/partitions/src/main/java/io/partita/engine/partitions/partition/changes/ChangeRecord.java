package io.partita.engine.partitions.partition.changes;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.TransactionId;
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
 * @param time its commit time, or 0 if it is older than commit times
 */
public record ChangeRecord(
        long sequence,
        @Nullable Item before,
        @Nullable Item after,
        @Nullable TransactionId transaction,
        long time) {
    /** The first byte of a record of a transaction without a time. Records with neither begin with a length, whose first byte is 0. */
    private static final int OF_TRANSACTION = 2;

    /** The first byte of a record with a time. */
    private static final int VERSION = 3;

    private static final int LONGEST_HEADER = 2 + 3 * Long.BYTES;

    /** A change that no transaction has made, and that has no time. */
    public ChangeRecord(long sequence, @Nullable Item before, @Nullable Item after) {
        this(sequence, before, after, null, 0);
    }

    /** About how many bytes it takes. */
    public int weight() {
        return 64 + (before == null ? 0 : before.sizeBytes()) + (after == null ? 0 : after.sizeBytes());
    }

    /**
     * With a time: the version, the time, and 0x00 or 0x01 and the id of the transaction. Without, of a transaction: its version and its id. Then the length
     * of the item as it was (0 if there was none) and its bytes, then those of the item as it became.
     */
    public byte[] encode() {
        byte[] old = before == null ? new byte[0] : ItemEncoding.encode(before);
        byte[] now = after == null ? new byte[0] : ItemEncoding.encode(after);
        ByteBuffer header = ByteBuffer.allocate(LONGEST_HEADER);
        if (time != 0) {
            header.put((byte) VERSION).putLong(time).put((byte) (transaction == null ? 0 : 1));
        } else if (transaction != null) {
            header.put((byte) OF_TRANSACTION);
        }
        if (transaction != null) {
            header.putLong(transaction.millis()).putLong(transaction.random());
        }
        return ByteBuffer.allocate(header.position() + Integer.BYTES + old.length + now.length)
                .put(header.flip())
                .putInt(old.length)
                .put(old)
                .put(now)
                .array();
    }

    public static ChangeRecord decode(long sequence, byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        long time = 0;
        boolean ofTransaction = false;
        if (bytes.length > 2 + Long.BYTES && bytes[0] == VERSION) {
            time = buffer.position(1).getLong();
            ofTransaction = buffer.get() != 0;
        } else if (bytes.length > 0 && bytes[0] == OF_TRANSACTION) {
            buffer.position(1);
            ofTransaction = true;
        }
        if (ofTransaction && buffer.remaining() < 2 * Long.BYTES) {
            throw damaged(sequence);
        }
        TransactionId transaction = ofTransaction ? new TransactionId(buffer.getLong(), buffer.getLong()) : null;

        int length = buffer.remaining() < Integer.BYTES ? -1 : buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw damaged(sequence);
        }
        int end = buffer.position() + length;
        return new ChangeRecord(
                sequence, item(bytes, buffer.position(), end), item(bytes, end, bytes.length), transaction, time);
    }

    private static StoreException damaged(long sequence) {
        return new StoreException(ErrorCode.CORRUPTION, "Change record " + sequence + " is damaged");
    }

    private static @Nullable Item item(byte[] bytes, int from, int to) {
        return from == to ? null : ItemEncoding.decode(Arrays.copyOfRange(bytes, from, to));
    }
}
