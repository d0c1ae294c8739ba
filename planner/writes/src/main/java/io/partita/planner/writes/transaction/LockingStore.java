package io.partita.planner.writes.transaction;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.lock.Lock;
import io.partita.engine.api.lock.LockMode;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.catalog.constraint.PackedKey;
import io.partita.planner.values.session.Execution;
import io.partita.planner.writes.transaction.item.ItemId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Holds the lock of each row while a write outside of a transaction changes it. */
final class LockingStore extends ForwardingStore {
    private final Transactions transactions;
    private final Execution execution;

    LockingStore(ItemStore store, Transactions transactions, Execution execution) {
        super(store);
        this.transactions = transactions;
        this.execution = execution;
    }

    /** The locks of writes that no foreign key notices. */
    static List<Lock> locks(List<WriteRequest> writes, Function<String, KeySchema> keys) {
        List<Lock> locks = new ArrayList<>(writes.size());
        for (WriteRequest write : writes) {
            KeySchema key = keys.apply(write.table());
            locks.add(
                    drawsRowId(write, key)
                            ? new Lock(write.table(), null, LockMode.ROW_EXCLUSIVE)
                            : ItemId.of(key, write).lock(LockMode.FOR_NO_KEY_UPDATE));
        }
        return locks;
    }

    /** Whether the write of a statement adds a row to a table without a primary key. No other writer can have its key. */
    static boolean drawsRowId(WriteRequest write, KeySchema key) {
        return write instanceof WriteRequest.Put && key.contains(PackedKey.ROW_ID);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return transactions.whileLocked(
                locks(List.of(request), transactions::key), execution, () -> super.write(request));
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> requests) {
        return transactions.whileLocked(locks(requests, transactions::key), execution, () -> super.writeEach(requests));
    }
}
