package io.partita.planner.execute.schema;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.expression.Projection;
import io.partita.engine.api.expression.Update;
import io.partita.engine.api.item.AttributeValue;
import io.partita.engine.api.item.Item;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.system.SystemTable;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.planner.execute.write.transaction.ItemId;
import io.partita.planner.execute.write.transaction.WriteEvaluation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Keeps the writes of sequences and views in memory, and refuses all other changes. Safe for any number of threads. */
public final class RehearsalStore extends ForwardingStore {
    private final Map<ItemId, Optional<Item>> written = new ConcurrentHashMap<>();

    public RehearsalStore(ItemStore store) {
        super(store);
    }

    @Override
    public GetResponse get(GetRequest request) {
        ItemId id = new ItemId(request.table(), request.key());
        return written.containsKey(id)
                ? new GetResponse(
                        written.get(id).map(request.projection()::apply).orElse(null), Consumed.NOTHING)
                : super.get(request);
    }

    @Override
    public synchronized WriteResponse write(WriteRequest request) {
        if (!SystemTable.contains(request.table()) || !SystemTable.holdsDefinitions(request.table())) {
            throw refusal();
        }
        TableDefinition table = SystemTable.named(request.table()).definition();
        ItemId id = ItemId.of(table.key(), request);
        Item before = written.containsKey(id) ? written.get(id).orElse(null) : stored(id, request);
        WriteEvaluation evaluation = new WriteEvaluation(table, request);
        if (!evaluation.isConditionTrue(before)) {
            throw StoreException.conditionFailed(before);
        }
        Item after = evaluation.after(before);
        written.put(id, Optional.ofNullable(after));
        return new WriteResponse(evaluation.returned(before, after), Consumed.NOTHING);
    }

    /** It reads a sequence by drawing no numbers, because the user may have no other right on it. */
    private @Nullable Item stored(ItemId id, WriteRequest request) {
        if (request instanceof WriteRequest.UpdateItem drawing
                && drawing.update().actions().stream().allMatch(Update.Add.class::isInstance)) {
            Update none = new Update(drawing.update().actions().stream()
                    .<Update.Action>map(action -> new Update.Add(action.path(), AttributeValue.of(0)))
                    .toList());
            return super.write(new WriteRequest.UpdateItem(id.table(), id.key(), none, drawing.options()))
                    .attributes();
        }
        try {
            return super.get(new GetRequest(id.table(), id.key(), Projection.ALL, true))
                    .item();
        } catch (StoreException failure) {
            if (failure.code() != ErrorCode.RESOURCE_NOT_FOUND) {
                throw failure;
            }
            return null;
        }
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return Collections.nCopies(writes.size(), new WriteOutcome.Failed(refusal()));
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        throw refusal();
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        throw refusal();
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        throw refusal();
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        throw refusal();
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        throw refusal();
    }

    @Override
    public void deleteTable(String table) {
        throw refusal();
    }

    private static StoreException refusal() {
        return new StoreException(ErrorCode.ACCESS_DENIED, "a rehearsal changes nothing");
    }
}
