package io.partita.engine.partitions.partition.guards;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.gate.UniqueIndexes;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import io.partita.engine.storage.key.KeyBuffer;
import io.partita.engine.storage.key.KeyEncoding;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Walks over the index entries of the children of one parent, and shows them as their links. */
final class IndexedLinks implements OrderedStore.Entries {
    private final IndexedValue value;
    private final KeyRange range;
    private final OrderedStore.Entries rows;

    /** A long key ends in a digest, so the links that begin alike have another order than their entries. */
    private final NavigableMap<byte[], Item> alike;

    private @Nullable Item ahead;
    private Map.@Nullable Entry<byte[], Item> current;

    IndexedLinks(IndexedValue value, KeyRange range, boolean descending, OrderedReads state) {
        this.value = value;
        this.range = range;
        NavigableMap<byte[], Item> ascending = new TreeMap<>(Arrays::compareUnsigned);
        this.alike = descending ? ascending.descendingMap() : ascending;
        this.rows = state.range(firstEntry(), value.entries().to(), descending);
    }

    /** A later page begins at the entry of the link with which the page before has ended. */
    private byte[] firstEntry() {
        byte[] prefix = value.entries().from();
        int at = KeyEncoding.endOf(range.from(), Keyspace.KEY_AT);
        List<AttributeValue> row;
        try {
            row = UniqueIndexes.unpack(
                    KeyEncoding.read(ByteBuffer.wrap(range.from()).position(at)));
        } catch (StoreException noWholeKey) {
            return prefix;
        }
        if (row.size() != 2 || range.from().length - at >= PackedBytes.KEPT_BYTES) {
            return prefix;
        }
        KeyBuffer key = new KeyBuffer().writeBytes(prefix, 0, prefix.length);
        List<KeySchema.KeyAttribute> attributes = value.owner().key().attributes();
        for (int i = 0;
                i < attributes.size() && row.get(i).type() == attributes.get(i).type();
                i++) {
            if (!value.index().key().contains(attributes.get(i).name())) {
                KeyEncoding.appendNullable(key, row.get(i));
            }
        }
        return key.toByteArray();
    }

    @Override
    public boolean next() {
        do {
            if (alike.isEmpty()) {
                readAlike();
            }
            current = alike.pollFirstEntry();
        } while (current != null && !range.contains(current.getKey()));
        return current != null;
    }

    private void readAlike() {
        Item first = ahead == null ? read() : ahead;
        for (ahead = first; ahead != null && beginning(ahead).equals(beginning(first)); ahead = read()) {
            alike.put(value.guards().keyOf(ahead), ahead);
        }
    }

    private static ByteBuffer beginning(Item link) {
        byte[] row = ((AttributeValue.BinaryValue) link.get(GuardItems.ROW)).bytes();
        return ByteBuffer.wrap(row, 0, Math.min(row.length, PackedBytes.KEPT_BYTES));
    }

    private @Nullable Item read() {
        return rows.next() ? GuardItems.link(value.packed(), value.row(rows)) : null;
    }

    @Override
    public byte[] key() {
        return Objects.requireNonNull(current).getKey();
    }

    @Override
    public byte[] value() {
        return ItemEncoding.encode(Objects.requireNonNull(current).getValue());
    }

    @Override
    public void close() {
        rows.close();
    }
}
