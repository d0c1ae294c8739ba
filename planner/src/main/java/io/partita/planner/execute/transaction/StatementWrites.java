package io.partita.planner.execute.transaction;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The writes of one statement of a transaction. Each is evaluated at once, on the item as the transaction has it, so that counts and
 * returned values are exact, and is kept for the commit.
 */
final class StatementWrites {
    private final ItemStore store;
    private final Transaction transaction;
    private final StatementOrigin origin;

    StatementWrites(ItemStore store, Transaction transaction, StatementOrigin origin) {
        this.store = store;
        this.transaction = transaction;
        this.origin = origin;
    }

    WriteResponse write(WriteRequest request, StoredItems stored) {
        WriteEvaluation evaluation = new WriteEvaluation(transaction.definition(request.table()), request);
        ItemId id = new ItemId(request.table(), evaluation.key());
        TrackedItem known = transaction.tracked(id);
        if (known == null) {
            known = evaluation.needsItem() ? TrackedItem.read(id, stored.take(id)) : TrackedItem.unread(id);
        }
        Item now = known.after();
        if (!evaluation.isConditionTrue(now)) {
            boolean returnsItem = request.options().returnItemOnFailure();
            if (known.isWritten() || transaction.checksReads()) {
                transaction.track(known.showing(returnsItem ? SeenAttributes.ALL : evaluation.used()));
            }
            throw StoreException.conditionFailed(returnsItem ? now : null);
        }
        Item next = evaluation.after(now);
        transaction.track(known.written(request, evaluation, next, origin));
        return new WriteResponse(evaluation.returned(now, next), stored.takeConsumed(), WriteResponse.NO_COLLECTION);
    }

    /** Reads the items of all writes together. */
    List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        StoredItems stored = new StoredItems(store);
        List<WriteOutcome> outcomes = new ArrayList<>(writes.size());
        try {
            if (writes.size() > 1) {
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
                outcomes.add(new WriteOutcome.Failed(failure));
            }
        }
        return outcomes;
    }

    private void fetch(List<WriteRequest> writes, StoredItems stored) {
        writes.stream().collect(Collectors.groupingBy(WriteRequest::table)).forEach((table, ofTable) -> {
            TableDefinition definition = transaction.definition(table);
            List<PrimaryKey> keys = ofTable.stream()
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
            boolean isUnknown = transaction.tracked(new ItemId(table.name(), key)) == null;
            return isUnknown && evaluation.needsItem() ? List.of(key) : List.of();
        } catch (StoreException wrong) {
            return List.of();
        }
    }
}
