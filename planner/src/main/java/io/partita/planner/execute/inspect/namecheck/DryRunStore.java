package io.partita.planner.execute.inspect.namecheck;

import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Condition;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.item.PrimaryKey;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.KeySchema;
import io.partita.planner.execute.access.KeyValues;
import io.partita.planner.execute.access.TrialStore;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.StoredItems;
import io.partita.planner.model.error.QueryException;
import java.util.Collections;
import java.util.List;

/** Changes nothing: it answers each write by reading the item and evaluating the condition. */
public final class DryRunStore extends NameWatchingStore implements TrialStore {
    private final MissingNames missing;
    private final KeySchema schema;

    /** @param schema of the table that the statement writes */
    public DryRunStore(ItemStore store, MissingNames missing, KeySchema schema) {
        super(store, missing);
        this.missing = missing;
        this.schema = schema;
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return outcome(request, new StoredItems(this)).response();
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        try {
            StoredItems stored = new StoredItems(this);
            writes.stream()
                    .findFirst()
                    .ifPresent(first -> stored.fetch(
                            first.table(),
                            schema,
                            writes.stream().map(this::key).distinct().toList()));
            return writes.stream().map(write -> outcome(write, stored)).toList();
        } catch (StoreException failure) {
            return Collections.nCopies(writes.size(), new WriteOutcome.Failed(failure));
        }
    }

    private WriteOutcome outcome(WriteRequest write, StoredItems stored) {
        Item item = stored.take(new ItemId(write.table(), key(write)));
        if (item != null) {
            missing.compare(write.table(), item);
        }
        Condition condition = write.options().condition();
        return condition == null || condition.test(item == null ? Item.EMPTY : item)
                ? new WriteOutcome.Done(new WriteResponse(item, stored.takeConsumed()))
                : new WriteOutcome.Failed(StoreException.conditionFailed(item));
    }

    private PrimaryKey key(WriteRequest write) {
        if (write instanceof WriteRequest.Put put) {
            return KeyValues.of(schema, put.item());
        }
        return write instanceof WriteRequest.UpdateItem update ? update.key() : ((WriteRequest.Delete) write).key();
    }

    @Override
    public boolean skips(Item row, QueryException failure) {
        return false;
    }
}
