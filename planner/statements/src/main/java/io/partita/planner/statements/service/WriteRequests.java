package io.partita.planner.statements.service;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.NamedAttributes;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.statement.StatementAccess;
import io.partita.engine.api.statement.StatementAccess.Action;
import io.partita.engine.api.table.KeySchema;
import io.partita.engine.api.table.KeySchema.KeyAttribute;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.validation.ItemValidation;
import io.partita.planner.binder.partiql.KeyedWrite;
import io.partita.planner.plans.path.KeyEquality;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.predicate.AttributePaths;
import io.partita.planner.writes.request.Images;
import io.partita.planner.writes.request.UpdateTranslator;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** INSERT, UPDATE and DELETE of one item as a write of a store. */
final class WriteRequests {
    private final TableDefinition table;

    private final boolean returnItemOnFailure;

    WriteRequests(TableDefinition table, boolean returnItemOnFailure) {
        this.table = table;

        this.returnItemOnFailure = returnItemOnFailure;
    }

    /**
     * A put that fails if there is an item already.
     *
     * @throws StoreException VALIDATION
     */
    BoundWrite insert(Scalar value) {
        Map<String, AttributeValue> attributes = ((MapValue) StoreConditions.value(value)).entries();
        Item item = Item.of(attributes);
        ItemValidation.checkPut(table, item);
        Condition absent = new Condition.NotExists(partition());
        PrimaryKey key = key(item);
        return new BoundWrite(
                new WriteRequest.Put(table.name(), item, options(absent, ReturnValues.NONE)),
                key,
                access(Action.INSERT, key, attributes.keySet(), ReturnValues.NONE));
    }

    private static PrimaryKey key(KeyEquality key) {
        return new PrimaryKey(
                StoreConditions.value(key.partition()), key.sort() == null ? null : StoreConditions.value(key.sort()));
    }

    private PrimaryKey key(Item item) {
        KeySchema schema = table.key();
        AttributeValue partition = item.get(schema.partition().name());
        if (partition == null) {
            throw new IllegalStateException("the item has been checked to have its key");
        }
        KeyAttribute sort = schema.sort();
        return new PrimaryKey(partition, sort == null ? null : item.get(sort.name()));
    }

    /**
     * An update that fails if there is no item.
     *
     * @throws StoreException VALIDATION
     */
    BoundWrite update(KeyedWrite write) {
        Update update = UpdateTranslator.unconditional(write.assignments());
        ItemValidation.checkUpdate(table, update);
        ReturnValues returning = returning(write);
        PrimaryKey key = key(write.key());
        List<Condition> all = new ArrayList<>();
        all.add(new Condition.Exists(partition()));
        all.addAll(StoreConditions.of(write.key().rest()));
        Set<String> attributes = new LinkedHashSet<>(NamedAttributes.of(update));
        attributes.addAll(attributes(write));
        return new BoundWrite(
                new WriteRequest.UpdateItem(table.name(), key, update, options(new Condition.And(all), returning)),
                key,
                access(Action.UPDATE, key, attributes, returning));
    }

    /**
     * A delete, which has nothing to complain of if there is no item.
     *
     * @throws StoreException VALIDATION
     */
    BoundWrite delete(KeyedWrite write) {
        ReturnValues returning = returning(write);
        PrimaryKey key = key(write.key());
        List<Condition> rest = StoreConditions.of(write.key().rest());
        Condition condition = rest.isEmpty()
                ? null
                : new Condition.Or(List.of(new Condition.NotExists(partition()), new Condition.And(rest)));
        return new BoundWrite(
                new WriteRequest.Delete(table.name(), key, options(condition, returning)),
                key,
                access(Action.DELETE, key, attributes(write), returning));
    }

    private static Set<String> attributes(KeyedWrite write) {
        return AttributePaths.of(write.conjuncts()).attributes();
    }

    private static ReturnValues returning(KeyedWrite write) {
        return write.returned() == null ? ReturnValues.NONE : Images.of(write.returned());
    }

    private Path partition() {
        return Path.of(table.key().partition().name());
    }

    private WriteOptions options(@Nullable Condition condition, ReturnValues returning) {
        return new WriteOptions(condition, returning, returnItemOnFailure);
    }

    private StatementAccess access(Action action, PrimaryKey key, Set<String> attributes, ReturnValues returned) {
        return new StatementAccess(
                action,
                table.name(),
                null,
                List.of(),
                false,
                List.of(key.partition()),
                attributes,
                false,
                returned,
                returnItemOnFailure);
    }
}
