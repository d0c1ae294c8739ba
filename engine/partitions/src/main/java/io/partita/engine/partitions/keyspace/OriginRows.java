package io.partita.engine.partitions.keyspace;

import io.partita.engine.api.document.StoredMap;
import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Operand;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.storage.key.KeyEncoding;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Origin}s of a table's items. Each row is an item under the storage key of its own item in another space, so
 * it lies in the same partition, and is read and moved as items are. The row of a deleted item is its tombstone.
 */
public final class OriginRows {
    private static final String PARTITION = "p";
    private static final String SORT = "s";
    private static final String TIME = "t";
    private static final String REGION = "r";
    private static final String DELETED = "d";

    private OriginRows() {}

    /** Where the rows for some items lie. */
    public static Keyspace of(Keyspace items) {
        KeyAttribute sort = items.key().sort();
        KeySchema key = new KeySchema(
                new KeyAttribute(PARTITION, items.key().partition().type()),
                sort == null ? null : new KeyAttribute(SORT, sort.type()));
        return Keyspace.of(Space.ORIGINS, items.id(), items.key().ordered() ? key.inOrder() : key, key.attributes());
    }

    /** The storage key of the row for an item. */
    public static byte[] key(byte[] storageKey) {
        byte[] key = storageKey.clone();
        key[0] = (byte) Space.ORIGINS.code();
        return key;
    }

    public static boolean isKey(byte[] storageKey) {
        return storageKey[0] == Space.ORIGINS.code();
    }

    public static byte[] encode(byte[] storageKey, Origin origin, boolean isDeleted) {
        ByteBuffer key = ByteBuffer.wrap(storageKey).position(Keyspace.KEY_AT);
        Map<String, AttributeValue> row = new LinkedHashMap<>();
        row.put(PARTITION, KeyEncoding.read(key));
        if (key.hasRemaining()) {
            row.put(SORT, KeyEncoding.read(key));
        }
        row.put(TIME, AttributeValue.of(origin.time()));
        row.put(REGION, AttributeValue.of(origin.region()));
        if (isDeleted) {
            row.put(DELETED, AttributeValue.of(true));
        }
        return ItemEncoding.encode(Item.of(row));
    }

    /**
     * The origin of an item. One that is older than its global table has no row, and comes from this region.
     *
     * @return null if there is neither
     */
    public static @Nullable Origin origin(@Nullable Item row, @Nullable Item item, String here) {
        if (row == null) {
            return item == null ? null : new Origin(ItemEncoding.commitTime(item), here);
        }
        StoredMap stored = new StoredMap(row.attributes());
        return new Origin(stored.number(TIME), stored.text(REGION));
    }

    /** Holds for the tombstones up to a time. */
    public static Condition tombstones(long latest) {
        return new Condition.And(List.of(
                new Condition.Exists(Path.of(DELETED)),
                new Condition.Comparison(
                        Condition.Comparator.LESS_OR_EQUAL,
                        Path.of(TIME),
                        new Operand.Constant(AttributeValue.of(latest)))));
    }
}
