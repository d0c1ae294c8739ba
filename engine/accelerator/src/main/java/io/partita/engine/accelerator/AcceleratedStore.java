package io.partita.engine.accelerator;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.backup.Backups;
import io.partita.engine.api.error.ErrorCode;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.request.BatchGetRequest;
import io.partita.engine.api.request.BatchGetResponse;
import io.partita.engine.api.request.BatchWriteRequest;
import io.partita.engine.api.request.BatchWriteResponse;
import io.partita.engine.api.request.Consumed;
import io.partita.engine.api.request.GetRequest;
import io.partita.engine.api.request.GetResponse;
import io.partita.engine.api.request.Page;
import io.partita.engine.api.request.QueryRequest;
import io.partita.engine.api.request.ScanRequest;
import io.partita.engine.api.request.SearchRequest;
import io.partita.engine.api.request.SearchResponse;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.stream.StreamTags;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.cache.Cache;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What the clients of a node use: the cache behind the rate limit. Reads pass by while the node may miss invalidations. */
final class AcceleratedStore extends ForwardingStore {
    private final Cache cache;
    private final RateLimit limit;
    private final BooleanSupplier isCurrent;
    private final Runnable onClose;

    AcceleratedStore(Cache cache, RateLimit limit, BooleanSupplier isCurrent, Runnable onClose) {
        super(cache.forWrites());
        this.cache = cache;
        this.limit = limit;
        this.isCurrent = isCurrent;
        this.onClose = onClose;
    }

    private ItemStore admitted(int items) {
        limit.admit(items);
        return isCurrent.getAsBoolean() ? cache.store() : cache.forWrites();
    }

    @Override
    public GetResponse get(GetRequest request) {
        return admitted(1).get(request);
    }

    @Override
    public Pending<GetResponse> begin(GetRequest request) {
        return Pending.refused();
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        return admitted(request.keys().size()).batchGet(request);
    }

    @Override
    public Page query(QueryRequest request) {
        return admitted(1).query(request);
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        return admitted(1).search(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        return admitted(1).scan(request);
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        return admitted(request.reads().size()).transactGet(request);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        return admitted(1).write(request);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        return admitted(request.writes().size()).batchWrite(request);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        try {
            return admitted(writes.size()).writeEach(writes);
        } catch (StoreException throttled) {
            return Collections.nCopies(writes.size(), new WriteOutcome.Failed(throttled));
        }
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        return admitted(request.writes().size()).transactWrite(request);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        return admitted(request.writes().size()).commit(request);
    }

    @Override
    public Backups backups() {
        throw notHere("backups");
    }

    /** A policy would apply to the access key of the cache, and not to its clients. */
    @Override
    public TableDescription updateTable(TableUpdate update) {
        if (update instanceof TableUpdate.SetPolicy) {
            throw notHere("resource policies");
        } else if (update instanceof TableUpdate.Alter alter
                && alter.otherTags() != null
                && StreamTags.areAmong(alter.otherTags())) {
            throw notHere("tags of streams");
        }
        return super.updateTable(update);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        if (!definition.settings().policies().isEmpty()) {
            throw notHere("resource policies");
        }
        return super.createTable(definition);
    }

    private static StoreException notHere(String what) {
        return new StoreException(ErrorCode.NOT_SUPPORTED, "A cache has no " + what + "; use the endpoint behind it");
    }

    /** The server asks for it with every request. */
    @Override
    public TableDefinition definition(String table) {
        TableDefinition known = cache.definition(table);
        return known == null ? super.definition(table) : known;
    }

    @Override
    public void close() {
        onClose.run();
    }
}
