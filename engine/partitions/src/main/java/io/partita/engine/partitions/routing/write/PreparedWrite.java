package io.partita.engine.partitions.routing.write;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.command.Result;
import io.partita.engine.partitions.index.HiddenKeys;
import io.partita.engine.partitions.routing.lookup.Tables;
import io.partita.engine.partitions.routing.units.CapacityUnits;
import org.jspecify.annotations.Nullable;

/** A write that has been checked, with the command that does it. What it costs to make is not paid in the log. */
public record PreparedWrite(Table table, WriteRequest request, ItemCommand command) {

    /** The replica set that hosts the item. */
    public int replicaSetId() {
        return table.partitions().owner(command.storageKey()).replicaSetId();
    }

    /**
     * Checks a request against its table.
     *
     * @throws StoreException VALIDATION if the request breaks a rule of the data model or of the table
     */
    public static PreparedWrite of(Tables tables, Table table, WriteRequest request) {
        Table current = table;
        if (!fits(table, request)) {
            // The catalog of this node may be the one that lags, and this call waits for a newer one.
            tables.awaitMoves(1);
            current = tables.table(request.table());
            if (!fits(current, request)) {
                throw StoreException.schemaChanged(request.table());
            }
        }
        return new PreparedWrite(current, request, command(current, request));
    }

    /** Whether the table has the schema version that the write requires. If not, {@link #of} blocks. */
    static boolean fits(Table table, WriteRequest request) {
        long version = request.options().schemaVersion();
        return version == 0
                || version == table.schemaVersion()
                || (version == WriteOptions.WITHOUT_RULES && !GatedTables.hasRules(table.definition()));
    }

    /** The same delete as one that a stream shows as expiry. */
    public PreparedWrite asExpiry() {
        return command instanceof ItemCommand.DeleteItem delete
                ? new PreparedWrite(
                        table,
                        request,
                        new ItemCommand.DeleteItem(
                                delete.storageKey(), delete.condition(), false, delete.schemaVersion(), true))
                : this;
    }

    private static ItemCommand command(Table table, WriteRequest request) {
        WriteOptions options = request.options();
        if (options.condition() != null) {
            ConditionLimits.checkInEngine(options.condition());
        }
        Condition condition = options.condition();
        // The replica compares the version again, in the order of its log.
        long version = options.schemaVersion() != 0 ? table.schemaVersion() : 0;
        if (request instanceof WriteRequest.Put put) {
            checkReturnValues(options);
            ItemValidation.checkPut(table.definition(), put.item());
            // Encoded here, which also makes it ours: the caller cannot change what others are to read.
            Item item = ItemEncoding.decode(ItemEncoding.encode(put.item()));
            return new ItemCommand.PutItem(
                    storageKey(table.items().keyOf(put.item())),
                    item,
                    condition,
                    options.returnItemOnFailure(),
                    version);
        } else if (request instanceof WriteRequest.Delete delete) {
            checkReturnValues(options);
            KeyValidation.check(table.key(), delete.key());
            return new ItemCommand.DeleteItem(
                    storageKey(table.items().keyOf(delete.key())), condition, options.returnItemOnFailure(), version);
        } else if (request instanceof WriteRequest.Check check) {
            KeyValidation.check(table.key(), check.key());
            return new ItemCommand.CheckItem(
                    storageKey(table.items().keyOf(check.key())), condition, options.returnItemOnFailure(), version);
        } else if (request instanceof WriteRequest.UpdateItem update) {
            KeyValidation.check(table.key(), update.key());
            ItemValidation.checkUpdate(table.definition(), update.update());
            return new ItemCommand.UpdateItem(
                    storageKey(table.items().keyOf(update.key())),
                    update.key(),
                    update.update(),
                    condition,
                    options.returnItemOnFailure(),
                    version,
                    HiddenKeys.areFilledBy(update.update(), table));
        }
        throw new IllegalStateException("an unknown kind of write: " + request);
    }

    private static void checkReturnValues(WriteOptions options) {
        if (options.returnValues() != ReturnValues.NONE && options.returnValues() != ReturnValues.ALL_OLD) {
            throw StoreException.validation("ReturnValues can only be ALL_OLD or NONE");
        }
    }

    private static byte[] storageKey(byte @Nullable [] storageKey) {
        if (storageKey == null) {
            throw new IllegalStateException("a checked item without its key");
        }
        return storageKey;
    }

    public WriteResponse response(Result.Written written) {
        // The item of the request needs no decoding.
        Item after = request instanceof WriteRequest.Put put ? put.item() : written.after();
        Consumed consumed = request instanceof WriteRequest.Check
                        || (command instanceof ItemCommand.UpdateItem update
                                && update.fillsHiddenKeys()
                                && table.localIndexes().isEmpty()
                                && written.before() != null)
                ? Consumed.written(CapacityUnits.written(written.before(), after))
                : CapacityUnits.written(table, written.before(), after);
        return new WriteResponse(attributes(written), consumed, written.collectionBytes());
    }

    private @Nullable Item attributes(Result.Written written) {
        return switch (request.options().returnValues()) {
            case NONE -> null;
            case ALL_OLD -> written.before();
            case ALL_NEW -> written.after();
            case UPDATED_OLD -> touched(written.before());
            case UPDATED_NEW -> touched(written.after());
        };
    }

    /** What the update touched of the item, or null if nothing of it is there. */
    private @Nullable Item touched(@Nullable Item item) {
        if (item == null) {
            return null;
        }
        Item part = ((WriteRequest.UpdateItem) request).update().touchedPart(item);
        return part.attributes().isEmpty() ? null : part;
    }
}
