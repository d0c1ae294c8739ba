package io.partita.planner.catalog;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import java.util.List;

/** Reads and writes a system table that has an item for each name: the views, sequences or types. */
final class NamedItems {
    private NamedItems() {}

    /** Writes an item; false if the table has one with this key, and that may not be replaced. */
    static boolean put(ItemStore store, SystemTable table, Item item, boolean replaces) {
        WriteOptions options =
                replaces ? WriteOptions.DEFAULT : WriteOptions.onlyIf(new Condition.NotExists(key(table)));
        try {
            table.write(store, new WriteRequest.Put(table.tableName(), item, options));
            return true;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED) {
                return false;
            }
            throw failure;
        }
    }

    /** Replaces an item; false if it is gone or fails the condition. */
    static boolean replace(ItemStore store, SystemTable table, Condition unchanged, Item item) {
        try {
            store.write(new WriteRequest.Put(table.tableName(), item, WriteOptions.onlyIf(unchanged)));
            return true;
        } catch (StoreException failure) {
            if (isAbsent(failure)) {
                return false;
            }
            throw failure;
        }
    }

    /** Deletes an item; false if there is none of this name. */
    static boolean delete(ItemStore store, SystemTable table, String name) {
        try {
            store.write(new WriteRequest.Delete(
                    table.tableName(), PrimaryKey.of(AttributeValue.of(name)), ifPresent(table)));
            return true;
        } catch (StoreException failure) {
            if (isAbsent(failure)) {
                return false;
            }
            throw failure;
        }
    }

    /** Replaces an item by one of another name in one transaction; false if it fails the condition, or the new name is taken. */
    static boolean rename(ItemStore store, SystemTable table, String name, Condition unchanged, Item renamed) {
        try {
            store.transactWrite(new TransactWriteRequest(
                    List.of(
                            new WriteRequest.Delete(
                                    table.tableName(),
                                    PrimaryKey.of(AttributeValue.of(name)),
                                    WriteOptions.onlyIf(unchanged)),
                            new WriteRequest.Put(
                                    table.tableName(),
                                    renamed,
                                    WriteOptions.onlyIf(new Condition.NotExists(key(table))))),
                    null));
            return true;
        } catch (StoreException failure) {
            if (failure.reasons().stream().anyMatch(reason -> reason.failure() != null && isAbsent(reason.failure()))) {
                return false;
            }
            throw failure;
        }
    }

    /** The options of a write to an item that must exist. */
    static WriteOptions ifPresent(SystemTable table) {
        return WriteOptions.onlyIf(new Condition.Exists(key(table)));
    }

    /** Whether a write with those options failed because the item does not exist. */
    static boolean isAbsent(StoreException failure) {
        return failure.code() == ErrorCode.RESOURCE_NOT_FOUND || failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED;
    }

    private static Path key(SystemTable table) {
        return Path.of(table.partitionKey());
    }
}
