package io.partita.planner.writes.constraint;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.ConditionLimits;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.gate.GatedTables;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.ItemSize;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.planner.catalog.constraint.KeyPart;
import io.partita.planner.catalog.constraint.KeyParts;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.constraint.TableRules;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.catalog.table.TableKeys;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.PackedSqlValues;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.MergedWrite;
import io.partita.planner.writes.transaction.item.WriteEvaluation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One write of the protocol to a table with rules, evaluated on its row as that was read. It keeps the client's condition and update, so
 * the store words its answer, and concurrent writes to other attributes do not disturb it.
 */
public final class ClientWrite {

    private final SqlTable table;
    private final WriteRequest asked;
    private final boolean isStrict;
    private final @Nullable Item before;
    private @Nullable Item after;

    /** The attributes to which the rules give other values than the client, with null for none. */
    private final Map<String, @Nullable AttributeValue> derived = new TreeMap<>();

    /** Whether an action of a foreign key has changed the row again, so that the store gets another write. */
    private boolean isMerged;

    /**
     * Evaluates a {@linkplain #isValid valid} write.
     *
     * @throws StoreException what the store would answer for this row
     */
    ClientWrite(SqlTable table, WriteRequest asked, @Nullable Item before, boolean isPart) {
        this.table = table;
        this.asked = asked;
        this.before = before;
        this.isStrict = GatedTables.isStrict(table.definition());
        Condition condition = asked.options().condition();
        if (condition != null && !condition.test(before == null ? Item.EMPTY : before)) {
            throw StoreException.conditionFailed(asked.options().returnItemOnFailure() ? before : null);
        }
        this.after = asked instanceof WriteRequest.Put put
                ? put.item()
                : asked instanceof WriteRequest.Check ? before : null;
        if (asked instanceof WriteRequest.UpdateItem update
                && (before != null || update.update().creates())) {
            after = update.update()
                    .applyTo(before == null ? table.definition().key().itemOf(update.key()) : before);
            if (isPart) {
                ItemValidation.checkIndexKeyTypes(table.definition(), after);
            }
            ItemValidation.checkUpdated(table.definition(), after);
        }
    }

    /** Whether the rules of a table add anything to its writes. Otherwise they need no read. */
    public static boolean isNeeded(SqlTable table) {
        TableRules rules = table.rules();
        return GatedTables.isStrict(table.definition())
                || rules.needGuards()
                || !rules.referrers().isEmpty()
                || !rules.packed().isEmpty()
                || !table.rowRules().generated().isEmpty();
    }

    /** Whether a write fits its table. The store refuses any other one, whatever the row is. */
    public static boolean isValid(SqlTable table, WriteRequest write) {
        try {
            WriteEvaluation unused = new WriteEvaluation(table.definition(), write);
            return true;
        } catch (StoreException invalid) {
            return false;
        }
    }

    ItemId id() {
        return new ItemId(table.name(), RowWrites.key(table, asked));
    }

    RowChange change() {
        return new RowChange(table, before, after);
    }

    /**
     * Gives the row its hidden attributes. A table with {@code constraints = 'always'} also checks it.
     *
     * @throws QueryException if such a table refuses the row
     */
    void complete(Arguments arguments) {
        Item given = after;
        if (given == null) {
            return;
        }
        Map<String, AttributeValue> row = completed(given);
        Set<String> names = new HashSet<>(row.keySet());
        names.addAll(given.attributes().keySet());
        names.removeIf(name -> Objects.equals(row.get(name), given.get(name)));
        for (String name : names) {
            if (!table.definition().key().contains(name)) {
                derived.put(name, row.get(name));
            } else if (isStrict
                    && (before == null
                            || TableKeys.placing(table).stream()
                                    .anyMatch(column -> !Objects.equals(before.get(column), row.get(column))))) {
                throw StoreException.validation("One or more parameter values were invalid: The key attribute " + name
                        + " is made of "
                        + (Hidden.isName(name)
                                ? String.join(
                                        ", ", table.rules().packed().get(name).parts())
                                : "other columns")
                        + ", and the item has other values in them. Use SQL to insert such a row or to change its key");
            } else {
                row.put(name, given.get(name));
            }
        }
        after = Item.of(row);
        if (!isStrict && after.sizeBytes() > ItemSize.MAX_ITEM_BYTES) {
            after = withoutChangedIndexKeys(after);
        } else if (isStrict) {
            Set<String> assigned = before != null && asked instanceof WriteRequest.UpdateItem update
                    ? Watched.assigned(update.update())
                    : null;
            StoredColumns.check(
                    table,
                    after,
                    column -> assigned == null || assigned.contains(column) || derived.containsKey(column),
                    arguments);
            table.rowRules().check(after, arguments);
        }
    }

    /** An item that has no room for the hidden keys of indexes is still stored. */
    private Item withoutChangedIndexKeys(Item full) {
        derived.replaceAll((name, value) -> Hidden.isName(name) ? null : value);
        Map<String, AttributeValue> row = new HashMap<>(full.attributes());
        row.keySet().removeIf(name -> Hidden.isName(name) && derived.containsKey(name));
        return Item.of(row);
    }

    private Map<String, AttributeValue> completed(Item given) {
        RowRules rules = table.rowRules();
        try {
            return new HashMap<>(
                    rules.complete(rules.withoutGenerated(given, before)).attributes());
        } catch (QueryException failedExpression) {
            if (isStrict) {
                throw failedExpression;
            }
            Map<String, AttributeValue> row = new HashMap<>(given.attributes());
            rules.generated()
                    .forEach((column, value) ->
                            row.compute(column, (name, old) -> KeyParts.orNull(value, given, KeyPart.arguments())));
            Item generated = Item.of(new HashMap<>(row));
            rules.packed()
                    .forEach((attribute, key) -> row.compute(
                            attribute,
                            (name, old) -> Optional.ofNullable(key.stored(generated))
                                    .map(PackedSqlValues::of)
                                    .orElse(null)));
            return row;
        }
    }

    /** The attributes of the stored row on which the rules' part of the write depends. */
    Set<String> inputs() {
        Set<String> watched = Watched.columns(table);
        Set<String> inputs = new TreeSet<>(watched);
        if (asked instanceof WriteRequest.UpdateItem update) {
            for (Update.Action action : update.update().actions()) {
                String column = action.path().attribute();
                boolean isConstant = action instanceof Update.SetTo set && set.value() instanceof Update.Constant;
                if (!isConstant
                        && (watched.contains(column)
                                || (isStrict && table.column(column).isPresent()))) {
                    inputs.addAll(NamedAttributes.of(new Update(List.of(action))));
                }
            }
        }
        return inputs;
    }

    /** The write with what the rules derive. */
    WriteRequest request() {
        WriteOptions options = table.guard(asked.options());
        if (asked instanceof WriteRequest.Put) {
            return new WriteRequest.Put(table.name(), after, options);
        } else if (asked instanceof WriteRequest.UpdateItem update && !derived.isEmpty()) {
            List<Update.Action> actions = new ArrayList<>(update.update().actions());
            actions.removeIf(action -> derived.containsKey(action.path().attribute()));
            derived.forEach((name, value) -> actions.add(
                    value == null
                            ? new Update.Remove(Path.of(name))
                            : new Update.SetTo(Path.of(name), new Update.Constant(value))));
            return new WriteRequest.UpdateItem(table.name(), update.key(), new Update(actions), options);
        }
        return asked.on(table.name(), options);
    }

    /** The same on condition that its {@link #inputs} are as they were read. */
    WriteRequest conditionalRequest() {
        WriteRequest request = request();
        Set<String> inputs = inputs();
        Condition own = asked.options().condition();
        Condition condition = MergedWrite.asRead(table.definition().key(), before, inputs);
        if (own != null) {
            condition = new Condition.And(List.of(own, condition));
            try {
                ConditionLimits.check(condition, "ConditionExpression");
            } catch (StoreException tooLong) {
                inputs.addAll(NamedAttributes.of(own));
                condition = MergedWrite.asRead(table.definition().key(), before, inputs);
            }
        }
        return request.with(
                table.guard(new WriteOptions(condition, asked.options().returnValues(), false)));
    }

    void markMerged() {
        isMerged = true;
    }

    boolean isMerged() {
        return isMerged;
    }

    /** The attributes that the client gets, given those that the store has returned. */
    public @Nullable Item returned(@Nullable Item stored) {
        ReturnValues wanted = asked.options().returnValues();
        if (isMerged) {
            return new WriteEvaluation(table.definition(), asked).returned(before, after);
        } else if (stored == null || (wanted != ReturnValues.UPDATED_OLD && wanted != ReturnValues.UPDATED_NEW)) {
            return stored;
        }
        Map<String, AttributeValue> own = new HashMap<>(stored.attributes());
        own.keySet().retainAll(Watched.assigned(((WriteRequest.UpdateItem) asked).update()));
        return own.isEmpty() ? null : Item.of(own);
    }
}
