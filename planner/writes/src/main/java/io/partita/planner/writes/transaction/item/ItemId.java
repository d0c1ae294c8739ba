package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.queries.access.KeyValues;
import io.partita.planner.values.expression.ScalarText;

/** One item of one table. */
public record ItemId(String table, PrimaryKey key) {

    /** The item of a write. */
    public static ItemId of(KeySchema schema, WriteRequest request) {
        PrimaryKey key;
        if (request instanceof WriteRequest.Put put) {
            key = KeyValues.of(schema, put.item());
        } else if (request instanceof WriteRequest.Check check) {
            key = check.key();
        } else {
            key = request instanceof WriteRequest.UpdateItem update
                    ? update.key()
                    : ((WriteRequest.Delete) request).key();
        }
        return new ItemId(request.table(), key);
    }

    public Lock lock(LockMode mode) {
        return new Lock(table, key, mode);
    }

    /** As messages name it: {@code "orders" (customer = 'a', day = 3)}. */
    public String text(KeySchema schema) {
        String partition = schema.partition().name() + " = " + ScalarText.of(key.partition());
        return '"' + table + "\" (" + partition
                + (schema.sort() == null ? ")" : ", " + schema.sort().name() + " = " + ScalarText.of(key.sort()) + ')');
    }
}
