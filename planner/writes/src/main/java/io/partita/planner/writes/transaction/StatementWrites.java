package io.partita.planner.writes.transaction;

import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.planner.writes.transaction.item.ItemId;
import io.partita.planner.writes.transaction.item.SeenAttributes;
import io.partita.planner.writes.transaction.item.StatementOrigin;
import io.partita.planner.writes.transaction.item.StoredItems;
import io.partita.planner.writes.transaction.item.TrackedItem;
import io.partita.planner.writes.transaction.item.WriteEvaluation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one statement of a transaction. Each is evaluated at once, on the item as the transaction has it, so that counts and
 * returned values are exact, and is kept for the commit.
 */
public final class StatementWrites {

    private final Transaction transaction;
    private final StatementOrigin origin;
    private final boolean isOptimistic;

    /**
     * The writes of a statement.
     *
     * @param isOptimistic whether the condition of the first write to an item counts as true, without a read. Only for the
     *     one statement of a transaction, which is executed again if the commit finds otherwise
     */
    StatementWrites(Transaction transaction, StatementOrigin origin, boolean isOptimistic) {
        this.isOptimistic = isOptimistic;

        this.transaction = transaction;
        this.origin = origin;
    }

    /** Locks the rows of writes before they are read, if the session says so. */
    void lock(List<WriteRequest> writes) {
        if (transaction.locking().locksWrites()) {
            transaction
                    .locking()
                    .lock(LockingStore.locks(
                            writes,
                            table -> transaction.items().tables().current(table).key()));
        }
    }

    WriteResponse write(WriteRequest request, StoredItems stored) {
        TableDefinition table = transaction.items().tables().current(request.table());
        WriteEvaluation evaluation = new WriteEvaluation(table, request);
        ItemId id = new ItemId(request.table(), evaluation.key());
        TrackedItem known = transaction.items().tracked(id);
        if (isOptimistic && !(request instanceof WriteRequest.Put) && (known == null || !known.isRead())) {
            return assume(id, known, request, evaluation);
        } else if (known == null) {
            // The condition of a put is that there is no item.
            known = evaluation.needsItem()
                    ? TrackedItem.read(id, isOptimistic || isNew(table, request) ? null : stored.take(id))
                    : TrackedItem.unread(id);
        }

        Item now = known.after();
        if (!evaluation.isConditionTrue(now)) {
            boolean returnsItem = request.options().returnItemOnFailure();
            if (known.isWritten() || transaction.reads().checksReads()) {
                transaction.items().track(known.showing(returnsItem ? SeenAttributes.ALL : evaluation.used()));
            }
            throw StoreException.conditionFailed(returnsItem ? now : null);
        }
        Item next = evaluation.after(now);
        transaction.items().track(known.written(request, evaluation, next, origin));
        return new WriteResponse(evaluation.returned(now, next), stored.takeConsumed(), WriteResponse.NO_COLLECTION);
    }

    private boolean isNew(TableDefinition table, WriteRequest write) {
        return origin.isInsert() && LockingStore.drawsRowId(write, table.key());
    }

    /** Keeps an update or delete for the store to evaluate. The statement has just found its item. */
    private WriteResponse assume(
            ItemId id, @Nullable TrackedItem known, WriteRequest request, WriteEvaluation evaluation) {
        if (known != null) {
            // An index has shown the item twice, because another writer moved its entry. It is written once.
            throw StoreException.conditionFailed(null);
        }
        transaction.items().track(TrackedItem.unread(id).written(request, evaluation, null, origin));
        return new WriteResponse(null, Consumed.NOTHING);
    }

    List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return writeUntil(writes, failure -> false);
    }

    /**
     * Reads the items of all writes together, and does the writes in their order.
     *
     * @param isEnd tests a failure; the write that it accepts, and all after it, have no outcome
     */
    public List<WriteOutcome> writeUntil(List<WriteRequest> writes, Predicate<StoreException> isEnd) {
        StoredItems stored;
        List<WriteOutcome> outcomes = new ArrayList<>(writes.size());
        try {
            lock(writes);
            stored = transaction.reads().stored();
            if (writes.size() > 1 && !isOptimistic) {
                fetch(writes, stored);
            }
        } catch (StoreException unreadable) {
            writes.forEach(write -> outcomes.add(new WriteOutcome.Failed(unreadable)));
            return outcomes;
        }
        for (WriteRequest write : writes) {
            try {
                outcomes.add(new WriteOutcome.Done(write(write, stored)));
            } catch (StoreException failure) {
                if (isEnd.test(failure)) {
                    break;
                }
                outcomes.add(new WriteOutcome.Failed(failure));
            }
        }
        return outcomes;
    }

    private void fetch(List<WriteRequest> writes, StoredItems stored) {
        writes.stream().collect(Collectors.groupingBy(WriteRequest::table)).forEach((table, ofTable) -> {
            TableDefinition definition = transaction.items().tables().current(table);
            List<PrimaryKey> keys = ofTable.stream()
                    .filter(write -> !isNew(definition, write))
                    .flatMap(write -> unknownKey(definition, write).stream())
                    .distinct()
                    .toList();
            stored.fetch(table, definition.key(), keys);
        });
    }

    /** The key of an item that has to be read for a write; none if the write is wrong, which it is told later. */
    private List<PrimaryKey> unknownKey(TableDefinition table, WriteRequest write) {
        try {
            WriteEvaluation evaluation = new WriteEvaluation(table, write);
            PrimaryKey key = evaluation.key();
            boolean isUnknown = transaction.items().tracked(new ItemId(table.name(), key)) == null;
            return isUnknown && evaluation.needsItem() ? List.of(key) : List.of();
        } catch (StoreException wrong) {
            return List.of();
        }
    }
}
