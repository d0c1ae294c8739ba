package io.partita.engine.partitions.partition.guards;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.gate.GuardItems;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.keyspace.KeyRange;
import io.partita.engine.partitions.keyspace.Keyspace;
import io.partita.engine.storage.OrderedReads;
import io.partita.engine.storage.OrderedStore;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A unique value whose guard follows from its index entries. The first entry stands for the guard. Further ones are duplicates that the
 * protocol has stored: they make the guard shared, and a query shows them as its links.
 *
 * @param packed the partition key in the guard table
 * @param entries where the index has the rows with this value
 * @param isForeignKey whether it is the value of a foreign key instead. Each entry then stands for a link, and the stamp is stored
 */
public record IndexedValue(
        Keyspace guards, AttributeValue packed, Table owner, Keyspace index, KeyRange entries, boolean isForeignKey) {

    /** The item of a storage key of this value, or null. Links are written blindly and found by a query, so only the guard has one. */
    public @Nullable Item get(byte[] storageKey, OrderedReads state) {
        return Arrays.equals(storageKey, guards.keyOf(guardKey())) ? guard(state) : null;
    }

    boolean isStamp(byte[] storageKey) {
        return isForeignKey && Arrays.equals(storageKey, guards.keyOf(guardKey()));
    }

    private PrimaryKey guardKey() {
        return new PrimaryKey(packed, GuardItems.NO_ROW);
    }

    private @Nullable Item guard(OrderedReads state) {
        try (OrderedStore.Entries rows = state.range(entries.from(), entries.to(), false)) {
            if (!rows.next()) {
                return null;
            }
            PrimaryKey holder = row(rows);
            boolean isShared = rows.next();
            Map<String, AttributeValue> guard = GuardItems.attributes(guardKey(), holder, isShared ? 2 : 1);
            if (isShared) {
                guard.put(GuardItems.SHARED, AttributeValue.of(true));
            }
            return Item.of(guard);
        }
    }

    PrimaryKey row(OrderedStore.Entries rows) {
        return owner.key().keyOf(owner.current(ItemEncoding.decode(rows.value())));
    }

    /** Whether one of the rows that have this value meets a test. */
    boolean anyRow(OrderedReads state, Predicate<PrimaryKey> test) {
        try (OrderedStore.Entries rows = state.range(entries.from(), entries.to(), false)) {
            while (rows.next()) {
                if (test.test(row(rows))) {
                    return true;
                }
            }
            return false;
        }
    }

    boolean isIn(Item row) {
        byte[] entry = index.keyOf(row);
        return entry != null && entries.contains(entry);
    }

    /** The guard and the links within a range of the guard table. The caller closes the walk. */
    public OrderedStore.Entries range(KeyRange range, boolean descending, OrderedReads state) {
        if (isForeignKey) {
            return new IndexedLinks(this, range, descending, state);
        }
        Item guard = guard(state);
        OrderedStore.Entries rows = state.range(entries.from(), entries.to(), descending);
        return new OrderedStore.Entries() {
            private Item item = Item.EMPTY;

            @Override
            public boolean next() {
                while (guard != null && rows.next()) {
                    PrimaryKey row = row(rows);
                    item = row.equals(GuardItems.row(guard)) ? guard : GuardItems.link(packed, row);
                    if (range.contains(key())) {
                        return true;
                    }
                }
                return false;
            }

            @Override
            public byte[] key() {
                return Objects.requireNonNull(guards.keyOf(item));
            }

            @Override
            public byte[] value() {
                return ItemEncoding.encode(item);
            }

            @Override
            public void close() {
                rows.close();
            }
        };
    }
}
