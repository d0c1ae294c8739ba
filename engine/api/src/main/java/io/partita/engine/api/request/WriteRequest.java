package io.partita.engine.api.request;

import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.item.PrimaryKey;

/**
 * A write to one item: all or nothing, and linearizable with every other operation on that item. Several form a transaction in {@link
 * TransactWriteRequest}.
 */
public sealed interface WriteRequest {

    String table();

    WriteOptions options();

    /** The same write with other options. */
    default WriteRequest with(WriteOptions others) {
        return on(table(), others);
    }

    /** The same write to another table, and with other options. */
    default WriteRequest on(String name, WriteOptions others) {
        if (this instanceof Put put) {
            return new Put(name, put.item(), others);
        } else if (this instanceof UpdateItem update) {
            return new UpdateItem(name, update.key(), update.update(), others);
        } else if (this instanceof Delete delete) {
            return new Delete(name, delete.key(), others);
        }
        return new Check(name, ((Check) this).key(), others);
    }

    /** The size of the item that it puts, or of the constants that it assigns. */
    default long writtenBytes() {
        long bytes = this instanceof Put put ? put.item().sizeBytes() : 0;
        if (this instanceof UpdateItem update) {
            for (Update.Action action : update.update().actions()) {
                if (action instanceof Update.SetTo set && set.value() instanceof Update.Constant constant) {
                    bytes += ItemSize.of(constant.value());
                }
            }
        }
        return bytes;
    }

    /** Creates or replaces the item (PutItem). */
    record Put(String table, Item item, WriteOptions options) implements WriteRequest {}

    /** Changes the item, creating it if it is absent (UpdateItem). */
    record UpdateItem(String table, PrimaryKey key, Update update, WriteOptions options) implements WriteRequest {}

    /** Removes the item if it is there (DeleteItem). */
    record Delete(String table, PrimaryKey key, WriteOptions options) implements WriteRequest {}

    /** Changes nothing, and fails if the condition of the options is false (ConditionCheck). Only for transactions. */
    record Check(String table, PrimaryKey key, WriteOptions options) implements WriteRequest {}
}
