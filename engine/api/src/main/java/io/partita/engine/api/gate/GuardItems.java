package io.partita.engine.api.gate;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.packed.PackedBytes;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The layout of the items of a guard table, which the query layer, the engine and the server's access checks share. */
public final class GuardItems {

    /** The partition key: the id of a constraint, and the packed values. */
    public static final String VALUE = "value";

    /** The sort key. */
    public static final String ROW = "row";

    /** The partition key of the row that an item names. A stamp names none. */
    public static final String PARTITION = "partition";

    /** The sort key of that row, if its table has one. */
    public static final String SORT = "sort";

    /** The number that a commit compares to find out whether a guard or stamp has changed. */
    public static final String WRITE = "write";

    /** Marks a guard whose value other rows may have too. */
    public static final String SHARED = "shared";

    /** The sort key of guards and stamps, below that of every link. */
    public static final AttributeValue NO_ROW = AttributeValue.of(new byte[1]);

    public static final KeySchema KEY =
            new KeySchema(new KeyAttribute(VALUE, AttributeType.B), new KeyAttribute(ROW, AttributeType.B));

    private GuardItems() {}

    /** The key of the link of a row. */
    public static PrimaryKey linkKey(AttributeValue value, PrimaryKey row) {
        return new PrimaryKey(value, PackedBytes.ofScalars(Arrays.asList(row.partition(), row.sort())));
    }

    /** The link of a row. */
    public static Item link(AttributeValue value, PrimaryKey row) {
        return Item.of(attributes(linkKey(value, row), row, 0));
    }

    /** The attributes of an item that names a row, or of a stamp if the row is null. The caller may add to them. */
    public static Map<String, AttributeValue> attributes(PrimaryKey key, @Nullable PrimaryKey row, long write) {
        Map<String, AttributeValue> item = new HashMap<>();
        item.put(VALUE, key.partition());
        item.put(ROW, key.sort());
        item.put(WRITE, AttributeValue.of(write));
        if (row != null) {
            item.put(PARTITION, row.partition());
            item.compute(SORT, (name, none) -> row.sort());
        }
        return item;
    }

    /** The row that a guard or link names. */
    public static PrimaryKey row(Item item) {
        return new PrimaryKey(item.get(PARTITION), item.get(SORT));
    }
}
