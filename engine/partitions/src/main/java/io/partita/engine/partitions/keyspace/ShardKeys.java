package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.storage.key.KeyEncoding;
import java.nio.ByteBuffer;

/**
 * The storage keys of one shard of a stream: its three numbers, and the position of a record. A split changes the last hash of the left half,
 * and a move changes the id of the partition. So both begin a new shard, and a replica set needs no list of shards.
 *
 * @param createdMillis of the stream
 * @param lastHash of the partition; if that ends within a bucket, a digest of its end
 */
public record ShardKeys(int partition, long createdMillis, long lastHash) {
    public static final KeyRange ALL = KeyRange.ofPrefix(new byte[] {(byte) Space.SHARDS.code()});

    /** The shard of a partition while it has a range. */
    public static ShardKeys of(int partition, long createdMillis, HashRange range) {
        KeyPosition end = range.storedEnd();
        return new ShardKeys(
                partition,
                createdMillis,
                end.hasKey() ? end.hash() ^ KeyEncoding.hash(AttributeValue.of(end.key())) : end.hash());
    }

    /** The shard of a storage key. */
    public static ShardKeys of(byte[] key) {
        ByteBuffer parts = ByteBuffer.wrap(key, 1, key.length - 1);
        return new ShardKeys(parts.getInt(), parts.getLong(), parts.getLong());
    }

    public static long positionOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
    }

    public byte[] key(long position) {
        return Space.SHARDS
                .begin(partition)
                .writeLong(createdMillis)
                .writeLong(lastHash)
                .writeLong(position)
                .toByteArray();
    }

    /** The row with the position of the last record that was trimmed. */
    public byte[] trimMark() {
        return key(0);
    }

    /** The records after a position, which is not negative. */
    public KeyRange after(long position) {
        return new KeyRange(key(position + 1), key(Long.MAX_VALUE));
    }

    public void write(ByteWriter writer) {
        writer.writeSigned(partition);
        writer.writeSigned(createdMillis);
        writer.writeSigned(lastHash);
    }

    public static ShardKeys read(ByteReader reader) {
        return new ShardKeys(reader.readSignedInt(), reader.readSignedLong(), reader.readSignedLong());
    }
}
