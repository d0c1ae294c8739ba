package io.partita.shell.trigger;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.NumberValue;
import io.partita.engine.api.item.AttributeValue.StringValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.system.SystemTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An item of the table {@code partita_triggers}, which only its owner changes. Every request is an UpdateItem, so a trigger needs no other
 * permission on items.
 *
 * @param owner names this process
 */
record OwnedItem(ItemStore store, String id, AttributeValue owner) {
    static final String TABLE = SystemTable.TRIGGERS.tableName();
    static final String OWNER = "owner";

    /** Another item, whose id begins with that of this one. */
    OwnedItem below(String name) {
        return new OwnedItem(store, id + "/" + name, owner);
    }

    /**
     * Makes this process the owner, and returns the item, which may be new.
     *
     * @throws StoreException CONDITIONAL_CHECK_FAILED
     */
    Item claim(@Nullable Condition condition, Update.Action... actions) {
        List<Update.Action> all = new ArrayList<>(List.of(actions));
        all.add(set(OWNER, owner));
        return Objects.requireNonNull(SystemTable.TRIGGERS
                .write(store, update(all, new WriteOptions(condition, ReturnValues.ALL_NEW, false)))
                .attributes());
    }

    /** @throws StoreException CONDITIONAL_CHECK_FAILED after another process has claimed the item */
    void write(Update.Action... actions) {
        store.write(update(List.of(actions), WriteOptions.onlyIf(isOwned())));
    }

    /** Reads the item by an update that changes nothing. */
    Item read() {
        WriteRequest nothing = update(
                List.of(new Update.Remove(Path.of("nothing"))), WriteOptions.DEFAULT.returning(ReturnValues.ALL_NEW));
        return Objects.requireNonNullElse(store.write(nothing).attributes(), Item.of(Map.of()));
    }

    Condition isOwned() {
        return Condition.equal(Path.of(OWNER), owner);
    }

    private WriteRequest update(List<Update.Action> actions, WriteOptions options) {
        return new WriteRequest.UpdateItem(TABLE, PrimaryKey.of(AttributeValue.of(id)), new Update(actions), options);
    }

    static Update.Action set(String attribute, AttributeValue value) {
        return new Update.SetTo(Path.of(attribute), new Update.Constant(value));
    }

    static @Nullable String text(Item item, String attribute) {
        return item.get(attribute) instanceof StringValue text ? text.value() : null;
    }

    /** The time of an attribute with milliseconds; 1970 if it is missing. */
    static Instant time(Item item, String attribute) {
        return Instant.ofEpochMilli(
                item.get(attribute) instanceof NumberValue millis
                        ? millis.value().longValue()
                        : 0);
    }
}
