package io.partita.planner.writes.transaction.atomic;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.gate.GuardOwners;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.writes.transaction.OwnedTables;
import io.partita.planner.writes.transaction.PagePosition;
import io.partita.planner.writes.transaction.RoutedReads;
import io.partita.planner.writes.transaction.Transaction;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.StoredItems;
import io.partita.planner.writes.transaction.item.WriteEvaluation;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The store of the definitions and large statements of a transaction, which write straight into its draft. It takes each table before the first
 * change, and shows the other tables with the transaction's items. One thread at a time writes.
 */
public final class PartsStore extends RoutedReads {
    private final ItemStore shared;
    private final Transaction transaction;
    private final OwnedTables owned;

    /** @param shared the store of all clients */
    public PartsStore(ItemStore draft, ItemStore shared, Transaction transaction, OwnedTables owned) {
        super(draft);
        this.shared = shared;
        this.transaction = transaction;
        this.owned = owned;
    }

    /** A range goes on where it has begun, also if its table was taken since. */
    @Override
    protected @Nullable ItemStore route(String table, @Nullable Item start) {
        Transaction.Parts parts = transaction.parts();
        return parts != null
                        && (start == null
                                ? transaction.items().writes(table) && !transaction.owns(table)
                                : start instanceof PagePosition)
                ? parts.forChecks()
                : null;
    }

    /** Only a part that has changed nothing asks, and {@link #evaluate} says why its reads stay true. */
    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        return request.reads().stream().map(this::get).toList();
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return admit(List.of(request)) ? super.write(request) : new WriteResponse(null, Consumed.NOTHING);
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return Pending.refused();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        takeAll(writes);
        return super.writeEach(writes);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        takeAll(request.writes());
        return super.batchWrite(request);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        takeAll(request.writes());
        return super.transactWrite(request);
    }

    private void takeAll(List<WriteRequest> writes) {
        writes.stream().map(WriteRequest::table).distinct().forEach(owned::take);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        if (admit(request.writes())) {
            return super.commit(request);
        }
        List<WriteRequest> own = request.writes().stream()
                .filter(write -> isOfDraft(write.table()))
                .toList();
        try {
            return own.isEmpty() ? Consumed.NOTHING : super.commit(new TransactWriteRequest(own, request.token()));
        } catch (StoreException failure) {
            Iterator<StoreException.Reason> reasons = failure.reasons().iterator();
            throw failure.reasons().size() != own.size()
                    ? failure
                    : StoreException.cancelled(request.writes().stream()
                            .map(write -> isOfDraft(write.table()) ? reasons.next() : StoreException.Reason.NONE)
                            .toList());
        }
    }

    private boolean isOfDraft(String table) {
        return transaction.owns(table) || SystemTable.isShared(table);
    }

    /**
     * Takes the tables that writes change, and evaluates the checks of other tables. Returns whether all writes are for the draft. The stamp of a deleted
     * parent stays if the user may not take its children, which does no harm.
     */
    private boolean admit(List<WriteRequest> writes) {
        if (writes.stream().map(WriteRequest::table).distinct().allMatch(this::isOfDraft)) {
            return true;
        }
        writes.stream()
                .filter(write -> !(write instanceof WriteRequest.Check))
                .collect(Collectors.toMap(
                        WriteRequest::table,
                        WriteRequest.Delete.class::isInstance,
                        Boolean::logicalAnd,
                        LinkedHashMap::new))
                .forEach((table, onlyDeletes) -> {
                    if (!isOfDraft(table)
                            && (!onlyDeletes || !GuardOwners.isGuardTable(table) || owned.mayTake(table))) {
                        owned.take(table);
                    }
                });
        evaluate(writes);
        return writes.stream().allMatch(write -> isOfDraft(write.table()));
    }

    /**
     * Checks the parents that are not in the draft. The commit need not check them again: a client that deletes a parent has to write the guard
     * table of its children, which the draft owns. Nor can a client add a child to a parent that the draft owns, so stamps need no check.
     */
    private void evaluate(List<WriteRequest> writes) {
        Map<ItemId, WriteRequest> checks = new LinkedHashMap<>();
        for (WriteRequest write : writes) {
            if (write instanceof WriteRequest.Check check
                    && !isOfDraft(check.table())
                    && !GuardOwners.isGuardTable(check.table())) {
                checks.put(new ItemId(check.table(), check.key()), check);
            }
        }
        transaction.current().lock(checks.keySet().stream().map(id -> id.lock(LockMode.FOR_KEY_SHARE)));
        StoredItems stored = new StoredItems(this);
        stored.fetch(
                checks.keySet(),
                table -> transaction.items().tables().current(table).key());
        Set<WriteRequest> failed = new HashSet<>();
        checks.forEach((id, check) -> {
            if (!new WriteEvaluation(transaction.items().tables().current(id.table()), check)
                    .isConditionTrue(stored.take(id))) {
                failed.add(check);
            }
        });
        if (!failed.isEmpty()) {
            throw StoreException.cancelled(writes.stream()
                    .map(write -> failed.contains(write)
                            ? new StoreException.Reason(StoreException.conditionFailed(null))
                            : StoreException.Reason.NONE)
                    .toList());
        }
    }

    /** Any other statement changes a table only to repair its record, which belongs to no transaction. */
    @Override
    public TableDescription updateTable(TableUpdate update) {
        if (transaction.parts() == null && !transaction.owns(update.table())) {
            return shared.updateTable(update);
        }
        owned.take(update.table());
        return super.updateTable(update);
    }

    @Override
    public void deleteTable(String table) {
        owned.take(table);
        super.deleteTable(table);
    }
}
