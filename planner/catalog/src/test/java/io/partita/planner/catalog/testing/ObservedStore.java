package io.partita.planner.catalog.testing;

import io.partita.engine.api.ForwardingStore;
import io.partita.engine.api.ItemStore;
import io.partita.engine.api.error.StoreException;
import io.partita.engine.api.lock.LockAnswer;
import io.partita.engine.api.lock.LockRequest;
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
import io.partita.engine.api.request.TableUpdate;
import io.partita.engine.api.request.TransactGetRequest;
import io.partita.engine.api.request.TransactWriteRequest;
import io.partita.engine.api.request.TransactWriteResponse;
import io.partita.engine.api.request.WriteOutcome;
import io.partita.engine.api.request.WriteRequest;
import io.partita.engine.api.request.WriteResponse;
import io.partita.engine.api.table.TableDefinition;
import io.partita.engine.api.table.TableDescription;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A store that keeps the requests it was sent, and lets a test step in before one and behind a batch. */
public final class ObservedStore extends ForwardingStore {
    private final List<Object> requests = new CopyOnWriteArrayList<>();
    private volatile Consumer<Object> before = request -> {};
    private volatile UnaryOperator<BatchGetResponse> batchAnswer = UnaryOperator.identity();

    public ObservedStore(ItemStore store) {
        super(store);
    }

    /** The requests so far, in the order in which they came; the names of described tables among them. */
    public List<Object> requests() {
        return requests;
    }

    public <T> List<T> requests(Class<T> type) {
        return requests.stream().filter(type::isInstance).map(type::cast).toList();
    }

    public void forget() {
        requests.clear();
    }

    /** Called in the thread of the request; what it throws is the answer. */
    public void before(Consumer<Object> step) {
        before = step;
    }

    public void answerBatches(UnaryOperator<BatchGetResponse> change) {
        batchAnswer = change;
    }

    private void note(Object request) {
        requests.add(request);
        before.accept(request);
    }

    @Override
    public LockAnswer lock(LockRequest request) {
        before.accept(request);
        return super.lock(request);
    }

    @Override
    public GetResponse get(GetRequest request) {
        note(request);
        return super.get(request);
    }

    @Override
    public BatchGetResponse batchGet(BatchGetRequest request) {
        note(request);
        return batchAnswer.apply(super.batchGet(request));
    }

    @Override
    public Page query(QueryRequest request) {
        note(request);
        return super.query(request);
    }

    @Override
    public Page scan(ScanRequest request) {
        note(request);
        return super.scan(request);
    }

    @Override
    public OptionalLong count(String table, @Nullable String index, boolean consistent) {
        note(table);
        return super.count(table, index, consistent);
    }

    @Override
    public WriteResponse write(WriteRequest request) {
        note(request);
        return super.write(request);
    }

    @Override
    public TransactWriteResponse transactWrite(TransactWriteRequest request) {
        note(request);
        return super.transactWrite(request);
    }

    @Override
    public Consumed commit(TransactWriteRequest request) {
        note(request);
        return super.commit(request);
    }

    @Override
    public List<GetResponse> transactGet(TransactGetRequest request) {
        note(request);
        return super.transactGet(request);
    }

    @Override
    public BatchWriteResponse batchWrite(BatchWriteRequest request) {
        note(request);
        return super.batchWrite(request);
    }

    @Override
    public TableDescription createTable(TableDefinition definition) {
        note(definition);
        return super.createTable(definition);
    }

    @Override
    public TableDescription describeTable(String table) {
        note(table);
        return super.describeTable(table);
    }

    @Override
    public TableDescription updateTable(TableUpdate update) {
        note(update);
        return super.updateTable(update);
    }

    @Override
    public void deleteTable(String table) {
        note(table);
        super.deleteTable(table);
    }

    /** Sends the writes one by one, so that a test can fail each of them. */
    @Override
    public List<WriteOutcome> writeEach(List<WriteRequest> writes) {
        return writes.stream().map(this::outcome).toList();
    }

    private WriteOutcome outcome(WriteRequest write) {
        try {
            return new WriteOutcome.Done(write(write));
        } catch (StoreException failure) {
            return new WriteOutcome.Failed(failure);
        }
    }
}
