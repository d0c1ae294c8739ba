package io.partita.planner.writes.transaction.item;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.engine.api.validation.KeyValidation;
import org.jspecify.annotations.Nullable;

/** A write as the store would do it, done to an item in memory. */
public final class WriteEvaluation {
    private final TableDefinition table;
    private final WriteRequest request;

    /**
     * Checks a write.
     *
     * @throws StoreException VALIDATION if the request is wrong whatever the item is
     */
    public WriteEvaluation(TableDefinition table, WriteRequest request) {
        this.table = table;
        this.request = request;
        Condition condition = request.options().condition();
        if (condition != null) {
            ConditionLimits.checkInEngine(condition);
        }
        if (request instanceof WriteRequest.Put put) {
            ItemValidation.checkPut(table, put.item());
        } else {
            KeyValidation.check(table.key(), key());
        }
        if (request instanceof WriteRequest.UpdateItem update) {
            ItemValidation.checkUpdate(table, update.update());
        }
    }

    public PrimaryKey key() {
        return ItemId.of(table.key(), request).key();
    }

    /** Whether it matters to the write what the item is. */
    public boolean needsItem() {
        return request.options().condition() != null
                || request.options().returnValues() != ReturnValues.NONE
                || request instanceof WriteRequest.UpdateItem;
    }

    public boolean isConditionTrue(@Nullable Item before) {
        Condition condition = request.options().condition();
        return condition == null || condition.test(before == null ? Item.EMPTY : before);
    }

    /**
     * The item after the write, or null if there is none then.
     *
     * @throws StoreException VALIDATION if the write does not fit the item
     */
    public @Nullable Item after(@Nullable Item before) {
        if (request instanceof WriteRequest.Put put) {
            return put.item();
        } else if (request instanceof WriteRequest.UpdateItem update) {
            if (before == null && !update.update().creates()) {
                return null;
            }
            Item after = update.update().applyTo(before == null ? table.key().itemOf(update.key()) : before);
            ItemValidation.checkUpdated(table, after);
            return after;
        }
        return request instanceof WriteRequest.Check ? before : null;
    }

    /** What the caller asked to have returned. */
    public @Nullable Item returned(@Nullable Item before, @Nullable Item after) {
        return switch (request.options().returnValues()) {
            case NONE -> null;
            case ALL_OLD -> before;
            case ALL_NEW -> after;
            case UPDATED_OLD -> touched(before);
            case UPDATED_NEW -> touched(after);
        };
    }

    private @Nullable Item touched(@Nullable Item item) {
        if (item == null || !(request instanceof WriteRequest.UpdateItem update)) {
            return null;
        }
        Item part = update.update().touchedPart(item);
        return part.attributes().isEmpty() ? null : part;
    }

    /** The attributes that decide what the write does. */
    public SeenAttributes used() {
        return SeenAttributes.of(NamedAttributes.of(
                request.options().condition(),
                request instanceof WriteRequest.UpdateItem update ? update.update() : null));
    }

    /** The attributes of which the caller learns the values. */
    SeenAttributes shown() {
        return switch (request.options().returnValues()) {
            case NONE -> SeenAttributes.NONE;
            case ALL_OLD, ALL_NEW -> SeenAttributes.ALL;
            case UPDATED_OLD, UPDATED_NEW -> used();
        };
    }
}
