package io.partita.engine.api.lock;

import io.partita.engine.api.encoding.ByteReader;
import io.partita.engine.api.encoding.ByteWriter;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A lock in one mode. An owner may hold several modes of the same row or table.
 *
 * @param key of a row, which need not exist; null for the table itself
 */
public record Lock(String table, @Nullable PrimaryKey key, LockMode mode) {
    private static final String PARTITION = "p";
    private static final String SORT = "s";

    void write(ByteWriter writer) {
        writer.writeString(table);
        writer.writeString(mode.name());
        writer.writeBytes(ItemEncoding.encode(
                key == null
                        ? Item.EMPTY
                        : Item.of(
                                key.sort() == null
                                        ? Map.of(PARTITION, key.partition())
                                        : Map.of(PARTITION, key.partition(), SORT, key.sort()))));
    }

    static Lock read(ByteReader reader) {
        String table = reader.readString();
        LockMode mode = LockRequest.constant(LockMode.class, reader);
        Item key = ItemEncoding.decode(reader.readBytes());
        AttributeValue partition = key.get(PARTITION);
        return new Lock(table, partition == null ? null : new PrimaryKey(partition, key.get(SORT)), mode);
    }
}
