package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.Item;
import io.partita.engine.partitions.command.TransactionId;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction is going to make of an item, which it has locked.
 *
 * <pre>
 * time and random part of the transaction, outcome (1 byte), length and bytes of the item if it is put
 * </pre>
 */
public record PreparedItem(
        TransactionId transaction,
        Outcome outcome,
        @Nullable Item after) {
    private static final int ROOM = 32;

    /** What becomes of the item if the transaction commits. */
    public enum Outcome {
        /** It stays as it is: only its condition mattered. */
        KEPT(0),
        PUT(1),
        DELETED(2),
        /** It is deleted, and a stream shows that as expiry. */
        EXPIRED(3),
        /** It has to go on existing. The lock is one of the {@link SharedLocks}. */
        NEEDED(4),
        /** It is a stamp, and is replaced. The lock is one of the {@link SharedLocks}. */
        STAMPED(5);

        private final int code;

        Outcome(int code) {
            this.code = code;
        }

        public boolean keepsItem() {
            return this == KEPT || this == NEEDED;
        }

        public boolean isShared() {
            return this == NEEDED || this == STAMPED;
        }

        static @Nullable Outcome of(int code) {
            return Arrays.stream(values())
                    .filter(outcome -> outcome.code == code)
                    .findAny()
                    .orElse(null);
        }
    }

    byte[] encode() {
        byte[] item = after == null ? new byte[0] : ItemEncoding.encode(after);
        ByteWriter writer = new ByteWriter(ROOM + item.length);
        transaction.write(writer);
        writer.writeByte(outcome.code);
        if (after != null) {
            writer.writeBytes(item);
        }
        return writer.toByteArray();
    }

    static PreparedItem decode(byte[] row) {
        ByteReader reader = new ByteReader(row, 0, row.length, "A prepared item");
        TransactionId id = TransactionId.read(reader);
        int code = reader.readByte();
        Outcome outcome = Outcome.of(code);
        if (outcome == null) {
            throw reader.corrupt("its outcome is " + code);
        }
        Item after =
                outcome == Outcome.PUT || outcome == Outcome.STAMPED ? ItemEncoding.decode(reader.readBytes()) : null;
        reader.checkEnd();
        return new PreparedItem(id, outcome, after);
    }
}
