package io.partita.planner.execute.transaction;

import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.model.expression.ScalarText;

/** One item of one table. */
public record ItemId(String table, PrimaryKey key) {

    /** As messages name it: {@code "orders" (customer = 'a', day = 3)}. */
    public String text(KeySchema schema) {
        String partition = schema.partition().name() + " = " + ScalarText.of(key.partition());
        return '"' + table + "\" (" + partition
                + (schema.sort() == null ? ")" : ", " + schema.sort().name() + " = " + ScalarText.of(key.sort()) + ')');
    }
}
