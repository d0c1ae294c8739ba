package io.partita.engine.api.gate;

import io.partita.engine.api.item.AttributeType;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;

/** The layout of the items of a guard table, as far as both the query layer and the server's access checks need it. */
public final class GuardItems {

    /** The partition key: the id of a constraint, and the packed values. */
    public static final String VALUE = "value";

    /** The sort key. */
    public static final String ROW = "row";

    /** The partition key of the row that an item names. A stamp names none. */
    public static final String PARTITION = "partition";

    public static final KeySchema KEY =
            new KeySchema(new KeyAttribute(VALUE, AttributeType.B), new KeyAttribute(ROW, AttributeType.B));

    private GuardItems() {}
}
