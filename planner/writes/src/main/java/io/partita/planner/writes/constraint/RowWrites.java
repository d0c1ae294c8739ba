package io.partita.planner.writes.constraint;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.engine.api.validation.KeyValidation;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.table.MixedTimes;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates the writes of rows in a transaction: with their hidden attributes and their checks, and under a new key if they get one. */
final class RowWrites {
    private final CurrentItems items;
    private final TimeSpellings spellings;
    private final Arguments arguments;

    /** By the item that the row is now. Rows that move are under their old key until they arrive. */
    private final Map<ItemId, RowChange> changes = new LinkedHashMap<>();

    private final List<RowChange> ended = new ArrayList<>();
    private final List<RowChange> moving = new ArrayList<>();

    RowWrites(CurrentItems items, TimeSpellings spellings, Arguments arguments) {
        this.items = items;
        this.spellings = spellings;
        this.arguments = arguments;
    }

    static PrimaryKey key(SqlTable table, WriteRequest request) {
        return ItemId.of(table.definition().key(), request).key();
    }

    WriteResponse write(SqlTable table, WriteRequest request) {
        ItemId id = new ItemId(table.name(), key(table, request));
        KeyValidation.check(table.definition().key(), id.key());
        items.lock(id, LockMode.FOR_NO_KEY_UPDATE);
        Item before = items.read(id);
        Condition condition = request.options().condition();
        if (condition != null && !condition.test(before == null ? Item.EMPTY : before)) {
            // The transaction fails it as well, and notes what a SERIALIZABLE one has seen.
            return items.write(new WriteRequest.Check(table.name(), id.key(), request.options()));
        } else if (request instanceof WriteRequest.UpdateItem update) {
            return update(table, id, before, update);
        }
        RowChange change = new RowChange(table, before, request instanceof WriteRequest.Put put ? put.item() : null);
        if (before != null || condition == null) {
            items.depend(id, Watched.columns(table));
        }
        WriteResponse response = items.write(request);
        record(id, change);
        return response;
    }

    private WriteResponse update(SqlTable table, ItemId id, @Nullable Item before, WriteRequest.UpdateItem request) {
        KeySchema key = table.definition().key();
        request.update().check();
        Set<String> assigned = Watched.assigned(request.update());
        Item changed = request.update().applyTo(before == null ? key.itemOf(id.key()) : before);
        Item after = spellings.withUniqueValues(
                table,
                ConstrainedWrites.completed(table, before, changed, request.update(), arguments),
                assigned::contains);
        table.rowRules().check(after, arguments);
        RowChange change = new RowChange(table, before, after);
        // A packed key can keep its bytes when its time gets the other kind, and so another value.
        if (change.moves()
                || (before != null
                        && change.affects(
                                MixedTimes.of(table, table.primaryKey()).columns()))) {
            return move(id, change, request);
        }
        List<Update.Action> actions = new ArrayList<>(request.update().actions());
        actions.removeIf(action -> key.contains(action.path().attribute()));
        Set<String> derived = new LinkedHashSet<>(table.rowRules().packed().keySet());
        derived.addAll(table.rowRules().generated().keySet());
        if (table.entity() != null) {
            derived.addAll(table.entity().keys());
            table.entity().identity().stream()
                    .filter(name -> !key.contains(name))
                    .forEach(derived::add);
            assigned.stream().filter(Entity::isPiece).forEach(derived::add);
        }
        UniqueKey.guarded(table).forEach(unique -> derived.addAll(unique.times().columns()));
        for (String attribute : derived) {
            AttributeValue value = after.get(attribute);
            if (!Objects.equals(value, changed.get(attribute))) {
                actions.removeIf(action -> action.path().attribute().equals(attribute));
                actions.add(
                        value == null
                                ? new Update.Remove(Path.of(attribute))
                                : new Update.SetTo(Path.of(attribute), new Update.Constant(value)));
            }
        }
        items.depend(id, Watched.beside(table, assigned));
        WriteResponse response = items.write(
                new WriteRequest.UpdateItem(table.name(), id.key(), new Update(actions), request.options()));
        record(id, change);
        return response;
    }

    /** The row arrives when all others have left, so that {@code SET id = id + 1} works in any order. */
    private WriteResponse move(ItemId id, RowChange change, WriteRequest.UpdateItem request) {
        ItemValidation.checkPut(change.table().definition(), change.after());
        items.dependOnAll(id);
        items.write(new WriteRequest.Delete(id.table(), id.key(), change.table().guard(WriteOptions.DEFAULT)));
        RowChange earlier = changes.remove(id);
        moving.add(earlier == null ? change : new RowChange(change.table(), earlier.before(), change.after()));
        Item image = switch (request.options().returnValues()) {
            case NONE -> null;
            case ALL_OLD -> change.before();
            case ALL_NEW -> change.after();
            case UPDATED_OLD -> request.update().touchedPart(change.before());
            case UPDATED_NEW -> request.update().touchedPart(change.after());
        };
        return new WriteResponse(image, Consumed.NOTHING);
    }

    /** Notes a change whose write the transaction has. */
    void record(ItemId id, RowChange change) {
        RowChange earlier = changes.remove(id);
        RowChange merged = earlier == null ? change : new RowChange(change.table(), earlier.before(), change.after());
        if (merged.after() != null) {
            changes.put(id, merged);
        } else if (merged.before() != null) {
            ended.add(merged);
        }
    }

    /**
     * The changes since the last call, each row once. Rows with a new key are written now.
     *
     * @throws QueryException DUPLICATE_KEY
     */
    List<RowChange> takeChanges() {
        List<RowChange> all = new ArrayList<>(ended);
        for (RowChange wanted : moving) {
            RowChange change =
                    new RowChange(wanted.table(), wanted.before(), spellings.withKey(wanted.table(), wanted.after()));
            all.add(change);
            ItemId id = change.id(change.after());
            items.lock(id, LockMode.FOR_NO_KEY_UPDATE);
            if (items.read(id) != null) {
                throw duplicateOrConflict(change);
            }
            items.depend(id, Set.of());
            items.write(new WriteRequest.Put(
                    id.table(), change.after(), change.table().guard(WriteOptions.DEFAULT)));
            items.explain(id, () -> duplicateOrConflict(change));
        }

        all.addAll(changes.values());
        ended.clear();
        moving.clear();
        changes.clear();
        return all;
    }

    /** Two writers that move one row to the same key have a conflict, which another attempt resolves. */
    private QueryException duplicateOrConflict(RowChange move) {
        return items.isOutdated(move.id(move.before()))
                ? QueryException.of(new StoreException(
                        ErrorCode.TRANSACTION_CONFLICT,
                        "another transaction has moved a row of \""
                                + move.table().name() + "\" to the same key"))
                : WriteKeys.duplicate(move.table(), move.after());
    }
}
