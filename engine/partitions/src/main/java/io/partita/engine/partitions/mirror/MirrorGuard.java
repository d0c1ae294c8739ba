package io.partita.engine.partitions.mirror;

import io.partita.engine.api.DirectTable;
import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.Pending;
import io.partita.engine.api.draft.DraftAnswer;
import io.partita.engine.api.draft.DraftRequest;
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
import io.partita.engine.api.request.Snapshot;
import io.partita.engine.api.request.SnapshotRequest;
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import io.partita.engine.partitions.load.job.EngineParts;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Refuses the writes of clients to mirrors, and their reads of mirrors that are filling or too old. Safe for any number of threads. */
abstract class MirrorGuard extends ForwardingStore {

    final ItemStore store;
    final MirrorGate gate;

    MirrorGuard(ItemStore store, EngineParts engine) {
        super(store);
        this.store = store;
        this.gate = new MirrorGate(store, engine);
    }

    @Override
    public GetResponse get(GetRequest request) {
        gate.checkReadable(request.table(), request.snapshot());
        return store.get(request);
    }

    @Override
    public Pending<GetResponse> begin(GetRequest request) {
        return gate.isOrdinary(request.table()) ? store.begin(request) : Pending.refused();
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        gate.checkReadable(request.table(), request.snapshot());
        return store.batchGet(request);
    }

    @Override
    public @Nullable DirectTable direct(String table) {
        return gate.state(table, MirrorGate.TRUST) == null ? store.direct(table) : null;
    }

    @Override
    public Page query(QueryRequest request) {
        gate.checkReadable(request.table(), request.options().snapshot());
        return store.query(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        gate.checkReadable(request.table(), request.options().snapshot());
        return store.scan(request);
    }

    @Override
    public SearchResponse search(SearchRequest request) {
        gate.checkReadable(request.table(), null);
        return store.search(request);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        gate.checkReadable(table, null);
        return store.count(table, index, consistent);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, Snapshot snapshot) {
        gate.checkReadable(table, snapshot);
        return store.count(table, index, snapshot);
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        request.reads().forEach(read -> gate.checkReadable(read.table(), null));
        return store.transactGet(request);
    }

    /** The snapshot of a mirror also has its state. */
    @Override
    public Snapshot openSnapshot(SnapshotRequest request) {
        Map<String, Set<String>> indexes = request.indexes();
        if (indexes == null
                || indexes.keySet().stream()
                        .filter(table -> gate.await(table) != null)
                        .toList()
                        .isEmpty()) {
            return store.openSnapshot(request);
        }
        Map<String, Set<String>> more = new HashMap<>(indexes);
        more.put(MirrorRecord.TABLE, Set.of());
        return store.openSnapshot(new SnapshotRequest(more, request.maxAge(), request.lease()));
    }

    private void check(WriteRequest write) {
        if (!(write instanceof WriteRequest.Check)) {
            gate.checkWritable(write.table());
        }
    }

    private boolean mayWriteAtOnce(WriteRequest write) {
        return gate.isOrdinary(write.table()) && !write.table().equals(MirrorRecord.TABLE);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        check(request);
        return store.write(request);
    }

    @Override
    public Pending<WriteResponse> begin(WriteRequest request) {
        return mayWriteAtOnce(request) ? store.begin(request) : Pending.refused();
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        request.writes().forEach(this::check);
        return store.batchWrite(request);
    }

    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        Map<String, WriteOutcome> refusals = new HashMap<>();
        for (String table : writes.stream()
                .filter(write -> !mayWriteAtOnce(write))
                .map(WriteRequest::table)
                .distinct()
                .toList()) {
            try {
                gate.checkWritable(table);
            } catch (StoreException refusal) {
                refusals.put(table, new WriteOutcome.Failed(refusal));
            }
        }
        if (refusals.isEmpty()) {
            return store.writeEach(writes);
        }
        Iterator<WriteOutcome> others = store.writeEach(writes.stream()
                        .filter(write -> !refusals.containsKey(write.table()))
                        .toList())
                .iterator();
        return writes.stream()
                .map(write -> Objects.requireNonNullElseGet(refusals.get(write.table()), others::next))
                .toList();
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        request.writes().forEach(this::check);
        return store.transactWrite(request);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        request.writes().forEach(this::check);
        return store.commit(request);
    }

    @Override
    public DraftAnswer draft(DraftRequest request) {
        if (request.source() != null) {
            gate.checkWritable(
                    request.source(), "add an index outside of a transaction, change its items at the source");
        }
        return store.draft(request);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        (update instanceof TableUpdate.WhileEmpty ? update.alters() : List.of(update))
                .stream().filter(this::changesRows).forEach(each -> gate.checkWritable(each.table()));
        return store.updateTable(update);
    }

    private boolean changesRows(TableUpdate update) {
        if (update instanceof TableUpdate.Alter alter && !gate.isOrdinary(alter.table())) {
            TableDefinition now = store.definition(alter.table());
            return !alter.name().equals(alter.table())
                    || alter.conversion() != null
                    || !alter.schema().columns().equals(now.columns())
                    || !alter.schema().rules().equals(now.rules());
        }
        return update instanceof TableUpdate.Truncate
                || update instanceof TableUpdate.Redefine
                || update instanceof TableUpdate.SwitchTimeToLive;
    }

    /** Without their items, mirrors would pass for ordinary tables. */
    @Override
    public void deleteTable(String table) {
        if (table.equals(MirrorRecord.TABLE)) {
            store.listTables().stream().filter(name -> !name.equals(table)).forEach(gate::checkWritable);
        }
        store.deleteTable(table);
    }
}
