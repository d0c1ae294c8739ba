package io.partita.planner.execute.constraint;

import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.planner.execute.transaction.CurrentItems;
import io.partita.planner.execute.transaction.ItemId;
import io.partita.planner.execute.write.UpdateFailures;
import io.partita.planner.execute.write.WriteKeys;
import io.partita.planner.model.catalog.SqlTable;
import io.partita.planner.model.column.RowDefaults;
import io.partita.planner.model.expression.Arguments;
import io.partita.planner.model.plan.WritePlan;
import io.partita.planner.model.session.Execution;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The writes of one statement, or of some entries of a batch, in a transaction. Most constraints are checked when they end. For one thread. */
final class Enforcement {
    private final SqlTable table;
    private final WritePlan.ConflictTarget target;
    private final CurrentItems items;
    private final RowWrites rows;
    private final UniqueValues uniques;
    private final ForeignKeys foreignKeys;
    private final Execution execution;

    Enforcement(
            WritePlan plan,
            CurrentItems items,
            Relatives relatives,
            Function<SqlTable, RowDefaults> defaults,
            Arguments arguments,
            Execution execution,
            long write) {
        this.table = plan.table();
        this.target = plan.conflictTarget();
        this.items = items;
        this.rows = new RowWrites(items, arguments);
        this.uniques = new UniqueValues(items, write);
        this.foreignKeys = new ForeignKeys(items, relatives, rows, defaults, arguments, write);
        this.execution = execution;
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
                outcomes.add(new WriteOutcome.Done(write(request)));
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
        if (requests.size() > 1) {
            items.fetch(
                    table.name(),
                    table.definition().key(),
                    requests.stream()
                            .map(request -> RowWrites.key(table, request))
                            .toList());
            uniques.fetch(
                    table,
                    requests.stream()
                            .flatMap(request ->
                                    request instanceof WriteRequest.Put put ? Stream.of(put.item()) : Stream.empty())
                            .toList());
        }
    }

    /** ON CONFLICT sees the unique values of the rows before, and finds a conflict as a failed condition with the row that it met. */
    private WriteResponse write(WriteRequest request) {
        if (target.uniques().isEmpty()) {
            return rows.write(table, request);
        } else if (request instanceof WriteRequest.Put put) {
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
        followChanges();
        return response;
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
