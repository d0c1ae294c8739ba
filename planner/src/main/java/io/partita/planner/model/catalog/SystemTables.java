package io.partita.planner.model.catalog;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.ReadOptions;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableSchema;
import java.util.ArrayList;
import java.util.List;

/** The tables in which Partita keeps its own definitions. Each is made with its first item. */
public final class SystemTables {
    /** Made and used by the plugin for Flyway, through SQL. */
    private static final String LOCKS = "partita_locks";

    /** The locks of FOR UPDATE and FOR SHARE. */
    public static final String ROW_LOCKS = "partita_row_locks";

    /** The checkpoints of {@code partita trigger}. */
    private static final String TRIGGERS = "partita_triggers";

    private SystemTables() {}

    /** Whether a table is one of them. */
    public static boolean contains(String table) {
        return table.equals(ViewTable.NAME)
                || table.equals(Sequences.TABLE)
                || table.equals(SampleTable.NAME)
                || table.equals(TableSchema.SYSTEM_TABLE)
                || table.equals(LOCKS)
                || table.equals(TRIGGERS)
                || table.equals(ROW_LOCKS);
    }

    /** All items, read consistently; none if the table is not there. */
    static List<Item> read(ItemStore store, String table) {
        List<Item> items = new ArrayList<>();
        Item start = null;
        try {
            do {
                ReadOptions options = ReadOptions.DEFAULT.withConsistent(true).startingAfter(start);
                Page page = store.scan(new ScanRequest(table, null, 0, 1, options));
                items.addAll(page.items());
                start = page.lastKey();
            } while (start != null);
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                return List.of();
            }
            throw failure;
        }
        return items;
    }

    /** Writes an item; false if the table has one with this key, and that may not be replaced. */
    static boolean put(ItemStore store, TableDefinition table, Item item, boolean replaces) {
        WriteOptions options =
                replaces ? WriteOptions.DEFAULT : WriteOptions.onlyIf(new Condition.NotExists(key(table)));
        try {
            store.write(new WriteRequest.Put(table.name(), item, options));
            return true;
        } catch (StoreException failure) {
            if (failure.code() == ErrorCode.RESOURCE_NOT_FOUND) {
                create(store, table);
                return put(store, table, item, replaces);
            } else if (failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED) {
                return false;
            }
            throw failure;
        }
    }

    private static void create(ItemStore store, TableDefinition table) {
        try {
            store.createTable(table);
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_IN_USE) {
                throw failure;
            }
        }
    }

    /** Deletes an item; false if there is none of this name. */
    static boolean delete(ItemStore store, TableDefinition table, String name) {
        try {
            store.write(
                    new WriteRequest.Delete(table.name(), PrimaryKey.of(AttributeValue.of(name)), ifPresent(table)));
            return true;
        } catch (StoreException failure) {
            if (isAbsent(failure)) {
                return false;
            }
            throw failure;
        }
    }

    /** The options of a write to an item that must exist. */
    static WriteOptions ifPresent(TableDefinition table) {
        return WriteOptions.onlyIf(new Condition.Exists(key(table)));
    }

    /** Whether a write with those options failed because the item does not exist. */
    static boolean isAbsent(StoreException failure) {
        return failure.code() == ErrorCode.RESOURCE_NOT_FOUND || failure.code() == ErrorCode.CONDITIONAL_CHECK_FAILED;
    }

    private static Path key(TableDefinition table) {
        return Path.of(table.key().partition().name());
    }
}
