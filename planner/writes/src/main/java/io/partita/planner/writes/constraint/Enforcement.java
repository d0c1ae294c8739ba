package io.partita.planner.writes.constraint;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.catalog.column.RowDefaults;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.expression.Arguments;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.request.UpdateFailures;
import io.partita.planner.writes.send.WriteKeys;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The writes of one statement, or of some entries of a batch, in a transaction. Most constraints are checked when they end. For one thread. */
final class Enforcement {
    private final SqlTable table;
    private final WritePlan.ConflictTarget target;
    private final CurrentItems items;
    private final RowWrites rows;
    private final UniqueValues uniques;
    private final ForeignKeys foreignKeys;
    private final TimeSpellings spellings;
    private final Arguments arguments;
    private final boolean takesValuesAtOnce;
    private final boolean failsOnDuplicates;
    private final boolean checksColumns;
    private final Execution execution;

    Enforcement(
            WritePlan plan,
            CurrentItems items,
            Relatives relatives,
            Function<SqlTable, RowDefaults> defaults,
            ReadContext context,
            long write) {
        this(
                new Target(plan.table(), plan.conflictTarget(), plan.failsOnDuplicates(), Watched.checksColumns(plan)),
                items,
                relatives,
                defaults,
                context,
                write);
    }

    /** The table of {@link #writeEach}, what a conflict with another row means, and whether updates need {@link StoredColumns}. */
    record Target(
            SqlTable table, WritePlan.ConflictTarget conflicts, boolean failsOnDuplicates, boolean checksColumns) {}

    Enforcement(
            Target written,
            CurrentItems items,
            Relatives relatives,
            Function<SqlTable, RowDefaults> defaults,
            ReadContext context,
            long write) {
        this.table = written.table();
        this.target = written.conflicts();
        this.failsOnDuplicates = written.failsOnDuplicates();
        this.checksColumns = written.checksColumns();
        this.items = items;
        this.arguments = context.arguments();
        this.execution = context.execution();
        // The spelling of a unique time depends on the rows before it.
        this.takesValuesAtOnce = written.failsOnDuplicates()
                && UniqueKey.guarded(table).anyMatch(key -> !key.times().isEmpty());
        this.spellings = new TimeSpellings(items, context);
        this.rows = new RowWrites(items, spellings, arguments);
        this.uniques = new UniqueValues(items, spellings, arguments, relatives::isStrict, write);
        this.foreignKeys = new ForeignKeys(items, relatives, rows, defaults, arguments, write);
    }

    /**
     * Evaluates writes of the plan's table in their order.
     *
     * @throws QueryException if one breaks a constraint; the caller takes all of them back
     */
    List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        fetch(requests);
        List<WriteOutcome> outcomes = new ArrayList<>(requests.size());
        for (WriteRequest request : requests) {
            try {
                outcomes.add(new WriteOutcome.Done(write(spelt(request))));
            } catch (StoreException failure) {
                if (failure.code() != ErrorCode.CONDITIONAL_CHECK_FAILED) {
                    throw UpdateFailures.of(failure, request);
                }
                outcomes.add(new WriteOutcome.Failed(failure));
            }
        }
        return outcomes;
    }

    private void fetch(List<WriteRequest> requests) {
        List<PrimaryKey> keys = new ArrayList<>();
        List<Item> newRows = new ArrayList<>();
        for (WriteRequest request : requests) {
            keys.add(RowWrites.key(table, request));
            if (request instanceof WriteRequest.Put put) {
                newRows.add(put.item());
            }
        }
        newRows.forEach(
                row -> TimeSpellings.otherPlaces(table, row, arguments).forEach(place -> keys.add(place.key())));
        if (items.locksWrites() && requests.stream().anyMatch(WriteRequest.Delete.class::isInstance)) {
            foreignKeys.awaitChildren(table);
        }
        items.lock(requests.stream()
                .filter(request -> request instanceof WriteRequest.Delete && ReferenceChecks.hasChildren(table))
                .map(request -> ItemId.of(table.definition().key(), request).lock(LockMode.FOR_UPDATE)));
        items.lock(keys.stream().map(key -> new Lock(table.name(), key, LockMode.FOR_NO_KEY_UPDATE)));
        items.fetch(table.name(), table.definition().key(), keys);
        if (requests.size() > 1) {
            uniques.fetch(table, newRows);
        }
    }

    private WriteRequest spelt(WriteRequest request) {
        if (!(request instanceof WriteRequest.Put put)) {
            return request;
        }
        Item row = spellings.withUniqueValues(table, spellings.withKey(table, put.item()), column -> true);
        WriteRequest spelt = new WriteRequest.Put(put.table(), row, put.options());
        if (failsOnDuplicates
                && table.hasSeveralKeys()
                && !RowWrites.key(table, spelt).equals(RowWrites.key(table, put))) {
            // Only here is the spelling of the stored key known.
            throw WriteKeys.duplicate(table, row);
        }
        return spelt;
    }

    /** ON CONFLICT sees the unique values of the rows before, and finds a conflict as a failed condition with the row that it met. */
    private WriteResponse write(WriteRequest request) {
        boolean hasTarget = !target.uniques().isEmpty();
        if (hasTarget && request instanceof WriteRequest.Put put) {
            Item sameKey = items.read(new ItemId(table.name(), RowWrites.key(table, put)));
            Item met =
                    sameKey != null && target.isKey() ? sameKey : uniques.holder(table, target.uniques(), put.item());
            if (met != null) {
                throw StoreException.conditionFailed(met);
            } else if (sameKey != null) {
                throw WriteKeys.duplicate(table, put.item());
            }
        }
        WriteResponse response = rows.write(table, request);
        if (checksColumns && request instanceof WriteRequest.UpdateItem update) {
            checkColumns(update);
        }
        if (hasTarget || takesValuesAtOnce) {
            followChanges();
        }
        return response;
    }

    private void checkColumns(WriteRequest.UpdateItem update) {
        ItemId id = new ItemId(table.name(), update.key());
        Item row = items.read(id);
        if (row != null) {
            StoredColumns.check(table, row, Watched.assigned(update.update())::contains, arguments);
        }
    }

    /** Takes a change that the caller has evaluated, and has written to the transaction. */
    void add(ItemId id, RowChange change) {
        rows.record(id, change);
    }

    ForeignKeys foreignKeys() {
        return foreignKeys;
    }

    private void followChanges() {
        for (List<RowChange> changes = rows.takeChanges(); !changes.isEmpty(); changes = rows.takeChanges()) {
            uniques.follow(changes);
            foreignKeys.follow(changes);
        }
    }

    /**
     * Writes what the rows entail, and checks the constraints.
     *
     * @throws QueryException if one is broken; the caller takes everything back
     */
    void finish() {
        followChanges();
        foreignKeys.finish();
        execution.addCapacity(items.takeConsumed());
    }
}
