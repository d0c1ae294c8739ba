package io.partita.engine.partitions.partition.shards;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.partitions.catalog.Catalog;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.ShardKeys;
import io.partita.engine.storage.OrderedStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * What to read of a shard.
 *
 * @param closedVersion the version of the catalog that has closed it, or 0 if the reader knows it as open
 * @param after the position after which to begin
 * @param limit the most records; may be 0
 */
public record ShardRead(int table, ShardKeys shard, long closedVersion, long after, int limit) {
    private static final int MAX_BYTES = 1 << 20;

    /**
     * Reads a replica that has every acknowledged write.
     *
     * @param copies its tables, taken before this call. If they have closed the shard, the store has all its records
     * @param time of its replica set
     */
    public ShardPage of(OrderedStore store, Catalog copies, long time) {
        List<ShardRecord> records = new ArrayList<>();
        boolean hasMore;
        KeyRange range = shard.after(after);
        try (OrderedStore.Entries rows = store.range(range.from(), range.to(), false)) {
            int bytes = 0;
            for (hasMore = rows.next(); hasMore && records.size() < limit; hasMore = rows.next()) {
                byte[] value = rows.value();
                bytes += value.length;
                if (bytes > MAX_BYTES && !records.isEmpty()) {
                    break;
                }
                records.add(new ShardRecord(ShardKeys.positionOf(rows.key()), value));
            }
        }
        // After the records, so that a gap in them is noticed.
        byte[] mark = store.get(shard.trimMark());
        Table copy = copies.table(table);
        boolean isClosed = closedVersion > 0 && (copy == null || copy.version() >= closedVersion);
        return new ShardPage(records, mark == null ? 0 : ByteBuffer.wrap(mark).getLong(), time, isClosed && !hasMore);
    }

    public void write(ByteWriter writer) {
        writer.writeSigned(table);
        shard.write(writer);
        writer.writeVariable(closedVersion);
        writer.writeVariable(after);
        writer.writeVariable(limit);
    }

    public static ShardRead read(ByteReader reader) {
        return new ShardRead(
                reader.readSignedInt(),
                ShardKeys.read(reader),
                reader.readVariableLong(),
                reader.readVariableLong(),
                reader.readVariableInt());
    }
}
