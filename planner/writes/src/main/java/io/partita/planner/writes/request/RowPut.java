package io.partita.planner.writes.request;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.expression.Path;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.AttributeValue.MapValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.WriteOptions;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.planner.catalog.constraint.RowRules;
import io.partita.planner.catalog.entity.Entity;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.plans.WritePlan.Conflict;
import io.partita.planner.plans.WritePlan.ConflictUpdate;
import io.partita.planner.plans.WritePlan.Image;
import io.partita.planner.values.error.LargeRows;
import io.partita.planner.values.error.QueryErrorCode;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.expression.Scalar;
import io.partita.planner.values.expression.StoredValue;
import io.partita.planner.values.expression.Truth;
import io.partita.planner.values.row.Hidden;
import io.partita.planner.values.row.Row;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.send.PendingWrite;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.send.Written;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** INSERT, UPSERT and REPLACE of one row: one request, and of a row that is there another one to update it. */
public final class RowPut {
    private final WritePlan.Put put;
    private final Arguments arguments;
    private final WriteOptions options;
    private final IdentityValues numbers;

    /** Null if the statement may write a row twice, or has only one. */
    private @Nullable UpsertedRows affected;

    public RowPut(WritePlan.Put put, Arguments arguments, IdentityValues numbers) {
        this.numbers = numbers;
        this.put = put;
        this.arguments = arguments;

        WriteOptions conditional = put.conflict() == Conflict.REPLACE
                ? WriteOptions.DEFAULT
                : WriteOptions.onlyIf(WriteKeys.notExists(put.table()));
        WriteOptions returning = returnsOld() ? conditional.returning(ReturnValues.ALL_OLD) : conditional;
        this.options = put.table()
                .guard(new WriteOptions(
                        returning.condition(), returning.returnValues(), put.conflict() == Conflict.UPDATE));
    }

    /** Begins a statement of several rows. The caller checks and closes the result. */
    public UpsertedRows noteRows(Execution execution) {
        UpsertedRows rows = new UpsertedRows(put, execution);
        affected = rows.isChecked() ? rows : null;
        return rows;
    }

    public IdentityValues numbers() {
        return numbers;
    }

    private boolean returnsOld() {
        return put.returned() != null
                && (put.returned().image() == Image.ALL_OLD || put.returned().image() == Image.MODIFIED_OLD);
    }

    /**
     * What is to be sent for a row.
     *
     * @throws QueryException TYPE_MISMATCH or NULL_KEY if the row cannot be an item of the table
     */
    public PendingWrite prepare(Scalar row) {
        return prepare(row.evaluate(Row.EMPTY, arguments));
    }

    /** The same for the value of a row. */
    public PendingWrite prepare(@Nullable AttributeValue value) {
        if (!(value instanceof MapValue map)) {
            throw new QueryException(
                    QueryErrorCode.TYPE_MISMATCH,
                    "an item is a map, not a "
                            + (value == null ? "MISSING" : value.type().words()));
        }
        return prepare(Item.of(Hidden.without(map.entries())));
    }

    /** Prepares a row that has no hidden attributes. */
    public PendingWrite prepare(Item row) {
        Item item = Item.of(put.defaults().fill(row.attributes(), arguments, numbers));
        Entity entity = put.table().entity();
        if (entity != null) {
            item = entity.insert(typed(item), arguments);
        }
        if (put.columns() != null) {
            item = put.columns().row(item, arguments);
        }
        WriteKeys.require(put.table(), item);
        RowRules rules = put.table().rowRules();
        item = rules.generateFor(item);
        rules.check(item, arguments);
        if (entity != null) {
            entity.warnIfHidden(item, arguments);
        }
        return new PendingPut(rules.complete(item));
    }

    /** Keys are made of the values as their columns store them. */
    private Item typed(Item row) {
        Map<String, AttributeValue> attributes = new HashMap<>();
        row.attributes()
                .forEach((name, value) -> attributes.compute(
                        name,
                        (same, none) -> put.columns() == null || !Truth.isKnown(value)
                                ? value
                                : put.columns().of(name).assign(value, arguments)));
        return Item.of(attributes);
    }

    /** Two rows of an entity may make the same key, and so may a row of another entity. Neither is replaced. */
    private WriteOptions optionsFor(Item item) {
        Entity entity = put.table().entity();
        if (entity == null
                || put.conflict() != Conflict.REPLACE
                || entity.distinguishing().isEmpty()) {
            return options;
        }
        List<Condition> same = entity.distinguishing().stream()
                .map(name -> isAlike(name, item))
                .toList();
        Condition free = new Condition.Or(
                List.of(WriteKeys.notExists(put.table()), same.size() == 1 ? same.get(0) : new Condition.And(same)));
        return put.table().guard(new WriteOptions(free, options.returnValues(), false));
    }

    /** An application may have stored the input 7 as '7', or a time in another form. That is the same row. */
    private Condition isAlike(String name, Item item) {
        AttributeValue value = item.get(name);
        Condition same = WriteKeys.unchanged(name, item);
        if (value == null) {
            return same;
        }
        List<Condition> alike = new ArrayList<>(List.of(same));
        Stream.concat(
                        Stream.ofNullable(StoredValue.twin(value)),
                        put.table().entity().inAllForms(name, value, arguments).stream()
                                .skip(1))
                .forEach(other -> alike.add(Condition.equal(Path.of(name), other)));
        return alike.size() == 1 ? same : new Condition.Or(alike);
    }

    private final class PendingPut implements PendingWrite {
        private final Item item;
        private final WriteRequest request;
        private @Nullable PrimaryKey claimed;

        PendingPut(Item item) {
            this.item = item;
            this.request = new WriteRequest.Put(put.table().name(), item, optionsFor(item));
        }

        @Override
        public WriteRequest request() {
            return request;
        }

        @Override
        public Step answered(WriteOutcome outcome) {
            if (outcome instanceof WriteOutcome.Failed failed) {
                return failed(failed.failure());
            }
            claim(item);
            Item image = returnsOld() ? outcome.response().attributes() : item;
            return Step.over(new Written(1, put.returned() == null || image == null ? List.of() : List.of(image)));
        }

        private Step failed(StoreException failure) {
            SqlTable table = put.table();
            if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                throw LargeRows.of(failure, request);
            } else if (put.conflict() == Conflict.FAIL || put.conflict() == Conflict.REPLACE) {
                throw WriteKeys.duplicate(table, item).causedBy(failure);
            } else if (put.update() != null && failure.item() != null) {
                return update(put.update(), failure.item());
            }
            return Step.over(Written.NOTHING);
        }

        /** If the item is gone by the time it is to be updated, the row is inserted after all. */
        private Step update(ConflictUpdate update, Item existing) {
            Entity entity = put.table().entity();
            if (entity != null
                    && entity.distinguishing().stream()
                            .anyMatch(name -> !isAlike(name, item).test(existing))) {
                throw WriteKeys.duplicate(put.table(), item);
            }
            Arguments ofRow = arguments.with(AttributeValue.of(item.attributes()));
            GuardedWrites writes =
                    new GuardedWrites(put.table(), update.guard(), update.assignments(), put.returned(), ofRow);
            if (affected != null
                    && update.guard().conjuncts().stream().allMatch(conjunct -> conjunct.isTrue(existing, ofRow))) {
                claim(existing);
            }
            return writes.start(existing, () -> Step.on(this));
        }

        private void claim(Item row) {
            if (affected != null) {
                claimed = affected.claim(row, claimed);
            }
        }
    }
}
