package io.partita.planner.writes.constraint;

import io.partita.engine.api.Capabilities;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.ReturnValues;
import io.partita.engine.api.request.TransactionLimit;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.catalog.constraint.TableConstraint;
import io.partita.planner.catalog.table.SqlTable;
import io.partita.planner.plans.WritePlan;
import io.partita.planner.queries.read.context.ReadContext;
import io.partita.planner.values.error.QueryException;
import io.partita.planner.writes.send.BulkWrites;
import io.partita.planner.writes.transaction.CurrentItems;
import io.partita.planner.writes.transaction.atomic.AtomicStatement;
import io.partita.planner.writes.transaction.atomic.OwnedItems;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the constraints of a statement that its draft undoes if one row fails. It checks a set of rows in memory, and sends them with their guards as
 * independent writes. For one execution.
 */
final class RowSets {
    private static final int FIRST_ROWS = 500;
    private static final int ITEMS_OF_A_CONSTRAINT = 4;
    private static final long SET_BYTES = 2 << 20;

    private final SqlTable table;
    private final Relatives relatives;
    private final AtomicStatement atomic;
    private final Function<CurrentItems, Enforcement> enforcements;
    private final ItemStore store;
    private final BulkWrites sender;
    private final IndexedPlaces indexed;
    private final boolean hasChildren;
    private int size;
    private long sentBytes;

    RowSets(
            WritePlan plan,
            Relatives relatives,
            AtomicStatement atomic,
            Function<CurrentItems, Enforcement> enforcements,
            ReadContext context) {
        this.table = plan.table();
        this.relatives = relatives;
        this.atomic = atomic;
        this.enforcements = enforcements;
        this.store = context.store();
        this.sender = new BulkWrites(context);
        this.indexed = new IndexedPlaces(table, store);
        this.hasChildren = ReferenceChecks.hasChildren(table);
        this.size = plan.failsOnDuplicates() ? Capabilities.WRITES_PER_SYNC : FIRST_ROWS;
    }

    /** How many rows the next set should have. Only the rows so far show how large those are that updates and deletes meet. */
    int size() {
        return Math.min(
                size,
                TransactionLimit.PARTITA.items()
                        / (1
                                + ITEMS_OF_A_CONSTRAINT
                                        * table.rules().constraints().size()));
    }

    private void adapt(int rows, long bytes) {
        size = (int) Math.min(Capabilities.WRITES_PER_SYNC, 1 + SET_BYTES * rows / (bytes + 1));
    }

    /** Returns null, and has written nothing, if the rows need a transaction: to take another table, or to find the row that breaks a constraint. */
    @Nullable
    List<WriteOutcome> write(List<WriteRequest> rows) {
        if (!hasChildren && rows.stream().allMatch(WriteRequest.Delete.class::isInstance)) {
            return delete(rows);
        }
        List<WriteOutcome> outcomes = tryInMemory(enforcement -> {
            List<WriteOutcome> each = enforcement.writeEach(rows);
            enforcement.finish();
            return each;
        });
        if (outcomes != null) {
            adapt(rows.size(), sentBytes);
        }
        return outcomes;
    }

    /** The same for any work that finishes its enforcement. */
    <T> @Nullable T tryInMemory(Function<Enforcement, T> work) {
        OwnedItems items = atomic.ownedItems();
        T result;
        try {
            result = work.apply(enforcements.apply(items));
        } catch (OwnedItems.NeedsTransaction | QueryException | StoreException unusual) {
            return null;
        }
        send(items);
        sentBytes = items.bytes();
        return result;
    }

    /** No constraint can refuse such deletes, so they go first, and return the rows whose guards and links have to follow. */
    private List<WriteOutcome> delete(List<WriteRequest> rows) {
        List<WriteOutcome> outcomes = store.writeEach(rows.stream()
                .map(row -> row.with(row.options().returning(ReturnValues.ALL_OLD)))
                .toList());
        OwnedItems items = atomic.ownedItems();
        Enforcement enforcement = enforcements.apply(items);
        Predicate<Item> leavesNothing = leavesNothing();
        List<WriteOutcome> answers = new ArrayList<>(outcomes);
        long bytes = 0;
        for (int i = 0; i < rows.size(); i++) {
            if (outcomes.get(i) instanceof WriteOutcome.Done done
                    && done.response().attributes() != null) {
                Item row = done.response().attributes();
                bytes += row.sizeBytes();
                if (!leavesNothing.test(row)) {
                    RowChange change = new RowChange(table, row, null);
                    enforcement.add(change.id(row), change);
                }
                if (rows.get(i).options().returnValues() == ReturnValues.NONE) {
                    answers.set(
                            i,
                            new WriteOutcome.Done(
                                    new WriteResponse(null, done.response().consumed())));
                }
            }
        }
        enforcement.finish();
        send(items);
        adapt(rows.size(), bytes);
        return answers;
    }

    /** Tests whether indexes answer for all guards and links of a row. */
    private Predicate<Item> leavesNothing() {
        Stream<Predicate<Item>> guards = UniqueKey.guarded(table)
                .map(key -> row -> indexed.covers(key.constraint(), key.parts().known(row)));
        Stream<Predicate<Item>> links = table.rules().all(TableConstraint.ForeignKey.class).stream()
                .filter(key -> key.isEnforced() && key.hasLinks())
                .map(key -> relatives.from(table, key))
                .map(reference -> row -> indexed.covers(reference.key(), reference.valuesOfChild(row)));
        return Stream.concat(guards, links).reduce(row -> true, Predicate::and);
    }

    private void send(OwnedItems items) {
        for (List<WriteRequest> ofTable : items.writes()) {
            for (StoreException refusal : sender.send(
                    ofTable.stream().filter(write -> !indexed.isIdle(write)).toList())) {
                if (refusal != null) {
                    throw QueryException.of(refusal);
                }
            }
        }
    }
}
