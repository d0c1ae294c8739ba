package io.partita.engine.partitions.partition.shards;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import java.util.List;

/**
 * What a {@link ShardRead} has found.
 *
 * @param trimmed the position of the last record that was removed, or 0
 * @param time of the replica set; every later write gets a higher position
 * @param isLast whether the shard has no further record, and never will
 */
public record ShardPage(List<ShardRecord> records, long trimmed, long time, boolean isLast) {
    public ShardPage {
        records = List.copyOf(records);
    }

    public byte[] encode() {
        ByteWriter writer = new ByteWriter(
                records.stream().mapToInt(record -> 16 + record.bytes().length).sum() + 32);
        writer.writeVariable(records.size());
        for (ShardRecord record : records) {
            writer.writeVariable(record.position());
            writer.writeBytes(record.bytes());
        }
        writer.writeVariable(trimmed);
        writer.writeVariable(time);
        writer.writeByte(isLast ? 1 : 0);
        return writer.toByteArray();
    }

    public static ShardPage decode(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes, 0, bytes.length, "A page of a shard");
        ShardPage page = new ShardPage(
                reader.readList(each -> new ShardRecord(each.readVariableLong(), each.readBytes())),
                reader.readVariableLong(),
                reader.readVariableLong(),
                reader.readFlag());
        reader.checkEnd();
        return page;
    }
}
