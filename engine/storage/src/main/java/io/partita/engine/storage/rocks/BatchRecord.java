package io.partita.engine.storage.rocks;

import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.key.KeyOrder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Changes as the bytes of a batch in RocksDB's log, so that one call of native code takes them all. RocksDB's {@code db/write_batch.cc} defines
 * the format, which all its releases have to read.
 */
final class BatchRecord {
    private static final byte DELETE = 0x0;
    private static final byte PUT = 0x1;
    private static final byte BLOB = 0x3;
    private static final byte DELETE_RANGE = 0xf;

    /** Fewer keys lie too far apart in the write buffer to gain from their order. */
    private static final int FEWEST_SORTED = 256;

    private BatchRecord() {}

    /**
     * Encodes changes whose ranges all have an end.
     *
     * @param blob precedes the changes in the log, unless it is empty
     */
    static byte[] of(byte[] blob, List<WriteBatch.Change> changes) {
        int size = LogBlock.BATCH_HEADER_BYTES + (blob.length == 0 ? 0 : 1 + size(blob));
        for (WriteBatch.Change change : changes) {
            byte[] operand = change.operand();
            size = Math.addExact(size, 1 + size(change.key()) + (operand == null ? 0 : size(operand)));
        }
        ByteBuffer bytes = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        // RocksDB fills in the sequence number.
        bytes.putLong(0).putInt(changes.size());
        if (blob.length > 0) {
            put(bytes.put(BLOB), blob);
        }
        for (WriteBatch.Change change : inOrderOfKeys(changes)) {
            put(bytes.put(tag(change.kind())), change.key());
            byte[] operand = change.operand();
            if (operand != null) {
                put(bytes, operand);
            }
        }
        return bytes.array();
    }

    /** The write buffer finds the place of a key near that of the last one. The changes of one key keep their order. */
    private static List<WriteBatch.Change> inOrderOfKeys(List<WriteBatch.Change> changes) {
        if (changes.size() < FEWEST_SORTED
                || changes.stream().anyMatch(change -> change.kind() == WriteBatch.Kind.DELETE_RANGE)) {
            return changes;
        }
        List<WriteBatch.Change> sorted = new ArrayList<>(changes);
        sorted.sort((one, other) -> KeyOrder.compare(one.key(), other.key()));
        return sorted;
    }

    private static byte tag(WriteBatch.Kind kind) {
        return switch (kind) {
            case PUT -> PUT;
            case DELETE -> DELETE;
            case DELETE_RANGE -> DELETE_RANGE;
        };
    }

    private static int size(byte[] string) {
        int lengthBits = Integer.SIZE - Integer.numberOfLeadingZeros(string.length | 1);
        return (lengthBits + 6) / 7 + string.length;
    }

    /** The length has seven bits a byte, the lowest first. */
    private static void put(ByteBuffer bytes, byte[] string) {
        int rest = string.length;
        for (; rest >= 0x80; rest >>>= 7) {
            bytes.put((byte) (rest | 0x80));
        }
        bytes.put((byte) rest).put(string);
    }
}
