package io.partita.engine.partitions.partition.items;

import io.partita.engine.api.encoding.ItemEncoding;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.table.TableSchema;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.engine.api.validation.VectorValidation;
import io.partita.engine.partitions.catalog.Table;
import io.partita.engine.partitions.command.ItemCommand;
import io.partita.engine.partitions.index.HiddenKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What a write makes of the item that it finds. */
public final class WriteEffect {
    private WriteEffect() {}

    /**
     * The item after the write, or null if there is none then. A check leaves the item as it is.
     *
     * @param before null if there is no item
     * @param isPart whether the write is a part of a transaction, which the service refuses in other words if an update gives an
     *     index key another type
     * @throws StoreException CONDITIONAL_CHECK_FAILED, or VALIDATION if the item does not allow the update or the
     *     table has another schema version or is moving
     */
    public static @Nullable Item after(ItemCommand command, Table table, @Nullable Item before, boolean isPart) {
        if (command.schemaVersion() != 0 && command.schemaVersion() != table.schemaVersion()) {
            throw StoreException.schemaChanged(table.name());
        } else if (command.schemaVersion() == 0 && isMoving(table)) {
            throw StoreException.validation("ALTER TABLE is copying the table " + table.name()
                    + "; write again when it has ended. If its client has died, the next write by SQL frees the table");
        }
        checkCondition(command, before);
        Item after = written(command, table, before, isPart);
        if (after == null || command instanceof ItemCommand.CheckItem) {
            return after;
        }
        if (command.schemaVersion() == 0
                && table.conversions().generation() > 0
                && !Arrays.equals(table.items().keyOf(after), command.storageKey())) {
            // The key has got other names since the write was checked.
            throw StoreException.schemaChanged(table.name());
        }
        for (String name : table.reserved()) {
            if (after.get(name) != null && (before == null || before.get(name) == null)) {
                throw new StoreException(
                        ErrorCode.THROTTLED,
                        "ALTER TABLE is giving a column of " + table.name() + " the name " + name
                                + "; write again when it has ended. If its client has died, repeat the ALTER TABLE");
            }
        }
        return ItemEncoding.inGeneration(after, table.conversions().generation());
    }

    private static @Nullable Item written(ItemCommand command, Table table, @Nullable Item before, boolean isPart) {
        if (command instanceof ItemCommand.PutItem put) {
            return put.item();
        } else if (command instanceof ItemCommand.UpdateItem update) {
            return updated(update, table, before, isPart);
        }
        return command instanceof ItemCommand.MergeItem merge
                ? merge.item()
                : command instanceof ItemCommand.CheckItem ? before : null;
    }

    /** Writers that know the schema wait for the change by themselves. The write of any other one would be lost with the table. */
    private static boolean isMoving(Table table) {
        String created = table.definition().tags().get(TableSchema.MOVING);
        return created != null && created.equals(Long.toString(table.created().toEpochMilli()));
    }

    private static void checkCondition(ItemCommand command, @Nullable Item before) {
        Condition condition = command.condition();
        if (condition != null && !condition.test(before == null ? Item.EMPTY : before)) {
            throw StoreException.conditionFailed(command.returnItemOnFailure() ? before : null);
        }
    }

    private static @Nullable Item updated(
            ItemCommand.UpdateItem update, Table table, @Nullable Item before, boolean isPart) {
        if (before == null && !update.update().creates()) {
            return null;
        }
        Item filled = update.fillsHiddenKeys() && before != null ? HiddenKeys.added(update.update(), before) : null;
        if (filled != null) {
            return filled;
        }
        Item after = update.update().applyTo(before == null ? table.key().itemOf(update.key()) : before);
        if (isPart) {
            ItemValidation.checkIndexKeyTypes(table.definition(), after);
        }
        ItemValidation.checkUpdated(table.definition(), after);
        VectorValidation.checkUpdated(table.definition(), after, update.update());
        return ItemEncoding.withBytes(after);
    }
}
