package io.partita.engine.storage.rocks;

import io.partita.engine.storage.WriteBatch;
import io.partita.engine.storage.key.KeySort;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.rocksdb.RocksDBException;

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

    /** The record is a copy on the heap, where a row and its index entries otherwise share one array. */
    static final int MOST_BYTES = 8 << 20;

    private BatchRecord() {}

    /**
     * Returns a batch of changes whose ranges all have an end. The caller closes it.
     *
     * @param blob precedes the changes in the log, unless it is empty
     */
    static org.rocksdb.WriteBatch of(byte[] blob, List<WriteBatch.Change> unsorted) throws RocksDBException {
        List<WriteBatch.Change> changes = inOrderOfKeys(unsorted);
        int size = LogBlock.BATCH_HEADER_BYTES + (blob.length == 0 ? 0 : 1 + size(blob));
        int fitting = 0;
        while (fitting < changes.size() && size(changes.get(fitting)) <= MOST_BYTES - size) {
            size += size(changes.get(fitting++));
        }
        org.rocksdb.WriteBatch batch = new org.rocksdb.WriteBatch(encode(blob, changes.subList(0, fitting), size));
        try {
            for (WriteBatch.Change change : changes.subList(fitting, changes.size())) {
                append(batch, change);
            }
            return batch;
        } catch (RocksDBException | RuntimeException failure) {
            batch.close();
            throw failure;
        }
    }

    private static byte[] encode(byte[] blob, List<WriteBatch.Change> changes, int size) {
        ByteBuffer bytes = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        // RocksDB fills in the sequence number.
        bytes.putLong(0).putInt(changes.size());
        if (blob.length > 0) {
            put(bytes.put(BLOB), blob);
        }
        for (WriteBatch.Change change : changes) {
            put(bytes.put(tag(change.kind())), change.key());
            byte[] operand = change.operand();
            if (operand != null) {
                put(bytes, operand);
            }
        }
        return bytes.array();
    }

    private static void append(org.rocksdb.WriteBatch batch, WriteBatch.Change change) throws RocksDBException {
        switch (change.kind()) {
            case PUT -> batch.put(change.key(), change.operand());
            case DELETE -> batch.delete(change.key());
            case DELETE_RANGE -> batch.deleteRange(change.key(), change.operand());
        }
    }

    /** The write buffer finds the place of a key near that of the last one. The changes of one key keep their order. */
    private static List<WriteBatch.Change> inOrderOfKeys(List<WriteBatch.Change> changes) {
        boolean staysAsItIs = changes.size() < FEWEST_SORTED
                || changes.stream().anyMatch(change -> change.kind() == WriteBatch.Kind.DELETE_RANGE);
        return staysAsItIs ? changes : KeySort.sorted(changes, WriteBatch.Change::key);
    }

    private static byte tag(WriteBatch.Kind kind) {
        return switch (kind) {
            case PUT -> PUT;
            case DELETE -> DELETE;
            case DELETE_RANGE -> DELETE_RANGE;
        };
    }

    private static int size(WriteBatch.Change change) {
        byte[] operand = change.operand();
        return 1 + size(change.key()) + (operand == null ? 0 : size(operand));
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
