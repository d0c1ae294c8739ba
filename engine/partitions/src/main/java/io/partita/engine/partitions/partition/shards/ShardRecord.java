package io.partita.engine.partitions.partition.shards;

import io.partita.engine.api.item.Item;
import io.partita.engine.api.stream.SequenceNumber;
import io.partita.engine.api.stream.StreamRecord;
import io.partita.engine.partitions.catalog.TableStream;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.partitions.partition.changes.ChangeRecord;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * A record of a shard as it is stored: one byte that says whether it is an expiry, and a change record. Of an image that the view lacks, only
 * the key is stored.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ShardRecord(long position, byte[] bytes) {
    static byte[] encode(ChangeRecord change, boolean isExpiry) {
        byte[] encoded = change.encode();
        return ByteBuffer.allocate(1 + encoded.length)
                .put((byte) (isExpiry ? 1 : 0))
                .put(encoded)
                .array();
    }

    /** The record as readers get it. */
    public StreamRecord decode(TableStream stream, int shard) {
        ChangeRecord change = ChangeRecord.decode(position, Arrays.copyOfRange(bytes, 1, bytes.length));
        Item before = change.before();
        Item after = change.after();
        SequenceNumber number = new SequenceNumber(shard, position);
        return new StreamRecord(
                before == null
                        ? StreamRecord.Kind.INSERT
                        : after == null ? StreamRecord.Kind.REMOVE : StreamRecord.Kind.MODIFY,
                number.text(),
                number.time(),
                Keyspace.ofTable(stream.table(), stream.key())
                        .keyAttributes(Objects.requireNonNull(after == null ? before : after)),
                stream.view().hasOldImage() ? before : null,
                stream.view().hasNewImage() ? after : null,
                bytes[0] != 0);
    }
}
